// The agent that starts, probes, restarts and stops one instance, as the kubelet does for a pod.
//
// The host is up during a back-off, a start and a stop, but refuses connections. A host that the
// timeline kills stays down: the supervisor restarts only a process that ends in place.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "models/common/client/probe.h"
#include "models/common/servers/life/life_keys.h"
#include "sim/stats/decision.h"

namespace napkin::components {

class Supervisor final : private HostListener {
 public:
  /// Takes over a running instance. `instance` and `keys` must outlive the supervisor. `on_change`
  /// runs after each change of `is_ready`.
  Supervisor(Endpoint& instance, const LifeKeys& keys, std::function<void()> on_change);

  /// True if callers should send requests.
  [[nodiscard]] bool is_ready() const { return is_ready_; }

  /// Starts a new or a stopped instance. `start_up` also applies to its restarts.
  void start(const std::optional<Law>& start_up);

  /// Begins a graceful stop. Callers go on sending requests for `learned_after`.
  void stop(const StopKeys& keys, Duration learned_after);

  /// Restarts in place, since the start of the run or the end of its warm-up.
  [[nodiscard]] std::int64_t restarts() const { return restarts_; }

  void restart_statistics() { restarts_ = 0; }

 private:
  void host_crashed(DiskFate disk) override;
  void host_restarted() override;

  [[nodiscard]] Duration next_back_off();
  void launch();
  void serve();
  void warm_up(int step);
  void on_liveness(bool is_healthy);
  void on_readiness(bool is_healthy);
  void set_ready(bool is_ready);
  void record(DecisionType type, std::int64_t value = 0);

  Endpoint& instance_;
  Host& host_;
  const LifeKeys& keys_;
  std::function<void()> on_change_;
  std::optional<Law> start_up_;
  RandomStream random_;
  RandomStream liveness_phases_;
  RandomStream readiness_phases_;
  std::optional<Probe> liveness_;
  std::optional<Probe> readiness_;
  Timer phase_end_;  // of the back-off, the start, or a part of the stop
  Timer warming_;
  bool is_ready_ = true;
  bool is_stopping_ = false;  // or stopped
  Time launched_{0};
  std::optional<Time> crashed_;
  std::optional<Duration> back_off_;  // before the last restart; nothing before the first
  std::int64_t restarts_ = 0;
};

}  // namespace napkin::components
