#pragma once

#include <string>
#include <vector>

#include "sim/base/quantity.h"
#include "sim/kernel/time.h"
#include "sim/scenario/setting.h"

namespace napkin {

/// How the load of users changes over time, and the keys that change it. In a profile the keys are
/// relative to the component; the SystemModel has their whole paths.
struct LoadShape {
  /// A period in which the rate is multiplied.
  struct Spike {
    Time at{0};
    Duration lasting{0};
    double times = 1;
  };

  /// The rate changes linearly between two points, and stays after the last one.
  struct Point {
    Time at{0};
    double rate = 0;
  };

  bool is_closed = false;    ///< each user waits for a reply before the next request
  bool is_recorded = false;  ///< a file gives it, so only the whole run is known to have its peak

  std::string scale_key{};  ///< the load is proportional to its value; empty if there is none
  Quantity scale{};
  std::string factor_setting{};  ///< with which a timeline multiplies the rate; may be empty

  Time peak_at{0};     ///< the first time of the highest rate, without the spikes
  Duration period{0};  ///< after which the peak returns; 0: it does not
  std::vector<KeyChange>
      hold_peak{};  ///< keep the highest rate for the whole run; empty if it does

  std::vector<Point> curve{};  ///< empty if the rate is constant or unknown
  Duration day{0};             ///< after which the curve repeats; 0: it does not
  Duration day_start{0};       ///< the place in such a curve at which a run begins
  std::string day_start_key{};

  std::vector<KeyChange> evenly{};  ///< turn its random arrivals into evenly spaced ones

  /// One of several requests of its users.
  struct Request {
    std::string operation;  ///< as in results
    std::string share_key;
    double share = 0;
  };

  std::vector<Request> mix{};  ///< empty unless each request has a share

  std::string spikes_key{};
  std::vector<Spike> spikes{};

  /// A peak that returns comes at `since` or later.
  [[nodiscard]] Time peak_after(Time since) const;

  /// Puts other spikes in place of its own.
  [[nodiscard]] KeyChange with_spikes(const std::vector<Spike>& others) const;
};

}  // namespace napkin
