#include "planning/faults/conditions.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "planning/changing_load.h"
#include "planning/faults/failure_cases.h"
#include "planning/faults/fault_trials.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

namespace {

/// The most instances of a part that one of the cases certainly kills.
std::int64_t most_killed(const ScenarioPlan& plan,
                         const ComponentModel& component,
                         const std::vector<FailureCase>& cases) {
  const ScenarioPlan::Part& part = *component.part;
  const std::int64_t zones = plan.regions[part.region].keys.zones;
  std::int64_t most = 0;
  for (const FailureCase& failure : cases) {
    const auto killed = std::ranges::count_if(failure.addresses, [&part](const std::string& one) {
      return one.starts_with(part.name + "[");
    });
    // The question `zone` has a case for each zone, so one of them kills the fullest zone.
    const bool is_zone = failure.group == "zone" && zones > 1 && part.spread.empty();
    most =
        std::max<std::int64_t>(most, is_zone ? (component.instances + zones - 1) / zones : killed);
  }
  return most;
}

}  // namespace

bool Sustained::admits(const Sustained& test) {
  const Shortfall& why = test.shortfall;
  const auto has_room = [this](const ExpectationResult& one) {
    return one.verdict == Verdict::kMet || used_of_limit(one).value_or(0) <= doubt_allowed;
  };
  if (test.verdict == Verdict::kInconclusive && doubt_allowed > 0 && why.unmet && !why.broken &&
      !why.full && std::ranges::all_of(why.run->expectations, has_room)) {
    doubt = doubt.value_or(why);
    return true;
  }
  return test.verdict == Verdict::kMet;
}

Sustained sustained_in(const RunResult& result) {
  return {judge_trial(result).verdict,
          shortfall_of(result),
          result.bottleneck ? result.bottleneck->level : 0};
}

SurvivalTest::SurvivalTest(Trials& trials, std::string question)
    : trials_(trials), question_(std::move(question)) {
  if (!question_.empty()) {
    Diagnostics diagnostics;
    static_cast<void>(
        read_failure_cases(trials.load({}).plan, {}, question_, diagnostics, Sampling::kBusiest));
    diagnostics.throw_if_any();
  }
}

Sustained SurvivalTest::after_failures(Sustained healthy,
                                       const std::vector<std::string>& settings,
                                       std::set<std::string>* passed,
                                       bool only_suspects) {
  if (question_.empty() || (only_suspects && suspects_.empty()) ||
      healthy.verdict != Verdict::kMet) {
    return healthy;
  }
  FaultTrials faults(trials_, settings, FaultTrials::Depth::kVerdictOnly);
  faults.run_healthy();
  Diagnostics diagnostics;
  std::vector<FailureCase> cases =
      read_failure_cases(
          trials_.load(settings).plan, faults.healthy(), question_, diagnostics, Sampling::kBusiest)
          .cases;
  diagnostics.throw_if_any();
  std::rotate(
      cases.begin(), std::ranges::find(cases, last_fatal_, &FailureCase::group), cases.end());
  for (const FailureCase& failure : cases) {
    for (const bool silent : {true, false}) {
      const std::string name = failure.text() + (silent ? ", silent" : "");
      if ((only_suspects && !suspects_.contains({failure.group, silent})) ||
          (passed != nullptr && passed->contains(name))) {
        continue;
      }
      const FaultTrial trial =
          faults.kill(failure, silent ? HostFault::kPowerFailure : HostFault::kCrash);
      Sustained after{trial.sustained,
                      trial.shortfall,
                      trial.result.bottleneck ? trial.result.bottleneck->level : 0};
      if (trial.sustained != Verdict::kMet) {
        after.shortfall.failure = failure.text();
        after.shortfall.is_silent = is_silent(trial.experiment);
        after.shortfall.stays_out = trial.outage.is_lasting && !trial.outage.lacks_effort;
      }
      if (!healthy.admits(after)) {
        last_fatal_ = failure.group;
        suspects_.emplace(failure.group, silent);
        return after;
      }
      trials_.keep(trial.result.notices);
      if (passed != nullptr) {
        passed->insert(name);
      }
      healthy.level = std::max(healthy.level, after.level);
    }
  }
  return healthy;
}

std::optional<ForecastLoad> SurvivalTest::busiest_forecast(const ScenarioPlan& plan) const {
  Diagnostics reported_by_the_run;
  const std::vector<FailureCase> cases =
      question_.empty() || !plan.controls.empty()
          ? std::vector<FailureCase>()
          : read_failure_cases(plan, {}, question_, reported_by_the_run, Sampling::kBusiest).cases;
  const Traffic traffic = has_daily_load(plan) ? traffic_at_peak(plan) : Traffic(plan);
  const SystemModel model(plan);
  std::optional<ForecastLoad> busiest;
  for (ForecastLoad load : joined(forecast_loads(traffic), forecast_logs(traffic))) {
    const Control* const scaler = autoscaler_of(plan, load.part->name);
    const auto all =
        static_cast<double>(scaler == nullptr ? model.of(*load.part).instances : load.instances);
    const double left = (scaler == nullptr ? all : scaler->to) -
                        static_cast<double>(most_killed(plan, model.of(*load.part), cases));
    if ((scaler != nullptr || load.part->plan.profile.are_instances_interchangeable) && left > 0) {
      load.load *= all / left;
    }
    if (load.load > (busiest ? busiest->load : 0)) {
      busiest = load;
    }
  }
  return busiest;
}

}  // namespace napkin::planning
