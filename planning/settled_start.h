// Planning begins with settled fleets, and a run as it is written. This tells the two apart.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/model/settled_keys.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// A notice for each objective that `written` misses, and that is met after these settings.
[[nodiscard]] Notices cold_start_notices(const RunResult& written,
                                         const RunResult& settled,
                                         const std::vector<std::string>& settings);

/// The load at which the misses of an empty cache fill a resource, by arithmetic.
struct EmptyCacheLimit {
  std::string cache;
  std::string resource;
  double load = 0;
  bool is_allowance = false;  ///< of a limiter, which may last until the cache is full
};

/// One for each cache, the lowest first. `load` is that of the plan.
[[nodiscard]] std::vector<EmptyCacheLimit> empty_cache_limits(const ScenarioPlan& plan,
                                                              double load);

}  // namespace napkin::planning
