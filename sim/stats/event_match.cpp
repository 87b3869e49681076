#include "sim/stats/event_match.h"

#include <algorithm>
#include <utility>

#include "sim/base/ranges.h"

namespace napkin {

using std::chrono::nanoseconds;

namespace {

/// A resharding or a deployment lasts until its last step.
nanoseconds end_of_change(const RunResult& result, const TimelineEvent& event) {
  using enum DecisionType;
  if (event.outcome.state == EventState::kUnderWay) {
    return result.duration;
  }
  nanoseconds next = result.duration;
  for (const TimelineEvent& other : result.timeline) {
    if (other.verb.is_planned && other.since > event.since &&
        other.components == event.components) {
      next = std::min(next, other.since);
    }
  }
  nanoseconds end = event.since;
  for (const ComponentDecision& step : result.decisions) {
    const bool is_step = step.type == kPhaseBegun || step.type == kRolledOut ||
                         step.type == kRingChanged || step.type == kHandedOver ||
                         step.type == kRolled;
    if (is_step && step.time < next && event.components.contains(step.component)) {
      end = std::max(end, step.time);
    }
  }
  return end;
}

}  // namespace

nanoseconds end_of(const RunResult& result, const TimelineEvent& event) {
  if (!event.until && event.verb.is_moment && event.verb.is_planned) {
    return end_of_change(result, event);
  }
  if (event.until || event.verb.is_moment) {
    return std::min(event.until.value_or(event.since), result.duration);
  }
  nanoseconds end = result.duration;
  for (const TimelineEvent& repair : result.timeline) {
    const bool fits = repair.hosts.empty()
                          ? event.verb.is_partition
                          : event.verb.harm == Harm::kStops && !event.verb.is_partition &&
                                std::ranges::includes(repair.hosts, event.hosts);
    if (repair.verb.harm == Harm::kRepairs && repair.happened && repair.since > event.since &&
        fits) {
      end = std::min(end, repair.since);
    }
  }
  return end;
}

bool hits(const RunResult& result, const TimelineEvent& event, const VictimStop& stop) {
  if (!event.happened || event.since > stop.until) {
    return false;
  }
  const auto has = [&event](const CallEnd& end) {
    return end.address.empty() ? event.components.contains(end.component)
                               : event.hosts.contains(end.address);
  };
  const bool crosses = stop.at.region != stop.caller.region &&
                       event.regions.contains(stop.at.region) &&
                       event.regions.contains(stop.caller.region);
  const bool is_unanswered = stop.failure == "time_out" || stop.failure == "refused";
  const bool is_under_way = is_unanswered || stop.cause == TimeCause::kNetwork;
  bool fits = false;
  switch (event.verb.harm) {
    case Harm::kStops:
      fits = (has(stop.at) && (is_unanswered || !stop.at.address.empty())) ||
             (has(stop.caller) && is_under_way);
      break;
    case Harm::kSlows:
      fits = event.hosts.contains(stop.at.address) && stop.cause != TimeCause::kNetwork &&
             stop.cause != TimeCause::kDelay;
      break;
    case Harm::kFails:
      fits = has(stop.at) && (stop.failure == "unavailable" || stop.failure == "rate_limited");
      break;
    case Harm::kDelays:
      fits = is_under_way && (crosses || has(stop.at) || has(stop.caller));
      break;
    case Harm::kSeparates:
      fits = (is_unanswered || stop.failure == "unavailable") &&
             (crosses || (has(stop.at) && has(stop.caller)));
      break;
    case Harm::kOther:
    case Harm::kRepairs:
      break;
  }
  return fits && end_of(result, event) >= stop.since;
}

bool touches(const RunResult& result,
             const TimelineEvent& event,
             const std::set<std::string>& components) {
  return event.happened && event.verb.harm != Harm::kRepairs &&
         std::ranges::any_of(components, [&](const std::string& name) {
           const ComponentResult* const component =
               find_in(result.components, name, &ComponentResult::name);
           return event.components.contains(name) ||
                  (!event.regions.empty() && component != nullptr && component->region.empty());
         });
}

std::optional<Holdup::Kind> closure_of(DecisionType type) {
  using Kind = Holdup::Kind;
  constexpr std::pair<DecisionType, Kind> kStopping[] = {
      {DecisionType::kOutOfMemory, Kind::kOutOfMemory},
      {DecisionType::kFailedLiveness, Kind::kLiveness},
      {DecisionType::kFailedReadiness, Kind::kReadiness},
      {DecisionType::kStopped, Kind::kShutDown},
      {DecisionType::kGraceEnded, Kind::kShutDown}};
  const auto* const row = find_in(kStopping, type, [](auto one) { return one.first; });
  return row == nullptr ? std::nullopt : std::optional(row->second);
}

const ComponentDecision* stopping_decision(const RunResult& result, const VictimStop& stop) {
  const ComponentDecision* latest = nullptr;
  for (const ComponentDecision& decision : result.decisions) {
    const std::optional<Holdup::Kind> closure = closure_of(decision.type);
    if (closure && decision.time <= stop.until &&
        (stop.at.address.empty()
             ? decision.component == stop.at.component &&
                   (closure == stop.holdup || stop.holdup != Holdup::Kind::kStartUp)
             : decision.instance == stop.at.address && closure == stop.holdup)) {
      latest = &decision;
    }
  }
  return latest;
}

const TimelineEvent* fault_behind(const RunResult& result, const ComponentDecision& decision) {
  const VictimStop probe{.at = {decision.component, decision.instance},
                         .cause = TimeCause::kTimeout,
                         .failure = "time_out",
                         .since = decision.time,
                         .until = decision.time};
  const auto found = std::ranges::find_if(result.timeline, [&](const TimelineEvent& event) {
    return decision.type == DecisionType::kFailedReadiness && event.verb.harm == Harm::kStops &&
           event.since <= decision.time && hits(result, event, probe);
  });
  return found == result.timeline.end() ? nullptr : &*found;
}

}  // namespace napkin
