// Which slice of a large system guides a search.
#pragma once

#include <cstdint>
#include <functional>

#include "sim/spec/scenario_plan.h"

namespace napkin::planning {

/// The resources that must have the same load in a slice as in the whole system.
enum class Likeness : std::uint8_t {
  kRough,       ///< the bottleneck, if that leaves a cheap slice; else none
  kBottleneck,  ///< those that are nearly as busy as the busiest one
  kBusyParts,   ///< those that twice the load would fill
};

/// Reads the slice with this number of parts. Throws ScenarioError.
using SliceReader = std::function<ScenarioPlan(std::int64_t parts)>;

/// The number of parts of a slice whose runs are cheap; 1 if no slice has this likeness.
[[nodiscard]] std::int64_t parts_for(const ScenarioPlan& whole,
                                     Likeness likeness,
                                     const SliceReader& read);

}  // namespace napkin::planning
