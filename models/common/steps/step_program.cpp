#include "models/common/steps/step_program.h"

#include <algorithm>

#include "models/common/steps/clock_analysis.h"
#include "models/common/steps/owed_writes.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"

namespace napkin::components {

namespace {

using Kind = StepAction::Kind;

Kind kind_of(const Step& step) {
  if (step.work || step.wait) {
    return step.work ? Kind::kWork : Kind::kWait;
  }
  if (step.call || step.publish) {
    return step.call ? Kind::kCall : Kind::kPublish;
  }
  if (step.respond || step.fail || step.finish) {
    return step.respond ? Kind::kRespond : step.fail ? Kind::kFail : Kind::kReturn;
  }
  if (step.for_each || !step.for_each_of.empty()) {
    return Kind::kForEach;
  }
  if (step.repeat || step.while_true) {
    return Kind::kRepeat;
  }
  if (!step.set.empty()) {
    return Kind::kSet;
  }
  return step.parallel ? Kind::kParallel : !step.branch.empty() ? Kind::kBranch : Kind::kBlock;
}

class StepCompiler {
 public:
  /// The settings are the first variables of a frame.
  StepCompiler(const HoldsKeys& holds, const SettingKeys& settings, const StepReporter& report)
      : holds_(holds), report_(report) {
    for (const auto& [name, value] : settings) {
      if (const auto variable = scope_.add_variable(name, value.kind)) {
        clock_.set_constant(*variable, value.value);
      }
      program_.settings.push_back(value.value);
    }
  }

  StepProgram compile(const Steps& steps) {
    program_.actions = prepare(steps);
    program_.variables = scope_.variables();
    program_.replies = scope_.replies();
    program_.reads_clock = scope_.reads_clock();
    program_.follows_clock = clock_.drifts();
    program_.moments = clock_.turns();
    for (const StepScope::NumberUse& use : scope_.number_uses()) {
      check_number_use(use);
      program_.reads_last_reply = program_.reads_last_reply || use.reply == 0;
    }
    return std::move(program_);
  }

 private:
  StepActions prepare(const Steps& steps) {
    StepActions actions;
    for (const Step& step : steps) {
      actions.push_back(prepare(step));
    }
    return actions;
  }

  StepAction prepare(const Step& step) {
    StepAction action;
    action.step = &step;
    action.kind = kind_of(step);
    prepare_held(step, action);
    prepare_numbers(step, action);
    switch (action.kind) {
      case Kind::kCall:
      case Kind::kShardsCall:
        action.number = static_cast<std::uint32_t>(program_.calls.size());
        program_.calls.push_back(&step);
        break;
      case Kind::kPublish:
        action.number = static_cast<std::uint32_t>(program_.messages.size());
        program_.messages.push_back(&step);
        break;
      case Kind::kKeysCall:
        action.target = static_cast<std::uint32_t>(program_.messages.size());
        program_.messages.push_back(&step);
        [[fallthrough]];
      case Kind::kHeldCall:
      case Kind::kBlock:
        action.number = static_cast<std::uint32_t>(program_.blocks.size());
        program_.blocks.push_back(&step);
        break;
      case Kind::kSet:
        prepare_assignments(step, action);
        break;
      case Kind::kBranch:
        prepare_branch(step, action);
        break;
      case Kind::kForEach:
        prepare_items(step, action);
        break;
      default:
        break;
    }
    action.outer_hold = hold_;
    if (step.hold) {  // no formula can name this variable
      hold_ = scope_.add_variable("hold " + std::to_string(action.number), QuantityKind::kNumber);
      action.variable = hold_.value_or(0);
    }
    action.children = prepare(step.parallel ? *step.parallel : step.steps);
    hold_ = action.outer_hold;
    if (step.call && step.as) {
      name_reply(*step.as, *step.call, action);
    }
    prepare_results(step, action);
    action.all_plain_calls =
        action.kind == Kind::kParallel &&
        std::all_of(action.children.begin(), action.children.end(), needs_no_process) &&
        have_one_timeout(action.children);
    return action;
  }

