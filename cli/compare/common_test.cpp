#include "cli/compare/common_test.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string>

#include "cli/compare/tree_edits.h"
#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/system_model.h"
#include "sim/scenario/bases.h"
#include "sim/spec/timeline_entry.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

std::string flow_text(const Node& node) {
  return node ? yaml_text(node) : "";
}

/// The planned changes of a timeline, or else its faults and its changes of the load.
std::vector<Node> entries_of(const ScenarioPlan& plan, const Node& root, bool are_planned) {
  const std::vector<Node> all = root.at("timeline").items();
  std::vector<Node> chosen;
  for (std::size_t index = 0; index < std::min(all.size(), plan.keys.timeline.size()); ++index) {
    const TimelineEntry& entry = plan.keys.timeline[index];
    if ((entry.kind->traits.is_planned && planning::load_factor_of(plan, entry) == 1) ==
        are_planned) {
      chosen.push_back(all[index]);
    }
  }
  return chosen;
}

/// The other keys of users, such as their timeouts, belong to the design.
Node with_load_of(Node users, const Node& other) {
  for (const char* const key :
       {"arrivals", "population", "think_time", "ramp_up", "users", "key", "new_keys"}) {
    users = with_key(users, key, other.at(key));
  }
  std::vector<Node> requests = users.at("requests").items();
  const std::vector<Node> mix = other.at("requests").items();
  const auto call_of = [](const Node& one) { return one.is_map() ? one.at("call").text() : ""; };
  if (requests.empty() || !std::ranges::equal(requests, mix, {}, call_of, call_of)) {
    return users;
  }
  for (std::size_t index = 0; index < requests.size(); ++index) {
    requests[index] = requests[index].is_map()
                          ? with_key(requests[index], "share", mix[index].at("share"))
                          : requests[index];
  }
  return with_key(users, "requests", Node::list(std::move(requests), users.at("requests").mark()));
}

/// The entries of `components` that are users, each with the operations that it calls.
std::map<std::string, std::set<std::string>> users_of(const CompiledScenario& scenario) {
  std::map<std::string, std::set<std::string>> users;
  const SystemModel model(scenario.plan);
  for (const ComponentModel& component : model.components()) {
    const std::string name = component.key.substr(component.key.rfind('.') + 1);
    if (const Node node = scenario.tree.root.at("components").at(name); node && component.load) {
      users[name] = {flow_text(node.at("calls"))};
      for (const Node& request : node.at("requests").items()) {
        users[name].insert(flow_text(request.at("call")));
      }
      users[name].erase("");
    }
  }
  return users;
}

/// A group that only one version has is a part of the load if the other's users call the same
/// operations. Else it is a new job, and belongs to the design.
Node components_with_load_of(const CompiledScenario& design, const CompiledScenario& other) {
  Node components = design.tree.root.at("components");
  const Node wanted = other.tree.root.at("components");
  const auto own = users_of(design);
  const auto others = users_of(other);
  const auto is_load_in = [](const std::set<std::string>& calls, const auto& groups) {
    return std::ranges::all_of(calls, [&groups](const std::string& call) {
      return std::ranges::any_of(
          groups, [&call](const auto& group) { return group.second.contains(call); });
    });
  };
  for (const auto& [name, calls] : own) {
    if (others.contains(name)) {
      components = with_key(components, name, with_load_of(components.at(name), wanted.at(name)));
    } else if (is_load_in(calls, others)) {
      components = with_key(components, name, {});
    }
  }
  for (const auto& [name, calls] : others) {
    if (!components.at(name) && is_load_in(calls, own)) {
      components = with_key(components, name, wanted.at(name));
    }
  }
  return components;
}

/// The faults of `other`, and the planned changes of the design. A planned change that only `other`
/// has tested it too.
Node timeline_with_faults_of(const CompiledScenario& design, const CompiledScenario& other) {
  const Node& own = design.tree.root;
  const std::vector<Node> planned = entries_of(design.plan, own, true);
  std::vector<Node> entries = joined(entries_of(other.plan, other.tree.root, false), planned);
  for (const Node& entry : entries_of(other.plan, other.tree.root, true)) {
    const auto order_of = [](const Node& one) { return flow_text(one.at("do")); };
    if (entry.at("do") && find_in(planned, order_of(entry), order_of) == nullptr) {
      entries.push_back(entry);
    }
  }
  const auto texts_of = [](const std::vector<Node>& all) {
    const std::vector<std::string> texts = collected(all, flow_text);
    return std::multiset(texts.begin(), texts.end());
  };
  return texts_of(entries) == texts_of(own.at("timeline").items())
             ? own.at("timeline")
             : Node::list(std::move(entries), own.mark());
}

/// Without their inner calls.
double sent_by_users(const ScenarioPlan& plan, Time since, Time until) {
  const Traffic traffic = planning::traffic_between(plan, since, until);
  double sum = 0;
  for (const Traffic::Source& source : traffic.sources()) {
    sum += source.per_second;
  }
  return sum;
}

