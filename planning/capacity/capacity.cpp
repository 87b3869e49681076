#include "planning/capacity/capacity.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "planning/faults/recovery.h"
#include "sim/base/ranges.h"
#include "sim/model/forecast.h"
#include "sim/model/steady_loads.h"
#include "sim/spec/evidence_keys.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/fullness.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

namespace {

/// A load test accepts a part that is nearly full; a plan does not.
enum class Standard : std::uint8_t {
  kSustained,
  kShortRuns,  ///< the same, in runs that may be too short for a slow backlog or a cache
  kLoadTest,
};

CapacityTrial run_trial(Trials& trials,
                        CompiledScenario& scenario,
                        double load,
                        Standard standard) {
  constexpr double kIdle = 0.4;
  const bool is_short = standard == Standard::kShortRuns && shorten_to_requests(scenario.plan);
  const RunResult result = trials.run(scenario);
  CapacityTrial trial{
      standard != Standard::kLoadTest ? judge_trial(result) : judge_load_test(result),
      shortfall_of(result),
      part_limits(result, scenario.plan, load),
      result.bottleneck,
      size_of(result),
      load_point(load, result),
      is_short};
  for (const PartLimit& limit : trial.limits) {
    const double full_at = load / std::max(limit.busy, limit.forecast);
    double& lowest = trial.judged.full_at;
    lowest = lowest == 0 ? full_at : std::min(lowest, full_at);
  }
  const double level = result.bottleneck ? result.bottleneck->level : 0;
  trial.judged.is_idle = standard != Standard::kLoadTest && result.overloads.empty() &&
                         level < kIdle &&
                         (trial.judged.full_at == 0 || load < kIdle * trial.judged.full_at);
  return trial;
}

/// A variant that does not survive a failure is not sustained.
void add_failures_to(CapacityTrial& trial,
                     SurvivalTest& survival,
                     const std::vector<std::string>& settings) {
  const Sustained after =
      survival.after_failures({trial.judged.verdict, trial.shortfall}, settings);
  trial.judged.holds = after.verdict == Verdict::kMet;
  trial.judged.verdict = after.verdict;
  trial.judged.is_idle = false;
  trial.shortfall = after.shortfall;
  if (after.level > 0) {
    trial.judged.full_at = std::min(trial.judged.full_at, trial.point.load / after.level);
  }
}

/// Searches from the load `start` on, and keeps `answer` current. `settings` apply to all runs.
void search_capacity(Trials& trials,
                     CapacityAnswer& answer,
                     double start,
                     const std::vector<std::string>& settings,
                     const std::string& survive,
                     Standard standard = Standard::kSustained) {
  SurvivalTest survival(trials, survive);
  const LoadParameter& parameter = answer.parameter;
  const auto run = [&](double load) -> LoadTrial {
    std::optional<CompiledScenario> scenario;
    try {
      scenario = trials.load(joined(settings, parameter.settings(load)));
    } catch (const ScenarioError&) {
      if (load == start) {
        throw;
      }
      return {.is_valid = false};  // beyond the bounds of a key
    }
    CapacityTrial trial = run_trial(trials, *scenario, load, standard);
    if (!survive.empty()) {
      add_failures_to(trial, survival, joined(settings, parameter.settings(load)));
    }
    trials.tell("at " + answer.text(load), trial.judged.verdict);
    return answer.trials.emplace(load, std::move(trial)).first->second.judged;
  };
  LoadSearch::Options options{.start = start,
                              .round = [&](double load) { return parameter.round(load); }};
  if (standard != Standard::kLoadTest) {
    options.precision_above = 0.06;
    options.aim = kBusyMost - 0.015;
  }
  LoadSearch search(run, options);
  try {
    answer.capacity = search.find();
  } catch (const SearchStopped&) {
    answer.capacity = search.found();
    throw;
  }
}

/// The load that the user asks for: that of `--for`, else that of the scenario.
double wanted_load(const LoadParameter& parameter,
                   const std::string& name,
                   const std::string& target) {
  const std::size_t equals = target.find('=');
  if (target.empty()) {
    return parameter.value();
  }
  Diagnostics diagnostics;
  if (target.substr(0, equals) != name) {
    diagnostics.error(Mark{},
                      fmt::format("--for does not set {}", name),
                      fmt::format("write --for {}={}", name, parameter.text(parameter.value())));
  }
  diagnostics.throw_if_any();
  const std::optional<double> load = parameter.read(target.substr(equals + 1), diagnostics);
  diagnostics.throw_if_any();
  return *load;
}

/// The highest utilisation by arithmetic if it is at least 1; else 0.
double overload_at(const Trials& trials, const LoadParameter& parameter, double load) {
  const ScenarioPlan plan = trials.whole_plan(parameter.settings(load));
  double highest = 0;
  for (const ResourceForecast& overload : forecast_overloads(plan)) {
    highest = std::max(highest, overload.load);
  }
  return highest;
}

/// The load of the first trial. A hopeless load has the most costly run, and tells nothing that the
/// arithmetic does not. So the search starts just above the load that fills the busiest part.
double first_load(const Trials& trials, const LoadParameter& parameter, double wanted) {
  constexpr double kHopeless = 2;
  constexpr double kFirst = 1.1;
  const double overload = overload_at(trials, parameter, wanted);
  if (overload < kHopeless) {
    return wanted;
  }
  const double first = parameter.at_least(wanted * kFirst / overload);
  try {
    // The work may not be in proportion to the parameter.
    const double left = overload_at(trials, parameter, first);
    return left >= 1 && left < kHopeless ? first : wanted;
  } catch (const ScenarioError&) {
    return wanted;  // beyond the bounds of a key
  }
}

UncertainAnswer vary_capacity(Trials& trials, const CapacityReport& report) {
  const CapacityAnswer& answer = report.answer;
  const double middle = *answer.capacity.load;
  const std::pair noise(report.load().value_or(middle), answer.capacity.highest.value_or(middle));
  // Short runs remain in the answer only if whole ones have borne them out.
  const bool is_short =
      std::ranges::any_of(answer.trials, [](const auto& one) { return one.second.is_short; });
  const Standard standard = is_short ? Standard::kShortRuns : Standard::kSustained;
  return vary_ranges(trials.ranges(), middle, noise, [&](const std::vector<std::string>& settings) {
    CapacityAnswer other{answer.parameter, {}, {}};
    search_capacity(trials, other, middle, settings, report.conditions.survive, standard);
    return other.capacity.load.value_or(0);
  });
}

/// Lowers the load until a longer run of the whole system meets the objectives.
void confirm(Trials& trials, CapacityReport& report) {
  const CapacityAnswer& answer = report.answer;
  const double start = *answer.capacity.lowest;
  const bool is_costly = trials.reduction().has_value();
  const Descent descent{.start = start,
                        .step = 0.03,
                        .precision = is_costly ? 0.15 : 0.05,
                        .tries = is_costly ? 5 : 9,
                        .round = [&](double load) { return answer.parameter.round(load); }};
  SurvivalTest survival(trials, report.conditions.survive);
  const auto passes = [&](double load) {
    const std::optional<RunResult> result =
        trials.confirm(answer.parameter.settings(load), answer.trials.at(start).size);
    if (result) {
      const Sustained sustained = survival.after_failures(
          sustained_in(*result),
          joined(answer.parameter.settings(load), {fmt::format("run.seed={}", result->seed)}));
      report.confirmations.push_back(
          {load, result->duration, sustained.verdict, sustained.shortfall, result->replications});
      if (sustained.verdict == Verdict::kMet) {
        report.burst = burst_for(trials.whole_plan(), *result);
      }
    }
    return result && report.confirmations.back().verdict == Verdict::kMet;
  };
  report.confirmed = descent.find(passes);
  // Requests may wait longer in a slice, so only the whole system shows that a load is too high.
  if (report.slice.empty() || report.confirmed != start || !answer.capacity.highest ||
      (is_costly && report.wanted <= start)) {
    return;
  }
  double load = *answer.capacity.highest;
  for (int count = 0;
       count < descent.tries && report.confirmations.back().verdict != Verdict::kMissed;
       ++count) {
    const bool is_unbroken = report.confirmations.back().verdict == Verdict::kMet;
    report.confirmed = passes(load) && is_unbroken ? load : report.confirmed;
    load = answer.parameter.round(1.07 * load);
  }
}

/// False if the answer rests on a short run that a run of the full length does not bear out. The
/// lower end gets its full run in any case, see `confirm`.
bool bears_out_upper_end(Trials& trials, const CapacityAnswer& answer) {
  const Capacity& found = answer.capacity;
  if (!found.lowest || !found.highest) {
    return std::ranges::none_of(answer.trials, [](const auto& one) {
      return one.second.is_short && one.second.judged.verdict != Verdict::kMet;
    });
  }
  const CapacityTrial& missed = answer.trials.at(*found.highest);
  return !missed.is_short || !missed.shortfall.failure.empty() ||
         overload_at(trials, answer.parameter, *found.highest) >= 1 ||
         judge_trial(trials.run(trials.load(answer.parameter.settings(*found.highest)))).verdict ==
             Verdict::kMissed;
}

/// The burst has the same size at every load: twice the load that holds.
Recovery find_recovery(Trials& trials,
                       const LoadParameter& parameter,
                       double holding,
                       const Burst& burst) {
  Recovery recovery{.burst_load = burst.times * holding, .burst_length = burst.length};
  const Descent descent{
      .start = holding, .step = 0.3, .precision = 0.05, .tries = 12, .round = [&](double load) {
        return parameter.round(load);
      }};
  recovery.load = descent.find([&](double load) {
    const std::optional<Shortfall> collapse = collapse_after(
        trials, parameter.settings(load), {burst.length, recovery.burst_load / load});
    if (collapse) {
      recovery.shortfall = recovery.too_high ? recovery.shortfall : *collapse;
      recovery.too_high = load;
    }
    return !collapse;
  });
  return recovery;
}

}  // namespace

