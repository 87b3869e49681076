#include "planning/remedies/variant_runs.h"

#include <algorithm>
#include <utility>

#include "planning/first_answers.h"
#include "planning/search/calculated_fleet.h"
#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "sim/spec/timeline_entry.h"

namespace napkin::planning {

namespace {

/// How much later than in `before` the first cut-over of `after` begins.
Duration lateness_of_cut_over(const RunResult& before, const RunResult& after) {
  for (const ComponentResult& store : before.components) {
    const auto* const same = find_in(after.components, store.name, &ComponentResult::name);
    if (same != nullptr && !store.moves.empty() && !same->moves.empty()) {
      const std::optional<Time> written = store.moves.front().stopped_at;
      const std::optional<Time> changed = same->moves.front().stopped_at;
      return written && changed ? *changed - *written : Duration{0};
    }
  }
  return {};
}

/// True if a cut-over has held the writes for so long that users notice it.
bool has_long_cut_over(const RunResult& run) {
  return std::ranges::any_of(run.components, [&run](const ComponentResult& store) {
    return std::ranges::any_of(store.moves, [&run](const DataMove& move) {
      return move.stopped_at && move.switched_at.value_or(run.duration) - *move.stopped_at > 2s;
    });
  });
}

/// The moments of a period at which a remedy is tried. A short spike needs more, to meet its timer.
std::int64_t moments_in(const ScenarioPlan& plan, Duration period) {
  constexpr std::int64_t kFewest = 4;
  constexpr std::int64_t kMost = 32;
  std::int64_t moments = kFewest;
  const SystemModel model(plan);
  for (const LoadShape* const load : model.loads()) {
    for (const LoadShape::Spike& spike : load->spikes) {
      moments = std::max(moments, period / std::max<Duration>(spike.lasting, 1ms) + 1);
    }
  }
  return std::min(moments, kMost);
}

/// The settings that make each spike later, unless the run begins with it.
std::vector<std::string> later_spikes(const ScenarioPlan& plan, Duration delay) {
  std::vector<std::string> settings;
  const SystemModel model(plan);
  for (const LoadShape* const load : model.loads()) {
    std::vector<LoadShape::Spike> spikes = load->spikes;
    for (LoadShape::Spike& spike : spikes) {
      spike.at = spike.at > Time{0} ? add_saturating(spike.at, delay) : spike.at;
    }
    if (!spikes.empty()) {
      settings.push_back(load->with_spikes(spikes).text());
    }
  }
  return settings;
}

/// The overload for which `check` refuses the run; null if there is none.
const Overload* refused_overload(const RunResult& run) {
  return find_in(run.overloads, false, &Overload::is_expected);
}

}  // namespace

Experiments::Goals objectives_to_mend(const RunResult& result) {
  const auto all_that = [&result](const auto& fits) {
    Experiments::Goals goals;
    for (std::size_t index = 0; index < result.expectations.size(); ++index) {
      if (fits(result.expectations[index])) {
        goals.push_back(index);
      }
    }
    return goals;
  };
  Experiments::Goals goals =
      all_that([](const ExpectationResult& one) { return one.verdict == Verdict::kMissed; });
  // A miss that running on has found is mended in the longer run that shows it.
  if (goals.empty() && result.later_run.settings_of_miss.empty()) {
    goals = all_that(
        [](const ExpectationResult& one) { return one.invalid == NoticeCode::kLaterOverload; });
  }
  if (goals.empty() && refused_overload(result) != nullptr) {
    goals = all_that([](const ExpectationResult& one) { return !one.invalid; });
  }
  return goals;
}

VariantRuns::VariantRuns(const LoadRequest& scenario, const Runner& runner, const RunResult& result)
    : scenario_(scenario),
      runner_(runner),
      result_(result),
      goals_(objectives_to_mend(result)),
      trials_({.scenario = scenario, .runner = runner}),
      summary_(summary_of(result)) {
  const ScenarioPlan plan = trials_.whole_plan();
  const std::vector<StateLoad> busy = too_busy(plan, {SystemState()});
  const auto has_other_cause = [&](const Cause& one) {
    const bool is_of_load = one.kind == CauseKind::kResource || one.kind == CauseKind::kRetries;
    const auto is_its_part = [&one](const StateLoad& load) {
      return load.resource.part != nullptr && load.resource.part->name == one.component;
    };
    return one.objective && is_goal(*one.objective) &&
           !(is_of_load && std::ranges::any_of(busy, is_its_part));
  };
  if (!goals_.empty() && !result.overloads.empty() &&
      std::ranges::none_of(result.causes, has_other_cause)) {
    overloads_ = overloads_with({});
  }
}

/// The loads of the resources that are overloaded before the changes of the timeline and after
/// them.
std::map<std::string, double> VariantRuns::overloads_with(
    const std::vector<std::string>& settings) const {
  const ScenarioPlan plan = trials_.whole_plan(settings);
  const std::vector<StateLoad> later = too_busy(plan, {state_after_timeline(SystemModel(plan))});
  std::map<std::string, double> loads;
  for (const StateLoad& one : too_busy(plan, {SystemState()})) {
    const auto stays = [&one](const StateLoad& other) {
      return other.resource.name == one.resource.name && other.resource.load > 1;
    };
    if (one.resource.load > 1 && std::ranges::any_of(later, stays)) {
      loads.emplace(one.resource.name, one.resource.load);
    }
  }
  return loads;
}

std::optional<Guess> VariantRuns::calculated_fleet() {
  constexpr double kLevel = 0.8;  // the margin of other remedies
  return overloads_.empty()
             ? std::nullopt
             : fleet_by_arithmetic(trials_, SurvivalTest(trials_, ""), {}, {}, kLevel);
}

/// A variant that keeps each overload turns no objective. Its loads still show whether it helps.
std::optional<Observation> VariantRuns::observe_by_arithmetic(
    const std::vector<std::string>& settings) const {
  if (overloads_.empty()) {
    return std::nullopt;
  }
  const std::map<std::string, double> left = overloads_with(settings);
  double before = 0;
  double after = 0;
  for (const auto& [name, load] : overloads_) {
    if (!left.contains(name)) {
      return std::nullopt;
    }
    before += load;
    after += left.at(name);
  }
  std::vector<double> excess = excess_in(result_);
  for (const std::size_t goal : goals_) {
    excess[goal] = 1 + std::max(excess[goal] - 1, 1e-3) * after / before;
  }
  return Observation{std::move(excess), summary_};
}

/// A run that stays at a peak, or lacks the timeline, has no written start to keep.
SizedVariant VariantRuns::sized(const std::vector<std::string>& settings,
                                RunPurpose purpose) const {
  SizedVariant variant{load(settings), {}};
  const RunSize size = is_sized_ ? size_of_run(variant.scenario.plan, purpose, needs_) : RunSize{};
  if (size.holds_peaks || size.drops_events) {
    return trials_.sized(settings, purpose, needs_);
  }
  if (size.is_short && size.is_affordable) {
    size.apply_to(variant.scenario.plan);
    variant.size = size;
  }
  return variant;
}

bool VariantRuns::is_goal(std::size_t objective) const {
  return find_in(goals_, objective) != nullptr;
}

/// If the scenario misses nothing yet, a variant has not mended it while a part is overloaded.
std::vector<double> VariantRuns::excess_in(const RunResult& run) const {
  std::vector<double> excess = collected(run.expectations, excess_over);
  const Overload* const overload = refused_overload(run);
  for (const std::size_t goal : goals_) {
    if (overload != nullptr && result_.expectations[goal].verdict != Verdict::kMissed) {
      excess.at(goal) = std::max(excess.at(goal), 1 + std::max(overload->load, 1.0));
    }
  }
  return excess;
}

void VariantRuns::postpone(ScenarioPlan& plan, Delay delay) const {
  const auto shift = [delay](std::optional<Duration>& time) {
    time = time > Duration::zero() ? std::optional(add_saturating(*time, delay.time)) : time;
  };
  for (std::size_t index = 0; index < plan.keys.timeline.size(); ++index) {
    const TimelineEvent* const event = find_in(result_.timeline, index, &TimelineEvent::entry);
    if (!delay.spares_planned_changes || event == nullptr || !event->verb.is_planned) {
      shift(plan.keys.timeline[index].when.at);
      shift(plan.keys.timeline[index].when.until);
    }
  }
  for (Expectation& objective : plan.expectations) {
    shift(objective.measure.window.start);
    shift(objective.measure.window.end);
  }
  plan.keys.run.duration = add_saturating(plan.keys.run.duration, delay.time);
}

/// A remedy must also work if the fault comes at another moment of a period that it has changed,
/// or meets a cut-over that it has only postponed.
std::vector<VariantRuns::Delay> VariantRuns::other_moments(const std::vector<std::string>& settings,
                                                           const RunResult& run) const {
  std::vector<Delay> delays;
  const Duration period = changed_period(settings);
  const std::int64_t moments = period > Duration{0} ? moments_in(load({}).plan, period) : 0;
  for (std::int64_t moment = 1; moment < moments; ++moment) {
    delays.push_back({period * moment / moments, false});
  }
  if (const Duration late = lateness_of_cut_over(result_, run);
      late > 1s && has_long_cut_over(result_) &&
      std::ranges::any_of(result_.timeline, &TimelineEvent::is_fault)) {
    delays.push_back({late, true});
  }
  return delays;
}

/// The longest timer that these settings change, if the moment of a fault within its period could
/// matter; else 0. Other seeds already shift short ones, and a curve of load is tied to its times.
Duration VariantRuns::changed_period(const std::vector<std::string>& settings) const {
  constexpr int kShortPart = 20;  // of the run
  const CompiledScenario written = load({});
  const SystemModel before(written.plan);
  if (result_.timeline.empty() && before.without_spikes().empty()) {
    return {};
  }
  const CompiledScenario variant = load(settings);
  const SystemModel after(variant.plan);
  Duration longest{0};
  const auto timers_of = [](const ComponentModel* one) {
    return one == nullptr ? std::vector<Fact<Duration>>()
                          : joined(joined(one->periods, one->dated_periods), one->check_periods);
  };
  for (const ComponentModel& component : after.components()) {
    const std::vector<Fact<Duration>> old = timers_of(before.find(component.name()));
    for (const Fact<Duration>& period : timers_of(&component)) {
      const auto is_same = [&period](const Fact<Duration>& one) {
        return one.key == period.key && one.value == period.value;
      };
      longest = std::ranges::any_of(old, is_same) ? longest : std::max(longest, period.value);
    }
  }
  const Duration run = variant.plan.keys.run.duration;
  const bool is_steady = std::ranges::all_of(after.loads(), [](const LoadShape* load) {
    return load->curve.empty() && !load->is_recorded;
  });
  return is_steady && longest > run / kShortPart ? std::min(longest, 2 * run) : Duration{0};
}

CompiledScenario VariantRuns::load(const std::vector<std::string>& settings) const {
  LoadRequest request = scenario_;
  request.settings = joined(std::move(request.settings), settings);
  return runner_.load(request);
}

Observation VariantRuns::observe(const std::vector<std::string>& settings,
                                 bool confirms,
                                 Delay delay) {
  // A variant with far more events than the scenario has a storm of its own, and is no remedy.
  constexpr std::uint64_t kTimesTheEvents = 20;
  constexpr std::uint64_t kFewEvents = 2'000'000;
  if (!runner_.go_on()) {
    RunResult none;
    none.incomplete_reason = "interrupted";
    throw SearchStopped(none);
  }
  RunResult run;
  const auto most = static_cast<std::int64_t>(kFewEvents + kTimesTheEvents * result_.events /
                                                               result_.replications);
  const auto simulate = [&](SizedVariant& own) {
    CompiledScenario& variant = own.scenario;
    if (delay.time > Duration{0} && !delay.spares_planned_changes) {
      variant = load(joined(settings, later_spikes(variant.plan, delay.time)));
    }
    RunKeys& keys = variant.plan.keys.run;
    variant.plan.claims.clear();
    postpone(variant.plan, delay);
    keys.budget.events = std::min(keys.budget.events.value_or(most), most);
    if (confirms) {
      ++keys.seed;
    } else {
      keys.replications = replications_;
      variant.plan.until.reset();
    }
    const int effort = confirms ? kVariantEffort : 0;
    RunResult one = runner_.run(variant, kStudyOfCheck.with_effort(effort, effort), {});
    effort_ += {.runs = one.replications, .events = one.events};
    later_events_ += one.later_run.events;
    return one;
  };
  try {
    if (std::optional<Observation> known = observe_by_arithmetic(settings)) {
      return std::move(*known);
    }
    const RunPurpose purpose =
        confirms || delay.time > 0s ? RunPurpose::kVerdict : RunPurpose::kTrial;
    run = run_long_enough(needs_, [&] { return sized(settings, purpose); }, simulate).result;
  } catch (const ScenarioError&) {
    return {};  // another key limits this one
  } catch (const ScriptError& error) {
    notices_.add(notice_of_script(name_of_trial(settings), error));
    return {};
  }
  effort_.variants += confirms ? 0 : 1;
  if (!run.complete && std::cmp_less(run.events, most)) {
    throw SearchStopped(run);
  }
  if (!run.complete || run.expectations.size() != result_.expectations.size()) {
    return {};
  }
  std::vector<double> excess = excess_in(run);
  return {std::move(excess), summary_of(std::move(run))};
}

bool VariantRuns::shows_misses(const Observation& seen) const {
  return !seen.excess.empty() && std::ranges::all_of(goals_, [&seen](std::size_t goal) {
    return seen.excess.at(goal) > 1;
  });
}

Observation VariantRuns::screen_base() {
  is_sized_ = true;
  if (!overloads_.empty()) {
    return {excess_in(result_), summary_};
  }
  if (sized({}, RunPurpose::kTrial).size.is_short) {
    Observation seen = screen({});
    const std::vector<double> written = excess_in(result_);
    const auto is_missed = [](double excess) { return excess > 1; };
    if (shows_misses(seen) && std::ranges::equal(seen.excess, written, {}, is_missed, is_missed)) {
      return seen;
    }
  }
  is_sized_ = false;
  while (true) {
    Observation seen = std::cmp_equal(replications_, result_.replications)
                           ? Observation{excess_in(result_), summary_}
                           : screen({});
    if (shows_misses(seen) || std::cmp_equal(replications_, result_.replications)) {
      return seen;
    }
    replications_ = std::min(3 * replications_, result_.replications);
  }
}

Observation VariantRuns::screen(const std::vector<std::string>& settings) {
  return observe(settings, false);
}

/// Empty if the fault misses the cut-over, since it then does only a harm of its own. The written
/// fault may itself have postponed the cut-over, so a second try aims at its undisturbed time.
Observation VariantRuns::observe_at_cut_over(const std::vector<std::string>& settings,
                                             Delay delay) {
  Observation seen = observe(settings, false, delay);
  if (seen.run && !has_long_cut_over(*seen.run)) {
    const Duration late = lateness_of_cut_over(result_, *seen.run);
    if (late > 1s && late != delay.time) {
      seen = observe(settings, false, {late, true});
    }
  }
  return seen.run && has_long_cut_over(*seen.run) ? std::move(seen) : Observation{};
}

Observation VariantRuns::confirm(const std::vector<std::string>& settings) {
  Observation seen = observe(settings, true);
  for (std::size_t index = 0; index < seen.excess.size(); ++index) {
    if (is_goal(index) && seen.run->expectations[index].verdict != Verdict::kMet) {
      seen.excess[index] += 2;
    }
  }
  for (const Delay delay : seen.run ? other_moments(settings, *seen.run) : std::vector<Delay>()) {
    const Observation later = delay.spares_planned_changes ? observe_at_cut_over(settings, delay)
                                                           : observe(settings, false, delay);
    for (std::size_t index = 0; index < later.excess.size(); ++index) {
      if (is_goal(index) && later.excess[index] > 1) {
        seen.excess[index] = std::max(seen.excess[index], later.excess[index]);
      }
    }
  }
  return seen;
}

}  // namespace napkin::planning
