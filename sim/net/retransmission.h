// The time that TCP needs to send lost packets again, with the timers of Linux.
//
// Each message is treated as if it had a connection of its own.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/kernel/time.h"
#include "sim/random/random.h"

namespace napkin {

/// A way on which single packets are lost, independently of each other.
struct LossyWay {
  double packet_loss = 0;  ///< above 0, and at most 1
  Duration round_trip{0};
};

/// What lost packets cost one message.
struct Retransmission {
  Duration stall{0};  ///< until its first lost packet has passed
  Duration flow{0};   ///< of the packets behind that one, which the losses slow down
};

/// A connection that gets no answer gives up after this time.
inline constexpr Duration kHandshakeGivesUp = 127s;

/// Nothing if the sender gives up.
[[nodiscard]] std::optional<Retransmission> draw_retransmission(const LossyWay& way,
                                                                std::uint32_t bytes,
                                                                RandomStream& random);

/// The time that lost packets add to the opening of a connection. Nothing if the sender gives up.
[[nodiscard]] std::optional<Duration> draw_handshake_stall(const LossyWay& way,
                                                           RandomStream& random);

}  // namespace napkin
