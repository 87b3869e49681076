#pragma once

#include <vector>

#include "planning/remedies/candidates.h"

namespace napkin::planning {

/// That of the resource for which the victims waited. It is above all products of the lesser facts.
inline constexpr double kOfTheBottleneck = 6;

/// From this weight on, a change is worth a run even if another one works.
inline constexpr double kLikelyWeight = 1;

/// From this weight on, the facts give some reason for it.
inline constexpr double kPossibleWeight = 0.2;

/// Below this weight, a default lacks its sign and is not at the cause, or a key lacks its sign and
/// is far from the victims.
inline constexpr double kLeastWeight = 0.07;

/// Each change that the keys allow, also of the givens. The facts of the run
/// decide only their order: the likeliest comes first. `calm` is the run without a failure.
[[nodiscard]] std::vector<Candidate> suspects_for(const ScenarioPlan& plan,
                                                  const Shortfall& shortfall,
                                                  const RunResult& calm);

}  // namespace napkin::planning
