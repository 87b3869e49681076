#include "planning/search/examiner.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "planning/faults/recovery.h"
#include "sim/base/ranges.h"
#include "sim/model/load_parameter.h"

namespace napkin::planning {

namespace {

void add_test(Sustained test, Examination& one) {
  if (!one.outcome.admits(test)) {
    one.outcome = std::move(test);
  }
}

void announce_first_run(Trials& trials, const Settings& fleet, const Duty& duty, Verdict verdict) {
  if (verdict == Verdict::kInconclusive || std::ranges::any_of(trials.guesses(), &Guess::has_run)) {
    return;
  }
  trials.announce({.has_run = true,
                   .finding = fmt::format("{}{} {} the objectives{}{}",
                                          fleet.empty() ? "today's fleet" : "",
                                          fmt::join(fleet, ", "),
                                          verdict == Verdict::kMet ? "meets" : "misses",
                                          duty.settings.empty() ? "" : " with ",
                                          fmt::join(duty.settings, ", ")),
                   .runs = "a first run"});
}

SurvivalTest::Scope scope_of(Rigour rigour) {
  return rigour == Rigour::kScreen      ? SurvivalTest::Scope::kSuspects
         : rigour == Rigour::kConfirmed ? SurvivalTest::Scope::kConfirmed
                                        : SurvivalTest::Scope::kAll;
}

std::string name_of(const Examination& one) {
  return one.settings.empty() ? "today's fleet" : fmt::format("{}", fmt::join(one.settings, ", "));
}

}  // namespace

Duty duty_of(const Trials& trials, const std::string& target, const Conditions& conditions) {
  const ScenarioPlan plan = trials.whole_plan();
  Diagnostics diagnostics;
  Duty duty{load_settings(plan, target, diagnostics, conditions.reserve)};
  if (conditions.availability && monthly_objectives(plan, diagnostics).empty()) {
    diagnostics.error(Mark{},
                      "the scenario has no objective on its availability",
                      "add planning: {expect: [availability(OPERATION) > 99.9%]}");
  }
  diagnostics.throw_if_any();
  duty.usual = load_settings(plan, target, diagnostics);
  return duty;
}

Examiner::Examiner(Trials& trials, Conditions conditions)
    : trials_(trials), conditions_(std::move(conditions)), survival_(trials, conditions_.survive) {
  trials.save_events();
}

const Examination* Examiner::known_miss(const Settings& fleet, const Duty& duty) const {
  const Examination* miss = nullptr;
  for (auto one = known_.lower_bound({fleet, 0}); one != known_.upper_bound({fleet, duty.size});
       ++one) {
    miss = one->second.outcome.verdict == Verdict::kMissed ? &one->second : miss;
  }
  return miss;
}

const Examination& Examiner::examine(const Settings& fleet, const Duty& duty, Rigour rigour) {
  const bool is_screen = rigour == Rigour::kScreen;
  if (const Examination* const miss = known_miss(fleet, duty);
      miss != nullptr && (is_screen || !miss->is_of_slice)) {
    return *miss;
  }
  Examination& one = known_[{fleet, duty.size}];
  if (one.error) {
    throw ScriptError(*one.error);
  }
  if (!is_screen && std::exchange(one.is_of_slice, false)) {
    one.outcome = {};
    one.passed.erase("objectives");
  }
  if (one.rigour >= rigour &&
      (one.rigour > Rigour::kScreen || one.suspicions == failed_tests_.size())) {
    return one;
  }
  try {
    run_tests(one, fleet, duty, rigour);
  } catch (const ScriptError& error) {
    one.error = error;
    throw;
  }
  return one;
}

void Examiner::run_tests(Examination& one, const Settings& fleet, const Duty& duty, Rigour rigour) {
  const bool is_screen = rigour == Rigour::kScreen;
  one.settings = joined(duty.settings, fleet);
  one.outcome.doubt_allowed = duty.doubt_allowed;
  const auto test = [&](const std::string& name, bool is_wanted, const auto& run) {
    if (is_wanted && one.outcome.verdict == Verdict::kMet && one.passed.insert(name).second) {
      run();
      if (one.outcome.verdict != Verdict::kMet) {
        failed_tests_.insert(name);
      }
    }
  };
  test("objectives", true, [&] { test_objectives(one, rigour); });
  announce_first_run(trials_, fleet, duty, one.outcome.verdict);
  const bool has_objectives = one.outcome.verdict == Verdict::kMet;
  test("longer run", rigour == Rigour::kConfirmed, [&] {
    const std::optional<RunResult> longer =
        trials_.confirm(one.settings, size_of(*one.run), name_of(one));
    add_test(longer ? judged(*longer, one.settings) : Sustained{Verdict::kInconclusive}, one);
  });
  one.outcome = survival_.after_failures(one.outcome, one.settings, &one.passed, scope_of(rigour));
  failed_tests_.insert("loss of " + one.outcome.shortfall.failure);
  test("burst", !is_screen || failed_tests_.contains("burst"), [&] {
    const std::optional<Burst> burst = burst_for(trials_.whole_plan(one.settings), *one.run);
    if (auto collapse = burst ? collapse_after(trials_, one.settings, *burst) : std::nullopt) {
      one.outcome = {Verdict::kMissed, std::move(*collapse)};
    }
  });
  const bool is_spared = is_screen || (duty.may_skip_availability && has_spare_availability_);
  test("availability",
       conditions_.availability && (!is_spared || failed_tests_.contains("availability")),
       [&] { test_availability(one, joined(duty.usual, fleet)); });
  trials_.tell(fmt::format("{}{}{}",
                           is_screen ? "in the first tests " : "",
                           one.settings.empty() ? "as written" : "with ",
                           fmt::join(one.settings, ", ")),
               one.outcome.verdict);
  one.is_of_slice = one.is_of_slice && (!has_objectives || one.outcome.verdict == Verdict::kMet);
  one.rigour = rigour;
  one.suspicions = failed_tests_.size();
}

/// One run of a day has no interval. If its values hold, a run at the peak decides.
Sustained Examiner::judged(const RunResult& result, const Settings& settings) {
  const LoadTrial trial = judge_trial(result);
  if (trial.verdict == Verdict::kInconclusive && trial.holds) {
    const ScenarioPlan plan = trials_.whole_plan(settings);
    if (has_daily_load(plan) && plan.keys.timeline.empty()) {
      Sustained peak = sustained_in(trials_.run(
          trials_.load_at_peak(joined(settings, {fmt::format("run.seed={}", result.seed)}))));
      if (peak.verdict == Verdict::kMet) {
        return peak;
      }
    }
  }
  return sustained_in(result);
}

/// False if the system is small, changes over its run, or has no slice with its bottleneck.
bool Examiner::screen_on_slice(Examination& one) {
  const std::optional<Reduction> reduction =
      trials_.reduction_for(one.settings, Likeness::kBottleneck);
  if (!reduction || reduction->slice.empty() || !is_steady(trials_.whole_plan(one.settings))) {
    return false;
  }
  RunResult result =
      trials_.reduced(reduction, [&] { return trials_.run(trials_.load(one.settings)); });
  add_test(sustained_in(result), one);
  one.run = summary_of(std::move(result));
  return true;
}

void Examiner::test_objectives(Examination& one, Rigour rigour) {
  one.is_of_slice = rigour == Rigour::kScreen && screen_on_slice(one);
  if (one.is_of_slice) {
    return;
  }
  CompiledScenario scenario = trials_.load(one.settings);
  std::optional<RunResult> result;
  if (rigour != Rigour::kScreen && trials_.settling() && is_steady(scenario.plan)) {
    // The run of a large system has so many requests that a second one would add nothing.
    result = trials_.confirm(one.settings, {}, name_of(one));
    one.passed.insert("longer run");
  } else if (rigour == Rigour::kScreen && failed_tests_.contains("objectives")) {
    result = trials_.early_miss(trials_.load(one.settings));
  }
  if (!result) {
    result = trials_.run(scenario);
  }
  add_test(judged(*result, one.settings), one);
  if (one.outcome.verdict != Verdict::kMissed) {
    one.misfit = lack_of_processor(scenario.plan, *result);
    one.outcome.verdict = one.misfit ? Verdict::kMissed : one.outcome.verdict;
  }
  one.run = summary_of(std::move(*result));
}

void Examiner::test_availability(Examination& one, const Settings& settings) {
  const AvailabilityReport& report = one.availability.emplace(sum_faults(trials_, settings, true));
  const auto worst =
      std::ranges::max_element(report.objectives, {}, &MonthlyObjective::budget_used);
  if (worst == report.objectives.end()) {
    return;
  }
  has_spare_availability_ = report.verdict() == Verdict::kMet && worst->budget_used < 0.5;
  if (report.verdict() == Verdict::kMet) {
    return;
  }
  one.outcome = {report.verdict(), {.availability = *worst}};
  const FaultKind* const kind = find_in(report.kinds, worst->worst_fault, &FaultKind::name);
  if (kind != nullptr && !kind->component.empty() &&
      worst->worst_share * worst->budget_used * (1 - kSumAccuracy) > 1) {
    one.outcome.shortfall.confined_to = {kind->component};
  }
}

void Examiner::waive_availability() {
  conditions_.availability = false;
  for (auto& [key, one] : known_) {
    if (one.outcome.shortfall.availability) {
      one.outcome = {};
    }
  }
}

}  // namespace napkin::planning
