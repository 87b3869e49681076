// The credits of a burstable machine or disk.
//
// The owner earns credits at a constant rate, the baseline, and spends them when it works. With an
// empty balance it works only as fast as it earns.
#pragma once

#include <functional>
#include <optional>
#include <utility>

#include "sim/kernel/time.h"

namespace napkin {

/// A balance of credits. An owner calls either `spend_at_rate` or `spend`.
class Credits {
 public:
  struct Options {
    double baseline = 1;  ///< credits earned per second; above 0
    double most = 0;      ///< the largest balance
    double first = 0;     ///< the balance at the start of the run
  };

  /// Amounts are in seconds: the time in which the baseline earns them.
  struct State {
    double spent_seconds = 0;  ///< since the start of the run
    double left_seconds = 0;
    std::optional<Time> ended{};  ///< when the balance was first too small
  };

  explicit Credits(const Options& options) : options_(options), balance_(options.first) {}

  [[nodiscard]] const Options& options() const { return options_; }

  /// `action` runs when the balance is first too small.
  void on_end(std::function<void()> action) { on_end_ = std::move(action); }

  /// Spends `wanted` credits a second from `now` on, or the baseline if the balance is empty.
  /// Returns that rate.
  double spend_at_rate(Time now, double wanted);

  /// Seconds until the present rate empties the balance; nothing if it never does.
  [[nodiscard]] std::optional<double> seconds_to_empty() const;

  /// Pays `amount` for an access that takes `time`. The access begins at `now` if `is_first`, else
  /// after the previous one. Returns its time, including the wait for missing credits.
  Duration spend(Time now, bool is_first, double amount, Duration time);

  [[nodiscard]] State state(Time now) const;

  /// Changes the balance by so many seconds of the baseline, for a time that is not simulated.
  void add_seconds(double seconds);

 private:
  [[nodiscard]] double seconds_since_booking(Time now) const;
  [[nodiscard]] double balance_after(double seconds) const;
  void end(Time now);

  Options options_;
  double balance_;  // at `booked_`
  double spent_ = 0;
  double rate_ = 0;  // of spending
  Time booked_{0};   // after the present time while accesses wait
  std::optional<Time> ended_;
  std::function<void()> on_end_;
};

}  // namespace napkin
