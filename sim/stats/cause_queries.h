// What the search for causes and the reports both read.
#pragma once

#include <string_view>
#include <vector>

#include "sim/stats/phases.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The failure of a victim that has got a wrong answer.
inline constexpr std::string_view kWrongAnswer = "wrong_answer";

/// The callers of a component with their shares, the largest first. Empty if the sample is too
/// small.
[[nodiscard]] std::vector<Sender> senders_in(const ComponentResult& component, Phase phase);

/// True if a busy instance has clearly more load than the `others`. Otherwise they differ only from
/// moment to moment.
[[nodiscard]] bool is_uneven(double level, double others);

}  // namespace napkin
