#include "models/components/clients/arrivals.h"

#include <algorithm>
#include <utility>

#include "sim/random/math.h"

namespace napkin::components {

Arrivals::Arrivals(ArrivalKeys keys, RandomStream random)
    : keys_(std::move(keys)), random_(random), factor_(keys_.times) {
  keys_.curve.points = points_of(keys_);
  if (keys_.daily) {
    period_ = keys_.curve.points.back().at;
    shift_ = keys_.daily->start;
  }
  for (const CurvePoint& point : keys_.curve.points) {
    peak_ = std::max(peak_, point.rate);
  }
}

double Arrivals::set_factor(double factor) {
  even_.is_interrupted = true;
  const double before = std::exchange(factor_, factor * keys_.times);
  return keys_.times > 0 ? before / keys_.times : 1;
}

std::optional<double> Arrivals::set_rate(double rate) {
  std::optional<double>& own = keys_.poisson ? keys_.poisson : keys_.constant;
  if (!own) {
    return std::nullopt;
  }
  const double before = *own;
  own = rate;
  even_.is_interrupted = true;
  return before;
}

Time Arrivals::next(Time now) {
  if (keys_.trace) {
    const auto& requests = keys_.trace->requests;
    return recorded_ < requests.size() ? Time{requests[recorded_++].at} : kTimeMax;
  }
  if (keys_.constant) {
    return next_evenly_spaced(now, *keys_.constant * factor_);
  }
  if (factor_ == 0) {
    return kTimeMax;
  }
  if (keys_.every) {
    return add_checked(now, Law::to_duration(keys_.every->sample(random_) / factor_));
  }
  if (!follows_calendar()) {
    const double rate = *keys_.poisson * factor_;
    return rate == 0 ? kTimeMax : add_checked(now, step(rate));
  }
  return next_of_changing_rate(now);
}

/// After a change of the rate, arrival k comes when k gaps have passed, less the part of a gap that
/// had passed before. Each time is rounded by itself, so rounding errors do not add up.
Time Arrivals::next_evenly_spaced(Time now, double rate) {
  if (even_.is_interrupted) {
    const double gaps = to_seconds(now - even_.since) * even_.rate + even_.passed;
    const double passed = gaps - static_cast<double>(std::max<std::int64_t>(even_.count - 1, 0));
    even_ = {.is_interrupted = false,
             .rate = rate,
             .since = now,
             .passed = std::clamp(passed, 0.0, 1.0),
             .count = 0};
  }
  if (rate == 0) {
    return kTimeMax;
  }
  ++even_.count;
  const double offset_ns = (static_cast<double>(even_.count) - even_.passed) * 1e9 / rate;
  if (offset_ns >= static_cast<double>(kNever.count())) {
    return kTimeMax;
  }
  return add_checked(even_.since, Duration{static_cast<std::int64_t>(offset_ns + 0.5)});
}

/// Thins a Poisson process piece by piece, each from its own highest rate. An arrival drawn beyond
/// the end of a piece is dropped, because arrivals are independent. A curve that repeats faster
/// than requests arrive is one piece.
Time Arrivals::next_of_changing_rate(Time now) {
  Time candidate = now;
  while (candidate < kNever) {
    const double factor = factor_at(candidate);
    const bool is_quick = period_ > Duration::zero() && peak_ * factor * to_seconds(period_) < 1;
    const Time end =
        std::min(next_step_after(candidate), is_quick ? kTimeMax : next_point_after(candidate));
    const double last = curve_rate_at(end == kTimeMax ? candidate : end - Duration{1});
    const double highest = is_quick ? peak_ : std::max(curve_rate_at(candidate), last);
    const Duration wait = highest * factor > 0 ? step(highest * factor) : kNever;
    if (wait >= end - candidate) {
      candidate = end;
      continue;
    }
    candidate += wait;
    if (random_.uniform() * highest < curve_rate_at(candidate)) {
      return candidate;
    }
  }
  return kTimeMax;
}

/// From `stays_from` on, a spike still ends, but the load no longer rises.
double Arrivals::factor_at(Time now) const {
  return std::min(keys_.spike_factor(now), keys_.spike_factor(std::min(now, keys_.stays_from))) *
         factor_;
}

double Arrivals::rate_at(Time now) const {
  const double rate = keys_.trace      ? 0
                      : keys_.constant ? *keys_.constant
                      : keys_.every    ? 1e9 / keys_.every->mean()
                                       : curve_rate_at(now);
  return rate * factor_at(now);
}

Duration Arrivals::step(double rate) {
  return Law::to_duration(-math::log(random_.uniform()) * 1e9 / rate);
}

/// The first point of the curve that comes after `within`.
std::vector<CurvePoint>::const_iterator Arrivals::point_after(Duration within) const {
  return std::ranges::upper_bound(keys_.curve.points, within, {}, &CurvePoint::at);
}

Duration Arrivals::within_period(Time now) const {
  return period_ > Duration::zero() ? (now % period_ + shift_ % period_) % period_ : now;
}

double Arrivals::curve_rate_at(Time now) const {
  if (keys_.poisson) {
    return *keys_.poisson;
  }
  const auto& curve = keys_.curve.points;
  now = within_period(std::min(now, keys_.stays_from));
  const auto after = point_after(now);
  if (after == curve.begin() || after == curve.end()) {
    return after == curve.end() ? curve.back().rate : after->rate;
  }
  const auto before = after - 1;
  const double share = static_cast<double>((now - before->at).count()) /
                       static_cast<double>((after->at - before->at).count());
  return before->rate + share * (after->rate - before->rate);
}

/// The time of the next point of the curve; kTimeMax after the last.
Time Arrivals::next_point_after(Time now) const {
  if (peak_ == 0 || now >= keys_.stays_from) {
    return kTimeMax;
  }
  const Duration within = within_period(now);
  const auto next = point_after(within);  // a repeating curve has a point at the end of its period
  return next == keys_.curve.points.end()
             ? kTimeMax
             : std::min(add_checked(now, next->at - within), keys_.stays_from);
}

/// When the next spike begins or ends; kTimeMax after the last.
Time Arrivals::next_step_after(Time now) const {
  Time next = kTimeMax;
  for (const Spike& spike : keys_.spikes) {
    for (const Time change : {spike.at, add_checked(spike.at, spike.lasting)}) {
      next = change > now ? std::min(next, change) : next;
    }
  }
  return next;
}

}  // namespace napkin::components
