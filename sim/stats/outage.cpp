#include "sim/stats/outage.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "sim/random/math.h"
#include "sim/stats/event_match.h"

namespace napkin {

namespace {

using std::chrono::nanoseconds;

/// A logarithm of a likelihood ratio that chance does not explain: four standard deviations.
constexpr double kLogRatioMin = 8;

/// The requests that ended in a window.
struct ServedWindow {
  nanoseconds since{0};
  nanoseconds until{0};
  double ended = 0;
  double failed = 0;
  double slow = 0;
  bool has_waiting = false;  ///< at its end
  double longest_ns = 0;
  SpanSeries::Span harm{};  ///< of its failed and slow requests
  double weight = 1;        ///< of its requests, if they are estimates
  double harm_weight = 1;   ///< the same of its harmed requests
  bool is_harmed = false;   ///< it has harm, in a period with more harm than chance explains

  [[nodiscard]] double harmed() const { return failed + slow; }
};

/// Sets the exact times of the harm in a window of this width that begins at `since`.
void add_times(const OperationResult& operation,
               nanoseconds since,
               nanoseconds width,
               ServedWindow& window) {
  if (window.failed > 0) {
    window.harm.cover(operation.failed_spans.total(since, since + width));
  }
  if (window.slow > 0) {
    window.harm.cover(operation.delayed_spans.total(since, since + width));
    window.longest_ns = static_cast<double>(operation.latencies.total(since, since + width).max());
  }
  if (window.harm.empty()) {
    window.harm = {window.since, window.until};
  }
}

/// True if the harm has come during an event, with no jump since its start. Such requests were all
/// simulated, even if the rest of their window is an estimate.
bool is_counted_exactly(const RunResult& result, const SpanSeries::Span& harm) {
  constexpr std::chrono::seconds kAftermath{2};
  return std::ranges::any_of(result.timeline, [&](const TimelineEvent& event) {
    return event.happened && event.since <= harm.until && event.since - kAftermath <= harm.since &&
           harm.until <= end_of(result, event) + kAftermath &&
           result.skipping.weight_in(event.since, harm.until) == 1;
  });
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
      add_times(operation, since, width, windows.back());
      ServedWindow& window = windows.back();
      window.weight = result.skipping.weight_in(since, until);
      window.harm_weight =
          window.weight > 1 && is_counted_exactly(result, window.harm) ? 1 : window.weight;
    }
  }
  if (const double open = count_slow(operation.open, usual.slow_after_ns); open > 0) {
    windows.push_back(
        {.since = windows.empty() ? fault : windows.back().until,
         .until = result.duration,
         .ended = open,
         .slow = open,
         .longest_ns = static_cast<double>(operation.open.max()),
         .harm = {result.duration - nanoseconds{operation.open.max()}, result.duration}});
  }
  return windows;
}

/// Marks the windows of each period with more harm than chance explains. The first period is the
/// one with the highest likelihood ratio of Poisson counts; others may lie before and after it.
void mark_harmed_windows(std::span<ServedWindow> windows, const UsualService& usual) {
  const double seen = usual.failed_share + usual.slow_share;
  // An estimate multiplies the chance harm of a few simulated requests.
  double weight = 1;
  for (const ServedWindow& window : windows) {
    weight = std::max(weight, window.weight);
  }
  const double requests = std::max(usual.requests / weight, 1.0);
  const double share = seen + 2 * std::sqrt(seen / requests) + (weight > 1 ? 1 / requests : 0);
  std::size_t first = 0;
  std::size_t end = share == 0 ? windows.size() : 0;
  double best = kLogRatioMin;
  for (std::size_t begin = 0; share > 0 && begin < windows.size(); ++begin) {
    double harmed = 0;
    double expected = 0;
    for (std::size_t last = begin; windows[begin].harmed() > 0 && last < windows.size(); ++last) {
      harmed += windows[last].harmed() / windows[last].harm_weight;
      expected += share * windows[last].ended / windows[last].weight;
      if (windows[last].harmed() == 0 || harmed <= expected) {
        continue;
      }
      if (const double ratio = harmed * math::log(harmed / expected) - harmed + expected;
          ratio > best) {
        best = ratio;
        first = begin;
        end = last + 1;
      }
    }
  }
  if (end == 0) {
    return;
  }
  for (ServedWindow& window : windows.subspan(first, end - first)) {
    window.is_harmed = window.harmed() > 0;
  }
  mark_harmed_windows(windows.first(first), usual);
  mark_harmed_windows(windows.subspan(end), usual);
}

