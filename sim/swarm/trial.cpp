#include "sim/swarm/trial.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"
#include "sim/compile/plan_scenario.h"
#include "sim/component/trials.h"
#include "sim/history/store_history.h"
#include "sim/measure/verdicts.h"
#include "sim/model/forecast.h"
#include "sim/model/system_model.h"
#include "sim/run/simulation.h"
#include "sim/scenario/tree_edits.h"
#include "sim/spec/part_owner.h"
#include "sim/swarm/repeat_command.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

/// Combinations of settings that the rules of a component refuse, or that give a server too much to
/// do, are drawn again.
constexpr int kAttemptsMax = 20;

/// In percent of the duration: the time in which faults happen. From `kJudgedFrom` on, every
/// request must succeed.
constexpr std::int64_t kFaultsFrom = 5;
constexpr std::int64_t kFaultsUntil = 60;
constexpr std::int64_t kJudgedFrom = 90;

/// The time after the last fault in which usual time-outs and elections end. A run with less time
/// demands no recovery.
constexpr Duration kRecoveryMin = 3s;

/// The largest load of a server. A replica that was down during all faults can then apply its
/// backlog and the new writes before the end.
constexpr double kLoadMax = static_cast<double>(100 - kFaultsUntil) / (100 - kFaultsFrom);

/// Runs without faults for a missed objective. One is too few for a miss that depends on chance.
constexpr std::uint32_t kRunsWithoutFaults = 5;

/// Such a component fails even without a fault.
bool cannot_work(const std::vector<Tolerance>& tolerances) {
  return tolerances.size() == 1 && tolerances.front().faults.empty() &&
         !tolerances.front().recovers;
}

double highest_load(const ScenarioPlan& plan) {
  const Traffic traffic(plan);
  double highest = 0;
  for (const ForecastLoad& one : joined(forecast_loads(traffic), forecast_logs(traffic))) {
    highest = std::max(highest, one.load);
  }
  return highest;
}

Duration share_of(Duration duration, std::int64_t percent) {
  return duration / 100 * percent / 1ms * 1ms;
}

/// Settings for the whole run, as events at its start.
void draw_load(const ScenarioPlan::Part& part,
               const TrialRules& rules,
               RandomStream& random,
               Trial& trial) {
  const std::vector<SettingInfo>& known = part.plan.profile.settings;
  for (const TrialChoice& setting : rules.settings) {
    const std::string& value = one_of(setting.values, random);
    if (std::ranges::find(known, setting.name, &SettingInfo::name) != known.end()) {
      trial.events.push_back(
          {.name = "change of " + setting.name,
           .action = fmt::format(R"(set: "{}.{}", to: {})", part.name, setting.name, value),
           .is_fault = false});
    }
  }
}

std::vector<std::string> promises_of(const ScenarioPlan::Part& part, const Tolerance& tolerance) {
  std::vector<std::string> objectives;
  for (const std::string& promise : tolerance.promises) {
    objectives.push_back(fmt::format(fmt::runtime(promise), part.name));
  }
  return objectives;
}

std::vector<std::string> recovery_of(const ScenarioPlan& plan) {
  std::vector<std::string> objectives;
  if (share_of(plan.keys.run.duration, kJudgedFrom - kFaultsUntil) < kRecoveryMin) {
    return objectives;
  }
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (owner_of(part) == PartOwner::kTest) {
      continue;  // an audit expects the data of the written timeline
    }
    for (const std::string& operation : operations_sent_by(part)) {
      add_once(objectives,
               fmt::format("failed({}, after {}ms) == 0",
                           operation,
                           share_of(plan.keys.run.duration, kJudgedFrom) / 1ms));
    }
  }
  return objectives;
}

