#include "planning/moves/rate_search.h"

#include <algorithm>
#include <cmath>

#include "sim/base/quantity.h"

namespace napkin::planning {

void find_fastest_copy(const CopyTrial& written,
                       const MoveRuns& runs,
                       const LoadDuringMove& load,
                       const TryRate& try_rate,
                       MoveReport& report) {
  constexpr double kClearlyLower = 0.9;
  constexpr double kLargeStep = 4;
  constexpr double kResolution = 1.25;
  constexpr int kStepsMax = 8;
  constexpr double kSlowest = 1.0 / 50;
  std::optional<CopyTrial>& good = report.fastest;
  std::optional<CopyTrial>& bad = report.too_fast;
  (written.verdict == Verdict::kMet ? good : bad) = written;
  const double top = report.bytes / to_seconds(runs.stretch());
  for (int step = 0; step < kStepsMax; ++step) {
    if (good && bad && bad->reached() > kResolution * good->reached() && !good->is_held_back) {
      try_rate(std::sqrt(good->reached() * bad->reached()), 0);
    } else if (good && !bad && !good->is_held_back && kResolution * good->wanted < top) {
      try_rate(std::min(kLargeStep * good->wanted, top), 0);
    } else if (!good && bad && bad->reached() > kSlowest * written.reached()) {
      try_rate(bad->reached() / kLargeStep, 0);
    } else if (good && bad && good->wanted != written.wanted &&
               good->reached() > kClearlyLower * bad->reached()) {
      good = written.verdict == Verdict::kMet ? std::optional(written)
                                              : std::nullopt;  // chance has decided between the two
      try_rate(bad->reached() / kResolution, 0);
    }
  }
  const double known = written.verdict == Verdict::kMet ? written.reached() : 0;
  double rate = good && good->wanted != written.wanted ? good->wanted : 0;
  for (int step = 0; step < kStepsMax / 2 && rate > known && !try_rate(rate, 1); ++step) {
    rate = bad.value_or(written).reached() / kResolution;
    good = known > 0 ? std::optional(written) : std::nullopt;
  }
  const bool is_too_late = written.verdict == Verdict::kMet && report.verdict() == Verdict::kMissed;
  // A margin protects only against a rate that does harm.
  if (good && bad && !(is_too_late && kShareOfFastest * good->reached() <= written.rate)) {
    // It is slower than a rate that holds, so it needs no run.
    const double streams = report.move.plan.streams;
    const double slower = streams * round_to_digits(kShareOfFastest * good->reached() / streams, 2);
    std::vector<CopyStream> scaled = runs.move_in(report.stretches.copy)->streams;
    for (CopyStream& stream : scaled) {
      stream.rate *= slower / written.rate;
      stream.write_load *=
          report.move.plan.kind == MoveKind::kReplicaCopy ? 1 : written.rate / slower;
    }
    report.recommended =
        CopyTrial{.wanted = slower, .rate = slower, .duration = load.duration({{1, scaled}})};
  }
  report.has_searched = true;
}

}  // namespace napkin::planning
