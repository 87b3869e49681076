#include "planning/load_search.h"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/quantity.h"

namespace napkin {

namespace {

/// The search gives up if the load is this many times smaller or larger than the first one.
constexpr double kFarthest = 1000;

/// An undecided load is near the limit, and its run is the most costly one. So the search steps
/// from it by these shares, and divides such a step no further.
constexpr double kStepDown = 0.025;
constexpr double kStepUp = 0.045;

bool is_near_limit(const LoadTrial& trial) {
  return trial.verdict == Verdict::kInconclusive && !trial.is_idle;
}

bool is_met(const LoadTrial& trial) {
  return trial.verdict == Verdict::kMet;
}

bool is_possible(const LoadTrial& trial) {
  return trial.verdict != Verdict::kMissed;
}

bool has_good_values(const LoadTrial& trial) {
  return trial.holds;
}

}  // namespace

LoadSearch::LoadSearch(Run run, Options options)
    : run_(std::move(run)), options_(std::move(options)) {
  NAPKIN_ASSERT(options_.start > 0);
  if (!options_.round) {
    options_.round = [](double load) { return round_to_digits(load, 3); };
  }
}

Capacity LoadSearch::find() {
  std::optional<double> load = options_.start;
  while (load && std::cmp_less(trials_.size(), options_.trials_max)) {
    const LoadTrial trial = run_(*load);
    if (trial.is_valid) {
      trials_.emplace(*load, trial);
    } else if (invalid_ || trials_.empty()) {
      break;
    } else {
      invalid_ = load;
    }
    load = next_load();
  }
  return found();
}

Capacity LoadSearch::found() const {
  return {bracket(has_good_values).below, bracket(is_met).below, bracket(is_possible).above};
}

/// Leaves out the idle trials below the first load that is met, and a doubt about good values
/// that a higher load has dispelled.
LoadSearch::Bracket LoadSearch::bracket(
    const std::function<bool(const LoadTrial&)>& is_good) const {
  auto first = std::ranges::find_if(
      trials_, [](const auto& one) { return is_met(one.second) || !one.second.is_idle; });
  first = first != trials_.end() && is_met(first->second) ? first : trials_.begin();
  Bracket bracket;
  for (auto one = first; one != trials_.end(); ++one) {
    const auto& [load, trial] = *one;
    const auto decided = std::find_if(one, trials_.end(), [](const auto& later) {
      return later.second.verdict != Verdict::kInconclusive || !later.second.holds;
    });
    if (!is_good(trial) && (decided == trials_.end() || !is_met(decided->second))) {
      bracket.above = load;
      break;
    }
    bracket.below = load;
  }
  return bracket;
}

/// First a load that is met and one that is missed, then the widest bracket.
std::optional<double> LoadSearch::next_load() const {
  constexpr double kIdleFarthest = 50;
  for (const double load : options_.further) {
    if (const std::optional<double> next = load < options_.start ? untried(load) : std::nullopt) {
      return next;
    }
  }
  const auto& [highest, last] = *trials_.rbegin();
  if (!bracket(is_met).below) {
    const double higher =
        std::min(4 * highest, last.full_at > 0 ? 0.6 * last.full_at : 4 * highest);
    const bool may_help = last.is_idle && highest < kIdleFarthest * options_.start;
    const std::optional<double> next = may_help ? untried(higher) : std::nullopt;
    return next ? next : load_below();
  }
  if (const std::optional<double> higher = is_possible(last) ? load_above() : std::nullopt) {
    return higher;
  }
  std::optional<double> next;
  double widest = 0;
  for (const auto& is_good : {is_met, has_good_values, is_possible}) {
    const Bracket found = bracket(is_good);
    if (!found.below || !found.above) {
      continue;
    }
    const double width = *found.above / *found.below;
    const double precision = is_good == is_met ? options_.precision : options_.precision_above;
    const std::optional<double> middle = load_between(found);
    if (width > std::max(widest, 1 + precision) && middle) {
      next = middle;
      widest = width;
    }
  }
  return next ? next : load_above_doubt();
}

/// A doubt about good values may be chance, so a wide gap above it gets a trial.
std::optional<double> LoadSearch::load_above_doubt() const {
  constexpr double kWide = 1.15;
  const std::optional<double> doubt = bracket(is_met).above;
  const auto next = doubt ? trials_.upper_bound(*doubt) : trials_.end();
  return next != trials_.end() && is_near_limit(trials_.at(*doubt)) && trials_.at(*doubt).holds &&
                 next->first > kWide * *doubt
             ? untried(std::sqrt(*doubt * next->first))
             : std::nullopt;
}

/// The steps grow, because the estimate of the trials may be wrong.
std::optional<double> LoadSearch::load_above() const {
  const auto& [highest, last] = *trials_.rbegin();
  const double expected = last.full_at > 0 ? options_.aim * last.full_at : 2 * highest;
  const bool is_first_doubt = is_near_limit(last) && bracket(is_met).above == highest;
  const double next =
      std::clamp(expected, (is_first_doubt ? 1 + kStepUp : 1.1) * highest, 4 * highest);
  return untried(options_.round(next) > highest ? next : highest + 1);  // a small count
}

std::optional<double> LoadSearch::load_below() const {
  const auto& [lowest, first] = *trials_.begin();
  const double expected = first.full_at > 0 ? 0.85 * first.full_at : 0;
  const bool is_useful =
      expected > 0 && expected < 0.95 * lowest && options_.round(expected) < lowest;
  return untried(is_useful ? std::max(expected, lowest / 4) : lowest / 2);
}

std::optional<double> LoadSearch::untried(double load) const {
  const double next = options_.round(load);
  const bool is_near = next > options_.start / kFarthest && next < options_.start * kFarthest;
  const bool is_beyond =
      invalid_ && (*invalid_ > options_.start ? next >= *invalid_ : next <= *invalid_);
  return is_near && !is_beyond && !trials_.contains(next) ? std::optional(next) : std::nullopt;
}

std::optional<double> Descent::find(const std::function<bool(double load)>& passes) const {
  constexpr double kStepMax = 0.6;
  std::optional<double> passed;
  std::optional<double> failed;
  double load = start;
  double down = step;
  for (int count = 0; count < tries; ++count) {
    (passes(load) ? passed : failed) = load;
    if (!failed || (passed && *failed <= *passed * (1 + precision))) {
      break;
    }
    load = round(passed ? std::sqrt(*passed * *failed) : *failed * (1 - down));
    load = !passed && load >= *failed ? round(*failed - 1) : load;  // a small count
    down = std::min(2 * down, kStepMax);
    if (load >= *failed || load <= passed.value_or(0)) {
      break;
    }
  }
  return passed;
}

/// Nothing if there is no further load between the ends.
std::optional<double> LoadSearch::load_between(const Bracket& bracket) const {
  double middle = options_.round(std::sqrt(*bracket.below * *bracket.above));
  if (is_met(trials_.at(*bracket.below)) && is_near_limit(trials_.at(*bracket.above))) {
    const auto doubts = std::ranges::count_if(
        trials_, [](const auto& one) { return is_near_limit(one.second) && one.second.has_run; });
    const double step = options_.round(
        *bracket.above *
        (1 - kStepDown * static_cast<double>(std::max<std::ptrdiff_t>(doubts * doubts, 1))));
    middle = step == *bracket.below || (step > middle && step < *bracket.above) ? step : middle;
  }
  return middle > *bracket.below && middle < *bracket.above ? std::optional(middle) : std::nullopt;
}

}  // namespace napkin
