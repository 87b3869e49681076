#pragma once

#include <cstdint>  // uint32_t

namespace napkin::algorithms {

/// The part of a request that TCP sends before it has an acknowledgement.
///
/// The program writes the request in several parts, such as header and body. Nagle's algorithm
/// holds a segment that is not full while an earlier such segment is not acknowledged. The receiver
/// acknowledges at once after more than one full segment. Otherwise it delays the acknowledgement,
/// because a reply could carry it.
///
///     const auto flight = FirstFlight::of(request.bytes, /*writes=*/2);
///     if (flight.held > 0) { /* wait for the acknowledgement */ }
///
/// O(1).
///
/// Sources: RFC 896; RFC 1122, section 4.2.3.2; Linux, tcp_nagle_check and __tcp_ack_snd_check.
struct FirstFlight {
  static constexpr std::uint32_t kSegmentBytes = 1460;  ///< data of a full segment on Ethernet

  std::uint32_t sent = 0;  ///< bytes that leave at once
  std::uint32_t held = 0;  ///< bytes that wait for the acknowledgement; 0: no wait

  /// The first flight of a request of `bytes` in `writes` equal parts, on a connection without
  /// other traffic.
  /// Requires: writes >= 1.
  [[nodiscard]] static constexpr FirstFlight of(std::uint32_t bytes, std::uint32_t writes) {
    const std::uint32_t first_part = bytes / writes;
    const bool ends_in_small_segment = first_part % kSegmentBytes != 0;
    const std::uint32_t held =
        ends_in_small_segment && writes > 1 ? (bytes - first_part) % kSegmentBytes : 0;
    return {.sent = bytes - held, .held = held};
  }

  [[nodiscard]] constexpr bool is_acknowledged_at_once() const { return sent > kSegmentBytes; }
};

}  // namespace napkin::algorithms
