// What the samples of a LoadWatch mean for a jump of the calendar.
#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "sim/run/watch/load_span.h"
#include "sim/run/watch/load_watch.h"
#include "sim/stats/weighting.h"

namespace napkin {

namespace {

constexpr const char* kMoreRoom = "add capacity there, or test the busiest time in a short run";

/// The work of one resource in a stretch.
struct StretchUse {
  std::string name;
  double use = 0;
  double served = 0;
};

/// The resources for which the busiest one stands, such as the partitions of a queue. It is 1 if
/// they have far less work.
double equals_of(const std::optional<ResourceState>& state) {
  if (!state || state->all_arrived == 0 || state->arrived == 0) {
    return 1;
  }
  const double equals =
      static_cast<double>(state->all_arrived) / static_cast<double>(state->arrived);
  return 2 * equals >= state->key.value ? equals : 1;
}

/// Equal resources of a component count together, except those with far less work, such as
/// standbys. Returns their utilisation.
double limit_by_use(const std::vector<StretchUse>& group, JumpLimit& limit) {
  constexpr double kServedAtHalfLoad = 100;  // that a queue needs to forget its state many times
  const StretchUse& busiest = *std::ranges::max_element(group, {}, &StretchUse::use);
  Fraction use;
  double served = 0;
  for (const StretchUse& one : group) {
    if (2 * one.use >= busiest.use) {
      use += {one.use, 1};
      served += one.served;
    }
  }
  const double mean = use.value();
  const std::string reason = busiest.name + " is nearly full";
  if (is_full(mean)) {
    limit.refuse(reason, kMoreRoom);
    return mean;
  }
  const auto stretch_ns = static_cast<double>(limit.stretch().count());
  const double noise = served > 0 ? std::sqrt(2 / served) : 0;
  if (is_full(busiest.use) || is_full(mean * (1 + 2 * noise))) {
    limit.need(2 * limit.stretch(), reason, kMoreRoom);
  }
  if (served > 0) {
    const double queue = mean / (1 - mean);
    limit.need(Law::to_duration(stretch_ns * kServedAtHalfLoad * queue * queue / served),
               "the queue of " + busiest.name + " changes slowly",
               kMoreRoom);
  }
  return mean;
}

}  // namespace

void LoadWatch::Count::add(const Count& from, const Count& to, double times) {
  for (std::int64_t Count::* const count : {&Count::arrived,
                                            &Count::served,
                                            &Count::turned_away,
                                            &Count::periods,
                                            &Count::throttled_periods}) {
    this->*count += weighted(to.*count - from.*count, times);
  }
  for (Int128 Count::* const time : {&Count::busy_ns, &Count::stopped_ns, &Count::queue_ns}) {
    this->*time += static_cast<Int128>(static_cast<double>(to.*time - from.*time) * times);
  }
}

LoadWatch::Count LoadWatch::with_skipped(const std::string& key, Count count) const {
  if (const auto skipped = skipped_.find(key); skipped != skipped_.end()) {
    count.add({}, skipped->second, 1);
  }
  return count;
}

double LoadWatch::limit_jump(JumpLimit& limit) const {
  constexpr std::size_t kEnds = 3;  // the samples at each end of the stretch
  constexpr std::int64_t kJitter = 10;
  std::map<std::pair<std::string, std::string>, std::vector<StretchUse>> groups;
  for (const auto& [key, line] : lines_) {
    if (line.counts.size() < 2 * kEnds) {
      continue;
    }
    const std::string suffix = line.resource.empty() ? "" : "." + line.resource;
    const std::string name = line.address + (line.address.ends_with(suffix) ? "" : suffix);
    const std::span<const Count> counts(line.counts);
    const auto early = std::ranges::minmax(counts.first(kEnds), {}, &Count::waiting);
    const auto late = std::ranges::minmax(counts.last(kEnds), {}, &Count::waiting);
    const Span whole = span(line, 0, counts.size() - 1);
    const bool is_stuck = early.min.waiting > 0 && whole.served() + whole.turned_away() == 0;
    if (late.min.waiting > early.max.waiting + kJitter ||
        early.min.waiting > late.max.waiting + kJitter || is_stuck) {
      limit.refuse("the backlog of " + name + " is not steady", kMoreRoom);
    }
    if (line.servers > 0 && whole.taken_ns() > 0 && !(line.state && line.state->has_stock)) {
      groups[{line.component == nullptr ? line.address : line.component->name(), line.resource}]
          .push_back({name,
                      whole.taken_ns() / whole.capacity_ns(),
                      whole.served() * equals_of(line.state)});
    }
  }
  double highest = 0;
  for (const auto& [name, group] : groups) {
    highest = std::max(highest, limit_by_use(group, limit));
  }
  return highest;
}

void LoadWatch::add_estimates(const Jump& jump, const LoadWatch& stretch) {
  const double work = jump.work() * to_seconds(due_ - jump.since) / to_seconds(jump.skipped);
  moments_.push_back(due_);
  for (const auto& [key, seen] : stretch.lines_) {
    if (seen.counts.size() < 2) {
      continue;
    }
    Line& line = line_of(seen.component, key, seen.address);
    line.servers = seen.servers;
    line.resource = seen.resource;
    line.state = seen.state;
    Count count = with_skipped(key, seen.counts.back());
    count.add(seen.counts.front(), seen.counts.back(), work);
    const Span whole = stretch.span(seen, 0, seen.counts.size() - 1);
    if (seen.state && seen.state->queue_ns == 0) {  // the watch itself integrates such a queue
      count.queue_ns =
          (line.counts.empty() ? 0 : line.counts.back().queue_ns) +
          static_cast<Int128>(whole.queue_mean() * static_cast<double>(width_.count()));
    }
    count.peaks = {
        std::min<std::int64_t>(
            seen.servers,
            std::llround(std::ceil(jump.load * whole.taken_ns() / 1e9 / whole.seconds))),
        std::max<std::int64_t>(std::ranges::max(seen.counts, {}, &Count::waiting).waiting,
                               std::llround(std::ceil(whole.queue_mean())))};
    line.counts.push_back(count);
  }
  for (auto& [key, line] : lines_) {
    if (line.first + line.counts.size() < moments_.size()) {
      line.counts.push_back(line.counts.back());
    }
  }
  for (const auto& [component, series] : stretch.series_) {
    series_[component].add_estimates(series, due_);
  }
}

void LoadWatch::skip(const Jump& jump, const LoadWatch& stretch) {
  for (; due_ < jump.until(); due_ = add_checked(due_, width_)) {
    add_estimates(jump, stretch);
  }
  for (const auto& [key, seen] : stretch.lines_) {
    skipped_[key].add(seen.counts.front(), seen.counts.back(), jump.work());
  }
}

}  // namespace napkin
