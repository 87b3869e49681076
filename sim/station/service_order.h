#pragma once

#include <cstdint>  // int64_t, uint8_t
#include <memory>   // unique_ptr
#include <string>   // string

#include "sim/station/queue_station.h"

namespace napkin {

/// The order in which jobs get the servers of a station, and whether they can be preempted.
enum class ServiceOrder : std::uint8_t {
  kFirstInFirstOut,
  kLastInFirstOut,
  kPriority,            ///< most urgent first; jobs in service are not interrupted
  kPreemptivePriority,  ///< most urgent first; interrupts less urgent jobs
  kShortestRemaining,   ///< least remaining work first; interrupts jobs with more
  kProcessorSharing,    ///< all at once, each at its share of the servers
};

/// A station of any discipline, as a scenario describes one.
struct StationOptions {
  std::int64_t servers = 1;                      ///< >= 1; Station::kUnbounded: no job waits
  std::int64_t servers_max = 0;                  ///< see QueueStation::Options; 0: as `servers`
  std::int64_t queue_max = Station::kUnbounded;  ///< jobs that may wait
  ServiceOrder order = ServiceOrder::kFirstInFirstOut;
  QueueStation::WhenFull when_full = QueueStation::WhenFull::kReject;
};

/// True if the station finishes every job that it has started. Only such a station can add servers
/// when its queue is full, or drop a waiting job.
[[nodiscard]] constexpr bool is_queue(ServiceOrder order) {
  return order == ServiceOrder::kFirstInFirstOut || order == ServiceOrder::kLastInFirstOut ||
         order == ServiceOrder::kPriority;
}

/// Requires: options that only a queue supports are set for a queue only.
[[nodiscard]] std::unique_ptr<Station> make_station(Kernel& kernel,
                                                    std::string name,
                                                    const StationOptions& options);

}  // namespace napkin
