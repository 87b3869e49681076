#include "planning/capacity/load_trials.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

CapacityTrial trial_without_run(double load, LoadTrial judged, Shortfall shortfall) {
  return {.judged = judged,
          .shortfall = std::move(shortfall),
          .limits = {},
          .point = {.load = load,
                    .row = {.values = {}, .verdict = std::string(to_string(judged.verdict))}}};
}

CapacityTrial trial_of(const RunResult& result,
                       const ScenarioPlan& plan,
                       double load,
                       Standard standard) {
  constexpr double kIdle = 0.4;
  CapacityTrial trial{judge_trial(result, standard),
                      shortfall_of(result),
                      part_limits(result, plan, load),
                      result.bottleneck,
                      summary_of(result),
                      load_point(load, result)};
  // An overloaded part is 100% busy however far the load is too high. Its arrivals show how far.
  double most = 0;
  if (const std::optional<Bottleneck>& full = result.bottleneck; full && full->overload) {
    most = full->overload->load * (1 - full->repeated_share);
  }
  for (const PartLimit& limit : trial.limits) {
    most = std::max({most, limit.busy, limit.forecast});
  }
  trial.judged.full_at = most > 0 ? load / most : 0;
  const double level = result.bottleneck ? result.bottleneck->level : 0;
  trial.judged.is_idle = standard != Standard::kLoadTest && result.overloads.empty() &&
                         level < kIdle &&
                         (trial.judged.full_at == 0 || load < kIdle * trial.judged.full_at);
  return trial;
}

/// A script that fails in a trial with a `name` fails only that trial. A load test runs as it is
/// written, also at a load that overloads it.
CapacityTrial trial_at(Trials& trials,
                       const std::vector<std::string>& settings,
                       double load,
                       Standard standard,
                       const std::string& name) {
  try {
    if (standard == Standard::kLoadTest) {
      CompiledScenario scenario = trials.load(settings);
      return trial_of(trials.run(scenario), scenario.plan, load, standard);
    }
    const auto [variant, result] = trials.run_trial(settings);
    CapacityTrial trial = trial_of(result, variant.scenario.plan, load, standard);
    trial.is_short = variant.size.is_short;
    return trial;
  } catch (const ScriptError& error) {
    if (name.empty()) {
      throw;
    }
    return trial_without_run(
        load, {.verdict = Verdict::kMissed}, trials.failed_in_script(name, error));
  }
}

/// Nothing if the load needs a run.
std::optional<CapacityTrial> trial_by_arithmetic(const ScenarioPlan& whole,
                                                 const SurvivalTest& survival,
                                                 double load) {
  const std::optional<Shortfall> lack = shortfall_by_arithmetic(whole, survival.states(whole));
  if (!lack) {
    return std::nullopt;
  }
  return trial_without_run(load,
                           {.verdict = verdict_by_arithmetic(*lack),
                            .full_at = load / lack->full->busy,
                            .has_run = false},
                           *lack);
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

}  // namespace

std::optional<std::string> load_text(const LoadParameter& parameter, std::optional<double> load) {
  return load ? std::optional(parameter.text(*load)) : std::nullopt;
}

LoadPoint load_point(double load, const RunResult& result) {
  return {load, verdict_lines(result), sweep_row(0, {}, result)};
}

void search_capacity(Trials& trials,
                     CapacityAnswer& answer,
                     double start,
                     const std::vector<std::string>& settings,
                     const SearchWay& way) {
  SurvivalTest survival(trials, way.survive);
  const LoadParameter& parameter = answer.parameter;
  const bool is_plan = way.standard != Standard::kLoadTest;
  const auto announce = [&](const Capacity& found) {
    const std::optional<double> holding = found.lowest ? found.lowest : found.load;
    if (way.announces && (holding || found.highest)) {
      trials.announce({.has_run = true,
                       .finding = so_far::Bracket{load_text(parameter, holding),
                                                  load_text(parameter, found.highest)},
                       .runs = so_far::Runs::kShortRuns});
    }
  };
  const auto run = [&](double load) -> LoadTrial {
    const std::vector<std::string> all = joined(settings, parameter.settings(load));
    std::optional<CapacityTrial> trial;
    try {
      const ScenarioPlan whole = trials.whole_plan(all);
      trial = is_plan ? trial_by_arithmetic(whole, survival, load) : std::nullopt;
      if (!trial) {
        static_cast<void>(trials.load(all));
      }
    } catch (const ScenarioError&) {
      if (load == start) {
        throw;
      }
      return {.is_valid = false};  // beyond the bounds of a key
    }
    if (!trial) {
      trial =
          trial_at(trials, all, load, way.standard, load == start ? "" : "at " + answer.text(load));
      if (!way.survive.empty()) {
        add_failures_to(*trial, survival, all);
      }
    }
    trials.tell("at " + answer.text(load), trial->judged.verdict);
    if (answer.trials.empty() &&
        (trial->judged.holds || trial->judged.verdict == Verdict::kMissed)) {
      announce(trial->judged.holds ? Capacity{.load = load, .lowest = {}, .highest = {}}
                                   : Capacity{.load = {}, .lowest = {}, .highest = load});
    }
    return answer.trials.emplace(load, std::move(*trial)).first->second.judged;
  };
  LoadSearch::Options options{.start = start,
                              .round = [&](double load) { return parameter.round(load); }};
  if (is_plan) {
    options.further = way.further;
    options.precision = 0.025;
    options.precision_above = 0.06;
    options.aim = kBusyMost - 0.015;
  }
  LoadSearch search(run, options);
  try {
    answer.capacity = search.find();
  } catch (const SearchStopped&) {
    announce(answer.capacity = search.found());
    throw;
  }
  announce(answer.capacity);
}

}  // namespace napkin::planning
