// One skipped request could decide a maximum, a minimum, a final value, or a count that must stay
// at 20 or less. So the calendar does not jump in the window of such an objective, except for
// `lost`. A long time has far higher peaks than a stretch, so it does not jump either while a level
// exceeds a fifth of its limit, or a maximum exceeds a third of its limit.

#include "sim/run/calendar/measure_stretch.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "sim/random/math.h"
#include "sim/stats/weighting.h"

namespace napkin {

namespace {

/// A percentile is known to a few percent from so many requests beyond it.
constexpr double kRequestsBeyond = 100;

/// The same for a mean or a median, whose requests wait behind each other.
constexpr double kRequestsOfLatency = 10'000;

/// A limit on a share or a count must allow so many simulated failures.
constexpr double kFailuresAllowed = 20;

/// Only a fault loses data, and no fault is ever skipped.
bool is_harm_of_faults(const Measure& measure) {
  return measure.function == "lost";
}

Evidence weighted_part(const Evidence& part, const Jump& jump, bool is_share_of_time) {
  Evidence all;
  all.seconds = part.seconds * jump.times();
  all.arrived = weighted(part.arrived, jump.work());
  all.failed = weighted(part.failed, jump.work());
  all.latency = weighted(part.latency, jump.work());
  all.completed = weighted(part.completed, jump.work());
  all.value = {part.value.amount * jump.work(),
               part.value.size * (is_share_of_time ? jump.times() : jump.work())};
  all.weight = 1 + jump.work();
  return all;
}

}  // namespace

MeasureStretch::MeasureStretch(const ScenarioPlan& plan,
                               const Measure& measure,
                               const Counters& first)
    : measure_(measure), pooling_(first.pooling), rule_(first.rule) {
  const std::string text = to_text(measure);
  for (const Expectation& objective : plan.expectations) {
    if (to_text(objective.measure) == text) {
      add_limit(objective.limit.value,
                symbol_of(objective.comparison).front() == '<',
                demands_equality(objective.comparison) ||
                    (is_end_of_scale(objective.limit) &&
                     measure.info.source != MeasureSource::kResource));
    }
  }
  for (const Claim& claim : plan.claims) {
    if (!claim.estimated && to_text(claim.measure) == text) {
      add_limit(
          claim.value.value, claim.relation == ClaimRelation::kAtMost, claim.value.value == 0);
    }
  }
  if (measure.info.source == MeasureSource::kRequests && measure.kind == QuantityKind::kDuration) {
    const double quantile = measure.quantile.value_or(0.5);
    requests_needed_ =
        std::max(kRequestsBeyond / std::min(quantile, 1 - quantile), kRequestsOfLatency);
  }
}

void MeasureStretch::add_limit(double limit, bool is_upper, bool is_exact) {
  if (is_upper) {
    upper_limit_ = std::min(limit, upper_limit_.value_or(limit));
  }
  has_lower_limit_ = has_lower_limit_ || !is_upper;
  counts_each_request_ = counts_each_request_ || is_exact ||
                         (pooling_ == Pooling::kTotal && is_upper && limit <= kFailuresAllowed);
  if (measure_.kind == QuantityKind::kRatio && measure_.info.source == MeasureSource::kRequests &&
      !is_exact) {
    requests_needed_ = std::max(requests_needed_, kFailuresAllowed / std::min(limit, 1 - limit));
  }
}

bool MeasureStretch::is_state() const {
  return pooling_ == Pooling::kHighest || pooling_ == Pooling::kLowest ||
         pooling_ == Pooling::kLatest;
}

void MeasureStretch::add_level(const Counters& counters) {
  const bool is_largest = pooling_ != Pooling::kLatest || measure_.kind == QuantityKind::kDuration;
  double level = 0;
  for (const Counter& counter : counters.all) {
    const double amount = counter.evidence.value.amount;
    level = is_largest ? std::max(level, amount) : level + amount;
  }
  levels_.push_back(level);
}

void MeasureStretch::begin(const Counters& counters, Duration measured) {
  previous_.clear();
  parts_.clear();
  levels_.clear();
  part_ = 0;
  began_ = measured;
  read_at_ = measured;
  add_level(counters);
  for (const Counter& counter : counters.all) {
    previous_[counter.name] = counter.evidence;
  }
}

void MeasureStretch::end_part(const Counters& counters, Duration measured) {
  add_level(counters);
  const bool is_by_resource = measure_.info.source == MeasureSource::kResource;
  for (const Counter& counter : counters.all) {
    Evidence change = counter.evidence;
    change.open = Histogram(3);
    if (!is_state()) {
      change.subtract(std::exchange(previous_[counter.name], counter.evidence));
      change.completed = std::max<std::int64_t>(change.completed, 0);
      parts_[is_by_resource ? counter.name : ""].at(part_).merge(change);
    }
  }
  for (auto& [resource, parts] : parts_) {
    parts.at(part_).seconds = to_seconds(measured - read_at_);
  }
  read_at_ = measured;
  ++part_;
}

/// A long time has far higher peaks than a stretch. A maximum has seen all of the stretch, and a
/// level only a few moments of it. A rise may go on for so many further stretches.
bool MeasureStretch::is_far_from_limit(double stretches) const {
  const double margin = pooling_ == Pooling::kHighest ? 3 : 5;
  const auto [lowest, highest] = std::ranges::minmax(levels_);
  const std::size_t half = levels_.size() / 2;
  const std::span<const double> all(levels_);
  const bool rises = pooling_ == Pooling::kHighest
                         ? all.front() < all[half] && all[half] < all.back()
                         : std::ranges::min(all.last(half)) > std::ranges::max(all.first(half));
  const double growth =
      rises ? 2 * stretches * (highest - (pooling_ == Pooling::kHighest ? all[half] : lowest)) : 0;
  if (pooling_ == Pooling::kLatest && lowest == highest &&
      (highest == 0 || rule_ != LevelRule::kBacklog)) {
    return true;
  }
  return !has_lower_limit_ && upper_limit_ &&
         (margin * (highest + growth) < *upper_limit_ || (lowest > *upper_limit_ && !rises));
}

void MeasureStretch::limit_jump(JumpLimit& limit) const {
  const std::string text = to_text(measure_);
  if (is_harm_of_faults(measure_)) {
    if (levels_.front() != levels_.back()) {
      limit.refuse(text + " grows", "test that in a short run of its own");
    }
    return;
  }
  const bool is_count = pooling_ == Pooling::kLatest && rule_ == LevelRule::kFinal;
  const bool is_extreme = is_state() && measure_.info.source == MeasureSource::kRequests;
  if (is_count || is_extreme || (counts_each_request_ && !is_state())) {
    limit.refuse("each request can change " + text,
                 "check that objective in a shorter run, or give it a window");
  } else if (is_state() && !is_far_from_limit(to_seconds(limit.until() - limit.now()) /
                                              to_seconds(limit.stretch()))) {
    limit.refuse(text + " grows, or comes close to its limit",
                 "check that objective in a shorter run, or give it a window");
  }
}

Evidence MeasureStretch::total() const {
  Evidence sum;
  for (const auto& [resource, parts] : parts_) {
    for (const Evidence& part : parts) {
      sum.completed += part.completed;
      sum.failed += part.failed;
      sum.value += part.value;
    }
  }
  return sum;
}

/// The variance of the value of a busy resource in this stretch, relative to the value.
double MeasureStretch::noise_of_resources() const {
  constexpr auto kParts = static_cast<double>(kStretchParts);
  Fraction noise;
  for (const auto& [resource, parts] : parts_) {
    double mean = 0;
    for (const Evidence& part : parts) {
      mean += part.value.value() / kParts;
    }
    for (const Evidence& part : parts) {
      noise.amount +=
          (part.value.value() - mean) * (part.value.value() - mean) / (kParts - 1) / kParts;
    }
    noise.size += mean * mean;
  }
  return noise.value();
}

Duration MeasureStretch::longest_jump(Duration window, double dependence) const {
  const Evidence all = total();
  if (const double noise = measure_.function == "utilisation" ? noise_of_resources() : 0;
      noise > 0) {
    // The largest of n equal values is too high by about sqrt(2 ln n) standard deviations.
    constexpr double kError = 0.04;
    const double squared = std::max(2 * math::log(static_cast<double>(parts_.size())), 4.0);
    return Law::to_duration(static_cast<double>(window.count()) * kError * kError /
                            (squared * noise));
  }
  if (requests_needed_ > 0) {
    return Law::to_duration(static_cast<double>(window.count()) *
                            static_cast<double>(all.finished()) / (requests_needed_ * dependence));
  }
  const double counted =
      (measure_.info.read != nullptr ? measure_.info.read(all) : all.value).amount;
  if (pooling_ == Pooling::kTotal && upper_limit_ && counted < kRequestsBeyond &&
      !is_harm_of_faults(measure_)) {
    return Law::to_duration(static_cast<double>((read_at_ - began_).count()) * *upper_limit_ /
                            kFailuresAllowed);
  }
  return kNever;
}

void MeasureStretch::skip(const Jump& jump) {
  if (is_harm_of_faults(measure_)) {
    return;
  }
  const bool is_share_of_time = measure_.info.source == MeasureSource::kResource ||
                                measure_.kind == QuantityKind::kBandwidth ||
                                measure_.kind == QuantityKind::kRate;
  const bool has_counts = total().finished() > 0 || total().value.size > 0;
  if (!has_counts && pooling_ != Pooling::kTotal && !is_share_of_time) {
    return;
  }
  for (const auto& [resource, parts] : parts_) {
    for (std::size_t part = 0; part < kStretchParts; ++part) {
      skipped_[resource].at(part).merge(weighted_part(parts.at(part), jump, is_share_of_time));
    }
  }
}

std::vector<Evidence> MeasureStretch::with_skipped(const std::vector<Evidence>& simulated,
                                                   const std::string& resource) const {
  const auto skipped = skipped_.find(resource);
  if (skipped == skipped_.end()) {
    return simulated;
  }
  std::vector<Evidence> all(skipped->second.begin(), skipped->second.end());
  for (std::size_t index = 0; index < simulated.size(); ++index) {
    all[index * kStretchParts / simulated.size()].merge(simulated[index]);
  }
  return all;
}

}  // namespace napkin
