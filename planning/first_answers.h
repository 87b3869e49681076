// The answers that a search gives at once: from arithmetic, and from a first look at a slice.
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

/// The resource that is certainly the busiest by arithmetic; nothing if none is known.
[[nodiscard]] std::optional<FullPart> busiest_by_arithmetic(const ScenarioPlan& plan);

/// "short runs of 1/4 of the system".
[[nodiscard]] std::string runs_of(const std::optional<Reduction>& reduction);

/// Announces what a first look shows of a large system with this fleet.
void look_at_fleet(Trials& trials, const std::vector<std::string>& load, Guess fleet);

}  // namespace napkin::planning
