// The one calculation of the time that a request takes without queues. `estimate` takes from it how
// long a request holds a pool, and `graph` its critical path.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "sim/model/traffic.h"

namespace napkin {

/// Steps in sequence add up, and a block of parallel steps takes as long as its longest one. Calls
/// that close a cycle do not count. Times are means in nanoseconds, and operations are indices of
/// `Traffic::operations()`.
class Durations {
 public:
  /// How often a step counts that depends on a result. With kNever, it has its frequency in the
  /// steady state, and is left out if that is unknown. With kOnce, each such step counts once.
  enum class Unknown : std::uint8_t { kNever, kOnce };

  /// The share of one operation in the time of a request.
  struct Visit {
    std::size_t operation = 0;
    std::vector<std::size_t> callers{};  ///< empty for the first operation
    double own_ns = 0;                   ///< work and delays
    double network_ns = 0;               ///< the messages to it and back
  };

  /// The mean wait of a piece of work for its server.
  using Wait = std::function<double(const ScenarioPlan::Part&, const Profile::Work&)>;

  /// `traffic` must outlive it. Without `wait`, nothing waits.
  Durations(const Traffic& traffic, Unknown unknown, Wait wait = {});

  /// The mean time of a request in one of its lanes, including the lanes inside it.
  [[nodiscard]] double time_in(std::size_t operation, std::size_t lane) const {
    return times_[operation].lanes[lane];
  }

  /// That of its times.
  [[nodiscard]] Leeway bound(std::size_t operation) const { return times_[operation].bound; }

  /// From the arrival of a request to its reply.
  [[nodiscard]] double mean_duration(std::size_t operation) const {
    return times_[operation].total_ns;
  }

  /// False if steps overlap or calls form a cycle. The true mean may then be much larger.
  [[nodiscard]] bool is_exact(std::size_t operation) const { return times_[operation].is_exact; }

  /// The same with the network, for a caller in `region`.
  [[nodiscard]] double round_trip(std::size_t region, std::size_t operation) const;

  /// The parts of this round trip, in the order in which a request reaches them.
  [[nodiscard]] std::vector<Visit> visits(std::size_t region, std::size_t operation) const;

 private:
  struct Times {
    double own_ns = 0;
    double total_ns = 0;
    std::vector<double> waits{};  // for each callee: the round trips that the request waits for
    std::vector<double> lanes{};
    Leeway bound{};
    bool is_exact = true;
    bool is_done = false;
  };

  [[nodiscard]] double times_of(double written, const Frequency& steady) const;
  [[nodiscard]] double network_ns(std::size_t region, std::size_t operation) const;
  void calculate(std::size_t index);

  const Traffic& traffic_;
  Unknown unknown_;
  Wait wait_;
  std::vector<Times> times_;        // by operation
  std::vector<std::size_t> order_;  // each operation after those that it waits for
};

}  // namespace napkin
