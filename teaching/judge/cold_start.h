// A round begins with empty stores, and a design may do extra work until they have filled, as when
// it rebuilds an empty timeline. The real system has run for years, so that work is not scaled up.
#pragma once

#include <vector>

#include "teaching/judge/real_load.h"

namespace napkin::planning {

/// Those of the `loads` that get clearly less work at the end of the run than at its start. Loads
/// far below `busy_max` decide nothing, and are left out.
[[nodiscard]] std::vector<RealLoad> fading_loads(const RunResult& run,
                                                 std::vector<RealLoad> loads,
                                                 double busy_max);

/// True if one of the `fading` loads is clearly lower among the `later` ones.
[[nodiscard]] bool has_faded(const std::vector<RealLoad>& fading,
                             const std::vector<RealLoad>& later);

/// The changes that measure as long as the plan does, but after `times` its whole run.
[[nodiscard]] std::vector<KeyChange> later_measurement(const ScenarioPlan& plan, int times);

}  // namespace napkin::planning
