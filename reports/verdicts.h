#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reports/text/colour.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// The verdict of an objective or claim, as used by all reports. Texts from the scenario are not
/// escaped.
struct JudgedLine {
  std::string text;      ///< "p99(view) < 60ms"; for a claim its measure, "rate(view)"
  std::string says;      ///< for a claim: the sentence and its source; else empty
  std::string measured;  ///< "33.2ms"; "-" without samples
  std::string limit;     ///< "< 60ms"; for a claim "1k/s +-50%", ">= 99%"
  std::string word;      ///< "met", "missed", "confirmed", ... , "inconclusive"
  Verdict verdict = Verdict::kInconclusive;  ///< the verdict that a check counts
  std::string reason;                        ///< reason; empty if no explanation is needed
  SourcePosition position;
  std::string precision{};  ///< half of the interval relative to the value, " +-0.61%", if known
  std::string runs{};       ///< "0% to 10% in 5 runs; 4 missed", if the runs disagree

  /// `text` for people. Beside a question mark, "the system is stable" would read as a statement.
  [[nodiscard]] std::string label() const;
};

/// Where the values come from: "50s measured, seed 42"; or "50s measured, 4 runs from seed 42", if
/// they are means of several runs. If the system changes by plan, it also names a single run.
[[nodiscard]] std::string measured_runs(const RunResult& result);

/// A value of the objective with its unit. Beside a limit of 0.002%, a share has more digits.
[[nodiscard]] std::string beside_limit(double value, const ExpectationResult& objective);

[[nodiscard]] JudgedLine judged_line(const ExpectationResult& expectation);
[[nodiscard]] JudgedLine judged_line(const ClaimResult& claim);

/// True if an objective is inconclusive because the interval of its value contains the limit. Other
/// reasons, such as a failed audit or an untested load, say nothing about the distance to the
/// limit.
[[nodiscard]] bool is_too_close_to_tell(const ExpectationResult& objective);

/// "p99(view) < 60ms", or for a claim "rate(view) 1k/s +-50%".
[[nodiscard]] std::string expected_text(const JudgedLine& line);

/// The same for people, see `JudgedLine::label`.
[[nodiscard]] std::string expected_label(const JudgedLine& line);

/// The objectives, then the claims, each in the order of the scenario.
[[nodiscard]] std::vector<JudgedLine> judged_lines(const RunResult& result);

/// Green for good, red for bad, yellow for other verdicts.
[[nodiscard]] Colour colour_of(std::string_view word);

/// Capitalises a verdict: "met" becomes "MET".
[[nodiscard]] std::string upper_case(std::string_view word);

/// Moves lines that are not met to the front, because long lists are cut at the end.
template <class Judged, class VerdictOf>
[[nodiscard]] std::vector<Judged> worst_first(const std::vector<Judged>& all,
                                              VerdictOf verdict_of) {
  constexpr std::size_t kMany = 20;
  if (all.size() <= kMany) {
    return all;
  }
  std::vector<Judged> sorted;
  for (const bool is_met : {false, true}) {
    for (const Judged& one : all) {
      if ((verdict_of(one) == Verdict::kMet) == is_met) {
        sorted.push_back(one);
      }
    }
  }
  return sorted;
}

}  // namespace napkin::reports
