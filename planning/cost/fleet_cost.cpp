#include "planning/cost/fleet_cost.h"

#include <algorithm>
#include <optional>

#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/model/managed_price.h"
#include "sim/model/space_needs.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

/// The cheapest machine with these cores and this memory; null if all are smaller. The vCPUs of
/// both families are physical cores, as the cores of components are. `product` is the start of the
/// names of a managed product's machines, or empty.
const PriceItem* machine_with(std::int64_t cores,
                              double memory_bytes,
                              const std::string& product,
                              const PriceBook& prices) {
  const PriceItem* best = nullptr;
  for (const PriceItem& item : price_list()) {
    const bool fits =
        item.machine &&
        (item.item.starts_with(product + "m7g.") || item.item.starts_with(product + "r7g.")) &&
        item.item.find('.', product.size() + 4) == std::string::npos &&
        item.machine->vcpus >= cores && item.machine->memory_bytes >= memory_bytes;
    if (fits && (best == nullptr || prices.dollars(item.item) < prices.dollars(best->item))) {
      best = &item;
    }
  }
  return best;
}

/// Machines that the scenario describes, in one region.
void add_machines(const ScenarioPlan& plan,
                  const ScenarioPlan::Part& part,
                  const PriceBook& prices,
                  FleetCost& cost) {
  const MachineKeys& keys = keys_of_machines(plan, part);
  const std::optional<double> price = keys.price_per_hour();
  if (!price) {
    cost.without_price.push_back(part.name);
    return;
  }
  const PriceItem* const type = keys.price ? nullptr : keys.type;
  cost.machines.push_back({.name = part.name,
                           .count = keys.count,
                           .type = type == nullptr ? "" : type->item,
                           .dollars_per_hour = type == nullptr
                                                   ? *price / static_cast<double>(keys.count)
                                                   : prices.dollars(type->item),
                           .date = type == nullptr ? "" : type->date});
}

void add_component(const ScenarioPlan& plan,
                   const ScenarioPlan::Part& part,
                   double memory_bytes,
                   const PriceBook& prices,
                   const FleetSizes& sizes,
                   FleetCost& cost) {
  const ProductPrice managed = price_of(plan, part);
  if (!managed.hour.empty()) {
    cost.machines.push_back({part.name, 1, managed.hour, prices.dollars(managed.hour)});
  }
  if (!managed.hour.empty() || !managed.use.item.empty()) {
    return;
  }
  const Profile& profile = part.plan.profile;
  std::int64_t count = 0;
  std::int64_t cores = 0;
  for (const Profile::Servers& servers : profile.servers) {
    count += servers.instances;
    cores = profile.starts_on_demand ? 0 : std::max(cores, servers.each);  // 0: no price
  }
  if (const auto size = sizes.find(part.name); size != sizes.end()) {
    count = size->second.instances;
    cores = size->second.cores > 0 ? size->second.cores : cores;
  }
  const PriceItem* const type =
      cores > 0 ? machine_with(cores, memory_bytes, managed.machines, prices) : nullptr;
  if (type != nullptr) {
    cost.machines.push_back({part.name, count, type->item, prices.dollars(type->item), type->date});
  } else if (profile.sources.empty()) {
    cost.without_price.push_back(part.name);
  }
}

}  // namespace

double FleetCost::dollars_per_month() const {
  double sum = 0;
  for (const MachineCost& machine : machines) {
    sum += machine.dollars_per_month();
  }
  return sum;
}

double cost_of_kept_types(const FleetCost& before, const FleetCost& after) {
  double dollars = 0;
  for (const MachineCost& now : after.machines) {
    const MachineCost* const old = find_in(before.machines, now.name, &MachineCost::name);
    if (old != nullptr && now.count > old->count) {
      dollars += static_cast<double>(now.count) *
                 std::max(old->dollars_per_hour - now.dollars_per_hour, 0.0) * kHoursPerMonth;
    }
  }
  return dollars;
}

FleetCost fleet_cost(const ScenarioPlan& plan, const PriceBook& prices, const FleetSizes& sizes) {
  const std::vector<SpaceNeed> needs = space_needs(plan, SystemModel(plan));
  FleetCost cost;
  for (std::size_t index = 0; index < needs.size(); ++index) {
    const ScenarioPlan::Part& part = plan.parts[index];
    if (part.kind == Machines::kKind) {
      add_machines(plan, part, prices, cost);
    } else if (part.machines.empty() && has_own_servers(part)) {
      add_component(plan, part, needs[index].memory(), prices, sizes, cost);
    }
  }
  return cost;
}

}  // namespace napkin
