#include "models/algorithms/overload/codel.h"

#include <cmath>

#include "models/algorithms/base/contract.h"

namespace napkin::algorithms {

CoDel::CoDel(Options options) : options_(options) {
  require(options.target > 0ns, "codel: target must be positive");
  require(options.target <= options.interval, "codel: target must not exceed interval");
}

bool CoDel::should_drop(Duration waited, std::size_t left, Time now) {
  const bool is_too_long = has_waited_too_long(waited, left, now);
  if (!is_dropping_) {
    if (!is_too_long) {
      return false;
    }
    is_dropping_ = true;
    // After a recent standing queue, continues with the drop rate that was needed then.
    const std::uint64_t delta = count_ - last_count_;
    count_ = delta > 1 && now - drop_next_ < multiply_saturating(options_.interval, 16) ? delta : 1;
    last_count_ = count_;
    drop_next_ = next_drop(now);
    return true;
  }
  if (!is_too_long) {
    is_dropping_ = false;
    has_dropped_ = false;
    return false;
  }
  if (has_dropped_) {
    drop_next_ = next_drop(drop_next_);
  }
  has_dropped_ = now >= drop_next_;
  count_ += has_dropped_ ? 1 : 0;
  return has_dropped_;
}

bool CoDel::has_waited_too_long(Duration waited, std::size_t left, Time now) {
  if (waited < options_.target || left == 0) {
    is_above_ = false;
    return false;
  }
  if (!is_above_) {
    is_above_ = true;
    above_until_ = add_saturating(now, options_.interval);
    return false;
  }
  return now >= above_until_;
}

Time CoDel::next_drop(Time after) const {
  const double interval = static_cast<double>(options_.interval.count());
  return after +
         Duration(static_cast<Duration::rep>(interval / std::sqrt(static_cast<double>(count_))));
}

}  // namespace napkin::algorithms
