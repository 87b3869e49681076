#pragma once

// The load of the story on the servers that a fault leaves.

#include "teaching/judge/real_load.h"
#include "teaching/judge/round_faults.h"

namespace napkin::planning {

struct LostServers {
  questions::FaultRole::Target target{};
  std::string part{};  ///< empty for a zone
};

/// The busiest first. The keys of a lost cache miss, so `peak` gets lower hit ratios.
/// Requires: the servers are lost for good.
[[nodiscard]] std::vector<RealLoad> loads_of_survivors(const SystemModel& fleet,
                                                       const FleetCost& cost,
                                                       const questions::Question& question,
                                                       ScaledRuns& peak,
                                                       const LostServers& lost);

}  // namespace napkin::planning
