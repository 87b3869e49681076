#include "planning/capacity/capacity.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "planning/capacity/load_trials.h"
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

/// The load of the first trial. An overload has the most costly run, and tells nothing that the
/// arithmetic does not. So the search then starts just below the load that fills the busiest part.
/// A lower load costs little, and its trial leads to the same place.
double first_load(const CapacityReport& report) {
  constexpr double kFirst = kBusyMost - 0.015;
  const std::optional<FullLoad>& full = report.arithmetic;
  return full && report.wanted > full->load ? report.answer.parameter.at_least(kFirst * full->load)
                                            : report.wanted;
}

void announce_arithmetic(Trials& trials, CapacityReport& report) {
  const LoadParameter& parameter = report.answer.parameter;
  const SurvivalTest survival(trials, report.conditions.survive);
  std::optional<FullLoad>& full = report.arithmetic =
      full_load(trials, parameter, survival.states(trials.whole_plan()));
  if (!full) {
    return;
  }
  const double healthy = parameter.at_least(full->load);
  const ScenarioPlan plan = trials.whole_plan(parameter.settings(healthy));
  const auto left =
      report.conditions.survive.empty() ? std::nullopt : survival.busiest_forecast(plan);
  const bool is_of_loss = left && healthy / left->load < 0.99 * full->load;
  full = is_of_loss ? FullLoad{left->name(), healthy / left->load, "after the worst loss"} : full;
  trials.announce({.finding = fmt::format("{}{} is full at {}",
                                          full->state.empty() ? "" : full->state + ", ",
                                          full->resource,
                                          parameter.text(parameter.round(full->load)))});
}

/// Gives a large system its first look, at a load at which the calendar may jump, and its slice.
void prepare_large_system(Trials& trials, CapacityReport& report) {
  constexpr double kCalm = 0.8;
  const LoadParameter& parameter = report.answer.parameter;
  const double full = report.arithmetic ? report.arithmetic->load : report.wanted;
  const std::vector<std::string> at_full = parameter.settings(parameter.at_least(full));
  report.reduction = trials.reduction_for(at_full, Likeness::kBottleneck);
  const double calm = parameter.at_least(report.arithmetic ? kCalm * full : full);
  if (const auto look =
          report.reduction ? trials.first_look(parameter.settings(calm)) : std::nullopt) {
    trials.announce(
        {.has_run = true,
         .finding = fmt::format("{}the objectives {} at {}",
                                report.conditions.survive.empty() ? "" : "without a failure, ",
                                judge_trial(look->result).holds ? "hold" : "are missed",
                                parameter.text(calm)),
         .runs = runs_of(look->reduction)});
  }
  report.slice = trials.reduced(report.reduction, [&trials] { return trials.slice(); });
}

/// An instance is a larger share of a slice, so only the whole system gets the failures.
SearchWay way_of(const CapacityReport& report) {
  return {.survive = report.slice.empty() ? report.conditions.survive : "",
          .has_short_runs = !report.reduction,
          .reduction = report.reduction,
          .announces = report.slice.empty() || report.conditions.survive.empty()};
}

UncertainAnswer vary_capacity(Trials& trials, const CapacityReport& report) {
  const CapacityAnswer& answer = report.answer;
  const double middle = *answer.capacity.load;
  const std::pair noise(report.load().value_or(middle), answer.capacity.highest.value_or(middle));
  // Short runs remain in the answer only if whole ones have borne them out.
  const bool is_short =
      std::ranges::any_of(answer.trials, [](const auto& one) { return one.second.is_short; });
  const SearchWay way{report.conditions.survive, Standard::kPlan, is_short, report.reduction};
  return vary_ranges(trials.ranges(), middle, noise, [&](const std::vector<std::string>& settings) {
    CapacityAnswer other{answer.parameter, {}, {}};
    search_capacity(trials, other, middle, settings, way);
    return other.capacity.load.value_or(0);
  });
}

/// Announces what the runs of the whole system have shown, once one of them has not passed.
void announce_confirmations(Trials& trials, const CapacityReport& report) {
  Capacity shown;
  for (const Confirmation& one : report.confirmations) {
    std::optional<double>& end = one.verdict == Verdict::kMet ? shown.lowest : shown.highest;
    end = one.load;  // each run lies between the earlier ones
  }
  if (shown.highest) {
    const CapacityAnswer& answer = report.answer;
    trials.announce(
        {.has_run = true,
         .finding =
             shown.lowest
                 ? fmt::format("the objectives hold at {}, but not for certain at {}",
                               answer.text(*shown.lowest),
                               answer.text(*shown.highest))
                 : "the objectives do not certainly hold even at " + answer.text(*shown.highest),
         .runs = "runs of the whole system"});
  }
}