std::optional<double> CapacityAnswer::advised_load() const {
  if (limits().empty() || limits().front().busy <= kAdvisedUse) {
    return std::nullopt;
  }
  double calm_load = 0;
  double calm_use = 0;
  for (const auto& [load, trial] : trials) {
    const PartLimit* const part = find_in(trial.limits, limits().front().name(), &PartLimit::name);
    if (part != nullptr && part->busy > kAdvisedUse) {
      return parameter.round(calm_load + (load - calm_load) * (kAdvisedUse - calm_use) /
                                             (part->busy - calm_use));
    }
    if (part != nullptr) {
      calm_load = load;
      calm_use = part->busy;
    }
  }
  return std::nullopt;
}

const std::vector<PartLimit>& CapacityAnswer::limits() const {
  static const std::vector<PartLimit> kNone;
  const auto at = trials.find(capacity.lowest.value_or(capacity.load.value_or(parameter.value())));
  return trials.empty() ? kNone : (at == trials.end() ? trials.begin() : at)->second.limits;
}

const std::pair<const double, CapacityTrial>* CapacityAnswer::first_missed() const {
  const auto next = trials.upper_bound(capacity.load.value_or(0));
  return next == trials.end() ? nullptr : &*next;
}

std::optional<double> CapacityReport::load() const {
  return !stop_reason.empty() ? std::nullopt : recovery ? recovery->load : confirmed;
}