  /// A list must not stand for a number.
  void check_number_use(const StepScope::NumberUse& use) {
    for (const NamedReply& reply : named_replies_) {
      if (reply.index == use.reply && reply.is_held_list) {
        report_(use.node, quote(reply.name) + " is a list", "write " + reply.name + ".count");
      } else if (reply.index == use.reply && !reply.is_held) {
        program_.number_uses.push_back({*reply.call, reply.name, use.node});
      }
    }
  }

  static bool needs_no_process(const StepAction& child) {
    return child.kind == Kind::kCall && child.step->policy.is_plain() && child.on.empty() &&
           child.otherwise.empty() && !child.step->ignore_failure && !child.reply;
  }

  /// Calls without a process end at one time.
  static bool have_one_timeout(const StepActions& calls) {
    return std::ranges::all_of(calls, [&calls](const StepAction& call) {
      const Node& timeout = call.step->timeout->node;
      return (!timeout || timeout.is_scalar()) &&
             timeout.text() == calls.front().step->timeout->node.text();
    });
  }

  StepNumber number(const std::optional<NumberKey>& key,
                    StepNumber::Accepts accepts = StepNumber::Accepts::kNumber) {
    return key ? StepNumber(*key, scope_, report_, accepts) : StepNumber();
  }

  [[nodiscard]] std::optional<StepNumber> optional_number(const std::optional<NumberKey>& key) {
    return key ? std::optional(StepNumber(*key, scope_, report_)) : std::nullopt;
  }

  /// The call of a held structure needs no message.
  void prepare_held(const Step& step, StepAction& action) {
    const std::optional<CallReference>& to = step.call ? step.call : step.publish;
    const std::optional<std::size_t> structure =
        to ? find_held(holds_, to->component) : std::nullopt;
    if (!structure) {
      action.kind = !to || step.keys.empty() ? action.kind : Kind::kKeysCall;
      action.kind = step.all_shards ? Kind::kShardsCall : action.kind;
      return;
    }
    if (step.all_shards) {
      report_(step.all_shards, "a held structure has no shards", "remove shards");
    }
    action.kind = Kind::kHeldCall;
    if (!step.keys.empty() && holds_[*structure].second.behind) {
      report_(to->node,
              "a held cache with behind reads one key at a time",
              "write for_each_of, with a call for each item");
    }
    action.held.structure = *structure;
    std::vector<std::string> names;
    for (const structures::OperationInfo& operation :
         holds_[*structure].second.kind->operations()) {
      names.push_back(operation.name);
    }
    const auto found = std::ranges::find(names, to->operation);
    action.held.operation = static_cast<std::size_t>(found - names.begin());
    if (found == names.end()) {
      report_(to->node,
              quote(to->component) + " has no operation " + quote(to->operation),
              suggestion(to->operation, names));
    }
  }

  void prepare_numbers(const Step& step, StepAction& action) {
    action.time = number(step.work ? step.work : step.wait ? step.wait : step.timeout);
    action.key = number(step.key);
    action.user = number(step.user);
    action.value = number(step.value, StepNumber::Accepts::kList);
    action.bytes = number(step.bytes);
    for (const ChangeKeys& change : step.changes) {
      action.changes.push_back({.key = number(change.key),
                                .add = optional_number(change.add),
                                .value = optional_number(change.value),
                                .at_least = optional_number(change.at_least),
                                .if_version = optional_number(change.if_version),
                                .table = change.table ? change.table->name : std::string()});
    }
    action.has_arguments = !step.changes.empty() || !step.keys.empty() || step.first;
    action.times = number(step.for_each ? step.for_each : step.hold ? step.amount : step.repeat);
    for (const NumberKey& item : step.keys.empty() ? step.for_each_of : step.keys) {
      const StepNumber& one =
          action.items.emplace_back(item, scope_, report_, StepNumber::Accepts::kList);
      action.has_lists = action.has_lists || one.may_be_list();
    }
    if (step.while_true) {
      action.condition =
          StepCondition(step.while_true->text, step.while_true->node, scope_, report_);
      clock_.note_condition(action.condition);
    }
    for (const StepNumber* const amount : {&action.time, &action.bytes, &action.times}) {
      clock_.note_amount(*amount);
    }
    clock_.note_key(action.key);
    clock_.note_key(action.user);
    for (const StepNumber& item : action.items) {
      clock_.note_key(item);
    }
    for (const StepAction::Change& change : action.changes) {
      clock_.note_key(change.key);
    }
  }

