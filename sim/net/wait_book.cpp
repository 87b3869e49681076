#include "sim/net/wait_book.h"

#include <algorithm>

namespace napkin {

void WaitBook::add(const Target* caller, const Target* callee, Time since, Time until) {
  CounterSeries& series = waits_[{caller, callee}];
  const std::int64_t last = tick_of(until);
  for (std::int64_t done = tick_of(since); done < last;) {
    const Time next{(done + 1) * kTickNs};
    const Windows& windows = series.windows();
    const Time window_end =
        add_saturating(windows.begin_of(windows.index_of(next)), windows.width());
    const std::int64_t reached = std::min(last, tick_of(window_end - Duration{1}));
    series.add(next, (reached - done) * (kTickNs / 1'000'000));
    done = reached;
  }
}

}  // namespace napkin
