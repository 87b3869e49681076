#pragma once

#include <cstdint>
#include <string_view>

namespace napkin {

/// The result of an expectation. Inconclusive: there are no samples, or the limit is inside the
/// confidence interval.
enum class Verdict { kMet, kMissed, kInconclusive };

/// "met", "missed" or "inconclusive".
[[nodiscard]] constexpr std::string_view to_string(Verdict verdict) {
  constexpr std::string_view kTexts[] = {"met", "missed", "inconclusive"};
  return kTexts[static_cast<std::size_t>(verdict)];
}

/// Missed is worse than inconclusive, and that is worse than met.
[[nodiscard]] constexpr Verdict worse_of(Verdict one, Verdict other) {
  return one == Verdict::kMet || other == Verdict::kMissed ? other : one;
}

/// What a command demands of a system besides its objectives. Each standard is a column of the
/// table of verdicts in sim/measure/assessment.cpp.
enum class Standard : std::uint8_t {
  kRun,       ///< `run`, which may only look at a system
  kCheck,     ///< `check` and `why`
  kChange,    ///< `compare`
  kLoadTest,  ///< a capacity that a table of cases expects
  kPlan,      ///< `plan` and `sweep`
  kRound,     ///< `judge`
};

/// The result of a claim. Qualified: different from the claim, but within the tolerance of the
/// scenario. Inconclusive: no samples, or the confidence interval crosses a limit.
enum class ClaimVerdict { kConfirmed, kQualified, kRefuted, kInconclusive };

/// "confirmed", "qualified", "refuted" or "inconclusive".
[[nodiscard]] constexpr std::string_view to_string(ClaimVerdict verdict) {
  constexpr std::string_view kTexts[] = {"confirmed", "qualified", "refuted", "inconclusive"};
  return kTexts[static_cast<std::size_t>(verdict)];
}

}  // namespace napkin
