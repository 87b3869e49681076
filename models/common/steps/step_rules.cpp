#include "models/common/steps/step_rules.h"

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"

namespace napkin::components {

namespace {

bool is_loop(const Step& step) {
  return step.repeat || step.while_true || step.for_each || !step.for_each_of.empty();
}

bool is_block(const Step& step) {
  return !step.steps.empty() && !is_loop(step);
}

int actions_of(const Step& step) {
  const bool given[] = {step.work.has_value(),
                        step.wait.has_value(),
                        step.call.has_value(),
                        step.publish.has_value(),
                        step.parallel.has_value(),
                        !step.branch.empty(),
                        step.repeat.has_value() || step.while_true.has_value(),
                        step.for_each.has_value(),
                        !step.for_each_of.empty(),
                        !step.set.empty(),
                        step.respond.has_value(),
                        step.fail.has_value(),
                        step.finish.has_value(),
                        is_block(step)};
  int actions = 0;
  for (const bool one : given) {
    actions += one ? 1 : 0;
  }
  return actions;
}

/// Reports each of `names` that the step has although it has no effect there.
void refuse(bool has_meaning,
            std::initializer_list<const char*> names,
            const char* goes_with,
            const KeyPlaces& places) {
  for (const char* const name : names) {
    if (!has_meaning && places.given(name)) {
      places.error(name, fmt::format("{} is only allowed with {}", name, goes_with));
    }
  }
}

void check_companions(const Step& step, const KeyPlaces& places) {
  const bool sends = step.call || step.publish;
  const bool answers = step.respond || step.finish;
  const bool guarded = step.call || is_block(step);
  refuse(step.work.has_value(), {"contention", "coherency"}, "work", places);
  refuse(step.hold.has_value(), {"mode", "amount"}, "hold", places);
  refuse(!step.is_shared.value_or(false), {"amount"}, "mode: exclusive", places);
  refuse(sends || step.hold, {"key"}, "call and publish, or with hold", places);
  refuse(sends, {"user", "changes", "client"}, "call and publish", places);
  refuse(sends || answers, {"bytes", "value"}, "call, publish, respond and return", places);
  refuse(
      step.call || step.for_each || !step.for_each_of.empty(), {"as"}, "call and for_each", places);
  refuse(step.for_each || !step.for_each_of.empty(), {"at_once"}, "for_each", places);
  refuse(guarded,
         {"not_found", "otherwise", "on", "ignore_failure", "retry", "deadline"},
         "call and blocks of steps",
         places);
  if (is_block(step) && !step.hold && places.given("timeout")) {
    places.error("timeout", "a block has a deadline instead of a timeout", "write deadline");
  } else {
    refuse(step.call || step.hold, {"timeout"}, "call", places);
  }
  refuse(step.call.has_value(),
         {"hedge_after", "tied", "breaker", "limit", "tcp", "shards"},
         "call",
         places);
  refuse(step.call || answers, {"keys"}, "call, respond and return", places);
  refuse(step.call || !step.keys.empty(), {"first"}, "call and keys", places);
  if (answers && !step.keys.empty() && step.value && step.value->node.text() != "value" &&
      step.value->node.text() != "0") {
    places.error("value", "expected either value or keys, found both", "remove value");
  }
  const bool is_default = step.key && step.key->node.text() == "key";
  if (!step.keys.empty() && places.given("key") && !is_default) {
    places.error("key", "expected either key or keys, found both", "remove key");
  }
  for (const char* const name :
       {"hedge_after", "tied", "breaker", "throttle", "limit", "connections", "tcp"}) {
    if (!step.keys.empty() && places.given(name)) {
      places.error(name,
                   fmt::format("{} has no effect on a call with keys", name),
                   "remove it, or call each item with for_each_of");
    }
  }
}

void check_shards(const Step& step, const KeyPlaces& places) {
  for (const char* const name : {"keys", "changes"}) {
    if (step.all_shards && places.given(name)) {
      places.error(
          name, fmt::format("expected either shards or {}, found both", name), "remove shards");
    }
  }
}

void check_pool(const Step& step, const KeyPlaces& places) {
  const std::optional<ConnectionKeys>& pool = step.policy.connections;
  if (!pool || step.call || !pool->are_real()) {
    return;
  }
  if (pool->is_multiplexed()) {
    places.error("connections", "a block holds a connection alone", "write multiplex in each call");
  } else if (operation_of({}, step.steps).calls.empty()) {
    places.error("connections",
                 "this block makes no call, so no server has its connections",
                 "remove max_age, idle_timeout and open_work");
  }
}

void check_branch(const Step& step, const KeyPlaces& places) {
  double shares = 0;
  std::size_t by_chance = 0;
  std::size_t by_condition = 0;
  for (const Way& way : step.branch) {
    shares += way.share.value_or(0);
    by_chance += way.share ? 1 : 0;
    by_condition += way.when ? 1 : 0;
  }
  const std::size_t ways = step.branch.size();
  if (by_chance > 0 && by_condition > 0) {
    places.error("branch",
                 "expected either shares or conditions in a branch, found both",
                 "put a second branch into one of the ways");
  } else if (by_chance > 0 && (by_chance < ways || shares < 1 - 1e-9 || shares > 1 + 1e-9)) {
    places.error("branch", "the shares of a branch do not add up to 100%");
  } else if (by_chance == 0 && (by_condition + 1 < ways || by_condition == 0 ||
                                (by_condition < ways && step.branch.back().when))) {
    places.error("branch",
                 "each way needs share or when",
                 "only the last way may have neither; it is taken when no condition holds");
  }
}

void check_results(const Step& step, const KeyPlaces& places) {
  for (const auto& [name, steps] : step.on) {
    const std::optional<Status> result = find_result(name);
    if (!result) {
      places.error(
          "on", quote(name) + " is not a result of a call", suggestion(name, result_names()));
    } else if (*result == Status::kNotFound && !step.not_found.empty()) {
      places.error("on", "the steps for not_found are given twice");
    }
  }
}

}  // namespace

void check_step(const Step& step, const KeyPlaces& places) {
  if (step.hold && !is_block(step)) {
    places.error(
        "hold", "expected the steps that hold the resource", "write {hold: NAME, steps: [...]}");
    return;
  }
  if (actions_of(step) != 1) {
    places.error("call",
                 "expected exactly one action in a step",
                 "give one of work, wait, call, publish, parallel, branch, repeat, while, "
                 "for_each, for_each_of, set, respond, fail, return, steps");
    return;
  }
  if (is_loop(step) && step.steps.empty()) {
    places.error("repeat", "a loop has no steps", "add steps: [...]");
  }
  check_companions(step, places);
  check_shards(step, places);
  check_pool(step, places);
  if (!step.branch.empty()) {
    check_branch(step, places);
  }
  check_results(step, places);
}

}  // namespace napkin::components