double arrivals_per_second(const RunResult& result) {
  std::int64_t arrived = 0;
  for (const OperationResult& operation : result.operations) {
    arrived += operation.in_background ? 0 : operation.tally.arrived;
  }
  return result.per_second(arrived);
}

/// Those that get fewer requests, beyond chance. If none does, all that users call.
std::vector<std::string> operations_with_less_load(const RunResult& older, const RunResult& newer) {
  constexpr double kLossMin = 0.01;
  std::vector<std::string> all;
  std::vector<std::string> fewer;
  for (const OperationResult& old : older.operations) {
    if (old.in_background || old.tally.arrived == 0) {
      continue;
    }
    const auto* const now = find_in(newer.operations, old.name, &OperationResult::name);
    const double noise = std::max(2 / std::sqrt(static_cast<double>(old.tally.arrived)), kLossMin);
    all.push_back(old.name);
    if (now == nullptr ||
        newer.per_second(now->tally.arrived) < (1 - noise) * older.per_second(old.tally.arrived)) {
      fewer.push_back(old.name);
    }
  }
  return fewer.empty() ? all : fewer;
}

/// The mean of a run.
double harmed_in(const RunResult& result) {
  double sum = 0;
  for (const ReplicationResult& replication : result.replicated) {
    for (const NamedValue& value : replication.values) {
      sum += value.name.starts_with(std::string(kHarmed) + "(") ? value.value : 0;
    }
  }
  return sum / std::max(static_cast<double>(result.replicated.size()), 1.0);
}

/// What a fault does, without its time and its victim.
std::vector<std::string> manners_of_faults(const ScenarioPlan& plan) {
  return collected(entries_of(plan, plan.root, false), [](const Node& entry) {
    std::string manner;
    for (const NodeEntry& key : entry.entries()) {
      manner += is_among(key.key, "at for until")            ? ""
                : is_among(key.key, "kill crash pause slow") ? key.key
                                                             : key.key + flow_text(key.value);
    }
    return manner;
  });
}

}  // namespace

std::optional<SideVariant> under_test_of(const CompiledScenario& design,
                                         const CompiledScenario& other) {
  const Node& own = design.tree.root;
  const Node& wanted = other.tree.root;
  Node root = own;
  Node run = own.at("run");
  for (const char* const key : {"duration", "warm_up", "seed"}) {
    run = with_key(run, key, wanted.at("run").at(key));
  }
  root = with_key(root, "run", run);
  root = with_key(root, "timeline", timeline_with_faults_of(design, other));
  root = with_key(root, "components", components_with_load_of(design, other));
  SideVariant variant{.runs_on = false};
  // The quantities of the workload are calculated before a tree can be changed.
  if (wanted.at("workload") && flow_text(wanted.at("workload")) != flow_text(own.at("workload"))) {
    variant.settings = {"workload=" + yaml_text(wanted.at("workload"))};
    root = with_key(root, "workload", wanted.at("workload"));
  }
  if (changed_keys(own, root).empty()) {
    return std::nullopt;
  }
  variant.root = without(root, {"expect", "claims", "cases"});
  return variant;
}

std::vector<reports::GateRow> milder_test(const TakenTest& older, const TakenTest& newer) {
  constexpr double kLessLoad = 0.99;
  constexpr double kLessByChance = 0.9;
  constexpr double kFewRequests = 20;
  std::vector<reports::GateRow> rows;
  // Both loads cover the same time, so that a longer run does not dilute a spike.
  const auto load_of = [&older](const ScenarioPlan& plan) {
    return sent_by_users(plan, older.result.warm_up, older.result.duration);
  };
  const auto end_of_load = [](const TakenTest& test) {
    const Time end = test.result.duration;
    return sent_by_users(test.plan, end - end / 20, end);
  };
  const auto add_load = [&](double before, double after, double share) {
    if (after < share * before && rows.empty()) {
      rows.push_back({"load", Verdict::kMissed, "", "1/s", before, after});
      rows.back().operations = operations_with_less_load(older.result, newer.result);
    }
  };
  add_load(load_of(older.plan), load_of(newer.plan), kLessLoad);
  if (newer.result.duration < older.result.duration && end_of_load(older) > load_of(older.plan)) {
    add_load(
        end_of_load(older), end_of_load(newer), kLessByChance);  // it ends before the top of a ramp
  }
  if (std::ranges::any_of(older.result.operations, &OperationResult::closed_loop)) {
    add_load(arrivals_per_second(older.result), arrivals_per_second(newer.result), kLessByChance);
  }
  const double harmed = harmed_in(older.result);
  const std::vector<std::string> manners = manners_of_faults(newer.plan);
  const auto is_kept = [&manners](const std::string& one) {
    return find_in(manners, one) != nullptr;
  };
  if (!std::ranges::all_of(manners_of_faults(older.plan), is_kept) &&
      harmed_in(newer.result) < std::min((1 - kExcludedChange) * harmed, harmed - kFewRequests)) {
    rows.push_back({"faults", Verdict::kMissed, "milder"});
  }
  return rows;
}

}  // namespace napkin::cli
