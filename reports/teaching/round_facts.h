// The facts of a judged design that both its causes and its hints tell.
#pragma once

#include <string>
#include <vector>

#include "teaching/judge/judge.h"

namespace napkin::reports {

/// "$412": the monthly price of dollars in the currency of the verdict.
[[nodiscard]] std::string price_text(const planning::DesignVerdict& verdict, double dollars);

[[nodiscard]] std::string item_name(const planning::EstimateLine& line);

[[nodiscard]] std::string item_price(const planning::DesignVerdict& verdict,
                                     const planning::EstimateLine& line);

/// The lines of the bill before its total.
[[nodiscard]] std::vector<planning::EstimateLine> items_of(const planning::DesignVerdict& verdict);

[[nodiscard]] std::string overload_of(const RunResult& result);

[[nodiscard]] bool has_lost_data(const RunResult& result);

/// A consumer with old messages at the end of the run, unless data was lost; else null.
[[nodiscard]] const OperationResult* late_consumer(const planning::JudgedRound& round);

}  // namespace napkin::reports
