#include "reports/warnings.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/bottleneck_text.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/measure/assessment.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports {

namespace {

/// Describes an overload: arrivals, capacity, queue and rejected requests.
std::string in_words(const RunResult& result, const Overload& overload) {
  const bool is_as_expected =
      overload.is_expected && verdict_of(result, Standard::kCheck) == Verdict::kMet;
  std::string text = is_as_expected ? "OVERLOADED, as the scenario expects: " : "NOT STABLE: ";
  text += one_line(overload.address);
  if (overload.alike > 0) {
    text += fmt::format(" (and {} more of {})", overload.alike, one_line(overload.component));
  }
  text += fmt::format(" has received {} since {}, but its capacity is {}.",
                      with_unit(overload.arrivals_per_second, "1/s"),
                      start_text(result, overload),
                      with_unit(overload.capacity_per_second, "1/s"));
  if (overload.queue_growth_per_second > 0) {
    text += fmt::format(" Its queue grows by {} and holds {}.",
                        with_unit(overload.queue_growth_per_second, "1/s"),
                        grouped(static_cast<std::uint64_t>(overload.waiting)));
  }
  if (overload.turned_away_per_second > 0) {
    text += fmt::format(" It rejects {}.", with_unit(overload.turned_away_per_second, "1/s"));
  }
  return text;
}

void add_warm_up(const RunResult& result, std::vector<Warning>& warnings) {
  if (result.warm_up_refused) {
    warnings.push_back({one_line("Warm-up not found. " + result.warm_up_rule + ".")});
  }
}

void add_lasting_draws(const RunResult& result, std::vector<Warning>& warnings) {
  if (const auto draws = result.notices.only(NoticeCode::kLastingDraw).texts(); !draws.empty()) {
    warnings.push_back(
        {one_line(fmt::format("The intervals leave out {}.", fmt::join(draws, "; ")))});
  }
}

}  // namespace

std::vector<Warning> length_warnings(const RunResult& result) {
  std::vector<Warning> warnings;
  add_warm_up(result, warnings);
  for (const std::string& shortage : result.notices.only(NoticeCode::kTooShort).texts()) {
    warnings.push_back({"TOO SHORT for " + one_line(shortage) + "."});
  }
  add_lasting_draws(result, warnings);
  return warnings;
}

/// An objective that needs a longer run says so itself. A draw that lasts can only turn a verdict
/// whose value is within a factor of two of its limit.
std::vector<Warning> verdict_warnings(const RunResult& result) {
  const auto is_close = [](const ExpectationResult& objective) {
    const double used = used_of_limit(objective).value_or(0);
    return objective.lowest && used > 0.5 && used < 2;
  };
  std::vector<Warning> warnings = overload_warnings(result);
  add_warm_up(result, warnings);
  if (!result.claims.empty() || std::ranges::any_of(result.expectations, is_close)) {
    add_lasting_draws(result, warnings);
  }
  return warnings;
}

std::vector<Warning> overload_warnings(const RunResult& result) {
  return collected(result.overloads, [&result](const Overload& overload) {
    return Warning{in_words(result, overload), Colour::kRed};
  });
}

}  // namespace napkin::reports
