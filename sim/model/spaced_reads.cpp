#include "sim/model/spaced_reads.h"

#include <algorithm>

#include "sim/random/math.h"

namespace napkin {
namespace {

/// Stands for no time at all, because a time to live of 0 never ends.
constexpr double kInstantSeconds = 1e-9;

/// The reads of one key by one sender.
struct PausingSender {
  PausingSender(const SpacedReads& reads, double at_receiver)
      : rate(at_receiver * reads.sender_share * reads.receivers),
        pause(std::min(reads.pause_seconds, 0.999 / rate)),
        awake(1 - rate * pause) {}

  /// The renewal function: the mean number of reads in a time after one of them.
  [[nodiscard]] double reads_within(double seconds) const {
    constexpr int kCountedMax = 8;
    if (seconds > kCountedMax * pause) {
      return rate * seconds + (awake * awake - 1) / 2;
    }
    double reads = 0;
    for (int count = 1; count * pause < seconds; ++count) {
      const double mean = rate / awake * (seconds - count * pause);
      double term = math::exp(-mean);
      reads += 1;
      for (int fewer = 0; fewer < count; term *= mean / ++fewer) {
        reads -= term;
      }
    }
    return std::max(reads, 0.0);
  }

  double rate;
  double pause;
  double awake;  // the share of the time outside the pauses
};

}  // namespace

double SpacedReads::window(double rate, double seconds) const {
  if (rate * seconds * pause_seconds * sender_share <= 0) {
    return seconds;
  }
  const PausingSender sender(*this, rate);
  return std::max(seconds - sender_share * (seconds - sender.reads_within(seconds) / sender.rate),
                  kInstantSeconds);
}

/// Adds the negative logarithms of the probabilities that each sender is silent.
double SpacedReads::silence(double rate, double seconds, bool after_read) const {
  if (rate * seconds * pause_seconds * sender_share <= 0) {
    return seconds;
  }
  const PausingSender sender(*this, rate);
  const auto at_receiver = [this](double logarithm, double reads) {
    return receivers > 1 ? std::min(logarithm / receivers, -reads * math::log1p(-1 / receivers))
                         : logarithm;
  };
  const double same = sender.rate / sender.awake * std::max(seconds - sender.pause, 0.0);
  const double other = same - math::log1p(-sender.rate * std::min(seconds, sender.pause));
  const double each = at_receiver(other, sender.rate * seconds);
  const double all = (after_read ? at_receiver(same, sender.reads_within(seconds)) : each) +
                     (1 / sender_share - 1) * each;
  return std::max(all / rate, kInstantSeconds);
}

}  // namespace napkin
