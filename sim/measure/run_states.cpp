#include "sim/measure/run_states.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

using Moment = std::chrono::nanoseconds;

bool changes_state(const TimelineEvent& event) {
  return event.happened && !event.target.empty();
}

/// Names the servers that are down, or else the last event whose effect stays, or else the last
/// turn of a condition on `now`.
std::string name_at(const RunResult& result, Moment now) {
  std::vector<std::string> lost;
  Moment last_turn{0};
  for (const Moment turn : result.turns) {
    last_turn = turn <= now ? std::max(last_turn, turn) : last_turn;
  }
  std::string last =
      last_turn == Moment{0} ? "" : "after " + reports::exact_duration(last_turn.count());
  for (const TimelineEvent& event : result.timeline) {
    if (!changes_state(event) || event.since > now || event.until.value_or(Moment::max()) <= now ||
        (event.verb.is_moment && !event.verb.is_planned && !event.until)) {
      continue;
    }
    if (event.verb.harm == Harm::kStops) {
      add_once(lost, event.target);
    } else if (event.verb.harm == Harm::kRepairs) {
      std::erase(lost, event.target);
    } else {
      const bool goes_on = event.until || event.outcome.state == EventState::kUnderWay;
      last = fmt::format("{} \"{}\"", goes_on ? "during" : "after", event.text);
    }
  }
  return lost.empty() ? last : fmt::format("without {}", fmt::join(lost, " and "));
}

/// The reaction to an event takes the first quarter of a state, or lasts until its last decision,
/// such as a failover. Decisions that go on in the second half belong to the state.
Moment end_of_reaction(const RunResult& result, Moment since, Moment until) {
  Moment end = since + (until - since) / 4;
  for (const ComponentDecision& decision : result.decisions) {
    if (2 * (decision.time - since) < until - since) {
      end = std::max(end, decision.time);
    }
  }
  return end;
}

/// The load of a resource in a state, over all replications.
struct PooledUse {
  double use = 0;
  double seconds = 0;
  double served = 0;
};

/// A window at an edge also has a part of the next state, so it does not count.
PooledUse use_in(const ResourceResult& resource, const RunState& state) {
  const Windows& windows = resource.queue.windows();
  const double runs = 1 + resource.further_runs;
  PooledUse sum;
  double count = 0;
  for (std::size_t index = 0; index < resource.windows.size(); ++index) {
    if (windows.begin_of(index) >= state.since && windows.begin_of(index + 1) <= state.until) {
      const float further = resource.further_runs > 0 ? resource.further_use.at(index) : 0;
      sum.use += static_cast<double>(resource.windows[index].use + further) / runs;
      sum.served += static_cast<double>(resource.windows[index].served) * runs;
      count += 1;
    }
  }
  sum.use /= std::max(count, 1.0);
  sum.seconds = count * std::chrono::duration<double>(windows.width()).count();
  return sum;
}

/// True if the use in a state exceeds that in the rest of the run by more than chance.
bool stands_out(const PooledUse& state, double mean, double measured_seconds) {
  constexpr double kNoticeable = 0.05;
  constexpr double kDeviations = 3;
  const double rest_seconds = measured_seconds - state.seconds;
  if (rest_seconds <= 0) {
    return false;
  }
  const double rest = (mean * measured_seconds - state.use * state.seconds) / rest_seconds;
  // The busy time of n requests with exponential work has a relative variance of 2 / n.
  const double chance = state.served > 0 ? kDeviations * std::sqrt(2 / state.served) : 0;
  return state.use > rest * (1 + std::max(kNoticeable, chance));
}

}  // namespace

std::vector<RunState> lasting_states(const RunResult& result) {
  std::set<Moment> edges;
  for (const Moment turn : result.turns) {
    if (turn < result.duration) {
      edges.insert(turn);
    }
  }
  for (const TimelineEvent& event : result.timeline) {
    if (changes_state(event)) {
      edges.insert({event.since, event.until.value_or(event.since)});
    }
  }
  std::vector<RunState> states;
  if (edges.empty()) {
    return states;
  }
  Moment since{0};
  edges.insert(result.duration);
  for (const Moment edge : edges) {
    const Moment until = std::min(edge, result.duration);
    const Moment calm = std::max(
        result.warm_up, since == Moment{0} ? since : end_of_reaction(result, since, until));
    if (until - since >= kStateMin && 2 * (until - calm) >= kStateMin) {
      states.push_back({calm, until, name_at(result, since)});
    }
    since = until;
  }
  return states;
}

StateUse use_in_worst_state(const RunResult& result, const ResourceResult& resource) {
  const double mean = resource.lasting().utilisation;
  const double measured = std::chrono::duration<double>(result.measured()).count();
  StateUse worst{mean};
  if (resource.saves_for > Moment{0} && resource.pool) {
    return worst;  // a daily quota has the use of whole days in each state
  }
  for (const RunState& state : result.states) {
    if (const PooledUse load = use_in(resource, state);
        load.use > worst.busy && stands_out(load, mean, measured)) {
      worst = {load.use, state.name};
    }
  }
  return worst;
}

}  // namespace napkin
