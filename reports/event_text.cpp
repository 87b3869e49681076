#include "reports/event_text.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <string_view>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"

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
    {DecisionType::kPromoted, "{0} was promoted to primary", "fail_over_after promotion_takes"},
    {DecisionType::kHandedOver, "{0} had handed over", "promotion_takes discovery_takes"},
    {DecisionType::kRefusedWrites, "{0} refused writes, because too few copies were in sync"},
    {DecisionType::kBeganFullCopy, "{0} needed a copy of all data", "copy_after copy_rate"},
    {DecisionType::kGaveUpCutOver, "the cut-over of {1} gave up, and writes went on"},
    {DecisionType::kPutOffCutOver, "the cut-over of {1} was put off, because a copy lagged"},
    {DecisionType::kNotPromoted, "no replica in the region of {0} could replace it"},
    {DecisionType::kLeftGroup, "{0} polled too late and left its group", "max_poll_interval"},
    {DecisionType::kBatchExpired, "a batch of {1} expired, and returned to the queue"},
    {DecisionType::kRefusedConnection, "{0} refused a connection: all {2} were open"},
    {DecisionType::kContinuedAlone, "{0} continued without replicas", "acknowledge_timeout"},
    {DecisionType::kSteppedDown, "{0} stepped down", "demote_after step_down_after"},
    {DecisionType::kDeadLetter, "{1} gave up its first message", "attempts"},
    {DecisionType::kDroppedOldest, "{1} began to drop its oldest messages", "length"},
    {DecisionType::kExpiredMessage, "{1} began to drop waiting messages", "retention"},
    {DecisionType::kFailedOpen, "{1} failed open, to all its instances"},
    {DecisionType::kEjected, "callers stopped using {0}"},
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

/// " (with the default fail_over_after = 5s)" or " (with patroni's fail_over_after = 30s)",
/// for the keys that timed a decision and that the scenario leaves out.
std::string default_text(const RunResult& result,
                         const std::string& component,
                         std::string_view keys) {
  std::string text;
  while (!keys.empty()) {
    const std::string key(take_until(keys, " "));
    const auto found = std::ranges::find_if(result.defaults, [&](const DefaultInForce& one) {
      return one.path.starts_with("components." + component + ".") &&
             one.path.ends_with("." + key) && one.value != "0s";
    });
    if (found != result.defaults.end()) {
      const std::string setting =
          (found->value.starts_with('{') ? "random " + key : key + " = " + found->value) +
          (key == "fail_over_after" ? " from the last heartbeat" : "");
      const std::string origin = found->product.empty() ? "the default" : found->product + "'s";
      text += text.empty() ? fmt::format(" (with {} {}", origin, setting)
                           : fmt::format(", {}", setting);
    }
  }
  return text.empty() ? text : text + ")";
}

/// Fills the places {0} and {1} of a verb's words with the first and the last address of its
/// target.
std::string with_targets(std::string words, const TimelineEvent& event, const ServerName& name) {
  const std::string& all = event.target;
  for (const auto& [place, address] : {std::pair("{0}", all.substr(0, all.find(' '))),
                                       std::pair("{1}", all.substr(all.rfind(' ') + 1))}) {
    if (const std::size_t at = words.find(place); at != std::string::npos) {
      words.replace(at, 3, name ? name(address) : address);
    }
  }
  return words;
}

}  // namespace

std::string moment_text(std::chrono::nanoseconds time) {
  return exact_duration(std::chrono::round<std::chrono::milliseconds>(time).count() * 1'000'000);
}

std::string length_text(std::chrono::nanoseconds length) {
  const auto nanoseconds = static_cast<double>(length.count());
  const double rounded =
      nanoseconds < 10e9 ? two_digits(nanoseconds) : 1e9 * std::round(nanoseconds / 1e9);
  return exact_duration(std::llround(rounded));
}

std::string event_text(const TimelineEvent& event, const ServerName& name) {
  if (event.outcome.is_missed()) {
    return event.happened
               ? event.outcome.reason
               : fmt::format(
                     "\"{}\" {}",
                     event.text,
                     event.outcome.state == EventState::kWaiting ? "never began" : "was refused");
  }
  if (!event.words.began.empty()) {
    return with_targets(event.words.began, event, name);
  }
  return event.verb.past.empty()
             ? '"' + event.text + "\" began"
             : fmt::format("{} {}", name ? name(event.target) : event.target, event.verb.past);
}

std::string event_end_text(const TimelineEvent& event, const ServerName& name) {
  if (!event.words.ended.empty()) {
    return with_targets(event.words.ended, event, name);
  }
  return event.verb.ended.empty()
             ? '"' + event.text + "\" ended"
             : fmt::format("{} {}", name ? name(event.target) : event.target, event.verb.ended);
}

std::optional<std::size_t> rank_in_story(const ComponentDecision& decision) {
  const Telling* const telling = find_in(kTellings, decision.type, &Telling::type);
  return telling == nullptr
             ? std::nullopt
             : std::optional(static_cast<std::size_t>(telling - std::begin(kTellings)));
}

std::string decision_text(const ComponentDecision& decision, const ServerName& name) {
  const Telling* const telling = find_in(kTellings, decision.type, &Telling::type);
  return telling == nullptr ? fmt::format("{}: {}", decision.instance, to_string(decision.type))
                            : fmt::format(fmt::runtime(telling->sentence),
                                          name ? name(decision.instance) : decision.instance,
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

const ExpectationResult* missed_at_target(const RunResult& result, const TimelineEvent& event) {
  for (const ComponentResult& part : result.components) {
    if (!event.is_fault() || !event.components.contains(part.name) || part.caused.empty()) {
      continue;
    }
    for (const ExpectationResult& objective : result.expectations) {
      const auto is_below = [&objective](const std::string& name) {
        return (objective.measure.target + ".").starts_with(name + ".") ||
               objective.measure.target.starts_with(name + "[");
      };
      if (objective.verdict == Verdict::kMissed &&
          (is_below(part.name) || is_below(part.common_name)) &&
          objective.measure.until.value_or(result.duration) > event.since) {
        return &objective;
      }
    }
  }
  return nullptr;
}

std::string role_of(const RunResult& result, const std::string& address, bool is_former) {
  std::string_view rest = address;
  const std::string component(take_until(rest, ".shard["));
  const std::string_view shard = take_until(rest, "].");
  const bool is_node = rest.starts_with("node[") && rest.ends_with(']');
  if (shard == "*" || rest == "node[*]" || (rest != "primary" && !is_node)) {
    return address;
  }
  const auto has_several_shards = [&component](const ComponentResult& one) {
    return std::ranges::any_of(one.instances, [&component](const InstanceResult& instance) {
      return instance.address.starts_with(component + ".shard[1]");
    });
  };
  const std::string owner = std::ranges::any_of(result.components, has_several_shards)
                                ? fmt::format("{} shard {}", component, shard)
                                : component;
  return is_node ? fmt::format("node {} of {}", rest.substr(5, rest.size() - 6), owner)
                 : (is_former ? "the old primary of " : "the primary of ") + owner;
}

}  // namespace napkin::reports
