// The trials of the search for the largest load, before its answer is confirmed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/capacity/capacity.h"

namespace napkin::planning {

struct SearchWay {
  std::string survive{};
  Standard standard = Standard::kPlan;
  bool has_short_runs = false;  ///< they may be too short for a slow backlog or a cache
  std::optional<Reduction> reduction{};
  bool announces = false;
};

/// Short runs and slices are noisy or blind near a full resource, but arithmetic is not. So such a
/// load gets no run.
[[nodiscard]] std::optional<CapacityTrial> trial_by_arithmetic(const ScenarioPlan& whole,
                                                               double load);

/// Searches from the load `start` on, and keeps `answer` current. `settings` apply to all runs.
void search_capacity(Trials& trials,
                     CapacityAnswer& answer,
                     double start,
                     const std::vector<std::string>& settings,
                     const SearchWay& way);

}  // namespace napkin::planning
