// An objective speaks of its whole window: of each moment of a level, and of each request.
#pragma once

#include <optional>
#include <string>

#include "sim/measure/expectation.h"
#include "sim/measure/pooled_evidence.h"

namespace napkin {

/// The value that a limit with this comparison applies to. Nothing unless that is an extreme of a
/// level.
[[nodiscard]] std::optional<Estimate> extreme_of_level(const PooledEvidence& evidence,
                                                       Comparison comparison);

/// For an objective that a stopped run has missed: true if the rest of its window cannot mend that.
/// `covered` is the share of the window's requests that the run has seen, or 0 if that is unknown.
[[nodiscard]] bool stays_missed(const Expectation& objective,
                                const PooledEvidence& evidence,
                                double covered);

/// Says which value of a state was judged. Withdraws "met" if the unseen part of the window could
/// decide.
[[nodiscard]] Judgement for_whole_window(const Expectation& objective,
                                         const PooledEvidence& evidence,
                                         Judgement judgement);

}  // namespace napkin
