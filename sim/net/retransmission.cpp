#include "sim/net/retransmission.h"

#include <algorithm>
#include <cmath>

#include "sim/random/law.h"
#include "sim/random/math.h"

namespace napkin {

namespace {

/// The time until a packet passes, which is lost with the probability `loss` in each attempt. The
/// timeout doubles after each loss. Nothing if all attempts fail.
std::optional<Duration> wait_with_back_off(double loss,
                                           Duration timeout,
                                           int attempts,
                                           RandomStream& random) {
  constexpr Duration kTimeoutMax = 120s;  // TCP_RTO_MAX
  Duration waited{0};
  for (; attempts > 0; --attempts) {
    if (!random.chance(loss)) {
      return waited;
    }
    timeout = std::min(timeout, kTimeoutMax);
    waited += timeout;
    timeout *= 2;
  }
  return std::nullopt;
}

/// The mean nanoseconds for each packet of a long transfer, whose window halves at each loss.
/// Source: J. Padhye and others, "Modeling TCP Throughput", SIGCOMM 1998, the approximate model.
double time_of_each_packet(const LossyWay& way, Duration timeout) {
  const double loss = way.packet_loss;
  const double share_of_timeouts = std::min(1.0, 3 * std::sqrt(3 * loss / 8));
  return static_cast<double>(way.round_trip.count()) * std::sqrt(2 * loss / 3) +
         static_cast<double>(timeout.count()) * share_of_timeouts * loss * (1 + 32 * loss * loss);
}

}  // namespace

std::optional<Retransmission> draw_retransmission(const LossyWay& way,
                                                  std::uint32_t bytes,
                                                  RandomStream& random) {
  constexpr double kPacketBytes = 1460;
  constexpr Duration kTimeoutMargin = 200ms;  // TCP_RTO_MIN
  constexpr int kRepeatsMax = 15;             // tcp_retries2
  constexpr double kPacketsThatReveal = 3;    // their acknowledgements start a fast retransmit
  if (way.packet_loss >= 1) {
    return std::nullopt;
  }
  const double packets = std::max(std::ceil(bytes / kPacketBytes), 1.0);
  const double passed = std::floor(math::log(random.uniform()) / math::log1p(-way.packet_loss));
  if (passed >= packets) {
    return Retransmission{};
  }
  const double behind = packets - passed - 1;
  const Duration timeout = add_saturating(way.round_trip, kTimeoutMargin);
  const bool is_fast = behind * (1 - way.packet_loss) > kPacketsThatReveal - 1;
  const std::optional<Duration> further = wait_with_back_off(
      way.packet_loss, is_fast ? timeout : add_saturating(timeout, timeout), kRepeatsMax, random);
  if (!further) {
    return std::nullopt;
  }
  return Retransmission{.stall = add_saturating(is_fast ? way.round_trip : timeout, *further),
                        .flow = Law::to_duration(behind * time_of_each_packet(way, timeout))};
}

/// Both the SYN and its answer must pass.
std::optional<Duration> draw_handshake_stall(const LossyWay& way, RandomStream& random) {
  constexpr int kSynAttempts = 7;  // tcp_syn_retries, and the first one
  const double passes = 1 - way.packet_loss;
  return wait_with_back_off(1 - passes * passes, 1s, kSynAttempts, random);
}

}  // namespace napkin