/// Empty: the key is left out.
std::string draw_value(const ScenarioPlan& plan,
                       const ScenarioPlan::Part& part,
                       const TrialChoice& key,
                       RandomStream& random) {
  if (!key.by_region) {
    return one_of(key.values, random);
  }
  std::vector<std::string> values;
  for (const std::size_t region : std::set(part.spread.begin(), part.spread.end())) {
    const std::string& value = one_of(key.values, random);
    if (!value.empty()) {
      values.push_back(fmt::format("{}: {}", plan.regions[region].name, value));
    }
  }
  return values.empty() ? "" : fmt::format("{{{}}}", fmt::join(values, ", "));
}

/// Checkers and audits judge the written settings and times, which a trial changes.
bool is_of_a_test(const ScenarioPlan& plan, const Measure& measure) {
  const ScenarioPlan::Part* const part = plan.find_part(measure.target.root());
  return part != nullptr && owner_of(*part) == PartOwner::kTest;
}

/// True if the measure checks an order that the written store promises, but not that of the trial.
bool has_lost_its_promise(const Measure& measure,
                          const ScenarioPlan& written,
                          const ScenarioPlan& trial) {
  const auto promises_nothing = [&measure](const ScenarioPlan::Part& part) {
    return !part.plan.profile.without_promise.empty() && matches(measure.target, part.name);
  };
  return measure.function == kHistoryMeasure &&
         std::ranges::none_of(written.parts, promises_nothing) &&
         std::ranges::any_of(trial.parts, promises_nothing);
}

std::string list_text(const std::vector<std::string>& items) {
  return fmt::format("[{}]", fmt::join(items, ", "));
}

/// True if the measure depends on a copy that still advances at the end, and so only needs more
/// time.
bool awaits_a_copy(const Measure& measure, const RunResult& result) {
  const ComponentResult* const store =
      find_in(result.components, measure.target.text(), &ComponentResult::name);
  const auto advances = [&result](const CopyStream& stream) {
    return stream.copied < stream.bytes && stream.advanced > result.duration * 9 / 10;
  };
  return store != nullptr && std::ranges::any_of(store->moves, [&](const DataMove& move) {
           const bool depends = measure.function == "moving" ||
                                (measure.at_end && move.kind == MoveKind::kReplicaCopy);
           return depends && std::ranges::any_of(move.streams, advances);
         });
}

}  // namespace

std::vector<std::string> operations_sent_by(const ScenarioPlan::Part& part) {
  const std::vector<std::string> received = part.plan.profile.operation_names();
  std::vector<std::string> sent = part.plan.profile.measured;
  std::erase_if(sent, [&received](const std::string& operation) {
    return std::ranges::find(received, operation) != received.end();
  });
  return sent;
}

ScenarioTree scenario_of_trial(const ScenarioTree& base,
                               const std::vector<std::string>& planned,
                               const Trial& trial) {
  ScenarioTree tree = with_setting(base, {"run.seed", fmt::format("{}", trial.seed)});
  for (const Setting& setting : trial.settings) {
    tree = with_setting(std::move(tree), setting);
  }
  std::vector<std::string> events =
      collected(trial.events, [&](const TrialEvent& event) { return event.text(); });
  std::ranges::copy(planned, std::back_inserter(events));
  std::vector<std::string> objectives;
  for (const std::string& objective : trial.objectives) {
    objectives.push_back(yaml_scalar(objective, true));
  }
  tree = with_setting(std::move(tree), {"timeline", list_text(events)});
  return with_setting(std::move(tree), {"expect", list_text(objectives)});
}

TrialOutcome outcome_of_run(const Trial& trial, const RunResult& result) {
  TrialOutcome outcome{.is_complete = result.complete,
                       .incomplete_reason = result.incomplete_reason,
                       .effort = result.events};
  for (const AuditLine& line : result.audit) {
    if (!line.ok) {
      outcome.broken.push_back(line.name);
      outcome.is_defect = true;
    }
  }
  for (const TimelineEvent& event : result.timeline) {
    if (event.happened && event.entry < trial.events.size()) {
      ++outcome.events[trial.events[event.entry].name];
      outcome.has_fault = outcome.has_fault || trial.events[event.entry].is_fault;
    }
  }
  return outcome;
}

