#include "sim/stats/weighting.h"

#include <algorithm>
#include <cmath>

namespace napkin {

namespace {

/// Calls `visit(time, before, after)` for each window that the time touches. The two shares are
/// those of the time until the start and until the end of the window.
template <class Series, class Visit>
void for_each_window(Series& series, Time since, Time until, Visit visit) {
  while (series.windows().beyond_limit(until - Duration{1})) {
    series.widen(2 * series.windows().width());
  }
  const double whole = to_seconds(until - since);
  for (Time time = since; time < until;) {
    const Time end =
        std::min(series.windows().begin_of(series.windows().index_of(time) + 1), until);
    visit(time, to_seconds(time - since) / whole, to_seconds(end - since) / whole);
    time = end;
  }
}

/// The counts of a window are taken as evenly spread in it.
double count_between(const CounterSeries& series, Time since, Time until) {
  const Windows& windows = series.windows();
  double sum = 0;
  for (std::size_t index = windows.index_of(since); windows.begin_of(index) < until; ++index) {
    const Duration overlap =
        std::min(windows.begin_of(index + 1), until) - std::max(windows.begin_of(index), since);
    sum +=
        static_cast<double>(series.at(index)) * to_seconds(overlap) / to_seconds(windows.width());
  }
  return sum;
}

}  // namespace

std::int64_t weighted(std::int64_t count, double times) {
  return std::llround(static_cast<double>(count) * times);
}

Histogram weighted(const Histogram& values, double times) {
  Histogram all(values.precision_digits());
  std::int64_t below = 0;
  values.for_each_bucket([&](const Histogram::Bucket& bucket) {
    below += bucket.count;
    const std::int64_t middle = bucket.lowest + (bucket.highest - bucket.lowest) / 2;
    all.record(std::clamp(middle, values.min(), values.max()),
               weighted(below, times) - all.count());
  });
  all.compact();
  return all;
}

/// An answer may still turn out to be lost, so a count may fall a little.
Tally weighted_change(const Tally& before, const Tally& after, double times) {
  const auto change = [times](std::int64_t from, std::int64_t to) {
    return weighted(std::max<std::int64_t>(to - from, 0), times);
  };
  Tally tally{.completed = change(before.completed, after.completed),
              .dropped = change(before.dropped, after.dropped)};
  for (const auto& [kind, count] : after.failed) {
    const auto earlier = before.failed.find(kind);
    if (const std::int64_t more =
            change(earlier == before.failed.end() ? 0 : earlier->second, count);
        more > 0) {
      tally.failed.emplace(kind, more);
    }
  }
  tally.arrived = tally.finished();
  return tally;
}

void spread(std::int64_t count, Time since, Time until, CounterSeries& series) {
  if (count > 0) {
    for_each_window(series, since, until, [&](Time time, double before, double after) {
      series.add(time, weighted(count, after) - weighted(count, before));
    });
  }
}

void spread(const Histogram& values, Time since, Time until, HistogramSeries& series) {
  if (!values.empty()) {
    for_each_window(series, since, until, [&](Time time, double before, double after) {
      series.record_all(time, weighted(values, after - before));
    });
  }
}

CounterSeries on_calendar(const CounterSeries& series, const Calendar& calendar, bool fills) {
  const Windows& windows = series.windows();
  CounterSeries dated;
  const auto add = [&](Time since, Time until) {
    if (since < until) {
      const Time date = calendar.date_of(since);
      spread(
          std::llround(count_between(series, since, until)), date, date + (until - since), dated);
    }
  };
  auto jump = calendar.jumps().begin();
  for (std::size_t index = 0; index < series.size(); ++index) {
    Time since = windows.begin_of(index);
    for (; jump != calendar.jumps().end() && jump->at < windows.begin_of(index + 1); ++jump) {
      add(since, jump->at);
      since = jump->at;
      const double count = fills ? count_between(series, jump->at - jump->stretch, jump->at) : 0;
      spread(std::llround(count * jump->work()), jump->since, jump->until(), dated);
    }
    add(since, windows.begin_of(index + 1));
  }
  return dated;
}

}  // namespace napkin