ServedWindow sum_of(std::span<const ServedWindow> windows) {
  ServedWindow sum;
  for (const ServedWindow& window : windows) {
    sum.ended += window.ended;
    sum.failed += window.failed;
    sum.slow += window.slow;
    sum.longest_ns = std::max(sum.longest_ns, window.longest_ns);
    if (window.is_harmed) {
      sum.harm.cover(window.harm);
    }
  }
  return sum;
}

/// Consecutive windows that begin and end with harm.
struct HarmedPeriod {
  std::size_t first = 0;
  std::size_t end = 0;

  [[nodiscard]] std::span<const ServedWindow> of(std::span<const ServedWindow> windows) const {
    return windows.subspan(first, end - first);
  }
};

/// With so many harmed requests, their exact times show their rate, also within one window.
constexpr double kDenseHarm = 5;
/// A shorter calm ends no episode.
constexpr std::chrono::seconds kCalmMin{1};

double seconds_between(nanoseconds since, nanoseconds until) {
  return std::chrono::duration<double>(until - since).count();
}

/// The evidence that two periods are separate episodes: the logarithm of the likelihood ratio of a
/// rate of harm in each and none between them, to one rate throughout. Rare harm has long calms by
/// chance.
double evidence_of_calm(std::span<const ServedWindow> windows,
                        const HarmedPeriod& earlier,
                        const HarmedPeriod& later) {
  const ServedWindow one = sum_of(earlier.of(windows));
  const ServedWindow two = sum_of(later.of(windows));
  const auto evidence = [&](double size_of_one, double calm, double size_of_two) {
    const double rate = (one.harmed() + two.harmed()) / (size_of_one + calm + size_of_two);
    return one.harmed() * math::log(one.harmed() / size_of_one / rate) +
           two.harmed() * math::log(two.harmed() / size_of_two / rate);
  };
  const ServedWindow all = sum_of(HarmedPeriod{earlier.first, later.end}.of(windows));
  if (two.harm.since - one.harm.until < kCalmMin || all.ended - all.harmed() < kLogRatioMin) {
    return 0;
  }
  // Skipped time has no harmed requests of its own, so it would look like a calm.
  const bool has_exact_times =
      windows[earlier.end - 1].harm_weight == 1 && windows[later.first].harm_weight == 1;
  const ServedWindow between = sum_of(HarmedPeriod{earlier.end - 1, later.first + 1}.of(windows));
  if (between.ended == between.harmed()) {
    return 0;  // no request was served in the gap
  }
  if (has_exact_times && std::min(one.harmed(), two.harmed()) >= kDenseHarm) {
    const auto seconds_of = [](const ServedWindow& sum) {
      return seconds_between(sum.harm.since,
                             std::max(sum.harm.until, sum.harm.since + kNoticedDelay));
    };
    return evidence(
        seconds_of(one), seconds_between(one.harm.until, two.harm.since), seconds_of(two));
  }
  const double calm = all.ended - one.ended - two.ended;
  return calm == 0 ? 0 : evidence(one.ended, calm, two.ended);
}

/// Joins neighbours until each calm between two periods is more than chance.
std::vector<HarmedPeriod> harmed_periods(std::span<const ServedWindow> windows) {
  std::vector<HarmedPeriod> periods;
  for (std::size_t index = 0; index < windows.size(); ++index) {
    if (windows[index].is_harmed) {
      periods.push_back({index, index + 1});
    }
  }
  while (true) {
    std::size_t closest = 0;
    double least = kLogRatioMin;
    for (std::size_t later = 1; later < periods.size(); ++later) {
      if (const double evidence = evidence_of_calm(windows, periods[later - 1], periods[later]);
          evidence < least) {
        least = evidence;
        closest = later;
      }
    }
    if (closest == 0) {
      return periods;
    }
    periods[closest - 1].end = periods[closest].end;
    periods.erase(periods.begin() + static_cast<std::ptrdiff_t>(closest));
  }
}

