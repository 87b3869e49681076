#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // int64_t, uint32_t, uint64_t
#include <optional>  // optional
#include <span>      // span

#include "models/algorithms/base/time.h"

namespace napkin::algorithms {

/// A server in the list of a balancer. It also holds the state that the policies keep for this
/// server, so the list can change at any time.
struct Backend {
  std::uint32_t weight = 1;     ///< share of the traffic; 0: draining, takes no new calls
  bool available = true;        ///< result of the health checks
  std::uint32_t in_flight = 0;  ///< calls started and not finished

  std::int64_t smooth_weight = 0;  ///< state of smooth weighted round robin
  double latency_ns = 0.0;         ///< state of least latency: moving average at latency_at
  Time latency_at = Time::min();
  std::uint64_t state = 0;  ///< for any other policy, also one from outside the library

  [[nodiscard]] bool is_eligible() const { return available && weight > 0; }
};

/// Chooses the server for each call.
///
///     const auto index = balancer->pick(backends, {.random = random.next(), .now = now});
///     if (!index) return no_healthy_upstream();
///     balancer->on_start(backends[*index]);
///     call();
///     balancer->on_finish(backends[*index], later, latency);
class Balancer {
 public:
  /// Input for the choice. Each policy reads only the members that it needs.
  struct Call {
    std::uint64_t random = 0;  ///< 64 random bits, fresh for each call
    std::uint64_t hash = 0;    ///< of the client address or the URL
    Time now{};
  };

  virtual ~Balancer() = default;

  /// The index of an eligible backend, or nothing when there is none.
  [[nodiscard]] virtual std::optional<std::size_t> pick(std::span<Backend> backends,
                                                        const Call& call) = 0;

  void on_start(Backend& backend) { ++backend.in_flight; }

  /// Call this once for each on_start. `latency` is the time that the caller waited, also for a
  /// failed call.
  void on_finish(Backend& backend, Time now, Duration latency);

 private:
  /// For policies that learn from latency.
  virtual void learn(Backend& /*backend*/, Time /*now*/, Duration /*latency*/) {}
};

}  // namespace napkin::algorithms
