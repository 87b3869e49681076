#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "sim/net/request.h"
#include "sim/stats/series.h"

namespace napkin {

/// Counts the one-way messages that begin or end in one region, by the `Target::serial` of their
/// receiver. Over all regions, each message that was sent has ended once, or still waits.
class OneWayBook {
 public:
  /// The end of a message that met no running host: the network lost it, or the power had failed.
  static constexpr std::size_t kUnreachable = kStatusCount;
  /// The end of a message that its sender was still repeating when it crashed.
  static constexpr std::size_t kSenderDied = kStatusCount + 1;

  struct Counts {
    std::int64_t sent = 0;
    std::array<std::int64_t, kStatusCount + 2> ended{};  ///< by Status, then the two above
  };

  [[nodiscard]] Counts& of(std::uint32_t receiver) {
    if (receiver >= counts_.size()) [[unlikely]] {
      counts_.resize(receiver + 1);
    }
    return counts_[receiver];
  }

  void end(std::uint32_t receiver, Status status) {
    ++of(receiver).ended[static_cast<std::size_t>(status)];
  }

  /// The messages that have not reached their receiver, since the start of the run.
  [[nodiscard]] Mishaps& undelivered(std::uint32_t receiver, OperationId operation) {
    return undelivered_[{receiver, operation}];
  }

  /// Forgets the messages that have ended. Those that wait count as sent now.
  void restart_statistics() {
    for (Counts& counts : counts_) {
      for (std::int64_t& ended : counts.ended) {
        counts.sent -= ended;
        ended = 0;
      }
    }
  }

 private:
  std::vector<Counts> counts_;
  std::map<std::pair<std::uint32_t, OperationId>, Mishaps> undelivered_;
};

}  // namespace napkin
