#include "planning/faults/survival.h"

#include <algorithm>
#include <atomic>
#include <limits>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "planning/faults/conditions.h"
#include "planning/first_answers.h"
#include "planning/range_effects.h"
#include "planning/settled_start.h"
#include "sim/base/parallel.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/load_parameter.h"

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
          .shortfall = trial.shortfall,
          .experiment = trial.experiment,
          .notices = result.notices.only(&Notice::is_remark),
          .runs = result.replications};
}

/// Simulates a failure. An uncertain input makes the verdict inconclusive if one of its ends
/// changes it.
Survival judge(FaultTrials& faults,
               const std::vector<ValueRange>& ranges,
               const FailureCase& failure,
               bool confirms) {
  Survival survival = survival_of(failure, faults.kill_both_ways(failure, {}, confirms));
  for (const ValueRange& range : ranges) {
    const auto [lowest, highest] = ends_of(range);
    for (const std::string& end : {lowest, highest}) {
      const Verdict other = faults.kill_both_ways(failure, {end}, confirms).sustained;
      if (other != survival.verdict) {
        survival.verdict = Verdict::kInconclusive;
        survival.decisive = end;
        return survival;
      }
    }
  }
  return survival;
}

Survival as_for(const FailureCase& failure, Survival equal) {
  equal.same_as = std::exchange(equal.failure, failure).text();
  equal.runs = 0;
  for (std::size_t index = 0; index < failure.addresses.size(); ++index) {
    equal.experiment.faults[index].target = failure.addresses[index];
  }
  return equal;
}

/// The first failure stands for the others, unless its verdict is close.
JudgedCase judge_equals(const Trials& trials,
                        const FaultTrials& faults,
                        const std::vector<FailureCase>& failures,
                        bool confirms) {
  Trials own = trials.branch();
  FaultTrials own_faults = faults.branch(own);
  std::vector<Survival> all;
  own.until_stopped([&] {
    for (const FailureCase& failure : failures) {
      if (!all.empty() && all.front().runs == 1) {
        all.push_back(as_for(failure, all.front()));
      } else {
        all.push_back(judge(own_faults, own.ranges(), failure, confirms));
        own.tell("without " + failure.text(), all.back().verdict);
      }
    }
  });
  return {std::move(all), own.effort(), own.highest_load(), own.stop_reason()};
}

Guess answer_about(const FailureCase& failure, Verdict verdict, std::string runs) {
  return {.has_run = true,
          .finding = fmt::format("it {} the loss of {}",
                                 verdict == Verdict::kMet      ? "survives"
                                 : verdict == Verdict::kMissed ? "does not survive"
                                                               : "may or may not survive",
                                 failure.text()),
          .runs = std::move(runs)};
}

/// Announces what the first failure does to a slice of a large system.
void look_at_first_failure(Trials& trials,
                           const std::vector<std::string>& load,
                           const std::string& question) {
  const std::optional<FirstLook> look = trials.first_look(load);
  if (!look || look->reduction.slice.empty()) {
    return;
  }
  trials.reduced(look->reduction, [&] {
    Diagnostics outside;  // the slice may lack the named instances
    const std::vector<FailureCase> cases =
        read_failure_cases(
            trials.load(load).plan, look->result, question, outside, Sampling::kBusiest)
            .cases;
    if (cases.empty() || !outside.empty()) {
      return;
    }
    FaultTrials faults(trials, load, FaultTrials::Depth::kVerdictOnly);
    faults.run_healthy();
    const Verdict verdict = faults.kill(cases.front(), HostFault::kCrash).sustained;
    trials.announce(answer_about(cases.front(), verdict, runs_of(look->reduction)));
  });
}

bool misses_later(const RunResult& control) {
  const Assessment findings = assess(control);
  return find_in(findings, FindingKind::kLaterMiss, &Finding::kind) != nullptr;
}

/// True if a trial has the flaw that the system also has without a failure. An outage without an
/// end is the failure's own harm, unless the same part was overloaded before.
bool has_same_flaw(const Survival& one, const Shortfall& anyway) {
  const Shortfall& own = one.shortfall;
  if (own.overload && anyway.overload) {
    return own.overload->component == anyway.overload->component;
  }
  // A count includes the rest of a change, whether a run has measured it or has run on for it.
  const bool is_same_objective = own.broken && anyway.broken &&
                                 own.broken->text == anyway.broken->text &&
                                 (own.broken->invalid == anyway.broken->invalid ||
                                  is_among(own.broken->measure.function, "failed lost"));
  const bool is_same_part = own.full && anyway.full && own.full->name == anyway.full->name;
  return !one.outage.is_lasting && !own.overload && (is_same_objective || is_same_part);
}