  void prepare_assignments(const Step& step, StepAction& action) {
    for (const auto& [name, key] : step.set) {
      const StepNumber value(key, scope_, report_);
      if (const auto variable = add_variable(name, value.kind(), key.node)) {
        action.assignments.emplace_back(*variable, value);
        clock_.assign(*variable, value);
      }
    }
  }

  void prepare_items(const Step& step, StepAction& action) {
    const Node& node = step.for_each ? step.for_each->node : step.for_each_of.front().node;
    action.variable =
        add_variable(step.as.value_or("item"), QuantityKind::kNumber, node).value_or(0);
  }

  std::optional<std::uint32_t> add_variable(const std::string& name,
                                            QuantityKind kind,
                                            const Node& node) {
    if (!is_name(name)) {
      report_(node, quote(name) + " cannot be a name", "letters, digits and _");
      return std::nullopt;
    }
    const std::optional<std::uint32_t> variable = scope_.add_variable(name, kind);
    if (!variable) {
      report_(node,
              "the name " + quote(name) + " is already in use",
              "choose another name; key, user, value, bytes, now and reply are reserved");
    }
    return variable;
  }

  void name_reply(const std::string& name, const CallReference& call, StepAction& action) {
    action.reply = is_name(name) ? scope_.add_reply(name) : std::nullopt;
    if (!action.reply) {
      report_(call.node,
              quote(name) + " cannot be the name of its reply",
              "write letters, digits and _, and no name that is in use");
      return;
    }
    const bool is_held = action.kind == Kind::kHeldCall;
    const std::vector<structures::OperationInfo>* const operations =
        is_held ? &holds_[action.held.structure].second.kind->operations() : nullptr;
    const bool is_list = is_held && action.held.operation < operations->size() &&
                         (*operations)[action.held.operation].returns_list();
    named_replies_.push_back({name, *action.reply, &call, is_held, is_list});
  }

  static bool is_name(const std::string& name) {
    const auto is_letter = [](char letter) {
      return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') || letter == '_';
    };
    return !name.empty() && is_letter(name.front()) &&
           std::all_of(name.begin(), name.end(), [&](char letter) {
             return is_letter(letter) || (letter >= '0' && letter <= '9');
           });
  }

  void prepare_branch(const Step& step, StepAction& action) {
    for (const Way& way : step.branch) {
      if (way.when) {
        action.conditions.emplace_back(way.when->text, way.when->node, scope_, report_);
        clock_.note_condition(action.conditions.back());
      }
      action.ways.push_back(prepare(way.steps));
    }
  }

  void prepare_results(const Step& step, StepAction& action) {
    if (!step.not_found.empty()) {
      action.on.emplace_back(Status::kNotFound, prepare(step.not_found));
    }
    for (const auto& [name, steps] : step.on) {
      action.on.emplace_back(find_result(name).value_or(Status::kOk), prepare(steps));
    }
    action.otherwise = prepare(step.otherwise);
  }

  /// A call that gives its reply a name. Several calls may use the same one.
  struct NamedReply {
    std::string name;
    std::uint32_t index = 0;
    const CallReference* call = nullptr;
    bool is_held = false;
    bool is_held_list = false;
  };

  const HoldsKeys& holds_;
  const StepReporter& report_;
  StepScope scope_;
  ClockAnalysis clock_;
  std::optional<std::uint32_t> hold_;  // see StepAction::outer_hold
  std::vector<NamedReply> named_replies_;
  StepProgram program_;
};

}  // namespace

StepProgram compile_steps(const Steps& steps,
                          const HoldsKeys& holds,
                          const SettingKeys& settings,
                          const StepReporter& report) {
  StepProgram program = StepCompiler(holds, settings, report).compile(steps);
  mark_callees(program);
  return program;
}

}  // namespace napkin::components
