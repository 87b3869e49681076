#include "sim/stats/run_episodes.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/stats/event_match.h"
#include "sim/stats/outage.h"

namespace napkin {

namespace {

using std::chrono::nanoseconds;

bool may_begin_episode(const TimelineEvent& event) {
  return event.happened && !event.target.empty();
}

std::ptrdiff_t count_victims(const RunResult& result,
                             const TimelineEvent& event,
                             const Episode& episode) {
  return std::ranges::count_if(result.victims, [&](const Victim& victim) {
    return victim.operation == episode.operation && victim.end >= episode.since &&
           victim.end <= episode.until &&
           std::ranges::any_of(victim.stops,
                               [&](const VictimStop& stop) { return hits(result, event, stop); });
  });
}

/// An event at the start of the episode comes first. Then the one that most victims have met, then
/// one that lasts, and then the latest one. The episode does not begin before its event.
void name_first_event(const RunResult& result, Episode& episode) {
  // A request that the event harms may have begun before it.
  const nanoseconds in_flight{episode.slow_after_ns.value_or(nanoseconds{kNoticedDelay}.count())};
  // Only victims tie an episode to an event that has ended longer ago.
  constexpr std::chrono::seconds kAftermath{10};
  std::optional<std::tuple<bool, std::ptrdiff_t, bool, nanoseconds, bool>> best;
  for (std::size_t index = 0; index < result.timeline.size(); ++index) {
    const TimelineEvent& event = result.timeline[index];
    if (!may_begin_episode(event) || event.since > episode.until ||
        event.since - episode.since > in_flight) {
      continue;
    }
    const std::ptrdiff_t victims = count_victims(result, event, episode);
    const nanoseconds end = end_of(result, event);
    if (victims == 0 && episode.since - end > kAftermath) {
      continue;
    }
    const std::tuple rank(episode.since - event.since <= std::chrono::seconds{1},
                          victims,
                          end >= episode.since,
                          event.since,
                          event.verb.harm == Harm::kStops);
    if (!best || rank > *best) {
      best = rank;
      episode.began_with = index;
    }
  }
  if (episode.began_with) {
    episode.since = std::max(episode.since, result.timeline[*episode.began_with].since);
    episode.down = std::min(episode.down, episode.length());
  }
}

/// Nothing if the event has ended first.
std::optional<std::size_t> ending_decision(const RunResult& result, const Episode& episode) {
  using enum DecisionType;
  if (!episode.began_with || episode.state != EpisodeState::kEnded) {
    return std::nullopt;
  }
  const TimelineEvent& event = result.timeline[*episode.began_with];
  if (const nanoseconds end = end_of(result, event); end > episode.since && end <= episode.until) {
    return std::nullopt;
  }
  constexpr std::chrono::seconds kSlack{1};  // the last harmed request may end before the decision
  for (const DecisionType type : {kPromoted,
                                  kElected,
                                  kContinuedAlone,
                                  kRebalanced,
                                  kRestarted,
                                  kReplaced,
                                  kStarted,
                                  kEjected}) {
    std::optional<std::size_t> last;
    for (std::size_t index = 0; index < result.decisions.size(); ++index) {
      const ComponentDecision& decision = result.decisions[index];
      // A decision in the first third of an episode has not ended it.
      const bool is_in_time = decision.time >= episode.since &&
                              decision.time <= episode.until + kSlack &&
                              3 * (decision.time - episode.since + kSlack) >= episode.length();
      const bool is_related = type == kRebalanced || !event.regions.empty() ||
                              event.components.contains(decision.component);
      last = decision.type == type && is_in_time && is_related ? index : last;
    }
    if (last) {
      return last;
    }
  }
  return std::nullopt;
}

/// Mishaps take the place of failed requests, and no request counts as slow.
std::vector<Episode> episodes_of_mishaps(const RunResult& run,
                                         const OperationResult& operation,
                                         EpisodeKind kind,
                                         nanoseconds first_event) {
  const Mishaps& mishaps =
      kind == EpisodeKind::kRepeated ? operation.repeated : operation.undelivered;
  if (mishaps.empty()) {
    return {};
  }
  OperationResult counted = operation;
  counted.arrivals.merge(mishaps.counts);
  counted.failures = mishaps.counts;
  counted.failed_spans = mishaps.spans;
  UsualService usual = service_of_run(run, counted).value_or(ServiceOfRun{}).usual;
  usual.slow_after_ns.reset();
  usual.slow_share = 0;
  std::vector<Episode> episodes = outage_of(run, counted, first_event, usual).episodes;
  for (Episode& episode : episodes) {
    episode.kind = kind;
  }
  return episodes;
}

/// A message comes again only after a timeout, so its event is that of the delay before it.
void name_event_of_repeats(const RunResult& result, Episode& repeats) {
  for (const Episode& other : result.episodes) {
    if (other.operation == repeats.operation && other.since <= repeats.since &&
        repeats.since <= other.until && other.began_with) {
      repeats.began_with = other.began_with;
    }
  }
}

}  // namespace

void find_episodes(const RunResult& first_replication, RunResult& result) {
  nanoseconds first_event = nanoseconds::max();
  for (const TimelineEvent& event : result.timeline) {
    first_event = may_begin_episode(event) ? std::min(first_event, event.since) : first_event;
  }
  if (first_event >= result.duration) {
    return;
  }
  std::vector<nanoseconds> judged;
  for (const OperationResult& operation : first_replication.operations) {
    const std::optional<ServiceOfRun> service = service_of_run(first_replication, operation);
    std::vector<Episode> episodes;
    if (service) {
      judged.push_back(service->judged_since.value_or(nanoseconds::max()));
      episodes = outage_of(first_replication, operation, first_event, service->usual).episodes;
    }
    for (const EpisodeKind kind : {EpisodeKind::kUndelivered, EpisodeKind::kRepeated}) {
      episodes = joined(std::move(episodes),
                        episodes_of_mishaps(first_replication, operation, kind, first_event));
    }
    for (Episode& episode : episodes) {
      name_first_event(result, episode);
      if (episode.kind == EpisodeKind::kRepeated) {
        name_event_of_repeats(result, episode);
      }
      episode.ended_after = ending_decision(result, episode);
      result.episodes.push_back(std::move(episode));
    }
  }
  if (!judged.empty() && std::ranges::max(judged) < result.duration) {
    result.episodes_since = std::ranges::max(judged);
  }
  std::ranges::sort(result.episodes, {}, [](const Episode& episode) {
    return std::tie(episode.since, episode.operation, episode.kind);
  });
}

}  // namespace napkin
