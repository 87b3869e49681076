#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <utility>

#include "models/algorithms/base/node_id.h"
#include "models/algorithms/base/time.h"

namespace napkin::algorithms {

struct NetworkFaults {
  double loss = 0.0;        ///< share of the messages
  double repetition = 0.0;  ///< share of the messages that are sent twice
  Duration delay_min = 0ns;
  Duration delay_max = 20ms;
};

/// The clock of a cluster under test, and a network that delays, reorders, loses and repeats its
/// messages and can be partitioned. The cluster owns its nodes, and the network calls them back.
class FaultyNetwork {
 public:
  explicit FaultyNetwork(std::uint64_t seed, NetworkFaults faults = {})
      : random_(seed), faults_(faults) {}

  [[nodiscard]] Time now() const { return now_; }

  std::mt19937_64& random() { return random_; }

  void set_faults(NetworkFaults faults) { faults_ = faults; }

  /// Decides which messages are lost when they arrive; none if empty.
  void block(std::function<bool(NodeId from, NodeId to)> is_blocked) {
    is_blocked_ = std::move(is_blocked);
  }

  /// Separates these nodes from the others. An empty set heals the partition.
  void cut_off(std::set<NodeId> island) {
    block([island = std::move(island)](NodeId from, NodeId to) {
      return island.contains(from) != island.contains(to);
    });
  }

  /// Calls `arrive` when a message from one node to another arrives: once, twice or never.
  void send(NodeId from, NodeId to, const std::function<void()>& arrive) {
    const int copies = chance(faults_.repetition) ? 2 : 1;
    for (int copy = 0; copy < copies; ++copy) {
      if (!chance(faults_.loss)) {
        at(now_ + random_delay(), [this, from, to, arrive] {
          if (!is_blocked_ || !is_blocked_(from, to)) {
            arrive();
          }
        });
      }
    }
  }

  /// Calls `event` at `time`, or at once if that time has passed. Events with the same time keep
  /// their order.
  void at(Time time, std::function<void()> event) {
    events_.emplace(std::pair(std::max(time, now_), ++sequence_), std::move(event));
  }

  void run_until(Time end) {
    while (!events_.empty() && events_.begin()->first.first <= end) {
      auto event = events_.extract(events_.begin());
      now_ = event.key().first;
      event.mapped()();
    }
    now_ = end;
  }

 private:
  bool chance(double probability) {
    return probability > 0 && static_cast<double>(random_() % 100'000) < probability * 100'000;
  }

  Duration random_delay() {
    const auto spread = static_cast<std::uint64_t>((faults_.delay_max - faults_.delay_min).count());
    return faults_.delay_min + Duration(random_() % (spread + 1));
  }

  std::mt19937_64 random_;
  NetworkFaults faults_;
  std::function<bool(NodeId, NodeId)> is_blocked_;
  Time now_{0};
  std::map<std::pair<Time, std::uint64_t>, std::function<void()>> events_;
  std::uint64_t sequence_ = 0;
};

}  // namespace napkin::algorithms
