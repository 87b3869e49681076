#include <chrono>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "reports/html/run_view.h"
#include "reports/text/lists.h"
#include "reports/verdicts.h"
#include "sim/base/numbers.h"

namespace napkin::reports::html {

namespace {

/// Whole minutes from five on are "5min"; other times are in seconds or less.
std::string window_end_text(std::chrono::nanoseconds time) {
  constexpr std::chrono::minutes kMinute{1};
  return time >= 5 * kMinute && (time % kMinute).count() == 0 ? fmt::format("{}min", time / kMinute)
                                                              : exact_duration(time.count());
}

/// " from 5s to 15s" for the measure `p99(view, 5s..15s)`; nothing for arguments of other kinds.
std::optional<std::string> window_of(const MeasureName& measure) {
  if (measure.successful_only || measure.since.has_value() != measure.until.has_value()) {
    return std::nullopt;
  }
  return measure.since ? fmt::format(" from {} to {}",
                                     window_end_text(*measure.since),
                                     window_end_text(*measure.until))
                       : "";
}

}  // namespace

std::string in_words(const ExpectationResult& objective) {
  const MeasureName& text = objective.measure;
  const std::optional<std::string> when = window_of(text);
  const std::string limit = beside_limit(objective.limit, objective);
  const bool is_most = objective.comparison.starts_with('<');
  const bool is_none = objective.limit == 0 && (is_most || objective.comparison == "==");
  std::string words;
  if (!when || text.target.empty()) {
    return objective.text;
  }
  if (const std::optional<double> quantile = text.quantile; quantile && is_most) {
    words = fmt::format("{:.6g}% of {} requests finish within {}",
                        100 * *quantile,
                        before_requests(text.target),
                        limit);
  } else if (text.function == "error_rate" && is_none) {
    words = fmt::format("No {} request fails", text.target);
  } else if (text.function == "error_rate" && is_most) {
    words = fmt::format("Less than {} of {} requests fail", limit, before_requests(text.target));
  } else if (text.function == "error_rate" && objective.comparison.starts_with('>')) {
    words = fmt::format("More than {} of {} requests fail", limit, before_requests(text.target));
  } else if (text.function == "utilisation" && is_most) {
    words = fmt::format("{} is less than {} busy", text.target, limit);
  } else if (text.function == "lost" && is_none) {
    words = fmt::format("No write to {} is lost", text.target);
  } else {
    return objective.text;
  }
  return words + *when;
}

}  // namespace napkin::reports::html
