#pragma once

#include <chrono>    // ceil
#include <memory>    // shared_ptr
#include <optional>  // optional
#include <vector>    // vector

#include "models/components/clients/load_trace.h"
#include "sim/component/jump_limit.h"
#include "sim/component/load_shape.h"
#include "sim/random/law.h"
#include "sim/random/random.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// A point of a rate curve. The rate changes linearly between points, and stays after the last one.
struct CurvePoint {
  Duration at{0};
  double rate = 0;
};

void declare(Declaration<CurvePoint>& keys);

/// A period in which the rate is multiplied.
struct Spike {
  Duration at{0};
  Duration lasting{0};
  double times = 1;
};

void declare(Declaration<Spike>& keys);

/// A rate that changes linearly from one value to another, and then stays.
struct RampKeys {
  double from = 0;
  double to = 0;
  Duration over{0};
  Duration at{0};  ///< start of the change
};

void declare(Declaration<RampKeys>& keys);

/// A rate that depends on the time of day.
struct DailyKeys {
  std::optional<double> average;
  std::optional<double> peak;
  std::vector<double> shape;  ///< 24 relative rates, one for each hour from midnight
  Duration day{0};            ///< simulated length of a day
  Duration start{0};          ///< time of day at the start of the run

  /// Start of an hour, in simulated time from midnight. Hour 24 is exactly the end of the day.
  [[nodiscard]] Duration start_of_hour(int hour) const;

  /// The rate at the start of each hour, per second.
  [[nodiscard]] std::vector<double> hourly_rates() const;
};

void declare(Declaration<DailyKeys>& keys);

/// The points of `curve`, from the scenario or from a file.
struct CurveKeys {
  std::vector<CurvePoint> points;
  bool is_recorded = false;
};

/// The arrivals of an open loop, which do not depend on earlier replies.
struct ArrivalKeys {
  std::optional<double> poisson;           ///< per second, independent of each other
  std::optional<double> constant;          ///< per second, evenly spaced
  std::optional<Law> every;                ///< time between two arrivals
  std::optional<Duration> each_user;       ///< the same for each user; they take turns
  CurveKeys curve;                         ///< Poisson, at a rate that follows the points
  std::optional<RampKeys> ramp;            ///< the same between two rates
  std::optional<DailyKeys> daily;          ///< the same, by the time of day
  std::shared_ptr<const LoadTrace> trace;  ///< from a file
  std::vector<Spike> spikes;
  double times = 1;            ///< multiplies every rate
  Time stays_from = kTimeMax;  ///< a curve keeps its rate from then on; no key sets it

  /// The factor of all spikes at `now`; overlapping ones are multiplied.
  [[nodiscard]] double spike_factor(Time now) const;

  /// The end of the load from a file, rounded up to a millisecond; 0 without a file.
  [[nodiscard]] Time recorded_until() const {
    const Time end = trace               ? Time{trace->requests.back().at}
                     : curve.is_recorded ? curve.points.back().at
                                         : Time{0};
    return std::chrono::ceil<std::chrono::milliseconds>(end);
  }
};

void declare(Declaration<ArrivalKeys>& keys);

/// The points of the curve that the keys describe.
[[nodiscard]] std::vector<CurvePoint> points_of(const ArrivalKeys& keys);

/// For the profile of a component with these `arrivals`.
[[nodiscard]] LoadShape shape_of(const ArrivalKeys& keys);

/// The arrival process: returns one arrival after another.
///
/// A changing rate is a Poisson process thinned from the highest rate of each of its pieces (Lewis
/// and Shedler, 1979).
class Arrivals final : public LoadCourse {
 public:
  Arrivals(ArrivalKeys keys, RandomStream random);

  /// The first arrival after `now`; kTimeMax if there is none.
  Time next(Time now);

  /// The trace entry of the arrival that `next` returned last; null without a trace.
  [[nodiscard]] const Recording::Request* entry() const {
    return keys_.trace ? &keys_.trace->requests[recorded_ - 1] : nullptr;
  }

  /// Multiplies the rate of the scenario by `factor` from now on, and returns the factor before.
  /// Requires: factor >= 0.
  double set_factor(double factor);

  /// Sets the rate of `poisson` or `constant`, per second, and returns the rate before. Returns
  /// nothing for other arrivals, whose rate is not one number. Requires: rate >= 0.
  std::optional<double> set_rate(double rate);

  /// True if the rate depends on the date, so that `next` takes and returns dates.
  [[nodiscard]] bool follows_calendar() const {
    return !keys_.curve.points.empty() || !keys_.spikes.empty();
  }

  /// It is 0 for recorded arrivals.
  [[nodiscard]] double rate_at(Time now) const override;
  [[nodiscard]] Time next_point_after(Time now) const override;
  [[nodiscard]] Time next_step_after(Time now) const override;

 private:
  /// The state of `constant` since its rate last changed.
  struct Even {
    bool is_interrupted = true;  // the rate has changed, or will be set at the start
    double rate = 0;
    Time since{0};
    double passed = 0;       // part of a gap that had passed before, 0 to 1
    std::int64_t count = 0;  // arrivals returned
  };

  [[nodiscard]] std::vector<CurvePoint>::const_iterator point_after(Duration within) const;
  [[nodiscard]] Duration within_period(Time now) const;
  [[nodiscard]] double curve_rate_at(Time now) const;
  [[nodiscard]] double factor_at(Time now) const;
  Time next_evenly_spaced(Time now, double rate);
  Time next_of_changing_rate(Time now);
  [[nodiscard]] Duration step(double rate);

  ArrivalKeys keys_;
  Duration period_{0};  // length of a repeating curve
  Duration shift_{0};   // position in it at the start of the run
  double peak_ = 0;     // highest rate of the curve, without spikes
  RandomStream random_;
  std::size_t recorded_ = 0;  // trace entries that `next` has returned
  Even even_;
  double factor_;
};

}  // namespace napkin::components
