#include "sim/component/cpu_quota.h"

#include <algorithm>

#include "sim/net/region.h"

namespace napkin {

CpuQuota::CpuQuota(Host& host)
    : host_(host),
      cores_(host.options().cpu_limit),
      period_(host.options().cpu_period),
      phase_(static_cast<std::int64_t>(RandomStream(host.region().seed(), host.name(), "cpu period")
                                           .below(static_cast<std::uint64_t>(period_.count())))),
      quota_(Law::to_duration(cores_ * static_cast<double>(period_.count()))),
      timer_(host.kernel()) {
  host.cores().add_listener(*this);
}

void CpuQuota::busy_changed(std::int64_t change) {
  book();
  working_ += change;
  if (!is_throttled_) {
    expect_end();
  }
}

/// While cores work, the timer ends each period. So the time since the last booking lies in one.
void CpuQuota::book() {
  const Time now = host_.kernel().now();
  const Duration used = working_ * (now - booked_);
  used_ += used;
  all_used_ns_ += used.count();
  booked_ = now;
}

/// Sets the timer to the end of the quota or of the period, whichever is first.
void CpuQuota::expect_end() {
  if (working_ == 0) {
    timer_.clear();
    return;
  }
  if (booked_ >= period_end_) {
    period_end_ = booked_ - (booked_ + phase_) % period_ + period_;
    used_ = Duration::zero();
    ++periods_;
  }
  // The further nanosecond lets work end that needs exactly the quota.
  const Duration lasts = std::max(quota_ - used_, Duration::zero()) / working_ + Duration{1};
  timer_.set(std::min(lasts, period_end_ - booked_), [this] { on_timer(); });
}

void CpuQuota::on_timer() {
  book();
  is_throttled_ = booked_ < period_end_;
  host_.throttle(is_throttled_);
  if (is_throttled_) {
    ++throttled_periods_;
    timer_.set(period_end_ - booked_, [this] { on_timer(); });
  } else {
    expect_end();
  }
}

ResourceState CpuQuota::state(Time now) const {
  constexpr double kThousandths = 1000;
  const Station& cores = host_.cores();
  const Int128 used_ns = all_used_ns_ + Int128{working_} * (now - booked_).count();
  ResourceState state{.name = kName,
                      .role = ResourceRole::kHardware,
                      .busy_ns = static_cast<Int128>(static_cast<double>(used_ns) / cores_),
                      .key = {.path = kName,
                              .value = kThousandths * cores_,
                              .suffix = "m",
                              .most = kThousandths * static_cast<double>(cores.servers())},
                      .periods = periods_,
                      .throttled_periods = throttled_periods_};
  if (cores_ < static_cast<double>(cores.servers())) {  // else the requests wait for the cores
    state.arrived = cores.counts().arrived;
    state.served = cores.counts().served;
    state.refused = cores.counts().rejected + cores.counts().dropped;
    state.waiting = cores.queue().level();
  }
  return state;
}

}  // namespace napkin
