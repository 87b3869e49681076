#include "models/common/steps/step.h"

#include <algorithm>

#include "models/common/steps/step_rules.h"

namespace napkin::components {

namespace {

constexpr int kTimesMax = 1'000'000;
constexpr int kAtOnceMax = 10'000;

Value<Steps> steps_value() {
  return values::list_of(values::object<Step>());
}

Value<Status> failure_value() {
  return values::choice<Status>({{"not_found", Status::kNotFound},
                                 {"conflict", Status::kConflict},
                                 {"rate_limited", Status::kRateLimited},
                                 {"overloaded", Status::kOverloaded},
                                 {"unavailable", Status::kUnavailable}});
}

Value<Status> answer_value() {
  return values::choice<Status>({{"ok", Status::kOk},
                                 {"not_found", Status::kNotFound},
                                 {"conflict", Status::kConflict},
                                 {"rate_limited", Status::kRateLimited},
                                 {"overloaded", Status::kOverloaded},
                                 {"unavailable", Status::kUnavailable}});
}

/// `followers` or `[pushed, 17, key + 1]`: names of lists, and numbers.
Value<std::vector<NumberKey>> items_value() {
  const Value<std::vector<NumberKey>> list = values::list_of(values::number_key());
  return {ValueInfo{.type = ValueType::kNode},
          [list](const Node& node,
                 const ValueInfo&,
                 const ReadContext& context) -> std::optional<std::vector<NumberKey>> {
            if (node.is_list() && node.items().empty()) {
              context.diagnostics.error(node, "the list is empty", "name a list, or write numbers");
              return std::nullopt;
            }
            if (!node.is_scalar()) {
              return list.read(node, list.info, context);
            }
            const std::optional<NumberKey> one = read_number_key(node, *list.info.element, context);
            return one ? std::optional(std::vector{*one}) : std::nullopt;
          }};
}

/// A condition is compiled later, when all names are known.
Value<ConditionKey> condition_value() {
  return {ValueInfo{.type = ValueType::kText},
          [](const Node& node, const ValueInfo&, const ReadContext& context) {
            std::optional<std::string> text = read_text(node, context);
            return text ? std::optional(ConditionKey{std::move(*text), node}) : std::nullopt;
          }};
}

/// The word `all`, with its place in the scenario.
Value<Node> all_shards_value() {
  const Value<bool> word = values::choice<bool>({{"all", true}});
  return {word.info, [word](const Node& node, const ValueInfo& info, const ReadContext& context) {
            return word.read(node, info, context) ? std::optional(node) : std::nullopt;
          }};
}

void declare_targets(Declaration<Step>& keys) {
  keys.key("keys", &Step::keys, items_value())
      .optional()
      .help(
          "with call: keys of one request for many items, such as followers or [pushed, fetched]; "
          "each server that holds some of them gets one message, and the replies are merged; "
          "with return or respond: lists to merge into the reply, the largest item first");
  keys.key("shards", &Step::all_shards, all_shards_value())
      .optional()
      .help("with call: each shard of a database gets the call at once; it fails if one fails")
      .design();
}

void declare_hold(Declaration<Step>& keys) {
  keys.key("hold", &Step::hold, values::part_reference())
      .optional()
      .help(
          "hold one of the resources of the service while the steps run; timeout limits the wait "
          "for it, and key chooses among those with scope: key");
  keys.key("mode", &Step::is_shared, values::choice<bool>({{"exclusive", false}, {"shared", true}}))
      .help(
          "with hold: any number of shared holders go together, but not with an exclusive one; "
          "default: exclusive")
      .design();
  keys.key("amount", &Step::amount, values::number_key())
      .at_least(1)
      .help("with hold: units of the capacity that it takes; default: 1")
      .design();
}

void declare_actions(Declaration<Step>& keys) {
  keys.key("work", &Step::work, values::number_key(QuantityKind::kDuration))
      .at_least("0s")
      .role(KeyRole::kCpuTime)
      .help("CPU time on this server, such as 3ms, {exponential: 3ms} or bytes / 800Mbps")
      .given()
      .lumps(Lumping::kTime);
  keys.key("wait", &Step::wait, values::number_key(QuantityKind::kDuration))
      .at_least("0s")
      .role(KeyRole::kPause)
      .help("delay that uses no core")
      .given()
      .lumps(Lumping::kTime);
  keys.key("call", &Step::call, values::call_reference())
      .help("call an operation and wait for its reply, such as threads.read");
  keys.key("publish", &Step::publish, values::call_reference())
      .help("send a message without waiting for a reply");
  keys.key("parallel", &Step::parallel, steps_value())
      .at_least(1)
      .help("steps that run at the same time; if several fail, the first in this list counts");
  keys.list_of("branch", &Step::branch, values::object<Way>())
      .help("one of several ways, chosen at random or by condition");
  keys.key("repeat", &Step::repeat, values::number_key())
      .at_least(0)
      .at_most(kTimesMax)
      .help("number of repetitions; with while: the maximum")
      .given()
      .less()
      .lumps(Lumping::kCount);
  keys.key("while", &Step::while_true, condition_value())
      .help("repeat while this condition holds, such as value > 3 or reply is time_out");
  keys.key("for_each", &Step::for_each, values::number_key())
      .at_least(0)
      .at_most(kTimesMax)
      .help("run the steps for each number from 0 up to, but not including, this one")
      .given()
      .less()
      .lumps(Lumping::kCount);
  keys.key("for_each_of", &Step::for_each_of, items_value())
      .optional()
      .help("run the steps for each item of a list, or of several: followers, [1, 2, followers]");
  keys.map_of("set", &Step::set, values::number_key(QuantityKind::kNumber))
      .at_least(1)
      .help("variables of the request; each is a number, a distribution or a formula")
      .lumps(Lumping::kCount);
  keys.key("respond", &Step::respond, answer_value())
      .help("reply now; the following steps run in the background")
      .design();
  keys.key("fail", &Step::fail, failure_value())
      .help("fail with this result; a block around this step may handle it")
      .design();
  keys.key("return", &Step::finish, answer_value())
      .help("end the request with this reply")
      .design();
  keys.list_of("steps", &Step::steps, values::object<Step>())
      .help(
          "steps in sequence: the body of a loop, or a block with a retry, deadline, otherwise or "
          "on");
}

}  // namespace

void declare(Declaration<ChangeKeys>& keys) {
  keys.about("One of several changes that happen together or not at all");
  keys.key("key", &ChangeKeys::key, values::number_key())
      .at_least(0)
      .required()
      .help("what changes, such as an account")
      .design();
  keys.key("add", &ChangeKeys::add, values::number_key())
      .help("amount to add; negative to subtract")
      .design();
  keys.key("value", &ChangeKeys::value, values::number_key())
      .help("new value of a row, in a table of sql")
      .design();
  keys.key("at_least", &ChangeKeys::at_least, values::number_key())
      .help("condition in a table of sql: the lowest value after the change")
      .design();
  keys.key("if_version", &ChangeKeys::if_version, values::number_key())
      .at_least(0)
      .help("condition in a table of sql: the row still has this version, such as found.version")
      .design();
  keys.key("table", &ChangeKeys::table, values::part_reference())
      .optional()
      .help(
          "with transaction of sql: the second or a further table; a new value in a sorted one is "
          "a "
          "further row");
  keys.check([](const ChangeKeys& change, const KeyPlaces& places) {
    if (change.add.has_value() == change.value.has_value()) {
      places.error(change.add ? "value" : "key",
                   change.add ? "expected either add or value, found both"
                              : "expected add or value, found neither");
    }
  });
}

void declare(Declaration<Way>& keys) {
  keys.about("One way of a branch");
  keys.ratio("share", &Way::share).help("probability of this way").given().lumps(Lumping::kShare);
  keys.key("when", &Way::when, condition_value())
      .help("condition; the first way whose condition holds is taken; the last way may have none");
  keys.list_of("steps", &Way::steps, values::object<Step>()).help("steps of this way");
}

namespace {

void declare_request_fields(Declaration<Step>& keys) {
  keys.key("key", &Step::key, values::number_key())
      .at_least(0)
      .otherwise("key")
      .help(
          "with call and publish: key of the new request; key, user and value refer to the current "
          "one")
      .design();
  keys.key("user", &Step::user, values::number_key())
      .at_least(0)
      .otherwise("user")
      .help("with call and publish: user that the new request belongs to")
      .design();
  keys.key("value", &Step::value, values::number_key())
      .otherwise("value")
      .help("with call and publish: value to write; with respond and return: value of the reply")
      .design();
  keys.key("bytes", &Step::bytes, values::number_key(QuantityKind::kBytes))
      .at_least("0B")
      .at_most("4095MiB")
      .otherwise("200B")
      .help(
          "with call and publish: size of the request; with respond and return: size of the reply")
      .given()
      .lumps(Lumping::kSize);
  keys.list_of("changes", &Step::changes, values::object<ChangeKeys>())
      .help(
          "with call and publish: changes that happen together or not at all, for a ledger or for "
          "a "
          "transaction of sql");
}

}  // namespace

void declare(Declaration<Step>& keys) {
  keys.about("One step of an operation");
  keys.topic("steps");
  declare_actions(keys);
  declare_hold(keys);
  declare_request_fields(keys);
  declare_targets(keys);
  keys.count("first", &Step::first)
      .at_least(1)
      .at_most("1M")
      .help("with call or keys: maximum length of a reply that is a list")
      .design();
  keys.text("as", &Step::as)
      .help(
          "with call: name of the reply, which stands for its value or list; with for_each: name "
          "of the number; default: item");
  keys.count("at_once", &Step::at_once)
      .at_least(1)
      .at_most(kAtOnceMax)
      .help("with for_each: numbers in progress at once; default: 1")
      .setting()
      .more("", "the callee gets more calls at once")
      .lumps(Lumping::kCount);
  keys.ratio("contention", &Step::contention)
      .help("with work: share that only one core can do at a time, for example under a lock")
      .given()
      .less()
      .lumps(Lumping::kSteady);
  keys.ratio("coherency", &Step::coherency)
      .help("with work: added for each other busy core, with which this one exchanges data")
      .given()
      .less()
      .lumps(Lumping::kSteady);
  keys.key("timeout", &Step::timeout, values::number_key(QuantityKind::kDuration))
      .more_than("0s")
      .otherwise("1s")
      .role(KeyRole::kTimeout)
      .help(std::string(kTimeoutHelp))
      .setting()
      .more("timeouts", "a hung server holds its callers for longer")
      .less("timeouts fault", "slow answers count as failures")
      .usual("10ms", "")
      .lumps(Lumping::kSteady);
  keys.include(&Step::policy);
  keys.boolean("ignore_failure", &Step::ignore_failure)
      .otherwise("false")
      .help("with call and blocks: continue after a failure")
      .design();
  keys.list_of("not_found", &Step::not_found, values::object<Step>())
      .help("with call and blocks: steps after the result not_found");
  keys.list_of("otherwise", &Step::otherwise, values::object<Step>())
      .at_least(1)
      .help("with call and blocks: steps after a failure; to do nothing, write ignore_failure");
  keys.map_of("on", &Step::on, steps_value())
      .help("with call and blocks: steps after a certain result, such as on: {time_out: [...]}");
  keys.go_with({"key"}, {"call", "publish", "hold"});
  keys.go_with({"user", "value", "bytes"}, {"call", "publish"});
  keys.go_with({"timeout"}, {"call", "hold"});
  keys.go_with({"ignore_failure"}, {"call"});
  keys.check(check_step);
}

std::optional<Status> find_result(std::string_view name) {
  for (int code = 0; code < kStatusCount; ++code) {
    const auto status = static_cast<Status>(code);
    if (to_string(status) == name || (status == Status::kTimeout && name == "timeout")) {
      return status;
    }
  }
  return std::nullopt;
}

std::vector<std::string> result_names() {
  std::vector<std::string> names;
  for (int code = 0; code < kStatusCount; ++code) {
    names.emplace_back(to_string(static_cast<Status>(code)));
  }
  return names;
}

}  // namespace napkin::components
