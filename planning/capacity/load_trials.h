// The trials of the search for the largest load, before its answer is confirmed.
#pragma once

#include <string>
#include <vector>

#include "planning/capacity/capacity.h"

namespace napkin::planning {

struct SearchWay {
  std::string survive{};
  Standard standard = Standard::kPlan;
  bool announces = false;
  std::vector<double> further{};  ///< loads that get a trial after the first one
};

/// Searches from the load `start` on, and keeps `answer` current. `settings` apply to all runs.
void search_capacity(Trials& trials,
                     CapacityAnswer& answer,
                     double start,
                     const std::vector<std::string>& settings,
                     const SearchWay& way);

/// The load in the user's spelling, if there is one.
[[nodiscard]] std::optional<std::string> load_text(const LoadParameter& parameter,
                                                   std::optional<double> load);

}  // namespace napkin::planning