TrialSource::TrialSource(const ScenarioTree& scenario, Prepare prepare)
    : base_(scenario), prepare_(std::move(prepare)) {
  Diagnostics diagnostics;
  const ScenarioPlan written = plan_scenario(scenario, diagnostics);
  for (const Expectation& objective : written.expectations) {
    const bool is_about_stores = objective.measure.info.source != MeasureSource::kRequests;
    if (is_about_stores && !is_of_a_test(written, objective.measure) &&
        objective.comparison == Comparison::kEqual && objective.limit.value == 0 &&
        objective.measure.window.is_whole()) {
      objectives_.push_back(objective.text);
    }
  }
  for (const TimelineEntry& entry : written.keys.timeline) {
    if (entry.kind->name() == "do" || entry.kind->name() == "set") {
      actions_.push_back(entry.text());
    }
  }
  base_ = bare_system(std::move(base_));
  plan_ = plan_scenario(base_, diagnostics);
  diagnostics.throw_if_any();
  load_max_ = std::max(kLoadMax, highest_load(plan_));
}

Trial TrialSource::draw_as_written(std::uint64_t seed) const {
  Trial trial{.seed = seed, .objectives = objectives_};
  draw_events(plan_, trial);
  return trial;
}

Trial TrialSource::draw(std::uint64_t seed) const {
  for (int attempt = 0;; ++attempt) {
    Trial trial{.seed = seed, .objectives = objectives_};
    RandomStream random(seed, "swarm", "settings", static_cast<std::uint64_t>(attempt));
    if (attempt < kAttemptsMax) {
      draw_settings(trial, random);
    }
    Diagnostics diagnostics;
    const ScenarioPlan plan = plan_scenario(scenario_of(trial), diagnostics);
    const auto all_can_work = [&] {
      const SystemModel model(plan);
      return std::ranges::none_of(plan.parts, [&](const ScenarioPlan::Part& part) {
        return TrialKinds::find(part.kind) != nullptr && cannot_work(tolerances_of(model.of(part)));
      });
    };
    if (attempt == kAttemptsMax ||
        (diagnostics.empty() && highest_load(plan) <= load_max_ && all_can_work())) {
      if (draw_events(plan, trial) || objectives_.empty()) {
        return trial;
      }
      // The author wrote the objectives for other settings. The seeds take turns to try both.
      trial.objectives.erase(
          trial.objectives.begin(),
          trial.objectives.begin() + static_cast<std::ptrdiff_t>(objectives_.size()));
      return seed % 2 == 0 ? trial : draw_as_written(seed);
    }
  }
}

void TrialSource::draw_settings(Trial& trial, RandomStream& random) const {
  const SystemModel model(plan_);
  for (const ComponentModel& component : model.components()) {
    const ScenarioPlan::Part& part = *component.part;
    const TrialRules* const rules = TrialKinds::find(part.kind);
    // The copies in groups and regions share their keys.
    if (rules == nullptr || part.path != "components." + part.name) {
      continue;
    }
    for (const TrialChoice& key : rules->keys) {
      const std::string value = draw_value(plan_, part, key, random);
      if (!value.empty() && find_in(component.written_keys, key.name) == nullptr) {
        trial.settings.push_back({part.path + "." + key.name, value});
      }
    }
  }
}

std::vector<Tolerance> TrialSource::tolerances_of(const ComponentModel& component) const {
  Diagnostics ignored;  // the plan is sound
  return component.tolerances(base_.context(ignored));
}

