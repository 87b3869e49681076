// The experiments of `napkin why`: the keys that decide a miss, or that could soon cause one.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "planning/remedies/adviser.h"
#include "planning/runner.h"

namespace napkin::planning {

/// A small change of a given after which an objective is missed.
struct Cliff {
  std::vector<std::string> settings{};  ///< that of the given, then those that follow from it
  double factor = 1;
  ExpectationResult objective{};
};

/// With cliffs, `tried` and `untried` count the givens.
struct Weaknesses : Advice {
  std::vector<Remedy> givens{};  ///< they would turn an objective, but are no advice
  std::vector<Cliff> cliffs{};   ///< the nearest first
  std::size_t close_calls = 0;   ///< givens after whose change an objective is undecided
  SearchEffort effort{};
  std::string stop_reason{};
  Notices notices{};  ///< about its variants
};

/// Looks for remedies if `result` has objectives to mend, and for cliffs if it passes.
[[nodiscard]] Weaknesses find_weaknesses(const LoadRequest& scenario,
                                         const Runner& runner,
                                         const RunResult& result);

}  // namespace napkin::planning
