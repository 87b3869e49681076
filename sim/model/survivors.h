// The servers that a loss leaves, and their load. Forecasts, searches and the judge all use this.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The parts that fail together.
struct Loss {
  std::vector<std::string> addresses{};  ///< of instances and zones
  bool has_fullest_zone = false;         ///< of each component, whichever zone that is
};

/// Equal servers that share some work, and those of them that are lost.
struct ServersLeft {
  std::int64_t all = 1;
  std::int64_t lost = 0;

  [[nodiscard]] std::int64_t count() const { return all - lost; }

  /// The factor by which the load of each grows; 0 if none is left.
  [[nodiscard]] double growth() const {
    return count() > 0 ? static_cast<double>(all) / static_cast<double>(count()) : 0;
  }
};

/// `servers` of the part go to the zones of its region in turn. A named zone takes none of a part
/// that spans regions or runs on machines, because only a run places these.
[[nodiscard]] ServersLeft servers_left(const ScenarioPlan& plan,
                                       const ScenarioPlan::Part& part,
                                       std::int64_t servers,
                                       const Loss& loss);

}  // namespace napkin