/// Lowers the load until a longer run of the whole system meets the objectives.
void confirm(Trials& trials, CapacityReport& report) {
  const CapacityAnswer& answer = report.answer;
  const bool lacks_failures = way_of(report).survive != report.conditions.survive;
  const RunSize size = answer.trials.at(*answer.capacity.lowest).size;
  const double start =
      lacks_failures && report.arithmetic
          ? std::min(*answer.capacity.lowest,
                     answer.parameter.round((kBusyMost - 0.02) * report.arithmetic->load))
          : *answer.capacity.lowest;
  const bool is_costly = report.reduction.has_value();
  const Descent descent{
      .start = start,
      .step = 0.03,
      .precision = is_costly && !trials.settling().value_or(Settling{.is_proven = false}).is_proven
                       ? 0.15
                       : 0.05,
      .tries = is_costly ? 5 : 9,
      .round = [&](double load) { return answer.parameter.round(load); }};
  SurvivalTest survival(trials, report.conditions.survive);
  const auto passes = [&](double load) {
    const std::vector<std::string> settings = answer.parameter.settings(load);
    std::optional<RunResult> result;
    try {
      result = trials.confirm(settings, size, answer.text(load));
    } catch (const ScriptError& error) {
      report.confirmations.push_back(
          {.load = load,
           .verdict = Verdict::kMissed,
           .shortfall = trials.failed_in_script("at " + answer.text(load), error)});
    }
    if (result) {
      const Sustained sustained =
          survival.after_failures(sustained_in(*result),
                                  joined(settings, {fmt::format("run.seed={}", result->seed)}),
                                  nullptr,
                                  SurvivalTest::Scope::kConfirmed);
      report.confirmations.push_back(
          {load,
           result->duration,
           sustained.verdict,
           sustained.shortfall,
           result->replications,
           part_limits(*result, trials.load_whole(settings).plan, load)});
      if (sustained.verdict == Verdict::kMet) {
        report.burst = burst_for(trials.whole_plan(), *result);
      }
      announce_confirmations(trials, report);
    }
    return result && report.confirmations.back().verdict == Verdict::kMet;
  };
  report.confirmed = descent.find(passes);
  // Requests may wait longer in a slice, so only the whole system shows that a load is too high.
  if (report.slice.empty() || report.confirmed != start || !answer.capacity.highest ||
      lacks_failures || (is_costly && report.wanted <= start) ||
      trial_by_arithmetic(trials.whole_plan(answer.parameter.settings(*answer.capacity.highest)),
                          *answer.capacity.highest)) {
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
    } else {
      recovery.load = load;
    }
    if (recovery.too_high) {
      trials.announce(
          {.has_run = true,
           .finding = fmt::format(
               "the objectives hold at {}, but the system recovers from a burst only {}",
               parameter.text(holding),
               recovery.load ? "at about " + parameter.text(*recovery.load)
                             : "below " + parameter.text(*recovery.too_high)),
           .runs = "runs with a burst"});
    }
    return !collapse;
  });
  return recovery;
}

/// Adds the parts, the steady state and the empty caches at the load of the answer.
void describe_chosen_load(const Trials& trials, CapacityReport& report) {
  const std::optional<double> most = report.load();
  const Confirmation* const run = report.confirmation();
  report.limits = most && run != nullptr ? run->limits : report.answer.limits();
  if (!most) {
    return;
  }
  for (PartLimit& limit : report.limits) {
    limit.scale(*most / run->load);  // a burst may have lowered the answer
  }
  const LoadParameter& load = report.answer.parameter;
  const ScenarioPlan plan = trials.whole_plan(load.settings(*most));
  report.settled = settled_settings(plan);
  if (load.unit() == unit_of(QuantityKind::kRatio) && has_curve_of_load(plan)) {
    const Traffic peak = Traffic::at_peak(plan);
    for (const Traffic::Source& source : peak.sources()) {
      report.peak_rate += source.part->plan.profile.load ? source.per_second : 0;
    }
  }
  // Arithmetic scales all users together, so the parameter must do the same.
  const double usual = requests_of_users(trials.whole_plan()) / load.value();
  if (std::abs(requests_of_users(plan) / *most - usual) < 0.05 * usual) {
    report.empty_caches = empty_cache_limits(plan, *most);
  }
}

}  // namespace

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
      .moves_peaks = trials.moves_peaks(),
      .has_own_objectives = trials.has_own_objectives()};
  announce_arithmetic(trials, report);
  trials.until_stopped([&] {
    prepare_large_system(trials, report);
    SearchWay way = way_of(report);
    search_capacity(trials, report.answer, first_load(report), {}, way);
    if (!bears_out_upper_end(trials, report.answer)) {
      report.answer.trials.clear();
      way.has_short_runs = false;
      search_capacity(trials, report.answer, first_load(report), {}, way);
    }
    if (report.answer.capacity.lowest) {
      confirm(trials, report);
    }
    if (report.burst && report.confirmed) {
      trials.announce(
          {.has_run = true,
           .finding = fmt::format("the objectives hold at {}, but a burst is not tested yet",
                                  load.text(*report.confirmed)),
           .runs = "a run of the whole system"});
      report.recovery = find_recovery(trials, load, *report.confirmed, *report.burst);
    }
    if (report.answer.capacity.load && !trials.ranges().empty()) {
      report.uncertain = vary_capacity(trials, report);
    }
  });
  report.stop_reason = trials.stop_reason();
  report.best_so_far = trials.best_so_far();
  describe_chosen_load(trials, report);
  report.effort = trials.effort();
  return report;
}

Capacity load_test_capacity(Trials& trials, const std::string& parameter) {
  trials.keep_written_caches();
  CapacityAnswer answer{find_parameter(trials, parameter), {}, {}};
  trials.until_stopped([&] {
    search_capacity(
        trials, answer, answer.parameter.value(), {}, {.standard = Standard::kLoadTest});
  });
  return answer.capacity;
}

}  // namespace napkin::planning
