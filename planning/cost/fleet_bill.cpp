#include "planning/cost/fleet_bill.h"

#include <algorithm>

#include "planning/cost/fleet_cost.h"
#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/measure/result_queries.h"
#include "sim/model/managed_price.h"
#include "sim/model/space_needs.h"

namespace napkin {

namespace {

/// The least monthly price of a machine that is too large for the price list: that of the largest
/// general-purpose machine with fewer cores.
double least_price(std::int64_t cores, const PriceBook& prices) {
  double dollars = 0;
  for (const PriceItem& item : price_list()) {
    if (item.item.starts_with("m7g.") && item.machine->vcpus <= cores) {
      dollars = std::max(dollars, prices.dollars(item.item));
    }
  }
  return dollars * kHoursPerMonth;
}

double hosts_of(const ScenarioPlan::Part& part) {
  double hosts = part.plan.profile.starts_on_demand ? 0 : 1;  // that always run
  for (const InstanceStep& step : part.plan.profile.instance_steps) {
    hosts *= static_cast<double>(step.count);
  }
  return hosts;
}

}  // namespace

FleetBill fleet_bill(const ScenarioPlan& plan,
                     const planning::MonthlyLoad& load,
                     const PriceBook& prices,
                     const PaidParts& is_paid) {
  const auto is_free = [&](const std::string& name) {
    return is_paid && !is_paid(*plan.find_part(name));
  };
  FleetCost fleet = fleet_cost(plan, prices);
  std::erase_if(fleet.machines, [&](const MachineCost& one) { return is_free(one.name); });
  std::erase_if(fleet.without_price, is_free);
  FleetBill bill;
  for (const MachineCost& machine : fleet.machines) {
    const auto [count, least, is_known] =
        load.fleet_of(machine.name, static_cast<double>(machine.count));
    if (!is_known) {
      bill.unknown_sizes.push_back(machine.name);
    }
    bill.may_save += (count - least) * machine.dollars_per_hour * kHoursPerMonth;
    bill.entries.push_back({machine, count});
    bill.dollars += count * machine.dollars_per_hour * kHoursPerMonth;
  }
  for (const std::string& name : fleet.without_price) {
    const ScenarioPlan::Part& part = *plan.find_part(name);
    const std::vector<Profile::Servers>& servers = part.plan.profile.servers;
    if (!servers.empty()) {  // the others, such as controllers, need no machine
      bill.without_price.push_back(name);
      bill.dollars += part.kind == Machines::kKind
                          ? 0
                          : hosts_of(part) * least_price(servers.front().each, prices);
    }
  }
  return bill;
}

std::optional<MachineMisfit> lack_of_memory(const ScenarioPlan& plan) {
  const std::optional<MemoryLack> lack = find_memory_lack(plan);
  return lack ? std::optional(MachineMisfit{lack->machine, true, lack->needed, lack->available})
              : std::nullopt;
}

std::optional<MachineMisfit> lack_of_processor(const ScenarioPlan& plan, const RunResult& result) {
  for (const ComponentResult& component : result.components) {
    const ScenarioPlan::Part* const part = plan.find_part(component.name);
    const double share = part != nullptr && part->kind == Machines::kKind
                             ? keys_of_machines(plan, *part).hardware().sustained_share
                             : 1;
    for (const InstanceResult& instance : component.instances) {
      const ResourceResult* const vcpus =
          find_in(instance.resources, "vcpus", &ResourceResult::name);
      if (share < 1 && vcpus != nullptr && vcpus->utilisation > share) {
        return MachineMisfit{component.name, false, vcpus->utilisation, share};
      }
    }
  }
  return std::nullopt;
}

}  // namespace napkin
