// The server's end of a connection that is not in use.
#pragma once

#include <cstdint>
#include <optional>

#include "models/common/client/link_between.h"

namespace napkin::components {

inline constexpr const char* kClosedUnderWay = "closed_under_way";

enum class IdleEnd : std::uint8_t {
  kOpen,
  kClosing,  ///< a request that leaves now crosses the news of the end, and gets a reset
  kClosed,   ///< the caller knows it
};

[[nodiscard]] inline Duration round_trip_between(const Host& caller, const Host& server) {
  return Law::to_duration(2 * link_between(caller, server).latency.mean());
}

/// `idle` counts from the arrival of the last reply. The server began to count one way earlier, and
/// the next request needs one way more. Records a reset for the warning of the server.
[[nodiscard]] inline IdleEnd meet_idle_end(const Host& caller,
                                           const Host& server,
                                           Duration idle,
                                           Duration timeout) {
  if (idle >= timeout) {
    return IdleEnd::kClosed;
  }
  if (idle + round_trip_between(caller, server) <= timeout) {
    return IdleEnd::kOpen;
  }
  caller.region().decisions().add_path(server.owner(), kClosedUnderWay);
  return IdleEnd::kClosing;
}

}  // namespace napkin::components