/// Takes the blame from the failures for what `control`, a run without any, shows too.
void compare_with_control(const RunResult& control, SurvivalReport& report) {
  if (judge_trial(control).verdict != Verdict::kMissed) {
    return;
  }
  const Shortfall anyway = shortfall_of(control);
  const bool is_later = misses_later(control);
  for (Survival& one : report.cases) {
    one.fails_anyway = one.verdict == Verdict::kMet ? is_later : has_same_flaw(one, anyway);
    one.verdict = one.fails_anyway ? Verdict::kInconclusive : one.verdict;
    if (one.fails_anyway || is_later) {
      report.without_failure = anyway;
    }
  }
}

/// The report already names a later miss of the control run, so the trials do not repeat it.
Notices notices_of_cases(const SurvivalReport& report) {
  Notices notices;
  for (const Survival& one : report.cases) {
    notices.merge(one.notices.only([&one](const Notice& notice) {
      return !one.fails_anyway ||
             (notice.code != NoticeCode::kLaterOverload && notice.code != NoticeCode::kLaterPhase);
    }));
  }
  return notices;
}

/// Adds the cases in their order. Throws SearchStopped if one of them was stopped.
void add_cases(Trials& trials,
               const std::vector<std::vector<std::size_t>>& groups,
               std::vector<JudgedCase> judged,
               SurvivalReport& report) {
  std::map<std::size_t, Survival> by_index;
  std::string stop_reason;
  for (std::size_t group = 0; group < groups.size(); ++group) {
    JudgedCase& one = judged[group];
    trials.add_runs(one.effort, one.highest_load);
    if (group == 0 && !one.survivals.empty()) {
      const Survival& first = one.survivals.front();
      trials.note_answer(answer_about(first.failure, first.verdict, "the first trials"));
    }
    stop_reason = stop_reason.empty() ? one.stop_reason : stop_reason;
    report.unjudged += groups[group].size() - one.survivals.size();
    for (std::size_t place = 0; place < one.survivals.size(); ++place) {
      by_index[groups[group][place]] = std::move(one.survivals[place]);
    }
  }
  report.cases = collected(by_index, [](const auto& one) { return one.second; });
  if (!stop_reason.empty()) {
    throw SearchStopped({.complete = false, .incomplete_reason = stop_reason});
  }
}

}  // namespace

Verdict SurvivalReport::verdict() const {
  const auto any = [this](Verdict verdict) {
    return std::ranges::count(cases, verdict, &Survival::verdict) > 0;
  };
  if (!slice.empty()) {
    return Verdict::kInconclusive;  // an instance is a larger share of a slice
  }
  return any(Verdict::kMissed) || without_failure              ? Verdict::kMissed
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
  Diagnostics diagnostics;
  const std::vector<std::string> load = load_settings(trials.whole_plan(), target, diagnostics);
  diagnostics.throw_if_any();
  const CompiledScenario scenario = trials.load(load);
  const FailureCases asked = read_failure_cases(
      scenario.plan, {.events = std::numeric_limits<std::uint64_t>::max()}, question, diagnostics);
  diagnostics.throw_if_any();  // before the first run
  const bool limits_outage = asked.cases.front().outage_max != Duration::max();
  SurvivalTest(trials, question).announce_busiest(load);
  SurvivalReport report{.question = question,
                        .failure_time = time_of_failure(scenario.plan),
                        .slice = trials.slice(),
                        .settled = settled_settings(trials.whole_plan(load))};
  trials.until_stopped([&] {
    look_at_first_failure(trials, load, question);
    FaultTrials faults(trials, load, FaultTrials::Depth::kObjectives);
    report.failure_time = faults.failure_time();
    faults.run_healthy();
    // In a large fleet, each further instance costs much. It differs mainly in the length of its
    // outage, which depends on the moment of the next health check.
    const bool is_costly = trials.reduces(load) && !limits_outage;
    const FailureCases failures =
        read_failure_cases(scenario.plan,
                           faults.healthy(),
                           question,
                           diagnostics,
                           is_costly ? Sampling::kBusiest : Sampling::kWide);
    diagnostics.throw_if_any();
    report.samples = failures.samples;
    const auto groups = equal_cases(scenario.plan, faults.healthy(), failures.cases);
    trials.expect("Testing the failures",
                  2 * faults.events_of_trial() * static_cast<double>(groups.size()));
    std::optional<RunResult> control;
    if (!faults.healthy().slow_processes.empty() || !faults.healthy().timeline.empty()) {
      control = faults.run_without_failure();
    }
    const bool confirms = !control || !misses_later(*control);
    std::vector<JudgedCase> judged(groups.size());
    judge_cases(judged, [&](std::size_t group) {
      return judge_equals(
          trials,
          faults,
          collected(groups[group], [&](std::size_t index) { return failures.cases[index]; }),
          confirms);
    });
    add_cases(trials, groups, std::move(judged), report);
    if (!control && report.verdict() != Verdict::kMet) {
      control = faults.run_without_failure();
    }
    if (control) {
      compare_with_control(*control, report);
    }
  });
  trials.keep(notices_of_cases(report));
  report.stop_reason = trials.stop_reason();
  report.best_so_far = trials.best_so_far();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
