#include "sim/station/credits.h"

#include <algorithm>

#include "sim/random/law.h"

namespace napkin {

double Credits::seconds_since_booking(Time now) const {
  return to_seconds(std::max(now - booked_, Duration::zero()));
}

double Credits::balance_after(double seconds) const {
  return std::clamp(balance_ + (options_.baseline - rate_) * seconds, 0.0, options_.most);
}

void Credits::end(Time now) {
  if (!ended_) {
    ended_ = now;
    if (on_end_) {
      on_end_();
    }
  }
}

double Credits::spend_at_rate(Time now, double wanted) {
  const double seconds = seconds_since_booking(now);
  balance_ = balance_after(seconds);
  spent_ += rate_ * seconds;
  booked_ = now;
  rate_ = balance_ > 0 ? wanted : std::min(wanted, options_.baseline);
  if (rate_ < wanted) {
    end(now);
  }
  return rate_;
}

std::optional<double> Credits::seconds_to_empty() const {
  return rate_ > options_.baseline ? std::optional(balance_ / (rate_ - options_.baseline))
                                   : std::nullopt;
}

Duration Credits::spend(Time now, bool is_first, double amount, Duration time) {
  if (is_first) {
    balance_ = balance_after(seconds_since_booking(now));
    booked_ = now;
  }
  spent_ += amount;
  const double left = balance_ + options_.baseline * to_seconds(time) - amount;
  balance_ = std::clamp(left, 0.0, options_.most);
  if (left < 0) {
    time = add_saturating(time, Law::to_duration(-1e9 * left / options_.baseline));
    end(now);
  }
  booked_ = add_saturating(booked_, time);
  return time;
}

void Credits::add_seconds(double seconds) {
  balance_ = std::clamp(balance_ + options_.baseline * seconds, 0.0, options_.most);
}

Credits::State Credits::state(Time now) const {
  const double seconds = seconds_since_booking(now);
  return {.spent_seconds = (spent_ + rate_ * seconds) / options_.baseline,
          .left_seconds = balance_after(seconds) / options_.baseline,
          .ended = ended_};
}

}  // namespace napkin
