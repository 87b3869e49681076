// What the trials and the confirmations of a search say about the largest load.
#include <algorithm>
#include <cmath>

#include "planning/capacity/capacity.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

std::optional<double> CapacityReport::advised_load() const {
  const std::optional<double> most = load();
  if (!most || !scales_load || limits.empty() || limits.front().busy <= kAdvisedUse) {
    return std::nullopt;
  }
  const PartLimit& first = limits.front();
  if (!first.is_shielded && std::abs(first.full_at * first.busy / *most - 1) < 0.02) {
    // The use is in proportion to the load. Arithmetic has no noise, if the run bears it out.
    const bool agrees = std::abs(first.forecast / first.busy - 1) < 0.05;
    return answer.parameter.round(*most * kAdvisedUse / (agrees ? first.forecast : first.busy));
  }
  // The use behind a cache is not, so the load lies between the nearest runs.
  double calm_load = 0;
  double calm_use = 0;
  for (const auto& [tried, trial] : answer.trials) {
    const PartLimit* const part = find_in(trial.limits, first.name(), &PartLimit::name);
    if (part != nullptr && part->busy <= kAdvisedUse && tried < *most) {
      calm_load = tried;
      calm_use = part->busy;
    }
  }
  return answer.parameter.round(calm_load + (*most - calm_load) * (kAdvisedUse - calm_use) /
                                                (first.busy - calm_use));
}

const std::vector<PartLimit>& CapacityAnswer::limits() const {
  static const std::vector<PartLimit> kNone;
  const auto at = trials.find(capacity.lowest.value_or(capacity.load.value_or(parameter.value())));
  return trials.empty() ? kNone : (at == trials.end() ? trials.begin() : at)->second.limits;
}

const std::pair<const double, CapacityTrial>* CapacityAnswer::first_missed() const {
  const auto next = trials.upper_bound(capacity.load.value_or(0));
  return next == trials.end() ? nullptr : &*next;
}

std::optional<double> CapacityReport::load() const {
  return !stop_reason.empty() ? std::nullopt : recovery ? recovery->load : confirmed;
}

std::optional<double> CapacityReport::too_high() const {
  if (recovery && recovery->too_high) {
    return recovery->too_high;
  }
  std::optional<double> lowest = answer.capacity.highest;
  if (lowest && find_in(confirmations, *lowest, &Confirmation::load) != nullptr) {
    lowest.reset();  // the whole system has judged this load
  }
  for (const Confirmation& one : confirmations) {
    if (one.verdict == Verdict::kMissed) {
      lowest = std::min(lowest.value_or(one.load), one.load);
    }
  }
  return lowest;
}

std::optional<double> CapacityReport::least_load() const {
  const auto met = std::ranges::find(
      answer.trials, Verdict::kMet, [](const auto& one) { return one.second.judged.verdict; });
  return answer.capacity.lowest && met->first > wanted && answer.trials.contains(wanted)
             ? std::optional(met->first)
             : std::nullopt;
}

const Confirmation* CapacityReport::confirmation() const {
  return confirmed               ? find_in(confirmations, *confirmed, &Confirmation::load)
         : confirmations.empty() ? nullptr
                                 : &confirmations.back();
}

Verdict CapacityReport::verdict() const {
  if (!stop_reason.empty()) {
    return Verdict::kInconclusive;
  }
  if (least_load()) {
    return answer.trials.at(wanted).judged.verdict;
  }
  const std::optional<double> highest =
      uncertain && !(recovery && recovery->too_high) ? uncertain->highest : too_high();
  if (highest && wanted >= *highest) {
    return Verdict::kMissed;
  }
  const double lowest = std::min(load().value_or(0), uncertain ? uncertain->lowest : wanted);
  return wanted <= lowest ? Verdict::kMet : Verdict::kInconclusive;
}

}  // namespace napkin::planning
