#pragma once

#include <memory>
#include <vector>

#include "sim/component/component.h"
#include "sim/net/world.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Tells each host whether its traffic is that of a user or of a server, for the bill.
void assign_parties(const ScenarioPlan& plan,
                    const std::vector<std::unique_ptr<Component>>& components,
                    World& world);

}  // namespace napkin
