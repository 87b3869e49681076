// The use of resources at a load that is too large to run, from runs with a part of that load.
#pragma once

#include <string>
#include <vector>

#include "sim/model/component_model.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// A resource at the real size.
struct RealLoad {
  std::string component;
  std::string resource;
  double busy = 0;                     ///< may exceed 1
  bool is_concentrated = false;        ///< a few of the servers do the work
  bool is_room = false;                ///< it fills up, as memory does
  std::optional<double> full_after{};  ///< seconds, for a structure that only grows
};

/// The real load contains `times` the requests of this run.
struct RunShare {
  const RunResult* run = nullptr;
  double times = 1;
};

/// The resources of a component whose use grows in proportion to the load. With `is_hot`, the keys
/// of the runs are as uneven as the real ones, so the busiest server counts.
[[nodiscard]] std::vector<RealLoad> scaled_loads(const ComponentModel& component,
                                                 const std::vector<RunShare>& runs,
                                                 bool is_hot);

}  // namespace napkin::planning