std::optional<double> CapacityReport::too_high() const {
  if (recovery && recovery->too_high) {
    return recovery->too_high;
  }
  std::optional<double> lowest = answer.capacity.highest;
  if (lowest && find_in(confirmations, *lowest, &Confirmation::load) != nullptr) {
    lowest.reset();  // the whole system has judged this load
  }
  for (const Confirmation& one : confirmations) {
    if (one.verdict == Verdict::kMissed) {
      lowest = std::min(lowest.value_or(one.load), one.load);
    }
  }
  return lowest;
}

std::optional<double> CapacityReport::least_load() const {
  const auto met = std::ranges::find(
      answer.trials, Verdict::kMet, [](const auto& one) { return one.second.judged.verdict; });
  return answer.capacity.lowest && met->first > wanted ? std::optional(met->first) : std::nullopt;
}

const Confirmation* CapacityReport::confirmation() const {
  return confirmed               ? find_in(confirmations, *confirmed, &Confirmation::load)
         : confirmations.empty() ? nullptr
                                 : &confirmations.back();
}

Verdict CapacityReport::verdict() const {
  if (!stop_reason.empty()) {
    return Verdict::kInconclusive;
  }
  if (least_load()) {
    return answer.trials.at(wanted).judged.verdict;
  }
  const std::optional<double> highest =
      uncertain && !(recovery && recovery->too_high) ? uncertain->highest : too_high();
  if (highest && wanted >= *highest) {
    return Verdict::kMissed;
  }
  const double lowest = std::min(load().value_or(0), uncertain ? uncertain->lowest : wanted);
  return wanted <= lowest ? Verdict::kMet : Verdict::kInconclusive;
}

