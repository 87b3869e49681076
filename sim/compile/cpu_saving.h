#pragma once

#include <optional>

#include "sim/scenario/setting.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The `cpu_saving` for the steady state of this load and fleet; nothing unless the evidence has
/// `saving_follows`. The CPU time of a request is a power of the utilisation, from the measured one
/// up to 100%.
[[nodiscard]] std::optional<Setting> saving_at_load(const ScenarioPlan& plan);

}  // namespace napkin
