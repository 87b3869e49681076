#include "reports/verdicts.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <type_traits>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/assessment.h"

namespace napkin::reports {

namespace {

bool is_exact(const ExpectationResult& expectation) {
  return expectation.comparison == "==";
}

bool is_exact(const ClaimResult& claim) {
  return claim.tolerance == 0;
}

/// Has two digits of the smaller of a share and its rest: "0.0031%", "99.9969%".
std::string fine_percent(double share) {
  const double smaller = std::min(share, 1 - share);
  return smaller <= 0 || smaller >= 1e-3
             ? percent(share)
             : fmt::format("{:.12g}%",
                           100 * (share < 0.5 ? two_digits(smaller) : 1 - two_digits(smaller)));
}

/// Shows all digits of a count that is compared exactly: 9,996 instead of 10k.
template <class Result>
std::string number_text(double value, const Result& result) {
  if constexpr (std::is_same_v<Result, ClaimResult>) {
    if (result.is_estimated && result.unit == "B") {
      return decimal_bytes(value);
    }
  }
  if constexpr (std::is_same_v<Result, ExpectationResult>) {
    if (result.unit == "ratio") {
      return beside_limit(value, result);
    }
  }
  const bool is_count =
      result.unit.empty() && value >= 0 && value < 1e15 && value == std::floor(value);
  const bool is_round = value < 1e6 && std::fmod(value, 1000) == 0;  // 10k has all digits
  return is_exact(result) && is_count && !is_round ? grouped(static_cast<std::uint64_t>(value))
                                                   : with_unit(value, result.unit);
}

/// "failed" for a percentile that falls among failed requests, "-" without samples.
template <class Result>
std::string value_text(const Result& result) {
  if (result.failed) {
    return "failed";
  }
  return result.value.has_value() ? number_text(*result.value, result) : "-";
}

/// The longer half of the interval, relative to the value.
template <class Result>
std::string precision_text(const Result& result) {
  if (!result.value || *result.value == 0 || !result.lowest || !result.highest) {
    return {};
  }
  const double half = std::max(*result.highest - *result.value, *result.value - *result.lowest);
  return " +-" + percent(two_digits(half / std::abs(*result.value)));
}

/// Empty for an objective without a number, such as the check that a timeline fault happens.
std::string limit_text(const ExpectationResult& expectation) {
  return expectation.comparison.empty()
             ? std::string()
             : expectation.comparison + " " + number_text(expectation.limit, expectation);
}

std::string spread_text(const ExpectationResult& expectation) {
  const std::optional<RunSpread>& spread = expectation.spread;
  return spread ? fmt::format("{} to {} in {} runs; {} missed",
                              number_text(spread->lowest, expectation),
                              number_text(spread->highest, expectation),
                              spread->runs,
                              spread->missed)
                : "";
}

std::string tolerance_of(const ClaimResult& claim, std::string_view sign) {
  return claim.tolerance == 0 ? std::string() : " " + std::string(sign) + percent(claim.tolerance);
}

std::string claimed_text(const ClaimResult& claim) {
  const std::string value = number_text(claim.claimed, claim);
  if (claim.relation == "at_least") {
    return ">= " + value + tolerance_of(claim, "-");
  }
  if (claim.relation == "at_most") {
    return "<= " + value + tolerance_of(claim, "+");
  }
  return value + tolerance_of(claim, "+-");
}

/// Mentions the known result of a claim only if the result has changed, or is "refuted".
std::string reason_of(const ClaimResult& claim) {
  std::string reason = claim.reason;
  const bool surprising = claim.known && claim.checked() == Verdict::kMissed;
  if (surprising) {
    reason += reason.empty() ? "" : "; ";
    reason += "known to be " + std::string(to_string(*claim.known));
  } else if (claim.known == ClaimVerdict::kRefuted && claim.checked() == Verdict::kMet) {
    reason += ", as expected";
  }
  return reason;
}

}  // namespace

std::string beside_limit(double value, const ExpectationResult& objective) {
  const auto is_fine = [](double share) { return share > 0 && share < 1e-4; };
  return objective.unit == "ratio" && (is_fine(objective.limit) || is_fine(1 - objective.limit))
             ? fine_percent(value)
             : with_unit(value, objective.unit);
}

std::string measured_runs(const RunResult& result) {
  const std::string runs = result.replications > 1
                               ? fmt::format("{} runs from ", result.replications)
                           : result.steady ? ""
                                           : "1 run with ";
  return fmt::format(
      "{} measured, {}seed {}", exact_duration(result.measured().count()), runs, result.seed);
}

JudgedLine judged_line(const ExpectationResult& expectation) {
  return {.text = expectation.text,
          .says = {},
          .measured = value_text(expectation),
          .limit = limit_text(expectation),
          .word = std::string(to_string(expectation.verdict)),
          .verdict = expectation.verdict,
          .reason = expectation.reason,
          .position = expectation.position,
          .precision = precision_text(expectation),
          .runs = spread_text(expectation)};
}

JudgedLine judged_line(const ClaimResult& claim) {
  return {.text = claim.measure,
          .says = claim.source.empty() ? claim.says : claim.says + " (" + claim.source + ")",
          .measured = value_text(claim),
          .limit = claimed_text(claim),
          .word = std::string(to_string(claim.verdict)),
          .verdict = claim.checked(),
          .reason = reason_of(claim),
          .position = claim.position,
          .precision = precision_text(claim)};
}

bool is_too_close_to_tell(const ExpectationResult& objective) {
  return objective.verdict == Verdict::kInconclusive && !objective.invalid &&
         objective.reason.starts_with("too close to tell");
}

std::string JudgedLine::label() const {
  return text == kStabilityLine ? "no lasting overload" : text;
}

std::string expected_label(const JudgedLine& line) {
  return line.says.empty() ? line.label() : expected_text(line);
}

std::string expected_text(const JudgedLine& line) {
  return line.says.empty() ? line.text : line.text + " " + line.limit;  // objectives contain it
}

std::vector<JudgedLine> judged_lines(const RunResult& result) {
  const auto judged = [](const auto& one) { return judged_line(one); };
  return napkin::joined(collected(verdict_lines(result), judged), collected(result.claims, judged));
}

Colour colour_of(std::string_view word) {
  if (word == "met" || word == "confirmed") {
    return Colour::kGreen;
  }
  return word == "missed" || word == "refuted" ? Colour::kRed : Colour::kYellow;
}

std::string upper_case(std::string_view word) {
  std::string result(word);
  for (char& letter : result) {
    letter = letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  }
  return result;
}

}  // namespace napkin::reports
