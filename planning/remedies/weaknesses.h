// The experiments of `napkin why`: the keys that decide a miss, or that could soon cause one.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "planning/remedies/experiments.h"
#include "planning/runner.h"

namespace napkin::planning {

/// A small change of a given after which an objective is missed.
struct Cliff {
  std::string name{};  ///< the key, or its parameter
  std::string value{};
  double factor = 1;
  ExpectationResult objective{};
};

struct Weaknesses {
  /// Those that give nothing up come first, then the cheapest, then the likeliest.
  std::vector<Cure> cures{};
  std::vector<Cure> givens{};              ///< they would turn an objective, but are no advice
  std::vector<Cliff> cliffs{};             ///< the nearest first
  std::vector<std::size_t> unconfirmed{};  ///< objectives that a change turned only with one seed
  std::map<std::size_t, Remedy> helps{};   ///< by objective: the best change that is not enough
  std::size_t tried = 0;        ///< changes of settings and capacities; for cliffs, givens
  std::size_t untried = 0;      ///< for lack of time
  std::size_t close_calls = 0;  ///< givens after whose change an objective is undecided
  SearchEffort effort{};
  std::string stop_reason{};
};

/// Looks for cures if `result` misses an objective, and for cliffs if it meets all of them.
[[nodiscard]] Weaknesses find_weaknesses(const LoadRequest& scenario,
                                         const Runner& runner,
                                         const RunResult& result);

}  // namespace napkin::planning
