#include "models/components/clients/arrivals.h"

#include <algorithm>
#include <utility>

#include "sim/random/math.h"
#include "sim/schema/data_file.h"
#include "sim/spec/usual_day.h"
#include "sim/table/rate_curve.h"

namespace napkin::components {

namespace {

/// One request per nanosecond.
constexpr double kRateMax = 1e9;

int processes_of(const ArrivalKeys& keys) {
  return (keys.poisson ? 1 : 0) + (keys.constant ? 1 : 0) + (keys.every ? 1 : 0) +
         (keys.each_user ? 1 : 0) + (keys.curve.points.empty() ? 0 : 1) + (keys.ramp ? 1 : 0) +
         (keys.daily ? 1 : 0) + (keys.trace ? 1 : 0);
}

constexpr std::size_t kHours = kUsualDay.size();

/// The factor of all spikes at `now`; overlapping ones are multiplied.
double spike_factor(const ArrivalKeys& keys, Time now) {
  double factor = 1;
  for (const Spike& spike : keys.spikes) {
    if (now >= spike.at && now - spike.at < spike.lasting) {
      factor *= spike.times;
    }
  }
  return factor;
}

/// An upper limit of the rate.
double highest_rate(const ArrivalKeys& keys) {
  double rate = keys.poisson.value_or(0);
  for (const CurvePoint& point : points_of(keys)) {
    rate = std::max(rate, point.rate);
  }
  double factor = 1;
  for (const Spike& spike : keys.spikes) {
    factor = std::max(factor, spike_factor(keys, spike.at));  // it starts with a spike
  }
  return rate * factor;
}

void check_points(const ArrivalKeys& arrivals, const KeyPlaces& places) {
  const auto& curve = arrivals.curve.points;
  for (std::size_t index = 1; index < curve.size(); ++index) {
    if (curve[index].at <= curve[index - 1].at) {
      places.error("curve", "the points of the curve are not in order of time", "sort them by at");
      return;
    }
  }
  if (arrivals.daily && arrivals.daily->average.has_value() == arrivals.daily->peak.has_value()) {
    places.error("daily", "expected either average or peak", "give one of average and peak");
  }
}

std::optional<CurveKeys> read_curve_file(const Node& node, const ReadContext& context) {
  std::optional<CurveKeys> curve;
  read_data_file(node, TableKind::kRates, context, [&curve](const DataFile& file) {
    const RateCurve read = read_rate_curve(file.input, file.options);
    file.warn(read.warning);
    curve = CurveKeys{.points = {}, .is_recorded = true};
    for (const RateCurve::Point& point : read.points) {
      curve->points.push_back({Duration{point.at}, point.rate});
    }
  });
  return curve;
}

/// A list of points, or a file.
Value<CurveKeys> curve_value() {
  Value<std::vector<CurvePoint>> list = values::list_of(values::object<CurvePoint>());
  list.info.nested = table_keys<TableKind::kRates>;
  return {list.info,
          [read = list.read](const Node& node, const ValueInfo& info, const ReadContext& context) {
            if (node.is_scalar() || node.at("file")) {
              return read_curve_file(node, context);
            }
            std::optional<std::vector<CurvePoint>> points = read(node, info, context);
            return points ? std::optional(CurveKeys{std::move(*points)}) : std::nullopt;
          }};
}

}  // namespace

std::vector<CurvePoint> points_of(const ArrivalKeys& keys) {
  if (keys.ramp) {
    return {{keys.ramp->at, keys.ramp->from},
            {add_checked(keys.ramp->at, keys.ramp->over), keys.ramp->to}};
  }
  std::vector<CurvePoint> points = keys.curve.points;
  if (keys.daily) {
    const std::vector<double> rates = keys.daily->hourly_rates();
    for (std::size_t hour = 0; hour <= kHours; ++hour) {
      points.push_back({keys.daily->start_of_hour(static_cast<int>(hour)), rates[hour % kHours]});
    }
  }
  return points;
}

void declare(Declaration<CurvePoint>& keys) {
  keys.about("A point of a rate curve");
  keys.duration("at", &CurvePoint::at).required().help("simulated time of this point").design();
  keys.rate("rate", &CurvePoint::rate)
      .required()
      .help("arrival rate at this point; it changes linearly to the next one")
      .given();
}

void declare(Declaration<Spike>& keys) {
  keys.about("A period of higher or lower load");
  keys.duration("at", &Spike::at).required().help("start time").design();
  keys.duration("for", &Spike::lasting).more_than("0s").required().help("duration").given();
  keys.number("times", &Spike::times)
      .at_least(0)
      .at_most(1000000)
      .required()
      .help("factor for the arrival rate")
      .given()
      .less();
}

void declare(Declaration<RampKeys>& keys) {
  keys.about("A rate that changes linearly from one value to another, and then stays");
  keys.rate("from", &RampKeys::from).required().help("rate at the start").given();
  keys.rate("to", &RampKeys::to).required().help("rate at the end").given();
  keys.duration("over", &RampKeys::over)
      .more_than("0s")
      .required()
      .help("duration of the change")
      .given();
  keys.duration("at", &RampKeys::at).otherwise("0s").help("start time").design();
}

void declare(Declaration<DailyKeys>& keys) {
  keys.about("A rate that depends on the time of day");
  keys.rate("average", &DailyKeys::average).help("average rate over the day").given();
  keys.rate("peak", &DailyKeys::peak).help("rate in the busiest hour").given();
  keys.list_of("shape", &DailyKeys::shape, values::number().at_least("0"))
      .at_least(kHours)
      .at_most(kHours)
      .help(
          "24 relative rates, one for each hour from midnight; default: a typical day, quiet at "
          "night");
  keys.duration("day", &DailyKeys::day)
      .at_least("24ms")
      .otherwise("24h")
      .help("simulated length of a day; with 24s, each hour takes one second")
      .design();
  keys.duration("start", &DailyKeys::start)
      .otherwise("0s")
      .help("time of day at the start of the run")
      .design();
}

Duration DailyKeys::start_of_hour(int hour) const {
  return day / 24 * hour + day % 24 * hour / 24;
}

std::vector<double> DailyKeys::hourly_rates() const {
  std::vector<double> rates = shape;
  if (rates.empty()) {
    rates.assign(kUsualDay.begin(), kUsualDay.end());
  }
  double sum = 0;
  double highest = 0;
  for (const double rate : rates) {
    sum += rate;
    highest = std::max(highest, rate);
  }
  if (highest == 0) {
    return rates;
  }
  const double scale = peak ? *peak / highest : average.value_or(0) * double{kHours} / sum;
  for (double& rate : rates) {
    rate *= scale;
  }
  return rates;
}

void declare(Declaration<ArrivalKeys>& keys) {
  keys.about("When requests arrive, independently of earlier replies");
  keys.topic("arrivals");
  keys.rate("poisson", &ArrivalKeys::poisson)
      .help("random arrivals at this rate (a Poisson process), as from many independent users")
      .given();
  keys.rate("constant", &ArrivalKeys::constant).help("evenly spaced arrivals at this rate").given();
  keys.duration("each_user", &ArrivalKeys::each_user)
      .at_least("1ms")
      .help("time between two requests of each user, such as heartbeats; the users take turns")
      .given()
      .more();
  keys.law("every", &ArrivalKeys::every).help("time between two arrivals").given().more();
  keys.key("curve", &ArrivalKeys::curve, curve_value())
      .optional()
      .at_least(1)
      .help("random arrivals at a rate that follows these points, or a file of rates over time");
  keys.object("ramp", &ArrivalKeys::ramp)
      .help("random arrivals at a rate that rises or falls linearly");
  keys.object("daily", &ArrivalKeys::daily)
      .help("random arrivals at a rate that depends on the time of day");
  keys.key("trace", &ArrivalKeys::trace, load_trace_value())
      .optional()
      .help("recorded requests from a file: CSV, results of JMeter or k6, or an access log");
  keys.list_of("spikes", &ArrivalKeys::spikes, values::object<Spike>())
      .at_most(1000)
      .help("periods in which the rate is multiplied");
  keys.number("times", &ArrivalKeys::times)
      .scales_as(Scaling::kLoad)
      .otherwise("1")
      .at_least("0")
      .help("multiplies the rate during the whole run")
      .given();
  keys.check([](const ArrivalKeys& arrivals, const KeyPlaces& places) {
    if (processes_of(arrivals) != 1) {
      places.error("poisson",
                   "expected exactly one kind of arrivals",
                   "give one of poisson, constant, every, curve, ramp, daily, each_user, trace");
    }
    if (arrivals.every && arrivals.every->mean() < 1) {
      places.error("every", "expected at least 1ns between two arrivals, on average");
    }
    for (const auto& [key, rate] :
         {std::pair{"poisson", arrivals.poisson}, std::pair{"constant", arrivals.constant}}) {
      if (rate && *rate > kRateMax) {
        places.error(key, "expected at most one request per nanosecond");
      }
    }
    if (!arrivals.spikes.empty() &&
        (arrivals.constant || arrivals.every || arrivals.each_user || arrivals.trace)) {
      places.error("spikes", "spikes need poisson, curve, ramp or daily");
    }
    if (arrivals.trace && arrivals.times != 1) {
      places.error("times", "recorded arrivals have fixed times", "remove it");
    }
    check_points(arrivals, places);
    if (highest_rate(arrivals) * arrivals.times > kRateMax) {
      places.error("spikes", "expected at most one request per nanosecond at the peak");
    }
  });
}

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
  return std::min(spike_factor(keys_, now), spike_factor(keys_, std::min(now, keys_.stays_from))) *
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