LoadParameter find_parameter(const Trials& trials, const std::string& name) {
  Diagnostics diagnostics;
  const std::optional<LoadParameter> found =
      LoadParameter::find(trials.whole_plan(), name, diagnostics);
  diagnostics.throw_if_any();
  try {
    if (found->may_be_count()) {
      static_cast<void>(trials.whole_plan(found->settings(found->value() + 0.0137)));
    }
    return *found;
  } catch (const ScenarioError&) {
    return found->as_count();
  }
}

LoadPoint load_point(double load, const RunResult& result) {
  return {load, result.expectations, sweep_row(0, {}, result)};
}

CapacityReport find_capacity(Trials& trials,
                             const std::string& parameter,
                             const std::string& target,
                             const Conditions& conditions) {
  const LoadParameter load = find_parameter(trials, parameter);
  const double wanted = wanted_load(load, parameter, target);
  CapacityReport report{
      .answer = {load, {}, {}},
      .wanted = conditions.reserve > 0 ? load.at_least(wanted * (1 + conditions.reserve)) : wanted,
      .conditions = conditions,
      .reduction = trials.reduction(),
      .slice = trials.slice(),
      .moves_peaks = trials.moves_peaks(),
      .has_own_objectives = trials.has_own_objectives()};
  trials.until_stopped([&] {
    const double first = first_load(trials, load, report.wanted);
    search_capacity(trials,
                    report.answer,
                    first,
                    {},
                    conditions.survive,
                    report.reduction ? Standard::kSustained : Standard::kShortRuns);
    if (!bears_out_upper_end(trials, report.answer)) {
      report.answer.trials.clear();
      search_capacity(trials, report.answer, first, {}, conditions.survive);
    }
    if (report.answer.capacity.lowest) {
      confirm(trials, report);
    }
    if (report.burst && report.confirmed) {
      report.recovery = find_recovery(trials, load, *report.confirmed, *report.burst);
    }
    if (report.answer.capacity.load && !trials.ranges().empty()) {
      report.uncertain = vary_capacity(trials, report);
    }
  });
  if (const std::optional<double> most = report.load()) {
    const ScenarioPlan plan = trials.whole_plan(load.settings(*most));
    report.settled = settled_settings(plan);
    // Arithmetic scales all users together, so the parameter must do the same.
    const double usual = requests_of_users(trials.whole_plan()) / load.value();
    if (std::abs(requests_of_users(plan) / *most - usual) < 0.05 * usual) {
      report.empty_caches = empty_cache_limits(plan, *most);
    }
  }
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

Capacity load_test_capacity(Trials& trials, const std::string& parameter) {
  trials.keep_written_caches();
  CapacityAnswer answer{find_parameter(trials, parameter), {}, {}};
  trials.until_stopped([&] {
    search_capacity(trials, answer, answer.parameter.value(), {}, "", Standard::kLoadTest);
  });
  return answer.capacity;
}

}  // namespace napkin::planning
