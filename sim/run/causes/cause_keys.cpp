#include "sim/run/causes/cause_keys.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/model/levers.h"
#include "sim/run/causes/thresholds.h"
#include "sim/stats/cause_queries.h"
#include "sim/stats/decision_rules.h"
#include "sim/stats/fullness.h"
#include "sim/stats/phases.h"

namespace napkin {
namespace {

/// The calls with which the caller of a stop may have reached it.
std::vector<const CallModel*> calls_to(const SystemModel& model, const VictimStop& stop) {
  std::vector<const CallModel*> calls;
  if (const ComponentModel* const caller = model.find(stop.caller.component)) {
    for (const CallModel& call : caller->calls) {
      if (find_in(call.callees, stop.at.component) != nullptr) {
        calls.push_back(&call);
      }
    }
  }
  return calls;
}

void add_decision_keys(const SystemModel& model, const DecisionRule& rule, Cause& cause) {
  const VictimStop& stop = cause.stop;
  const auto is_of = [&model](const Lever& lever, const std::string& name) {
    const ComponentModel* const owner = model.find(name);
    return owner != nullptr && !lever.component.empty() &&
           model.find(lever.component)->key == owner->key;
  };
  const auto is_near = [&](const Lever& lever) {
    const bool is_of_call = rule.side == DecisionRule::Side::kBothEnds &&
                            is_of(lever, stop.caller.component) &&
                            (lever.callee.empty() || stop.at.component.starts_with(lever.callee));
    return lever.component.empty() || is_of(lever, stop.at.component) || is_of_call;
  };
  const std::vector<Lever> levers = levers_of(model);
  for (std::string_view names = rule.keys; !names.empty();) {
    const std::string end = "." + std::string(take_until(names, " "));
    for (const Lever& lever : levers) {
      if (lever.key.ends_with(end) && is_near(lever) &&
          (lever.value || std::ranges::any_of(lever.moves, &LeverMove::is_declared))) {
        add_once(cause.keys, CauseKey{lever.key, lever.text(), lever.origin == Origin::kDefault});
      }
    }
  }
}

/// Some decisions are a race between two timers, which a somewhat longer time only makes rarer. The
/// timer of the server must outlast the other one. If it does not, these two keys come first.
void advise_to_outlast(const SystemModel& model, Cause& cause) {
  struct Race {
    Holdup::Kind kind;
    std::string_view of_server;
    std::string_view other;
  };

  static constexpr Race kRaces[] = {{Holdup::Kind::kIdleEnd, ".idle_timeout", ".idle_timeout"},
                                    {Holdup::Kind::kShutDown, ".pre_stop", ".learns_after"}};
  constexpr double kLonger = 1.25;
  const Race* const race = find_in(kRaces, cause.rule, &Race::kind);
  const ComponentModel* const server = model.find(cause.stop.at.component);
  if (race == nullptr || server == nullptr) {
    return;
  }
  const auto own = std::ranges::find_if(cause.keys, [&](const CauseKey& one) {
    return one.path.starts_with(server->key + ".") && one.path.ends_with(race->of_server);
  });
  if (own == cause.keys.end()) {
    return;
  }
  const auto time_of = [](const CauseKey& one) {
    return parse_quantity(one.value, QuantityKind::kDuration).value_or(Quantity{}).value;
  };
  const auto rival = std::ranges::max_element(cause.keys, {}, [&](const CauseKey& one) {
    return one.path != own->path && one.path.ends_with(race->other) ? time_of(one) : -1;
  });
  if (rival != own && rival->path.ends_with(race->other) && time_of(*rival) > 0 &&
      time_of(*rival) >= time_of(*own)) {
    const double longer = round_to_digits(kLonger * time_of(*rival), 2);
    cause.advice = KeyChange{own->path, format_quantity(QuantityKind::kDuration, longer)}.text();
    std::vector<CauseKey> keys{*own, *rival};
    for (const CauseKey& key : cause.keys) {
      add_once(keys, key);
    }
    cause.keys = std::move(keys);
  }
}

/// The timeout that has ended the victim comes first. A longer one would meet the others.
void add_timeouts(const SystemModel& model, const VictimStop& expired, Cause& cause) {
  const auto add = [&cause](const Fact<Duration>& timeout) {
    if (!timeout.key.empty()) {
      add_once(cause.keys,
               CauseKey{timeout.key, format_quantity(timeout.value), !timeout.is_written});
    }
  };
  for (const CallModel* const call : calls_to(model, expired)) {
    if (call->timeout && std::chrono::abs(call->timeout->value - expired.time) < 1us) {
      add(*call->timeout);
    }
  }
  if (cause.keys.empty() || cause.kind != CauseKind::kTimeout) {
    return;
  }
  for (const VictimStop& stop : cause.victim->stops) {
    for (const CallModel* const call : calls_to(model, stop)) {
      if (call->timeout) {
        add(*call->timeout);
      }
    }
  }
}

void add_retries(const SystemModel& model, Cause& cause) {
  for (const VictimStop& stop : cause.victim->stops) {
    for (const CallModel* const call : calls_to(model, stop)) {
      if (const auto& retries = call->retries; retries.value > 0 && !retries.key.empty()) {
        add_once(cause.keys,
                 CauseKey{retries.key, std::to_string(retries.value), !retries.is_written});
      }
    }
  }
}

/// The mean use of the cause's resource at the other instances. Idle ones may not have run at that
/// time, so they count only if all are idle and nothing has stopped or started any.
std::optional<double> use_of_others(const RunResult& result, const Cause& cause) {
  double use = 0;
  double count = 0;
  const ComponentResult& owner =
      *find_in(result.components, cause.component, &ComponentResult::name);
  for (const InstanceResult& other : owner.instances) {
    const auto* const same = find_in(other.resources, cause.limit->resource, &ResourceResult::name);
    const PhaseLoad load =
        same == nullptr ? PhaseLoad{} : load_in(*same, {cause.since, cause.until});
    if (other.address != cause.address && load.arrived > 0) {
      use += load.use;
      ++count;
    }
  }
  const auto is_of_fleet = [&cause](const ComponentDecision& one) {
    return one.component == cause.component;
  };
  const bool are_idle = owner.instances.size() > 1 && result.timeline.empty() &&
                        std::ranges::none_of(result.decisions, is_of_fleet);
  return count > 0 ? std::optional(use / count) : are_idle ? std::optional(0.0) : std::nullopt;
}

/// The keys of the balancers that could move load from the instance of the victims to the others.
void add_balances(const SystemModel& model, const RunResult& result, Cause& cause) {
  const std::optional<double> others = use_of_others(result, cause);
  const ComponentModel* const owner = model.find(cause.component);
  const bool is_tied_to_key = !cause.limit->hot_key.empty() &&
                              (owner == nullptr || !owner->profile().are_instances_interchangeable);
  if (!others || is_tied_to_key) {
    return;
  }
  const bool is_lopsided = is_uneven(cause.limit->level, *others);
  constexpr double kRarely = 1.0 / 3;
  double all_are_busy = 1;  // the chance, if the other instances are independent
  for (std::int64_t other = 1; owner != nullptr && other < owner->instances; ++other) {
    all_are_busy *= *others;
  }
  const bool has_free_ones = !cause.was_full && cause.stop.cause == TimeCause::kWaiting &&
                             cause.limit->resource == kByCores.resource && all_are_busy < kRarely &&
                             owner != nullptr && owner->instances > 3 &&
                             owner->profile().are_instances_interchangeable;
  if (!is_lopsided && !has_free_ones) {
    return;
  }
  for (const Lever& lever : levers_of(model)) {
    const auto* const balancer =
        find_in(result.components, lever.component, &ComponentResult::name);
    const bool is_in_front =
        balancer != nullptr && std::ranges::any_of(lever.moves, &LeverMove::is_declared) &&
        find_in(balancer->calls, cause.component, [](const auto& call) { return call.first; }) !=
            nullptr;
    const bool chooses = is_in_front || (lever.component == cause.component && lever.is_written);
    const bool finds_free_ones = lever.text().starts_with("least_");
    if (lever.key.ends_with(".balance") && chooses && (is_lopsided || !finds_free_ones)) {
      cause.use_of_others = others;
      add_once(cause.keys, CauseKey{lever.key, lever.text(), lever.origin == Origin::kDefault});
    }
  }
}

}  // namespace

void add_keys(const SystemModel& model, const RunResult& result, Cause& cause) {
  if (cause.kind == CauseKind::kResource && cause.limit) {
    add_balances(model, result, cause);
  }
  if (cause.use_of_others || (!cause.victim && !cause.decision)) {
    return;
  }
  // The status of a structure's reply is its record of a limit. The callers of a dead primary that
  // has a successor do not wait for the failover.
  const Holdup::Kind met = cause.kind == CauseKind::kRateLimit   ? Holdup::Kind::kRateLimit
                           : cause.kind == CauseKind::kStaleView ? Holdup::Kind::kUnknown
                                                                 : cause.stop.holdup;
  if (cause.kind == CauseKind::kRetries) {
    add_retries(model, cause);
  } else if (const DecisionRule* const rule = rule_of(met)) {
    cause.rule = rule->kind;
    add_decision_keys(model, *rule, cause);
    advise_to_outlast(model, cause);
  } else if (cause.victim && cause.victim->timed_out) {
    add_timeouts(model, *cause.victim->timed_out, cause);
  }
}

}  // namespace napkin
