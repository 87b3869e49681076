// The differences between two fleets of a plan.
#pragma once

#include <vector>

#include "planning/growth/whole_plan.h"

namespace napkin::planning {

[[nodiscard]] std::vector<Resharding> reshardings_between(const ScenarioPlan& before,
                                                          const ScenarioPlan& after,
                                                          const DataGrowth& growth);

[[nodiscard]] std::vector<HardwareChange> hardware_between(const ScenarioPlan& before,
                                                           const ScenarioPlan& after);

}  // namespace napkin::planning
