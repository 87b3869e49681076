// The sentences about the time after a run. They are patterns for `worded`, whose values
// phase_notices.cpp gives.
#pragma once

#include <optional>
#include <string>

#include "sim/base/quantity.h"
#include "sim/stats/run_result.h"
#include "sim/stats/slow_process.h"

namespace napkin {

/// An objective holds in the written run, but not in a longer one.
struct LaterMissFacts {
  std::optional<SlowProcess> cause{};
  bool is_overload = false;
  bool has_later_window = false;  ///< the miss is that of a later stretch alone
};

/// No run has reached a phase.
struct UnreachedFacts {
  bool should_skip = false;        ///< a run that includes it needs to skip time
  bool is_still_changing = false;  ///< a planned change of its subject goes on
  bool has_reason = false;         ///< it is known why a change has not ended
  bool has_begun = false;          ///< the phase lies within the run
};

[[nodiscard]] std::string pattern_of(const LaterMissFacts& miss);
[[nodiscard]] std::string pattern_of(const SlowProcess& process, const UnreachedFacts& facts);

/// "p99(read) is 310ms", or the share of the requests that fail.
[[nodiscard]] std::string later_figure_text(QuantityKind unit, const ExpectationResult& then);

}  // namespace napkin
