#include "reports/change_text.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "reports/text/lists.h"
#include "sim/base/numbers.h"
#include "sim/base/units.h"
#include "sim/stats/episode.h"

namespace napkin::reports {

namespace {

/// How much users notice of a change. One more failure in a hundred requests weighs as much as a
/// tenth more time, and a time counts little as long as it is too short to be noticed.
double weight_for_users(const Change& change) {
  constexpr double kWeightOfFailures = 10;
  const double difference = std::abs(change.second - change.first);
  if (change.measure.function == "error_rate") {
    return kWeightOfFailures * difference;
  }
  const double unnoticed = std::chrono::duration<double, std::nano>(kNoticedDelay).count();
  return is_among(change.measure.function, "mean p50 p99") && std::isfinite(difference)
             ? difference / (std::max(change.first, change.second) + unnoticed)
             : 0;
}

}  // namespace

bool is_real(const Change& change) {
  return change.verdict == ChangeVerdict::kWorse || change.verdict == ChangeVerdict::kBetter ||
         change.verdict == ChangeVerdict::kChange;
}

std::string measure_text(const Change& change) {
  static constexpr std::pair<std::string_view, std::string_view> kNames[] = {
      {"mean", "Mean latency of"},
      {"p50", "Typical latency (p50) of"},
      {"p99", "Slowest 1% (p99) of"},
      {"p99.9", "Slowest 0.1% (p99.9) of"},
      {"rate", "Completed requests of"},
      {"error_rate", "Failed requests of"}};
  const MeasureName& text = change.measure;
  for (const auto& [function, words] : kNames) {
    if (text.function == function && !text.target.empty()) {
      return fmt::format("{} {}", words, text.target);
    }
  }
  return change.name;
}

const Change* main_change(const std::vector<Change>& changes) {
  const Change* found = nullptr;
  const auto rank = [](const Change& change) {
    return std::tuple(
        weight_for_users(change), change.verdict == ChangeVerdict::kWorse, change.relative());
  };
  for (const Change& change : changes) {
    if (is_real(change) && (found == nullptr || rank(change) > rank(*found))) {
      found = &change;
    }
  }
  return found;
}

std::string change_text(const Change& change) {
  static constexpr std::pair<std::string_view, std::string_view> kRequests[] = {
      {"mean", "On average, {} requests take"},
      {"p50", "Typical {} requests take"},
      {"p99", "The slowest 1% of {} requests take"},
      {"p99.9", "The slowest 0.1% of {} requests take"}};
  const MeasureName& text = change.measure;
  const double difference = *change.difference.value;
  for (const auto& [function, words] : kRequests) {
    if (text.function == function && !text.target.empty() && change.first > 0 &&
        std::isfinite(difference)) {
      const double more = std::round(std::abs(100 * difference / change.first));
      return fmt::format("{} {:.0f}% {}.",
                         fmt::format(fmt::runtime(words), text.target),
                         more,
                         difference > 0 ? "longer" : "less time");
    }
  }
  if (text.function == "error_rate" && !text.target.empty()) {
    return fmt::format("{} of {} requests fail, instead of {}.",
                       with_unit(change.second, change.unit),
                       before_requests(text.target),
                       with_unit(change.first, change.unit));
  }
  return fmt::format("{}: {} instead of {}.",
                     measure_text(change),
                     with_unit(change.second, change.unit),
                     with_unit(change.first, change.unit));
}

}  // namespace napkin::reports
