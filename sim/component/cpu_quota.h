// The CPU limit of a container, as the bandwidth control of Linux enforces it.
//
// All threads share a quota of CPU time for each period. When the quota is used, the threads stop
// until the next period. So a request can be slow although the mean use is far below the limit.
#pragma once

#include <cstdint>

#include "sim/component/resource.h"
#include "sim/kernel/timer.h"

namespace napkin {

/// Stops the cores of a host while its quota is used. The seed draws when its periods begin,
/// because a real container has started at an arbitrary time.
class CpuQuota final : public HostResource, private BusyListener {
 public:
  static constexpr const char* kName = "cpu_limit";

  /// Requires: the options of `host` have a CPU limit, and no core works yet.
  explicit CpuQuota(Host& host);

  [[nodiscard]] ResourceState state(Time now) const override;

 private:
  void busy_changed(std::int64_t change) override;
  void book();
  void expect_end();
  void on_timer();

  Host& host_;
  double cores_;  // the limit
  Duration period_;
  Duration phase_;  // the part of a period that has passed when the run begins
  Duration quota_;
  Timer timer_;
  std::int64_t working_ = 0;  // cores
  Time booked_{0};
  Time period_end_{0};  // of the last period with work
  Duration used_{0};    // in that period, until `booked_`
  Int128 all_used_ns_ = 0;
  bool is_throttled_ = false;
  std::int64_t periods_ = 0;  // with work
  std::int64_t throttled_periods_ = 0;
};

}  // namespace napkin
