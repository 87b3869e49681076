// The keys that say when requests arrive.
#include <algorithm>
#include <utility>

#include "models/components/clients/arrivals.h"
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

/// An upper limit of the rate.
double highest_rate(const ArrivalKeys& keys) {
  double rate = keys.poisson.value_or(0);
  for (const CurvePoint& point : points_of(keys)) {
    rate = std::max(rate, point.rate);
  }
  double factor = 1;
  for (const Spike& spike : keys.spikes) {
    factor = std::max(factor, keys.spike_factor(spike.at));  // it starts with a spike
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
  keys.law("every", &ArrivalKeys::every)
      .help("time between two arrivals")
      .given()
      .more()
      .lumps(Lumping::kTimer);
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

double ArrivalKeys::spike_factor(Time now) const {
  double factor = 1;
  for (const Spike& spike : spikes) {
    if (now >= spike.at && now - spike.at < spike.lasting) {
      factor *= spike.times;
    }
  }
  return factor;
}

}  // namespace napkin::components
