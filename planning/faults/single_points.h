#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "planning/faults/fault_trials.h"

namespace napkin::planning {

/// Instances of a component that were killed one by one, and the worst effect.
struct ComponentTrial {
  std::size_t part = 0;
  std::vector<std::string> addresses{};
  std::size_t peers = 0;  ///< other instances of the component that can take over
  Outage worst{};
  std::size_t untried = 0;       ///< instances without a peer that were not killed
  bool overloads = false;        ///< the others take over, but cannot carry the load
  bool fails_if_silent = false;  ///< service returns only if the instance refuses connections
  bool fails_anyway = false;  ///< so many requests fail without a fault that the effect is unknown
  bool awaits_replacement = false;  ///< requests fail until an autoscaler has started another one

  [[nodiscard]] bool is_single_point() const {
    return (worst.is_known && worst.is_lasting) || overloads || awaits_replacement;
  }
};

/// Kills each instance without a peer, the busiest first. Of other components, kills the first and
/// the busiest instance to see whether the others take over. If the search is stopped, the list
/// has the components that were judged.
[[nodiscard]] std::vector<ComponentTrial> find_single_points(const ScenarioPlan& plan,
                                                             const Topology& topology,
                                                             FaultTrials& faults,
                                                             Trials& trials);

}  // namespace napkin::planning
