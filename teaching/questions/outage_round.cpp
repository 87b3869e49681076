// In the outage, the dependency refuses all calls, and is silent for the last 2 s. The recovery
// lasts 10 s, or the longest time for which the question allows stale reads. At its end, all
// accepted work must be done. A promise that allows a delay of less than a second must hold
// throughout, but a limiter may let too many requests pass during the outage. For the last 3 s, all
// caches are emptied, and confirmed data must still be readable.

#include "teaching/questions/outage_round.h"

#include <algorithm>
#include <memory>
#include <string>
#include <tuple>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/compile/written_component.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/places.h"
#include "sim/spec/fault.h"
#include "sim/yaml/loader.h"
#include "sim/yaml/yaml_text.h"
#include "teaching/questions/design_rules.h"

namespace napkin::questions {

namespace {

using std::chrono::seconds;

constexpr Duration kOutageLength = kCutPatience + seconds(2) + kSilentEnd;
/// The last part of the round, in which users read with empty caches.
constexpr Duration kColdEnd = seconds(3);
/// Users wait this long, so that they see the reply of a design that has given up.
constexpr Duration kUsersWait = kCutPatience + seconds(2);

Duration time_in(const Node& node) {
  return Duration(parse_quantity(node.text(), QuantityKind::kDuration).value_or(Quantity{}).whole);
}

bool is_checker(const Node& component) {
  return static_cast<bool>(component.at("promise"));
}

/// The objectives of a round that are about its checkers.
std::vector<Node> promises_of(const Round& round) {
  const Node components = round.scenario.at("components");
  std::vector<Node> objectives = round.scenario.at("expect").items();
  std::erase_if(objectives, [&components](const Node& objective) {
    const std::string& text = objective.text();
    const std::size_t begin = text.find('(') + 1;
    return !is_checker(components.at(text.substr(begin, text.find_first_of(",)") - begin)));
  });
  return objectives;
}

/// The longest delay that the story allows, also after a fault.
Duration time_to_recover(const Question& question) {
  Duration longest = seconds(10);
  for (const auto& [name, round] : question.rounds) {
    const Node components = round.is_follow_up ? Node() : round.scenario.at("components");
    for (const NodeEntry& component : components.entries()) {
      longest = std::max(longest, time_in(component.value.at("stale_for")));
    }
  }
  return longest;
}

/// A promise that allows a delay waits for the end of the outage. All others hold throughout.
void excuse_delays(const ComponentModel& checker,
                   Time since,
                   Time until,
                   std::vector<KeyChange>& changes) {
  const Node& node = checker.part->node;
  if (time_in(node.at("stale_for")) >= seconds(1) || node.at("promise").text() == "rate") {
    changes.push_back(
        {checker.key + ".excused",
         fmt::format(
             "{{at: {}, for: {}}}", format_quantity(since), format_quantity(until - since))});
  }
}

/// Without retries of the users, each repeated call is one of the design.
void make_users_wait(const ComponentModel& users, std::vector<KeyChange>& changes) {
  for (const CallModel& call : users.calls) {
    if (call.timeout && call.timeout->value < kUsersWait) {
      changes.push_back({call.timeout->key, format_quantity(kUsersWait)});
    }
    if (call.retries.value > 0) {
      changes.push_back({call.retries.key, "0"});
    }
  }
}

/// The caches in the servers of a service take no action, so they forget by themselves.
void empty_caches(const ComponentModel& component,
                  const Question& question,
                  Time at,
                  std::vector<KeyChange>& changes) {
  const auto is_cache = [&question](const Node& one) {
    return question.find_kind(one.at("kind").text())->role == kCacheRole;
  };
  if (is_cache(component.part->node)) {
    changes.push_back({"timeline[+]", entry_text(at, {}, "do: " + component.name() + ".clear")});
  }
  const Node holds = component.part->node.at("holds");
  for (const NodeEntry& held : holds.entries()) {
    const Node ttl = held.value.at("ttl");
    if (is_cache(held.value) && (!ttl || time_in(ttl) > kColdEnd)) {
      changes.push_back({component.key + ".holds." + held.key + ".ttl", format_quantity(kColdEnd)});
    }
  }
}

/// An operator delivers the dead letters again that no consumer reads.
void redrive_dead_letters(const SystemModel& model,
                          const ComponentModel& queue,
                          std::vector<KeyChange>& changes) {
  const Node consumers = queue.part->node.at("consumers");
  for (const Node& consumer : consumers.items()) {
    const std::string to = consumer.at("dead_letters").text();
    const ComponentModel* const parked = model.find(to.substr(0, to.rfind('.')));
    if (parked != nullptr && parked->part->kind == queue.part->kind &&
        parked->part->node.at("consumers").items().empty()) {
      const Node again = without(consumer, {"dead_letters", "retry_delay"});
      changes.push_back(
          {parked->key + ".consumers[+]",
           yaml_text(with_value(again, "attempts", Node::scalar("1M", consumer.mark())))});
    }
  }
}

void cut_retention(const ComponentModel& queue, std::vector<KeyChange>& changes) {
  for (const auto& lifetime : queue.lifetimes) {
    if (lifetime.value && *lifetime.value > kCutPatience && *lifetime.value < kLongestOutage) {
      changes.push_back({lifetime.key, format_quantity(kCutPatience)});
    }
  }
}

}  // namespace

Node derived_outage_round(const Question& question, const Node& rounds) {
  // A round with a fault has the users who read old writes again.
  const auto basis = std::ranges::max_element(question.rounds, {}, [](const auto& one) {
    const Round& round = one.second;
    return std::tuple(!round.is_follow_up, !promises_of(round).empty(), round.lose.has_value());
  });
  const Node run = question.rounds.front().second.scenario.at("run");
  const Time at = std::max<Time>(seconds(5), time_in(run.at("warm_up")) + seconds(2));
  const Time end = std::max(at + kOutageLength + time_to_recover(question) + kColdEnd,
                            time_in(basis->second.scenario.at("run").at("duration")));
  const std::string text = fmt::format(R"(
title: A dependency stays away
about: >-
  In each of several runs, a component that your design calls stays away for up to an hour. Requests may fail meanwhile,
  but no answer may be wrong, and retries must pause. After its return, all accepted work is done, and the caches are emptied.
lose: {{of: each dependency, at: {}, for: {}}}
run: {{duration: {}}}
hints:
  - While a dependency is away, a request must fail, or wait in a place that keeps it for an hour.
  - Follow each call that can fail. No step after it may assume that it has succeeded.
)",
                                       format_quantity(at),
                                       format_quantity(kOutageLength),
                                       format_quantity(end));
  Diagnostics diagnostics;
  const Node written = rounds.at(basis->first);
  Node round =
      placed_at(load_text(std::make_shared<Source>(Source{"", text, Origin::kBase}), diagnostics),
                written.mark());
  diagnostics.throw_if_any();
  round = with_value(round, "expect", Node::list(promises_of(basis->second), written.mark()));
  return written.at("params") ? with_value(round, "params", written.at("params")) : round;
}

std::vector<KeyChange> changes_for_outage(const SystemModel& model,
                                          const Question& question,
                                          const Round& round,
                                          const Dependency& away) {
  const LossKeys& loss = round.lose.value();
  const Time recovered =
      std::max(model.plan().keys.run.duration - kColdEnd, loss.at + loss.length.value());
  std::vector<KeyChange> changes;
  for (const Patience& patience : patience_with(model, question, away)) {
    if (const Duration length = patience.length();
        length > kCutPatience && length < kLongestOutage) {
      changes.push_back(patience.with_repeats(patience.repeats_within(kCutPatience)));
    }
  }
  for (const ComponentModel& component : model.components()) {
    if (is_in_design(*component.part, question)) {
      empty_caches(component, question, recovered, changes);
      if (!component.profile().measured_in_background.empty()) {
        redrive_dead_letters(model, component, changes);
        cut_retention(component, changes);
      }
    } else if (is_checker(component.part->node)) {
      excuse_delays(component, loss.at, recovered, changes);
    } else if (!component.profile().sources.empty()) {
      make_users_wait(component, changes);
    }
  }
  return changes;
}

}  // namespace napkin::questions
