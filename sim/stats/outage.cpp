#include "sim/stats/outage.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "sim/random/math.h"

namespace napkin {

namespace {

using std::chrono::nanoseconds;

/// The requests that ended in a window.
struct ServedWindow {
  nanoseconds since{0};
  nanoseconds until{0};
  double ended = 0;
  double failed = 0;
  double slow = 0;
  bool has_waiting = false;  ///< at its end

  [[nodiscard]] double harmed() const { return failed + slow; }
};

double count_slow(const Histogram& latency, const std::optional<std::int64_t>& limit) {
  return !limit || latency.max() <= *limit
             ? 0
             : static_cast<double>(latency.count() - latency.count_at_or_below(*limit));
}

/// Slow requests that are still open count in a last window.
std::vector<ServedWindow> windows_after(const RunResult& result,
                                        const OperationResult& operation,
                                        nanoseconds fault,
                                        const UsualService& usual) {
  std::vector<ServedWindow> windows;
  std::int64_t waiting = 0;
  const HistogramSeries& latencies = operation.latencies;
  nanoseconds width = latencies.windows().width();
  nanoseconds end = latencies.windows().begin_of(latencies.size());
  for (const CounterSeries* const series :
       {&operation.arrivals, &operation.completions, &operation.failures}) {
    width = std::max(width, series->windows().width());
    end = std::max(end, series->windows().begin_of(series->size()));
  }
  for (nanoseconds since = latencies.windows().begin_of(0); since < end; since += width) {
    const auto sum = [&](const auto& series, auto count_of) {
      std::int64_t all = 0;
      const std::size_t last = std::min(series.windows().index_of(since + width), series.size());
      for (std::size_t index = series.windows().index_of(since); index < last; ++index) {
        all += static_cast<std::int64_t>(count_of(series.at(index)));
      }
      return all;
    };
    const std::int64_t failed = sum(operation.failures, std::identity());
    const std::int64_t ended = failed + sum(operation.completions, std::identity());
    waiting += sum(operation.arrivals, std::identity()) - ended;
    if (const nanoseconds until = std::max(since, std::min(since + width, result.duration));
        until > fault) {
      const std::int64_t slow = sum(latencies, [&usual](const Histogram& one) {
        return count_slow(one, usual.slow_after_ns);
      });
      windows.push_back({.since = std::max(since, fault),
                         .until = until,
                         .ended = static_cast<double>(ended),
                         .failed = static_cast<double>(failed),
                         .slow = static_cast<double>(slow),
                         .has_waiting = waiting > 0});
    }
  }
  if (const double open = count_slow(operation.open, usual.slow_after_ns); open > 0) {
    windows.push_back({.since = windows.empty() ? fault : windows.back().until,
                       .until = result.duration,
                       .ended = open,
                       .slow = open});
  }
  return windows;
}

/// The number of windows up to the end of the last period with more harm than chance explains.
/// Each period is the one with the highest likelihood ratio of Poisson counts after the previous
/// one.
std::size_t count_harmed_windows(std::span<const ServedWindow> windows, const UsualService& usual) {
  constexpr double kLogRatioMin = 8;  // four standard deviations
  const double seen = usual.failed_share + usual.slow_share;
  const double share = seen + 2 * std::sqrt(seen / std::max(usual.requests, 1.0));
  std::size_t end = 0;
  for (std::size_t begin = 0; begin < windows.size(); begin = std::max(begin + 1, end)) {
    double harmed = 0;
    double expected = 0;
    double best = kLogRatioMin;
    for (std::size_t last = begin; last < windows.size(); ++last) {
      harmed += windows[last].harmed();
      expected += share * windows[last].ended;
      if (windows[last].harmed() == 0 || harmed <= expected) {
        continue;
      }
      const double ratio =
          expected > 0 ? harmed * math::log(harmed / expected) - harmed + expected : best + 1;
      if (ratio > best) {
        best = ratio;
        end = last + 1;
      }
    }
  }
  return end;
}

/// Windows in which no request ends are down if the next requests are harmed, and either the
/// previous ones were too, or requests wait.
nanoseconds time_down(std::span<const ServedWindow> windows) {
  nanoseconds down{0};
  nanoseconds unseen{0};
  bool is_down = false;
  for (const ServedWindow& window : windows) {
    if (window.ended == 0) {
      unseen += is_down || window.has_waiting ? window.until - window.since : nanoseconds{0};
      continue;
    }
    is_down = 2 * window.harmed() > window.ended;
    down += is_down ? unseen + window.until - window.since : nanoseconds{0};
    unseen = nanoseconds{0};
  }
  return down;
}

/// The longest time between two windows with harm, of those that end after `since`.
nanoseconds longest_calm(std::span<const ServedWindow> windows, nanoseconds since) {
  nanoseconds longest{0};
  nanoseconds previous = windows.front().since;
  nanoseconds waited{0};  // time in which all requests wait is no calm
  for (const ServedWindow& window : windows) {
    if (window.harmed() > 0) {
      longest =
          window.until > since ? std::max(longest, window.until - previous - waited) : longest;
      previous = window.until;
      waited = nanoseconds{0};
    } else if (window.ended == 0 && window.has_waiting) {
      waited += window.until - window.since;
    }
  }
  return longest;
}

}  // namespace

UsualService usual_service(const OperationResult& operation, nanoseconds since, nanoseconds until) {
  constexpr std::int64_t kTimesSlower = 5;
  constexpr std::int64_t kNoticedNs = 200'000'000;
  constexpr std::int64_t kLongestNs = std::int64_t{1} << 60U;
  const Histogram latency = operation.latencies.total(since, until);
  const auto failed = static_cast<double>(operation.failures.total(since, until));
  UsualService usual{.requests = static_cast<double>(latency.count()) + failed};
  if (!latency.empty()) {
    usual.slow_after_ns =
        kTimesSlower * std::min(latency.value_at_quantile(0.99), kLongestNs) + kNoticedNs;
  }
  usual.failed_share = failed / std::max(usual.requests, 1.0);
  usual.slow_share = count_slow(latency, usual.slow_after_ns) / std::max(usual.requests, 1.0);
  return usual;
}

OperationOutage outage_of(const RunResult& result,
                          const OperationResult& operation,
                          nanoseconds fault,
                          const UsualService& usual,
                          nanoseconds until) {
  std::vector<ServedWindow> windows = windows_after(result, operation, fault, usual);
  std::erase_if(windows, [until](const ServedWindow& window) { return window.until > until; });
  const nanoseconds end = std::min(until, result.duration);
  const std::span<const ServedWindow> harmed =
      std::span(windows).first(count_harmed_windows(windows, usual));
  if (harmed.empty()) {
    return {};
  }
  OperationOutage outage{.length = harmed.back().until - fault, .down = time_down(harmed)};
  for (const ServedWindow& window : harmed) {
    outage.failed += window.failed - usual.failed_share * window.ended;
    outage.slow += window.slow - usual.slow_share * window.ended;
  }
  outage.failed = std::max(outage.failed, 0.0) / result.replications;
  outage.slow = std::max(outage.slow, 0.0) / result.replications;
  const nanoseconds middle = fault + (end - fault) / 2;
  outage.goes_on = end - harmed.back().until <= 2 * longest_calm(harmed, middle);
  ServedWindow late;
  for (const ServedWindow& window : windows) {
    if (window.until > middle) {
      late.ended += window.ended;
      late.failed += window.failed;
      late.slow += window.slow;
    }
  }
  outage.late = {.slow_after_ns = usual.slow_after_ns,
                 .failed_share = late.failed / std::max(late.ended, 1.0),
                 .slow_share = late.slow / std::max(late.ended, 1.0),
                 .requests = late.ended};
  return outage;
}

}  // namespace napkin
