#pragma once

#include "sim/kernel/time.h"
#include "sim/random/law.h"
#include "sim/random/random.h"

namespace napkin {

/// How messages travel between two places, in one direction.
///
/// Defaults by distance are rules of thumb: 1 to 3 ms between data centres of one city, at most
/// 50 ms within a country, 100 to 200 ms between countries, and half a millisecond for a round
/// trip within a data centre.
struct LinkOptions {
  Law latency;                    ///< one way, in nanoseconds
  double bandwidth_bps = 0;       ///< bits per second of the line; 0: unlimited
  double loss = 0;                ///< probability that a message is lost, 0..1
  double duplicate = 0;           ///< probability that a message arrives twice, 0..1
  double reorder = 0;             ///< probability that a message is held up and overtaken, 0..1
  Duration reorder_delay = 10ms;  ///< for how long
  double packet_loss = 0;         ///< probability that TCP must send a packet again, 0..1

  /// Whether every message arrives exactly once, and nothing holds it up.
  [[nodiscard]] bool is_faultless() const { return loss + duplicate + reorder + packet_loss <= 0; }

  static LinkOptions same_host();
  static LinkOptions same_zone();
  static LinkOptions same_city();
  static LinkOptions national();
  static LinkOptions international();
};

/// The sending side of a line with a bandwidth. It sends one message after the other.
class Transmitter {
 public:
  /// When the last bit of a message of `bytes`, ready at `now`, has left.
  Time depart(Time now, std::uint32_t bytes, double bandwidth_bps) {
    bytes_ += bytes;
    if (bandwidth_bps <= 0) {
      return now;
    }
    const Time start = free_at_ > now ? free_at_ : now;
    const double took_ns = 8e9 * static_cast<double>(bytes) / bandwidth_bps;
    free_at_ = add_saturating(start, Law::to_duration(took_ns));
    ++messages_;
    taken_ += free_at_ - start;
    return free_at_;
  }

  /// Sent since the start of the run.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

  /// Messages that needed time, since the start of the run.
  [[nodiscard]] std::int64_t messages() const { return messages_; }

  /// The time that all of them need, including those that still wait.
  [[nodiscard]] Duration taken() const { return taken_; }

  /// When the last of them has left.
  [[nodiscard]] Time free_at() const { return free_at_; }

 private:
  Time free_at_{0};
  Duration taken_{0};
  std::int64_t messages_ = 0;
  std::uint64_t bytes_ = 0;
};

}  // namespace napkin
