#include "cli/compare/lost_reliability.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "planning/faults/single_points.h"
#include "planning/faults/survival.h"
#include "sim/base/ranges.h"
#include "sim/spec/planning_keys.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

using planning::ComponentTrial;
using reports::GateRow;

/// One version of a design, with the runs of its variants.
class FaultedVersion {
 public:
  FaultedVersion(const ScenarioArguments& scenario, SimulateArguments how)
      : threads_(threads_of(how)),
        trials_([&] {
          how.study.effort = kVariantEffort;
          return trials_of(scenario, how);
        }()),
        plan_(trials_.written({}).plan),
        topology_(topology_of(Traffic(plan_))) {}

  [[nodiscard]] const ScenarioPlan& plan() const { return plan_; }

  [[nodiscard]] const Topology& topology() const { return topology_; }

  [[nodiscard]] bool is_stopped() const { return !trials_.stop_reason().empty(); }

  /// By the names of the components.
  [[nodiscard]] std::map<std::string, ComponentTrial> kill_each(
      const std::set<std::string>& names) {
    Topology chosen = topology_;
    for (std::size_t part = 0; part < plan_.parts.size(); ++part) {
      if (!names.contains(plan_.parts[part].name)) {
        chosen.instances[part] = {};
      }
    }
    std::map<std::string, ComponentTrial> found;
    if (std::ranges::all_of(chosen.instances, [](const auto& one) { return one.all.empty(); })) {
      return found;
    }
    planning::FaultTrials faults(trials_, {}, planning::FaultTrials::Depth::kServiceOnly);
    for (ComponentTrial& trial : find_single_points(plan_, chosen, faults, trials_)) {
      found[plan_.parts[trial.part].name] = std::move(trial);
    }
    return found;
  }

  [[nodiscard]] planning::SurvivalReport survival(const std::string& question) {
    return find_survival(trials_, question, {}, planning::cases_on_threads(threads_));
  }

 private:
  int threads_;
  planning::Trials trials_;
  ScenarioPlan plan_;
  Topology topology_;
};

/// The loss of an instance has another effect only if its component, a caller, its machines or the
/// regions have changed.
std::set<std::string> parts_to_try(const ScenarioPlan& before, const FaultedVersion& after) {
  const ScenarioPlan& plan = after.plan();
  const bool has_moved =
      std::ranges::any_of(std::vector{"regions", "machines"}, [&](const char* key) {
        return yaml_text(before.root.at(key)) != yaml_text(plan.root.at(key));
      });
  const auto has_changed = [&](std::size_t index) {
    const ScenarioPlan::Part* const old = before.find_part(plan.parts[index].name);
    return has_moved || old == nullptr || yaml_text(old->node) != yaml_text(plan.parts[index].node);
  };
  std::set<std::string> names;
  for (std::size_t part = 0; part < plan.parts.size(); ++part) {
    if (has_changed(part)) {
      names.insert(plan.parts[part].name);
      for (const std::size_t machines : plan.parts[part].machines) {
        names.insert(plan.parts[machines].name);
      }
    }
  }
  // A caller may have lost a fallback for any part behind it.
  for (std::size_t known = 0; std::exchange(known, names.size()) < names.size();) {
    for (const auto& [caller, callee] : after.topology().calls) {
      if (names.contains(plan.parts[caller].name)) {
        names.insert(plan.parts[callee].name);
      }
    }
  }
  return names;
}

std::vector<GateRow> new_single_points(FaultedVersion& before, FaultedVersion& after) {
  std::map<std::string, ComponentTrial> now = after.kill_each(parts_to_try(before.plan(), after));
  std::erase_if(now, [](const auto& one) {
    return !one.second.is_single_point() && one.second.worst.is_known;
  });
  std::set<std::string> names;
  for (const ScenarioPlan::Part& part : before.plan().parts) {
    if (now.contains(part.name) || (!now.empty() && after.plan().find_part(part.name) == nullptr)) {
      names.insert(part.name);
    }
  }
  std::map<std::string, ComponentTrial> old = before.kill_each(names);
  std::vector<GateRow> rows;
  for (const auto& [name, trial] : now) {
    // A single point of the same kind that has gone may only have another name.
    const auto is_same = [&, &own = name](const auto& other) {
      return before.plan().find_part(own) != nullptr
                 ? other.first == own
                 : other.second.is_single_point() &&
                       after.plan().find_part(other.first) == nullptr &&
                       before.plan().find_part(other.first)->kind ==
                           after.plan().find_part(own)->kind;
    };
    if (const auto same = std::ranges::find_if(old, is_same);
        same != old.end() && (same->second.is_single_point() || !same->second.worst.is_known)) {
      old.erase(same);
    } else if (trial.is_single_point()) {
      rows.push_back(
          {"single point " + name,
           Verdict::kMissed,
           fmt::format("{} if {} dies",
                       trial.worst.is_lasting ? "service does not return"
                                              : "the other instances cannot carry the load",
                       trial.addresses.front())});
    } else if (same != old.end()) {
      rows.push_back({"single point " + name,
                      Verdict::kInconclusive,
                      "its trial does not show whether service returns"});
    }
  }
  return rows;
}

/// The older question counts, so that a change cannot pass by asking less.
std::vector<GateRow> lost_survival(FaultedVersion& before,
                                   FaultedVersion& after,
                                   bool& is_stopped) {
  const std::optional<std::string> asked = planning_keys(after.plan()).survive;
  std::string question = planning_keys(before.plan()).survive.value_or(asked.value_or(""));
  if (question.empty()) {
    return {};
  }
  if (!asked) {
    return {{"survives " + question, Verdict::kMissed, "removed"}};
  }
  planning::SurvivalReport now;
  try {
    now = after.survival(question);
  } catch (const ScenarioError&) {
    now = after.survival(question = *asked);  // a component has another name
  }
  is_stopped = !now.stop_reason.empty();
  const std::string name = "survives " + question;
  const auto* const worst = find_in(now.cases, now.verdict(), &planning::Survival::verdict);
  if (is_stopped || now.verdict() == Verdict::kMet || worst == nullptr) {
    // If the design fails without a loss, the rows of its objectives say so.
    return is_stopped || now.without_failure ? std::vector<GateRow>()
                                             : std::vector<GateRow>{{name, Verdict::kMet, "yes"}};
  }
  Verdict earlier = Verdict::kMet;
  try {
    const planning::SurvivalReport old = before.survival(question);
    is_stopped = !old.stop_reason.empty();
    earlier = old.verdict();
  } catch (const ScenarioError&) {
    earlier = Verdict::kMet;  // the question is about a new component
  }
  const bool is_old = earlier == Verdict::kMissed || earlier == now.verdict();
  return {
      {name,
       is_old ? Verdict::kMet : now.verdict(),
       fmt::format("{} the loss of {}{}",
                   now.verdict() == Verdict::kMissed ? "it does not survive" : "it may not survive",
                   worst->failure.text(),
                   is_old ? "; it did not pass before either" : "")}};
}

}  // namespace

LostReliability lost_reliability(const ScenarioArguments& before,
                                 const ScenarioArguments& after,
                                 const SimulateArguments& how) {
  FaultedVersion old(before, how);
  FaultedVersion now(after, how);
  LostReliability lost{new_single_points(old, now)};
  if (old.is_stopped() || now.is_stopped()) {
    return {{}, true};
  }
  lost.rows = joined(std::move(lost.rows), lost_survival(old, now, lost.is_stopped));
  return lost;
}

}  // namespace napkin::cli
