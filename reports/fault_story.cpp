#include "reports/fault_story.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "reports/fault_impact.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/stats/event_match.h"

namespace napkin::reports {

namespace {

/// How the story tells a type of decision.
struct Telling {
  DecisionType type;
  std::string_view sentence;  ///< {0}: the instance, {1}: the component, {2}: the value
  std::string_view keys{};    ///< that set its time, separated by spaces
};

/// A story that is too long keeps the first ones.
constexpr Telling kTellings[] = {
    {DecisionType::kPromoted, "{0} was promoted", "fail_over_after promotion_takes"},
    {DecisionType::kNotPromoted, "no replica in the region of {0} could replace it"},
    {DecisionType::kLeftGroup, "{0} polled too late and left its group", "max_poll_interval"},
    {DecisionType::kBatchExpired, "a batch of {1} expired, and returned to the queue"},
    {DecisionType::kRefusedConnection, "{0} refused a connection: all {2} were open"},
    {DecisionType::kContinuedAlone, "{0} continued without replicas", "acknowledge_timeout"},
    {DecisionType::kSteppedDown, "{0} stepped down", "demote_after step_down_after"},
    {DecisionType::kDeadLetter, "{1} gave up its first message", "attempts"},
    {DecisionType::kFailedOpen, "{1} failed open, to all its instances"},
    {DecisionType::kEjected, "callers ejected {0}"},
    {DecisionType::kRebalanced, "{1} rebalanced its consumers", "session_timeout"},
    {DecisionType::kBreakerOpened, "a breaker of {0} opened"},
    {DecisionType::kReplaced, "{0} was replaced"},
    {DecisionType::kScaled, "{1} was scaled to {2} instances"},
    {DecisionType::kElected, "{0} was elected for term {2}", "fail_over_after"},
    {DecisionType::kRestarted, "{0} had restarted in place", "restart_takes"},
    {DecisionType::kFailedLiveness, "{0} failed its liveness probe"},
    {DecisionType::kFailedReadiness, "{0} failed its readiness probe"},
    {DecisionType::kBackedOff, "{0} began to wait {2}ms for its restart"},
    {DecisionType::kStarted, "{0} had started"},
    {DecisionType::kRingChanged, "the ring of {1} settled with {2} nodes"},
    {DecisionType::kPhaseBegun, "the resharding of {1} entered its next phase"},
    {DecisionType::kLeaderMoved, "{0} took over partitions"},
    {DecisionType::kReturned, "{0} was in use again"},
    {DecisionType::kRetiredConnection, "a connection to {0} reached its max_age"},
    {DecisionType::kSuspected, "{0} was taken for dead"}};

/// " (default fail_over_after = 5s)" or " (patroni: fail_over_after = 30s)", for the keys that
/// timed a decision and that the scenario leaves out.
std::string default_text(const RunResult& result,
                         const std::string& component,
                         std::string_view keys) {
  constexpr std::string_view kOfProduct = ", product ";
  std::string text;
  while (!keys.empty()) {
    const std::string wanted = fmt::format(".{} = ", take_until(keys, " "));
    const auto found = std::ranges::find_if(result.defaults, [&](const std::string& setting) {
      return setting.starts_with("components." + component + ".") &&
             setting.find(wanted) != std::string::npos && !setting.ends_with(" = 0s");
    });
    if (found != result.defaults.end()) {
      std::string_view rest = std::string_view(*found).substr(found->find(wanted) + 1);
      const std::string_view setting = take_until(rest, kOfProduct);
      const std::string origin =
          rest.empty() ? "default" : std::string(take_until(rest, " ")) + ":";
      text += text.empty() ? fmt::format(" ({} {}", origin, setting) : fmt::format(", {}", setting);
    }
  }
  return text.empty() ? text : text + ")";
}

using Lines = std::multimap<std::chrono::nanoseconds, std::string>;

/// Adds a sentence for each of the `count` most important decisions after a fault, besides the one
/// that its own line names.
void add_decisions(const RunResult& result,
                   const FaultImpact& impact,
                   std::size_t count,
                   Lines& lines) {
  const ComponentDecision* const ending = ending_decision(result, impact);
  std::map<std::size_t, const Telling*> chosen;  // by the index of the decision
  for (const Telling& telling : kTellings) {
    std::set<std::string> told;
    if (ending != nullptr && ending->type == telling.type) {
      told.insert(ending->component);
    }
    for (std::size_t index = 0; index < result.decisions.size(); ++index) {
      const ComponentDecision& decision = result.decisions[index];
      if (decision.type == telling.type && decision.time >= impact.fault->since &&
          decision.time < impact.next && chosen.size() < count &&
          told.insert(decision.component).second) {
        chosen.emplace(index, &telling);
      }
    }
  }
  for (const auto& [index, telling] : chosen) {
    const ComponentDecision& decision = result.decisions[index];
    lines.emplace(decision.time, decision_text(decision) + decision_defaults(result, decision));
  }
}

/// Adds the first planned change, such as a resharding.
void add_change(const RunResult& result, Lines& lines) {
  const auto change = std::ranges::find_if(result.timeline, [](const TimelineEvent& event) {
    return event.happened && event.verb.is_planned && !event.target.empty();
  });
  if (change != result.timeline.end()) {
    lines.emplace(change->since, event_text(*change));
  }
}

}  // namespace

std::string moment_text(std::chrono::nanoseconds time) {
  return exact_duration(std::chrono::round<std::chrono::milliseconds>(time).count() * 1'000'000);
}

std::string event_text(const TimelineEvent& event) {
  return event.verb.past.empty() || !event.happened
             ? '"' + event.text + "\" began"
             : fmt::format("{} {}", event.target, event.verb.past);
}

std::string decision_text(const ComponentDecision& decision) {
  const Telling* const telling = find_in(kTellings, decision.type, &Telling::type);
  return telling == nullptr ? fmt::format("{}: {}", decision.instance, to_string(decision.type))
                            : fmt::format(fmt::runtime(telling->sentence),
                                          decision.instance,
                                          decision.component,
                                          decision.value);
}

std::string decision_defaults(const RunResult& result, const ComponentDecision& decision) {
  const Telling* const telling = find_in(kTellings, decision.type, &Telling::type);
  const bool had_no_replica = decision.type == DecisionType::kContinuedAlone && decision.value == 0;
  return telling == nullptr || had_no_replica
             ? ""
             : default_text(result, decision.component, telling->keys);
}

std::vector<std::string> fault_story(const RunResult& result) {
  constexpr std::size_t kLinesMax = 5;
  const std::vector<FaultImpact> faults = fault_impacts(result);
  if (faults.empty()) {
    return {};
  }

  std::string losses;
  for (const ComponentResult& component : result.components) {
    const NamedValue* const lost =
        find_in(result.values, "lost(" + component.name + ")", &NamedValue::name);
    if (losses.empty() && lost != nullptr && lost->value > 0) {
      losses = fmt::format("Acknowledged and lost at {}: {}{}.",
                           component.name,
                           with_unit(lost->value, lost->unit),
                           result.replications > 1 ? " in a run" : "");
    }
  }
  const std::size_t each = (kLinesMax - (losses.empty() ? 1 : 2)) / faults.size();
  Lines told;
  for (const FaultImpact& impact : faults) {
    const TimelineEvent& fault = *impact.fault;
    const auto end = end_of(result, fault);
    const bool tells_end = (faults.size() > 1 || impact.operation != nullptr) &&
                           end > fault.since && end < result.duration;
    std::string felt = impact_text(result, impact);
    felt = felt.empty() ? "" : ". " + felt.substr(0, felt.size() - 1);
    told.emplace(fault.since,
                 event_text(fault) + (tells_end ? ", until " + moment_text(end) : "") + felt);
    add_decisions(result, impact, each - (felt.empty() || each == 0 ? 0 : 1), told);
  }
  if (faults.size() > 1 && told.size() > faults.size()) {
    add_change(result, told);
  }
  std::vector<std::string> lines = collected(told, [](const auto& one) {
    return fmt::format("At {}, {}.", moment_text(one.first), one.second);
  });
  if (!losses.empty()) {
    lines.push_back(losses);
  }
  return lines.size() > faults.size() || std::ranges::any_of(faults, &FaultImpact::is_judged)
             ? lines
             : std::vector<std::string>();
}

}  // namespace napkin::reports
