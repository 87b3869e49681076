// The verdicts of `napkin judge`, for a terminal, as JSON and as a table of a class.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "reports/files/json.h"
#include "reports/findings.h"
#include "reports/terminal/terminal_summary.h"
#include "teaching/judge/judge.h"

namespace napkin::reports {

/// An answer with its verdict.
struct JudgedAnswer {
  std::string file;
  std::optional<planning::DesignVerdict> verdict{};  ///< nothing if the file was not judged
  std::string error{};                               ///< why not, in one line
  std::map<std::string, std::string> replays{};      ///< addresses, by the name of the round
  std::size_t hints = 0;  ///< how many to show for the first round that is not passed
};

/// Each round with its cause. Requires: the answer has a verdict.
[[nodiscard]] Findings findings_of(const JudgedAnswer& judged, const SummaryOptions& options);

[[nodiscard]] Json judge_json(const JudgedAnswer& answer);

/// One row for each answer.
[[nodiscard]] std::string class_text(std::span<const JudgedAnswer> answers,
                                     const SummaryOptions& options);
[[nodiscard]] std::string class_csv(std::span<const JudgedAnswer> answers);

}  // namespace napkin::reports
