#include "sim/compile/reference_checks.h"

#include <map>
#include <set>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

class ReferenceChecker {
 public:
  ReferenceChecker(const ScenarioPlan& plan, Diagnostics& diagnostics)
      : plan_(plan), index_(plan.part_index()), diagnostics_(diagnostics) {}

  void check(const ScenarioPlan::Part& part) {
    for (const CallReference* const reference : part.plan.profile.references()) {
      check_reference(part, *reference);
    }
    for (const Profile::Operation& operation : part.plan.profile.operations) {
      for (const Profile::Call& call : operation.calls) {
        check_keys(part, call);
        check_shards(part, call);
      }
    }
    for (const PartReference& reference : part.plan.profile.rows_of) {
      check_rows(part, reference);
    }
    for (const Profile::NumberUse& use : part.plan.profile.number_uses) {
      check_number(part, use);
    }
  }

 private:
  /// Null when there is no such operation.
  const Profile::Operation* find_operation(const ScenarioPlan::Part& part,
                                           const CallReference& call) const {
    const ScenarioPlan::Part* const callee = find_callee(part, call);
    return callee == nullptr ? nullptr : callee->plan.profile.find_operation(call.operation);
  }

  void check_number(const ScenarioPlan::Part& part, const Profile::NumberUse& use) {
    const Profile::Operation* const operation = find_operation(part, use.from);
    if (operation != nullptr && operation->returns_list) {
      diagnostics_.error(use.node, quote(use.name) + " is a list", "write " + use.name + ".count");
    }
  }

  /// Several keys need a callee that knows which server has which key.
  void check_keys(const ScenarioPlan::Part& part, const Profile::Call& call) {
    const Profile::Operation* const operation =
        call.has_keys ? find_operation(part, call.to) : nullptr;
    if (operation != nullptr && operation->shard_key == Profile::ShardKey::kNone) {
      diagnostics_.error(
          call.to.node,
          fmt::format("{} takes no keys: any server can answer it", quote(call.to.text())),
          fmt::format("write {{for_each_of: LIST, at_once: 10, steps: [{{call: {}, key: item}}]}}",
                      call.to.text()));
    }
  }

  void check_shards(const ScenarioPlan::Part& part, const Profile::Call& call) {
    const ScenarioPlan::Part* const callee = call.all_shards ? find_callee(part, call.to) : nullptr;
    if (callee != nullptr && callee->plan.profile.shards == 0) {
      diagnostics_.error(
          call.all_shards,
          fmt::format("{} ({}) takes no call to all shards", quote(callee->name), callee->kind),
          "remove shards, or call a component of the kind sql");
    }
  }

  void check_rows(const ScenarioPlan::Part& part, const PartReference& reference) {
    const std::optional<std::size_t> number = index_.resolve(reference.name, plan_.scope_of(part));
    if (!number && !is_written(reference.name)) {
      diagnostics_.error(reference.node,
                         "there is no component " + quote(reference.name),
                         suggestion(reference.name, plan_.part_names()));
    } else if (number && plan_.parts[*number].plan.profile.rows == 0) {
      diagnostics_.error(reference.node,
                         fmt::format("{} has no rows at the start", quote(reference.name)),
                         "name a store with the key rows, such as a key_value");
    }
  }

  /// Null when there is no component of this name.
  const ScenarioPlan::Part* find_callee(const ScenarioPlan::Part& part,
                                        const CallReference& reference) const {
    const std::optional<std::size_t> number =
        index_.resolve(reference.component, plan_.scope_of(part));
    return number ? &plan_.parts[*number] : nullptr;
  }

  void check_reference(const ScenarioPlan::Part& part, const CallReference& reference) {
    const ScenarioPlan::Part* const callee = find_callee(part, reference);
    if (callee == nullptr) {
      // The mistakes of that component are already reported.
      if (!reference.component.empty() && !is_written(reference.component)) {
        diagnostics_.error(
            reference.node,
            "there is no component \"" + reference.component + "\"",
            diagnostics_.is_full() ? "" : suggestion(reference.component, plan_.part_names()));
      }
      return;
    }
    const std::set<std::string>& operations = operations_of(*callee);
    if (!operations.contains(reference.operation)) {
      const std::vector<std::string> names(operations.begin(), operations.end());
      diagnostics_.error(reference.node,
                         "\"" + callee->name + "\" (" + callee->kind + ") has no operation \"" +
                             reference.operation + "\"",
                         suggestion(reference.operation, names));
    }
  }

  const std::set<std::string>& operations_of(const ScenarioPlan::Part& part) {
    const auto [known, is_new] = operations_.try_emplace(&part);
    if (is_new) {
      const std::vector<std::string> names = part.plan.profile.operation_names();
      known->second.insert(names.begin(), names.end());
    }
    return known->second;
  }

  /// True if the scenario has a component of this name, with or without mistakes.
  bool is_written(const std::string& name) const {
    const std::string own =
        name.substr(name.rfind('.') == std::string::npos ? 0 : name.rfind('.') + 1);
    const Node& components = plan_.keys.components;
    bool written = components && components.find(name) != nullptr;
    for (const auto& [group, keys] : plan_.keys.groups) {
      written = written || (keys.components && keys.components.find(own) != nullptr &&
                            plan_.find_part(name) == nullptr && name == own);
    }
    return written;
  }

  const ScenarioPlan& plan_;
  PartIndex index_;
  Diagnostics& diagnostics_;
  std::map<const ScenarioPlan::Part*, std::set<std::string>> operations_;
};

}  // namespace

void check_references(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  ReferenceChecker checker(plan, diagnostics);
  for (const ScenarioPlan::Part& part : plan.parts) {
    checker.check(part);
    check_owner(plan, part, diagnostics);
  }
}

}  // namespace napkin
