#include "planning/cost/fleet_cost.h"

#include <algorithm>
#include <optional>

#include "planning/cost/fleet_bill.h"
#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/scenario/product.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

constexpr ManagedProduct kManagedProducts[] = {
    {.like = "aws_alb", .hour = "balancer.hour", .unit = "balancer.unit"},
    {"kafka", "kafka.", "kafka.storage"},
    {"memcached", "cache."},
    {"mysql", "db.", "db.storage"},
    {"postgresql", "db.", "db.storage"},
    {"rds_multi_az", "db.", "db.storage"},
    {"redis", "cache."},
    {"redis_cluster", "cache."},
    {"redis_sentinel", "cache."}};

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
  const auto found = std::ranges::find_if(plan.keys.machines, [&part](const auto& machine) {
    return part.name == machine.first || part.name.starts_with(machine.first + ".");
  });
  const MachineKeys& keys = found->second;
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

void add_component(const ScenarioPlan::Part& part, const PriceBook& prices, FleetCost& cost) {
  const ManagedProduct* const managed = managed_product(part);
  if (managed != nullptr && !managed->hour.empty()) {
    cost.machines.push_back(
        {part.name, 1, std::string(managed->hour), prices.dollars(managed->hour)});
    return;
  }
  const std::string product(managed == nullptr ? "" : managed->machines);
  const Profile& profile = part.plan.profile;
  std::int64_t count = 0;
  std::int64_t cores = 0;
  for (const Profile::Servers& servers : profile.servers) {
    count += servers.instances;
    cores = profile.starts_on_demand ? 0 : std::max(cores, servers.each);  // 0: no price
  }
  const PriceItem* const type =
      cores > 0 ? machine_with(cores, memory_of_instance(part), product, prices) : nullptr;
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

const ManagedProduct* managed_product(const ScenarioPlan::Part& part) {
  const Product* const product = find_product(part.node.at("like").text());
  return product == nullptr || !part.machines.empty()
             ? nullptr
             : find_in(kManagedProducts, product->name, &ManagedProduct::like);
}

FleetCost fleet_cost(const ScenarioPlan& plan, const PriceBook& prices) {
  FleetCost cost;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (part.kind == Machines::kKind) {
      add_machines(plan, part, prices, cost);
    } else if (part.machines.empty() && is_in_system(part)) {
      add_component(part, prices, cost);
    }
  }
  return cost;
}

}  // namespace napkin
