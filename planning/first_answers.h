// The answers that a search gives at once, from arithmetic.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/judgement.h"
#include "planning/trials.h"
#include "sim/model/load_parameter.h"
#include "sim/model/states.h"

namespace napkin::planning {

struct FullLoad {
  std::string resource;
  double load = 0;
  std::string state{};  ///< "without web[0]"; may be empty
};

/// The value of the parameter at which the first resource is full in any of the `states`, by
/// arithmetic. Nothing if the work does not follow the parameter, or only a run shows it.
[[nodiscard]] std::optional<FullLoad> full_load(const Trials& trials,
                                                const LoadParameter& parameter,
                                                const std::vector<SystemState>& states);

/// The resources that are certainly too busy for a load to be sustained in one of the `states`, the
/// busiest first. Limiters that are there to reject do not count. The plan must outlive the result.
[[nodiscard]] std::vector<StateLoad> too_busy(const ScenarioPlan& plan,
                                              const std::vector<SystemState>& states);

/// The same as the reason why a variant needs no run. Nothing if no resource is too busy.
[[nodiscard]] std::optional<Shortfall> shortfall_by_arithmetic(
    const ScenarioPlan& plan, const std::vector<SystemState>& states);

/// Missed if a resource is full, and inconclusive if it is only nearly so.
[[nodiscard]] Verdict verdict_by_arithmetic(const Shortfall& shortfall);

}  // namespace napkin::planning
