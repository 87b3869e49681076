#pragma once

#include <string>
#include <vector>

#include "sim/model/traffic.h"

namespace napkin {

/// The work of a component whose long or rare pieces a short stretch would miss.
struct RareWork {
  std::string component{};
  double seconds = 0;  ///< The length of a stretch that has enough of them, at the given load.
};

/// Leaves out the components that cannot harm the share `harm_min` of the requests.
[[nodiscard]] std::vector<RareWork> rare_work_of(const Traffic& traffic, double harm_min);

/// The name of a store whose missing keys decide steps; empty without one. Its contents grow with
/// each write, so the same requests would later take other ways.
[[nodiscard]] std::string store_that_decides(const ScenarioPlan& plan);

}  // namespace napkin