/// `after` are all windows from the end of the harmed ones on.
EpisodeState state_of(std::span<const ServedWindow> harmed, std::span<const ServedWindow> after) {
  const ServedWindow all = sum_of(harmed);
  const double expected = sum_of(after).ended * all.harmed() / all.ended;
  // Dense harm also shows a calm within its last window.
  const nanoseconds length = std::max<nanoseconds>(all.harm.until - all.harm.since, kNoticedDelay);
  const nanoseconds calm = (after.empty() ? harmed : after).back().until - all.harm.until;
  const bool has_stopped =
      all.harmed() >= kDenseHarm &&
      all.ended + sum_of(after).ended - all.harmed() >= kLogRatioMin &&
      all.harmed() * seconds_between({}, calm) >= kLogRatioMin * seconds_between({}, length);
  if (expected >= kLogRatioMin ||
      (has_stopped && calm >= std::max<nanoseconds>(kCalmMin, length))) {
    return EpisodeState::kEnded;
  }
  if (has_stopped ||
      (after.size() > 1 && sum_of(after).ended > 0 && 4 * after.size() > harmed.size())) {
    return EpisodeState::kUndecided;
  }
  // It shrinks if the last quarter has half of the share of harm, or half of the longest wait.
  const ServedWindow last = sum_of(harmed.last((harmed.size() + 3) / 4));
  const bool is_rarer =
      2 * last.harmed() * all.ended < all.harmed() * last.ended &&
      all.harmed() / all.ended * last.ended >= 2 * kLogRatioMin;  // enough requests to tell
  const bool is_shorter = last.slow > last.failed && 2 * last.longest_ns < all.longest_ns;
  if (!is_rarer && !is_shorter) {
    return EpisodeState::kLasting;
  }
  // Harm that has fallen to a lower level and stays there does not recover.
  const std::size_t quarter = (harmed.size() + 3) / 4;
  const ServedWindow before = sum_of(harmed.first(harmed.size() - quarter).last(quarter));
  const bool still_falls = 3 * last.harmed() * before.ended < 2 * before.harmed() * last.ended ||
                           3 * last.longest_ns < 2 * before.longest_ns;
  return still_falls ? EpisodeState::kRecovering : EpisodeState::kLasting;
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
    down += is_down ? window.until - window.since : nanoseconds{0};
    down += is_down || window.slow > 0 ? unseen : nanoseconds{0};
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

std::vector<Episode> episodes_in(std::span<const ServedWindow> windows,
                                 const UsualService& usual,
                                 double replications) {
  std::vector<Episode> episodes;
  std::size_t previous = 0;
  for (const HarmedPeriod& period : harmed_periods(windows)) {
    const ServedWindow sum = sum_of(period.of(windows));
    // Requests may have waited through the windows before the first one in which they ended.
    const nanoseconds down = time_down(HarmedPeriod{previous, period.end}.of(windows));
    previous = period.end;
    Episode episode{
        .since = std::max(sum.harm.since, windows.front().since),
        .until = std::max(sum.harm.until, windows.front().since),
        .failed = std::max(sum.failed - usual.failed_share * sum.ended, 0.0) / replications,
        .slow = std::max(sum.slow - usual.slow_share * sum.ended, 0.0) / replications,
        .requests = sum.ended / replications,
        .slow_after_ns = usual.slow_after_ns,
        .state = state_of(period.of(windows), windows.subspan(period.end))};
    episode.down = std::min(down, episode.length());
    episode.usually_failed = sum.failed / replications - episode.failed;
    const std::span<const ServedWindow> later = windows.subspan(period.end);
    const ServedWindow after =
        sum_of({later.begin(), std::ranges::find(later, true, &ServedWindow::is_harmed)});
    episode.failed_share_after = after.failed / std::max(after.ended, 1.0);
    // One harmed request in a run is no episode, unless it has waited while no other one ended.
    constexpr std::chrono::seconds kHangMin{3};
    if (sum.harmed() > replications || (sum.slow > 0 && episode.down >= kHangMin)) {
      episodes.push_back(episode);
    }
  }
  // Only the last one can be open.
  for (std::size_t index = 0; index + 1 < episodes.size(); ++index) {
    episodes[index].state = EpisodeState::kEnded;
  }
  return episodes;
}

}  // namespace

OperationOutage outage_of(const RunResult& result,
                          const OperationResult& operation,
                          nanoseconds fault,
                          const UsualService& usual,
                          nanoseconds until) {
  std::vector<ServedWindow> windows = windows_after(result, operation, fault, usual);
  std::erase_if(windows, [until](const ServedWindow& window) { return window.until > until; });
  const nanoseconds end = std::min(until, result.duration);
  mark_harmed_windows(windows, usual);
  const auto calm =
      std::ranges::find(windows.rbegin(), windows.rend(), true, &ServedWindow::is_harmed);
  const std::span<const ServedWindow> harmed(windows.begin(), calm.base());
  if (harmed.empty()) {
    return {};
  }
  OperationOutage outage{.episodes = episodes_in(windows, usual, result.replications),
                         .reach = harmed.back().until - fault};
  for (Episode& episode : outage.episodes) {
    episode.operation = operation.name;
  }
  for (const ServedWindow& window : harmed) {
    outage.failed += window.failed - usual.failed_share * window.ended;
    outage.slow += window.slow - usual.slow_share * window.ended;
  }
  outage.failed = std::max(outage.failed, 0.0) / result.replications;
  outage.slow = std::max(outage.slow, 0.0) / result.replications;
  const nanoseconds middle = fault + (end - fault) / 2;
  outage.goes_on = end - harmed.back().until <= 2 * longest_calm(harmed, middle);
  return outage;
}

}  // namespace napkin
