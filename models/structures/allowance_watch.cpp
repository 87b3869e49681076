#include "models/structures/allowance_watch.h"

#include <algorithm>
#include <cmath>

namespace napkin::structures {

namespace {

/// The bounds of a count are so many standard deviations away from it.
constexpr double kCountDeviations = 2;

/// So much of a day counts as the whole day.
constexpr double kWholeDay = 0.99;

/// The rate in a part of a day differs from the mean by about this share.
constexpr double kSwingOfDay = 0.5;

}  // namespace

AllowanceWatch::AllowanceWatch(const Options& options, Time since)
    : is_known_(options.traits.shape != algorithms::LimiterTraits::Shape::kUnknown),
      is_window_(options.traits.has_windows()),
      size_(is_window_ ? options.limit : options.burst.value_or(options.limit)),
      rate_(static_cast<double>(options.limit) / to_seconds(options.per)),
      per_(options.per),
      since_(since),
      least_(size_),
      least_at_(since),
      mark_{since},
      earlier_mark_{since} {}

/// The event clock has stood still, so all earlier times move into the past.
void AllowanceWatch::skip(Duration skipped,
                          std::int64_t requests,
                          Time now,
                          std::int64_t remaining) {
  for (Time* const time : {&since_, &least_at_, &mark_.time, &earlier_mark_.time}) {
    *time -= skipped;
  }
  requests_ += requests;
  if (remaining < least_) {  // a mark of this moment must include the skipped use
    least_ = remaining;
    least_at_ = now;
  }
  note(now, remaining);
}

void AllowanceWatch::report_slow_processes(SlowProcesses& processes) const {
  if (!is_known_) {
    report_interval(processes);
    return;
  }
  const double seconds = to_seconds((least_ == 0 ? least_at_ : processes.now()) - since_);
  if (least_ == size_ || seconds <= 0) {
    return;
  }
  SlowProcess process{.type = PhaseType::kAllowanceEnds, .next_phase = least_at_};
  if (is_window_) {
    report_window(seconds, process, processes);
  } else {
    report_bucket(seconds, process, processes);
  }
}

void AllowanceWatch::report_interval(SlowProcesses& processes) const {
  processes.add({.type = PhaseType::kTimer,
                 .next_phase = since_ + std::min(per_, kNever),
                 .is_likely_harmless = true,
                 .detail = "a rule with a long interval"});
}

/// A window is a cycle: its allowance ends, and comes back after `per`.
void AllowanceWatch::report_window(double seconds,
                                   SlowProcess& process,
                                   SlowProcesses& processes) const {
  const Time end_of_window = since_ + std::min(per_, kNever);
  // The start of a run may have used more than the later time, for example to fill a cache. But
  // only whole days show the mean of a daily load.
  const bool is_open = least_ > 0 && processes.now() < end_of_window;
  const double days = processes.day() > Duration{0} ? seconds / to_seconds(processes.day()) : 0;
  const bool has_days = days >= kWholeDay;
  const Mark from = is_open && !has_days ? earlier_mark_ : Mark{since_};
  const auto used = static_cast<double>(size_ - least_ - from.used);
  const double odd_hours = has_days ? std::abs(days - std::round(days)) / days : 0;
  const double noise = kCountDeviations * std::sqrt(used) + kSwingOfDay * odd_hours * used;
  const double span = std::min(seconds - to_seconds(from.time - since_), to_seconds(per_));
  const double allowed =
      static_cast<double>(size_ - from.used) / to_seconds(end_of_window - from.time);
  if (processes.has_measured(end_of_window) || span <= 0 || (used + noise) / span <= allowed) {
    return;
  }
  const double excess = (used - noise) / span - rate_;
  const double all = static_cast<double>(requests_) / to_seconds(processes.now() - since_);
  const Time spent = time_after(from.time, span * static_cast<double>(size_ - from.used) / used);
  process.next_phase = least_ == 0 ? end_of_window : std::min(spent, end_of_window);
  process.period = per_;
  process.harm_least = processes.now() < end_of_window ? std::clamp(excess / all, 0.0, 1.0) : 0;
  process.is_likely_harmless = process.harm_least == 0;
  processes.add(process);
}

/// The tokens of a bucket that can keep up wander by less than the square root of those it earns.
void AllowanceWatch::report_bucket(double seconds,
                                   SlowProcess& process,
                                   SlowProcesses& processes) const {
  const auto used = static_cast<double>(size_ - least_);
  const double earned = rate_ * seconds;
  const bool still_sinks = least_ == 0 || least_at_ - since_ > (processes.now() - since_) / 2;
  if (!still_sinks || used <= std::sqrt(earned)) {
    return;
  }
  double excess = (used - kCountDeviations * std::sqrt(earned + used)) / seconds;
  const double all = static_cast<double>(requests_) / to_seconds(processes.now() - since_);
  process.next_phase = time_after(since_, seconds * static_cast<double>(size_) / used);
  // The night refills what the peak of a day has taken, so only the mean rate lowers it for good.
  if (least_ > 0 && processes.day() > Duration{0}) {
    const double sinks = std::min(used / seconds, all - rate_);
    excess = std::min(excess, sinks - kCountDeviations * std::sqrt(earned + used) / seconds);
    if (sinks > 0) {
      process.next_phase = time_after(least_at_, static_cast<double>(least_) / sinks);
    }
  }
  // An allowance that has ended may have met only a spike, and the run has counted its harm.
  process.harm_least = least_ > 0 ? std::clamp(excess / all, 0.0, 1.0) : 0;
  process.is_likely_harmless = process.harm_least == 0;
  process.is_open_ended = process.is_likely_harmless;
  processes.add(process);
}

}  // namespace napkin::structures
