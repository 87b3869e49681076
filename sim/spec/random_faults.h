// The entries of a timeline that have an `mtbf`, as rates. A run is too short for most of them, so
// its audit and the availability of a month calculate with these figures.
#pragma once

#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"
#include "sim/spec/timeline_entry.h"

namespace napkin {

struct RandomFault {
  /// The instances of one component that it hits, each at its own times.
  struct Instances {
    const ScenarioPlan::Part* part = nullptr;
    std::string first{};  ///< the address of one of them
    double count = 1;
    /// Their share of the component, if they have all its roles. 0: the address picks some out.
    double share = 1;
  };

  Duration mtbf{0};
  /// The mean. A fault without an end takes half a month, and one of a moment takes a second.
  Duration length{0};
  bool is_moment = false;
  bool falls_silent = false;           ///< it kills a place, whose power fails by default
  std::vector<Instances> instances{};  ///< empty if it hits its whole target at once

  /// The number of the things that fail independently.
  [[nodiscard]] double count() const;
};

/// Requires: the entry has an `mtbf`. The result refers to `plan`.
[[nodiscard]] RandomFault random_fault_of(const TimelineEntry& entry, const ScenarioPlan& plan);

/// The keys of an entry without its times. `instance` replaces the target, unless it is empty.
[[nodiscard]] std::string random_fault_action(const TimelineEntry& entry,
                                              const std::string& instance);

}  // namespace napkin
