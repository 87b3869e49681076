#pragma once

#include <string>
#include <vector>

#include "reports/text/colour.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// The result of a run in words. Texts from the scenario are not escaped.
struct Answer {
  std::string word;  ///< "MET", "MISSED", "INCONCLUSIVE"; "DONE" for a scenario without objectives
  Colour colour = Colour::kNone;
  std::string headline;    ///< the objective that is missed most, or the remaining margin
  std::string story;       ///< the bottleneck, with time and cause
  std::string time_spent;  ///< where requests spend their time; may be empty
  std::vector<std::string> events{};  ///< what happened after a fault, one line each
};

[[nodiscard]] Answer answer_of(const RunResult& result);

/// "47% of view requests fail; the limit is 0.1%." Also for an objective that is met.
[[nodiscard]] std::string value_and_limit_text(const ExpectationResult& objective);

/// The likely cause of a missed objective in one sentence: an overload, the component that fails
/// the calls, or the place where requests spend their time. May be empty.
[[nodiscard]] std::string short_cause_text(const RunResult& result);

/// The operation of the most urgent objective, else of the first one. Null if there is none.
[[nodiscard]] const OperationResult* operation_in_question(const RunResult& result);

/// The call path with the utilisation of the busiest instances: "users → front 1% → web 18% → rows
/// 49%".
[[nodiscard]] std::string path_of(const RunResult& result);

}  // namespace napkin::reports
