// The load of a fleet at the size of the story, from runs of that fleet with a part of the load.
//
// Work grows in proportion to the requests. But a run has so few keys that a cache keeps them all.
// So the requests that would miss a cache get their work from a run in which it is cold.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "planning/cost/fleet_cost.h"
#include "planning/estimate/scaled_load.h"
#include "teaching/questions/design_facts.h"

namespace napkin::planning {

struct CacheHits {
  std::string name;
  std::string ttl_key;
  double ratio = 0;
};

/// The hit ratios of the design's caches with the story's keys, the lowest first. `per_second` are
/// the requests of users at the real size.
[[nodiscard]] std::vector<CacheHits> real_hit_ratios(const SystemModel& fleet,
                                                     const FleetCost& cost,
                                                     const questions::Question& question,
                                                     double per_second);

/// The runs of a round with `times`. In `runs[i]`, the first i caches are cold, so there is one run
/// more than there are caches.
struct ScaledRuns {
  const ScenarioPlan* plan = nullptr;
  const questions::Round* round = nullptr;
  std::vector<CacheHits> caches{};
  std::vector<std::shared_ptr<const RunResult>> runs{};

  /// Together they have the requests of the story.
  [[nodiscard]] std::vector<RunShare> shares() const;

  /// Those requests to an operation, in a second. An empty name stands for all operations.
  [[nodiscard]] double requests(const std::string& component, const std::string& operation) const;
};

/// The busiest first.
[[nodiscard]] std::vector<RealLoad> real_loads(const SystemModel& fleet,
                                               const questions::Question& question,
                                               const ScaledRuns& scaled);

/// The structures that the items of the story would overfill.
[[nodiscard]] std::vector<RealLoad> full_structures(const SystemModel& fleet,
                                                    const questions::Question& question,
                                                    const ScaledRuns& scaled);

/// The memory that the connections of the story's users take.
[[nodiscard]] std::vector<RealLoad> real_connections(const SystemModel& fleet,
                                                     const FleetCost& cost,
                                                     const questions::Question& question);

/// The room that the longest backlog of a run takes in each queue, with `times` its load.
[[nodiscard]] std::vector<RealLoad> real_backlogs(const SystemModel& fleet,
                                                  const questions::Question& question,
                                                  const RunResult& run,
                                                  double times);

/// The busiest first.
void sort_loads(std::vector<RealLoad>& loads);

}  // namespace napkin::planning
