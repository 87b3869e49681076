#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

#include "models/common/control/raft_server.h"
#include "sim/base/quantity.h"
#include "sim/random/law.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// The timers of a Raft group, from the keys of the same names.
struct ElectionTiming {
  Duration fail_over_after{0};
  double election_jitter = 0;
  std::optional<Duration> heartbeat_every{};

  /// As in the paper and in etcd: two heartbeats in the shortest timeout, and a candidate asks for
  /// votes once in each timeout.
  [[nodiscard]] algorithms::RaftOptions options() const {
    algorithms::RaftOptions options;
    options.election_timeout_min = std::max<Duration>(shortest(), 1ms);
    options.election_timeout_max = std::max(fail_over_after, options.election_timeout_min + 1ms);
    options.heartbeat_period = heartbeat_every.value_or(options.election_timeout_min / 2);
    options.asks_again = false;
    return options;
  }

  [[nodiscard]] Duration shortest() const {
    return Law::to_duration(static_cast<double>(fail_over_after.count()) * (1 - election_jitter));
  }

  void check(const KeyPlaces& places) const {
    if (heartbeat_every && *heartbeat_every > shortest() / 2) {
      const Duration needed = Law::to_duration(2 * static_cast<double>(heartbeat_every->count()) /
                                               (1 - election_jitter));
      places.conflict(
          "expected a heartbeat_every of at most half of the shortest election timeout, found " +
              format_quantity(*heartbeat_every) + " and " + format_quantity(shortest()),
          {"heartbeat_every", std::chrono::floor<std::chrono::milliseconds>(shortest() / 2)},
          {"fail_over_after", std::chrono::ceil<std::chrono::milliseconds>(needed)});
    }
  }
};

template <class Options>
void declare_election_jitter(Declaration<Options>& keys, double Options::* member) {
  keys.ratio("election_jitter", member)
      .at_least("5%")
      .at_most("90%")
      .otherwise("50%")
      .acts_with("replication", {"raft"})
      .acts_unless("replicas", {"1"})
      .help("with raft: the share of fail_over_after by which an election timeout may be shorter")
      .design();
}

}  // namespace napkin::components