bool TrialSource::draw_events(const ScenarioPlan& plan, Trial& trial) const {
  const Duration duration = plan.keys.run.duration;
  const FaultPeriod period{.begin = share_of(duration, kFaultsFrom),
                           .end = share_of(duration, kFaultsUntil)};
  bool recovers = true;
  bool keeps_data = true;
  const SystemModel model(plan);
  for (const ScenarioPlan::Part& part : plan.parts) {
    const TrialRules* const rules = TrialKinds::find(part.kind);
    if (rules == nullptr) {
      continue;
    }
    RandomStream random(trial.seed, part.name, "trial");
    draw_load(part, *rules, random, trial);
    if (const std::vector<Tolerance> tolerances = tolerances_of(model.of(part));
        !tolerances.empty()) {
      const Tolerance& tolerance = one_of(tolerances, random);
      std::ranges::move(draw_faults(part, tolerance, period, random),
                        std::back_inserter(trial.events));
      std::ranges::move(promises_of(part, tolerance), std::back_inserter(trial.objectives));
      recovers = recovers && tolerance.recovers;
      keeps_data = keeps_data && std::ranges::count(tolerance.promises, "lost({}) == 0") > 0;
    }
  }
  limit_partitions(trial.events);
  if (recovers) {
    std::ranges::move(recovery_of(plan), std::back_inserter(trial.objectives));
  }
  return keeps_data;
}

bool TrialSource::promises(const Trial& trial, const std::string& objective) const {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_scenario(scenario_of(trial), diagnostics);
  diagnostics.throw_if_any();
  const SystemModel model(plan);
  std::vector<std::string> promised = objectives_;
  bool recovers = true;
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const Tolerance& tolerance : tolerances_of(model.of(part))) {
      recovers = recovers && tolerance.recovers;
      std::ranges::move(promises_of(part, tolerance), std::back_inserter(promised));
    }
  }
  if (recovers) {
    std::ranges::move(recovery_of(plan), std::back_inserter(promised));
  }
  return std::ranges::find(promised, objective) != promised.end();
}

ScenarioTree TrialSource::scenario_of(const Trial& trial) const {
  return scenario_of_trial(base_, actions_, trial);
}

/// The runs without faults matter only after a miss, so only a miss starts them.
TrialOutcome TrialSource::run(const Trial& trial) const {
  const TrialMark mark(trial.seed);
  TrialOutcome outcome = run_once(trial, 0);
  Trial calm = trial;
  std::erase_if(calm.events, [](const TrialEvent& event) { return event.is_fault; });
  for (std::uint32_t replication = 0;
       replication < kRunsWithoutFaults && !outcome.broken.empty() && !outcome.is_defect;
       ++replication) {
    calm.objectives = outcome.broken;
    const TrialOutcome without_faults = run_once(calm, replication);
    if (!without_faults.is_complete) {
      return without_faults;
    }
    for (const std::string& objective : without_faults.broken) {
      if (std::erase(outcome.broken, objective) > 0) {
        outcome.missed_anyway.push_back(objective);
      }
    }
  }
  return outcome;
}

TrialOutcome TrialSource::run_once(const Trial& trial, std::uint32_t replication) const {
  Diagnostics diagnostics;
  ScenarioPlan plan = plan_scenario(scenario_of(trial), diagnostics);
  diagnostics.throw_if_any();
  if (prepare_) {
    prepare_(plan);
  }
  Simulation::Options options = supervision_;
  options.seed = trial.seed;
  options.replication = replication;
  options.trace = false;
  const RunResult result = Simulation(plan, options).simulate();
  RunResult judged;
  if (result.complete) {  // the promises are about the end of a run
    judge_expectations(plan.expectations, {&result, 1}, judged);
  }
  TrialOutcome outcome = outcome_of_run(trial, result);
  for (std::size_t index = 0; index < judged.expectations.size(); ++index) {
    const ExpectationResult& objective = judged.expectations[index];
    if (objective.verdict == Verdict::kMissed &&
        !awaits_a_copy(plan.expectations[index].measure, result)) {
      outcome.broken.push_back(objective.text);
    } else if (objective.verdict != Verdict::kMet &&
               !has_lost_its_promise(plan.expectations[index].measure, plan_, plan)) {
      outcome.is_undecided = outcome.is_undecided || objective.verdict == Verdict::kInconclusive;
      outcome.unjudged.push_back(objective.text);
    }
  }
  return outcome;
}

}  // namespace napkin
