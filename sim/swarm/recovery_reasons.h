// Why a system does not recover from its faults.
#pragma once

#include <string>
#include <vector>

#include "sim/stats/run_result.h"
#include "sim/swarm/trial.h"

namespace napkin {

/// Why a real system would not recover either; empty if napkin knows no reason. The components
/// `hit` have lost hosts for good, and a measure differs by `difference` from `after` on.
[[nodiscard]] std::string reason_to_stay_down(const Trial& trial,
                                              const RunResult& result,
                                              const std::vector<std::string>& hit,
                                              double difference,
                                              Duration after);

/// A system without a policy of its callers. If it recovers, that policy is the reason.
struct SimplerSystem {
  ScenarioTree tree;
  std::string reason;
};

/// One for each policy of `system` that can prolong the effect of a fault.
[[nodiscard]] std::vector<SimplerSystem> simpler_systems(const ScenarioTree& system);

}  // namespace napkin
