#pragma once

#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "sim/component/tolerance.h"
#include "sim/random/random.h"
#include "sim/spec/fault.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// An event of a random trial: a fault, or a change of load.
struct TrialEvent {
  std::string name;    ///< in reports: "crash"
  std::string action;  ///< keys of its timeline entry besides the times: `kill: "db[1]"`
  Duration at{0};
  std::optional<Duration> lasting{};  ///< none: it is not undone
  bool is_fault = true;               ///< false: a change of load
  std::optional<HostFault> fault{};   ///< of a single target

  /// The entry as YAML.
  [[nodiscard]] std::string text() const;
};

/// The time in which faults happen. All of them have ended by `end`.
struct FaultPeriod {
  Duration begin{0};
  Duration end{0};
};

/// Random faults of a component within its tolerance. Each seed has other kinds of faults, and
/// other rates and lengths, over three orders of magnitude.
[[nodiscard]] std::vector<TrialEvent> draw_faults(const ScenarioPlan::Part& part,
                                                  const Tolerance& tolerance,
                                                  const FaultPeriod& period,
                                                  RandomStream& random);

/// All faults that the table of this module knows.
[[nodiscard]] std::vector<HostFault> all_host_faults();

/// A host of a component by its number, or with `has_roles` by a role that it has at that time.
[[nodiscard]] std::string draw_host(const ScenarioPlan::Part& part,
                                    bool has_roles,
                                    RandomStream& random);

/// This fault with a random amount, and without its times.
[[nodiscard]] TrialEvent draw_fault(Fault fault, RandomStream& random);

/// Removes the last partitions if there are more than a timeline can contain.
void limit_partitions(std::vector<TrialEvent>& events);

/// One item of a list that is not empty.
template <class Item>
[[nodiscard]] const Item& one_of(const std::vector<Item>& items, RandomStream& random) {
  return items[random.below(items.size())];
}

}  // namespace napkin
