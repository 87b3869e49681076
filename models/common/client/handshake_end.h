// A device that gives up a handshake closes its socket, so no connection can come of it, whichever
// proxies and services still work on the request. The request has that time as its value, which
// they all pass on. Unlike a deadline, it saves none of them any work.
#pragma once

#include <cstdint>

#include "sim/net/request.h"

namespace napkin::components {

/// The upper bits of such a value. The others count the microseconds of up to 142 years.
inline constexpr std::uint64_t kHandshakeMark = 0xD1A;
inline constexpr unsigned kHandshakeTimeBits = 52;

[[nodiscard]] inline bool has_handshake_end(const Request& request) {
  return request.value >> kHandshakeTimeBits == kHandshakeMark;
}

inline void set_handshake_end(Request& request, Time end) {
  constexpr std::uint64_t kLatest = (std::uint64_t{1} << kHandshakeTimeBits) - 1;
  const auto micros = static_cast<std::uint64_t>(end / 1us);
  request.value = (kHandshakeMark << kHandshakeTimeBits) | (micros < kLatest ? micros : kLatest);
}

[[nodiscard]] inline bool is_given_up(const Request& request, Time now) {
  return has_handshake_end(request) && static_cast<std::uint64_t>(now / 1us) >
                                           (request.value ^ (kHandshakeMark << kHandshakeTimeBits));
}

}  // namespace napkin::components
