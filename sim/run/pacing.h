// A run can pause, be judged and go on. The pauses cut it into stretches, and each stretch is
// measured as if the time before it were the warm-up. The system behaves as in a run without
// pauses.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sim/kernel/time.h"
#include "sim/measure/expectation.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Takes the place of `run.duration`. The result of the run is that of its last stretch.
/// Requires: no window of a measure has an end.
struct Pacing {
  /// Gives the result of the stretch that has just ended, with its verdicts.
  using Look = std::function<RunResult()>;

  Time first_pause{0};  ///< after the warm-up
  /// Returns the time of the next pause, or nothing to end the run now. A run that lacks memory
  /// may begin again, from the first pause.
  std::function<std::optional<Time>(Time now, const Look& look)> next_pause{};
  /// True for a measure that covers all stretches, such as the lost writes. May be empty.
  std::function<bool(const Measure&)> is_total{};
};

/// Gets the date, and for each objective the victims since the warm-up. If it returns true, the run
/// ends as if it were interrupted.
using GivingUp = std::function<bool(Time now, const std::vector<std::int64_t>& victims)>;

}  // namespace napkin
