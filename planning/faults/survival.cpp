#include "planning/faults/survival.h"

#include <algorithm>
#include <atomic>
#include <limits>

#include "planning/load_parameter.h"
#include "planning/range_effects.h"
#include "sim/base/parallel.h"

namespace napkin::planning {

namespace {

Survival survival_of(const FailureCase& failure, const FaultTrial& trial) {
  const RunResult& result = trial.result;
  double failed = 0;
  double completed = 0;
  for (const OperationResult& operation : result.operations) {
    failed += static_cast<double>(operation.failures.total(Time{0}, result.duration));
    completed += static_cast<double>(operation.completions.total(Time{0}, result.duration));
  }
  return {.failure = failure,
          .verdict = trial.sustained,
          .failed = failed / std::max(failed + completed, 1.0),
          .outage = trial.outage,
          .shortfall = shortfall_of(result),
          .experiment = trial.experiment,
          .warnings = result.warnings};
}

/// Simulates a failure. An uncertain input makes the verdict inconclusive if one of its ends
/// changes it.
Survival judge(FaultTrials& faults,
               const std::vector<ValueRange>& ranges,
               const FailureCase& failure) {
  Survival survival = survival_of(failure, faults.kill_both_ways(failure));
  for (const ValueRange& range : ranges) {
    const auto [lowest, highest] = ends_of(range);
    for (const std::string& end : {lowest, highest}) {
      const Verdict other = faults.kill_both_ways(failure, {end}).sustained;
      if (other != survival.verdict) {
        survival.verdict = Verdict::kInconclusive;
        survival.decisive = end;
        return survival;
      }
    }
  }
  return survival;
}

}  // namespace

Verdict SurvivalReport::verdict() const {
  const auto any = [this](Verdict verdict) {
    return std::ranges::count(cases, verdict, &Survival::verdict) > 0;
  };
  if (!slice.empty()) {
    return Verdict::kInconclusive;  // an instance is a larger share of a slice
  }
  return any(Verdict::kMissed)                                 ? Verdict::kMissed
         : any(Verdict::kInconclusive) || !stop_reason.empty() ? Verdict::kInconclusive
                                                               : Verdict::kMet;
}

JudgeCases cases_on_threads(int threads) {
  return [threads](std::vector<JudgedCase>& cases, const auto& judge_one) {
    std::atomic<bool> is_stopped = false;
    const auto run = [&](std::size_t index) {
      cases[index] = judge_one(index);
      if (!cases[index].stop_reason.empty()) {
        is_stopped = true;
      }
    };
    run_in_parallel(cases.size(), threads, run, [&](std::size_t) { return !is_stopped; });
  };
}

SurvivalReport find_survival(Trials& trials,
                             const std::string& question,
                             const std::string& target,
                             const JudgeCases& judge_cases) {
  const CompiledScenario scenario = trials.load({});
  Diagnostics diagnostics;
  const std::vector<std::string> load = load_settings(trials.whole_plan(), target, diagnostics);
  static_cast<void>(read_failure_cases(
      scenario.plan, {.events = std::numeric_limits<std::uint64_t>::max()}, question, diagnostics));
  diagnostics.throw_if_any();  // before the first run
  FaultTrials faults(trials, load, FaultTrials::Depth::kObjectives);
  SurvivalReport report{
      .question = question, .failure_time = faults.failure_time(), .slice = trials.slice()};
  trials.until_stopped([&] {
    faults.run_healthy();
    const FailureCases failures =
        read_failure_cases(scenario.plan, faults.healthy(), question, diagnostics);
    diagnostics.throw_if_any();
    report.samples = failures.samples;
    std::vector<JudgedCase> cases(failures.cases.size());
    judge_cases(cases, [&](std::size_t index) {
      Trials own = trials.branch();
      FaultTrials own_faults = faults.branch(own);
      Survival survival;
      own.until_stopped([&] { survival = judge(own_faults, own.ranges(), failures.cases[index]); });
      return JudgedCase{std::move(survival), own.effort(), own.highest_load(), own.stop_reason()};
    });
    for (JudgedCase& one : cases) {
      trials.add_runs(one.effort, one.highest_load);
      if (!one.stop_reason.empty()) {
        throw SearchStopped({.complete = false, .incomplete_reason = one.stop_reason});
      }
      report.cases.push_back(std::move(one.survival));
    }
  });
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
