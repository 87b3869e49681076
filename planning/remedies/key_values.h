// The values that an experiment gives to a key.
#pragma once

#include <vector>

#include "planning/remedies/candidates.h"
#include "sim/model/levers.h"

namespace napkin::planning {

/// The range of times that can matter in a run.
struct TimesOfRun {
  Duration request{};  ///< the median of the operation in question
  Duration run{};

  [[nodiscard]] static TimesOfRun of(const RunResult& result);
};

/// One candidate for a word, or for the multiples of a number. A key without a number gets one for
/// each of a few values far apart. They have no weights yet.
[[nodiscard]] std::vector<Candidate> candidates_of(const Lever& lever,
                                                   const LeverMove& move,
                                                   TimesOfRun times);

}  // namespace napkin::planning
