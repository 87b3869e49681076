#pragma once

#include <cstddef>  // size_t
#include <string>

#include "sim/net/link.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The line between two regions, given by their indices in the plan. Within one region it is the
/// line inside a zone.
[[nodiscard]] LinkOptions line_between(const ScenarioPlan& plan,
                                       std::size_t one,
                                       std::size_t other);

/// "links.east_to_west": the line between two regions in results and objectives.
[[nodiscard]] inline std::string link_address(const std::string& from, const std::string& to) {
  return "links." + from + "_to_" + to;
}

}  // namespace napkin
