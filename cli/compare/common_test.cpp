#include "cli/compare/common_test.h"

#include <algorithm>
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

/// The entries of the timeline that are planned changes, or else the others.
std::vector<Node> entries_of(const ScenarioPlan& plan, const Node& root, bool are_planned) {
  const std::vector<Node> all = root.at("timeline").items();
  std::vector<Node> chosen;
  for (std::size_t index = 0; index < std::min(all.size(), plan.keys.timeline.size()); ++index) {
    if (plan.keys.timeline[index].kind->traits.is_planned == are_planned) {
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

double arrivals_per_second(const RunResult& result) {
  std::int64_t arrived = 0;
  for (const OperationResult& operation : result.operations) {
    arrived += operation.in_background ? 0 : operation.tally.arrived;
  }
  return result.per_second(arrived);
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
  const std::vector<Node> faults = entries_of(other.plan, wanted, false);
  if (collected(faults, flow_text) != collected(entries_of(design.plan, own, false), flow_text)) {
    // The planned changes belong to the design.
    root = with_key(root,
                    "timeline",
                    Node::list(joined(faults, entries_of(design.plan, own, true)), own.mark()));
  }
  const SystemModel model(design.plan);
  for (const ComponentModel& component : model.components()) {
    const std::string name = component.key.substr(component.key.rfind('.') + 1);
    const Node users = root.at("components").at(name);
    if (const Node old = wanted.at("components").at(name);
        component.load && users && old.at("kind").text() == users.at("kind").text()) {
      root = with_key(
          root, "components", with_key(root.at("components"), name, with_load_of(users, old)));
    }
  }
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
    return planning::requests_of(
        planning::traffic_between(plan, older.result.warm_up, older.result.duration));
  };
  const auto end_of_load = [](const TakenTest& test) {
    return planning::requests_of(planning::traffic_between(
        test.plan, test.result.duration - test.result.duration / 20, test.result.duration));
  };
  const auto add_load = [&rows](double before, double after, double share) {
    if (after < share * before && rows.empty()) {
      rows.push_back({"load", Verdict::kMissed, "", "1/s", before, after});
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
