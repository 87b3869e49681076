#include "planning/trials.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>

#include "planning/changing_load.h"
#include "planning/judgement.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/measure/pooled_evidence.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/run/intentions.h"
#include "sim/spec/evidence_keys.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

/// Makes the run of a variant up to ten times as long. A run with faults or changes gets
/// replications instead, because more time would thin them out.
void lengthen(ScenarioPlan& plan, const RunSize& size) {
  constexpr double kEventsWanted = 2e6;
  constexpr double kTimesMax = 10;
  RunKeys& run = plan.keys.run;
  const double events = size.events_per_second * to_seconds(run.duration) * run.replications;
  const auto times =
      static_cast<std::uint32_t>(std::clamp(kEventsWanted / std::max(events, 1.0), 1.0, kTimesMax));
  if (!size.is_steady || !plan.controls.empty()) {
    run.replications *= times;
    return;
  }
  for (Expectation& objective : plan.expectations) {
    Measure& measure = objective.measure;
    // The limit of a count or of a maximum is about a run of the written length.
    if (!measure.quantile && measure.info.pooling != Pooling::kRatio) {
      measure.window.end = measure.window.end.value_or(run.duration);
    }
  }
  run.duration *= times;
}

std::map<std::string, double> sizes_in(const ScenarioPlan& plan) {
  std::map<std::string, double> sizes;
  const SystemModel model(plan);
  for (const ComponentModel& component : model.components()) {
    sizes[component.name()] = static_cast<double>(component.instances);
    for (const Profile::Servers& servers : component.profile().servers) {
      sizes[component.name() + " cores"] += static_cast<double>(servers.each) * servers.speed;
    }
    for (const auto& limit : component.limits) {
      sizes[component.name() + "." + limit.value->name] += limit.value->size;
    }
  }
  return sizes;
}

bool is_large_run(const ScenarioPlan& plan) {
  constexpr double kCallsLeast = 40'000;
  const Duration length = plan.keys.run.duration;
  return requests_of(traffic_between(plan, Time{0}, length)) * to_seconds(length) > kCallsLeast;
}

/// No further replication makes such a load a sustained one.
bool is_overloaded(const RunResult& run) {
  return !run.overloads.empty();
}

RunResult completed(RunResult result) {
  if (!result.complete) {
    throw SearchStopped(result);
  }
  return result;
}

/// True if `times` as many requests as allowed have failed or were slow.
bool is_far_off(const Expectation& objective, const RunResult& result, double times) {
  const Measure& measure = objective.measure;
  const auto* const operation =
      find_in(result.operations, measure.target.text(), &OperationResult::name);
  if (operation == nullptr || symbol_of(objective.comparison).front() != '<') {
    return false;
  }
  if (measure.quantile) {
    const double lower = 1 - times * (1 - *measure.quantile);
    return lower > 0 && operation->tally.finished() > 0 &&
           latency_at(lower, operation->evidence()) > objective.limit.value;
  }
  return measure.function == "error_rate" &&
         operation->tally.error_ratio() > times * objective.limit.value;
}

/// As in the calendar, a warm-up and a stretch are several times as long as the slowest requests.
Settling settling_for_requests(const RunResult& result) {
  std::int64_t slowest = 0;
  for (const OperationResult& operation : result.operations) {
    slowest = std::max({slowest, operation.latency.value_at_quantile(0.999), operation.open.max()});
  }
  return {std::max<Duration>(3 * Duration{slowest}, 500ms), 4 * Duration{slowest}};
}

Settling settling_of(const RunResult& look) {
  Settling times = settling_for_requests(look);
  times.has_later_phase =
      !std::ranges::all_of(look.slow_processes, &SlowProcess::is_likely_harmless);
  times.is_proven = !look.skipping.spans.empty() && !times.has_later_phase;
  if (look.skipping.spans.empty()) {
    times.stretch = std::max<Duration>(times.stretch, 2s);
  } else {
    const SkippedSpan& first = look.skipping.spans.front();
    times.stretch = Law::to_duration(1e9 * to_seconds(first.until - first.since) /
                                     std::max(first.weight - 1, 1.0));
  }
  return times;
}

/// True if a stretch was too short for its own requests, or has shown a later phase.
bool outgrows(const RunResult& stretch) {
  return settling_for_requests(stretch).stretch > stretch.measured() ||
         !std::ranges::all_of(stretch.slow_processes, &SlowProcess::is_likely_harmless);
}

/// A run above 90% busy cannot jump to a distant phase, but a run at a lower load can.
void withhold_unreached(RunResult& result) {
  const Notice* const doubt = result.notices.find(NoticeCode::kLeak) != nullptr
                                  ? result.notices.find(NoticeCode::kLeak)
                                  : result.notices.find(NoticeCode::kLaterPhase);
  if (doubt == nullptr || !result.bottleneck || !is_full(result.bottleneck->level)) {
    return;
  }
  for (ExpectationResult& objective : result.expectations) {
    if (objective.verdict == Verdict::kMet) {
      objective.verdict = Verdict::kInconclusive;
      objective.invalid = NoticeCode::kLaterOverload;
      objective.reason = doubt->text;
    }
  }
}

}  // namespace

RunSize size_of(const RunResult& result) {
  const double seconds = to_seconds(result.duration) * result.replications;
  return {result.steady, seconds > 0 ? static_cast<double>(result.events) / seconds : 0};
}

Trials::Trials(Options options)
    : Variants(std::move(options.scenario), options.runner.load, options.may_reduce),
      runner_(std::move(options.runner)),
      study_(options.study),
      full_limiters_(full_limiters(whole_plan())) {
  study_.exact_events = kVariantEffort;
}

Study Trials::study_of_confirmation() const {
  return study_.with_effort(
      study_.effort, study_.effort > 0 ? std::max(study_.effort, kStudyOfPlan.later_effort) : 0);
}

std::optional<FirstLook> Trials::first_look(const std::vector<std::string>& settings) {
  constexpr double kEventsOfLook = 2.6e6;
  const std::optional<Reduction> reduction = reduction_for(settings, Likeness::kRough);
  if (!reduction) {
    return std::nullopt;
  }
  const bool is_still = is_steady(whole_plan(settings));
  CompiledScenario scenario = reduced(reduction, [&] { return load(settings); });
  RunKeys& keys = scenario.plan.keys.run;
  keys.skip_quiet = keys.skip_quiet.value_or(true);
  keys.replications = 1;
  if (is_still) {  // a jump needs room
    const double times = kEventsOfLook / events_of_run(scenario.plan);
    keys.duration =
        std::max(keys.duration,
                 std::min<Duration>(
                     Law::to_duration(times * static_cast<double>(keys.duration.count())), 1min));
  }
  RunResult result = completed(run(scenario, study_with(0), {.ends_with_run = true}));
  if (is_still) {
    note_settling(settling_of(result));
  }
  return FirstLook{*reduction, std::move(result)};
}

void Trials::announce(Guess guess) {
  if (note_answer(std::move(guess))) {
    runner_.announce(guesses_.back());
  }
}

bool Trials::note_answer(Guess guess) {
  guess.events = effort_.events;
  const auto says_the_same = [&guess](const Guess& last) {
    return std::tie(last.settings, last.finding, last.has_run, last.is_confirmed) ==
           std::tie(guess.settings, guess.finding, guess.has_run, guess.is_confirmed);
  };
  const bool is_news = guesses_.empty() || !says_the_same(guesses_.back());
  if (is_news) {
    guesses_.push_back(std::move(guess));
  }
  return is_news;
}

std::optional<Guess> Trials::best_so_far() const {
  return stop_reason_.empty() || guesses_.empty() ? std::nullopt : std::optional(guesses_.back());
}

void Trials::expect(const std::string& work, double events) const {
  constexpr double kLong = 5e6;
  if (events > kLong) {
    runner_.expect({work, events, earlier_events_ + effort_.events});
  }
}

std::optional<RunResult> Trials::confirm(const std::vector<std::string>& settings,
                                         const RunSize& size,
                                         const std::string& subject) {
  CompiledScenario scenario = load_whole(settings);
  ScenarioPlan& plan = scenario.plan;
  const Duration written = plan.keys.run.duration;
  plan.claims.clear();
  ++plan.keys.run.seed;
  const bool has_later_phase = settling() && settling()->has_later_phase;
  const bool is_stretch =
      settling() && is_steady(plan) && (settling()->is_proven || !forecast_overloads(plan).empty());
  if (is_stretch) {
    shorten_to_stretch(plan, *settling());
  } else if (!reduces(settings) && slice().empty()) {
    lengthen(plan, size);
  } else if (!fit_whole_run(plan, has_later_phase)) {
    return std::nullopt;
  }
  const double events = events_of_run(plan) * plan.keys.run.replications;
  const Steering steering =
      saves_events_ ? steering_for(plan) : Steering{.is_decided = is_overloaded};
  // Running on begins anew, so it would hardly get beyond a costly stretch.
  const bool may_run_on = !is_stretch || 4 * events < kCheckEffort;
  expect("Confirming " + subject, events);
  RunResult result = completed(
      run(scenario, may_run_on ? study_of_confirmation() : study_with(study_.effort), steering));
  if (is_stretch && result.duration < written && outgrows(result) &&
      judge_trial(result).verdict != Verdict::kMissed && settling()->is_proven) {
    note_settling(settling_of(result));  // it has not jumped, so the next run is a long one
    return confirm(settings, size, subject);
  }
  if (has_later_phase) {
    withhold_unreached(result);
  }
  keep(judge_trial(result).verdict == Verdict::kMissed ? result.notices.only(&Notice::hides_limit)
                                                       : result.notices);
  return result;
}

std::optional<RunResult> Trials::early_miss(CompiledScenario scenario) {
  constexpr int kParts = 5;
  ScenarioPlan& plan = scenario.plan;
  RunKeys& keys = plan.keys.run;
  const bool has_window = std::ranges::any_of(
      plan.expectations, [](const Expectation& one) { return !one.measure.window.is_whole(); });
  const bool changes = std::ranges::any_of(SystemModel(plan).loads(), [](const LoadShape* load) {
    return !load->curve.empty() || !load->spikes.empty();
  });
  if (!is_large_run(plan) || has_window || changes || !plan.keys.timeline.empty() ||
      keys.warm_up.automatic || plan.until) {
    return std::nullopt;
  }
  keys.duration = keys.warm_up.length + (keys.duration - keys.warm_up.length) / kParts;
  plan.claims.clear();
  const std::vector<Expectation> objectives = plan.expectations;
  const double times = kParts * keys.replications;
  RunResult result = run_once(std::move(scenario), std::numeric_limits<std::int64_t>::max());
  const bool is_lost = std::ranges::any_of(
      objectives, [&](const Expectation& one) { return is_far_off(one, result, times); });
  return is_lost && judge_trial(result).verdict == Verdict::kMissed
             ? std::optional(std::move(result))
             : std::nullopt;
}

Steering Trials::steering_for(const ScenarioPlan& plan) const {
  // The run at the peak of a costly day decides more than a second day would.
  const auto is_decided = [this, &plan](const RunResult& first) {
    return is_overloaded(first) ||
           (saves_events_ && has_daily_load(plan) && first.events > further_events());
  };
  const bool may_run_once = (saves_events_ || plan.keys.timeline.empty()) &&
                            plan.keys.run.replications == kReplicationsFirst && is_large_run(plan);
  return {.is_decided = is_decided, .may_run_once = may_run_once};
}

RunResult Trials::run(CompiledScenario& scenario) {
  return completed(run(scenario, study_with(study_.effort), steering_for(scenario.plan)));
}

RunResult Trials::follow(const CompiledScenario& scenario,
                         const Pacing& pacing,
                         const std::function<bool()>& is_decided,
                         bool confirms) {
  return completed(run(
      scenario,
      confirms ? study_of_confirmation() : study_with(study_.effort),
      {.is_decided = [&](const RunResult& first) { return is_overloaded(first) || is_decided(); },
       .may_run_once = true,
       .pacing = &pacing,
       .trusts_harmless_phases = true}));
}

RunResult Trials::run_on(CompiledScenario& scenario, const Pacing* pacing) {
  scenario.plan.keys.run.replications = 1;
  return completed(run(
      scenario, study_.with_effort(0, study_of_confirmation().later_effort), {.pacing = pacing}));
}

RunResult Trials::as_trial(const ScenarioPlan& plan, RunResult stretch) const {
  mark_intended_rejections(full_limiters_, plan, stretch);
  set_aside_intended_rejections(plan, stretch);
  return stretch;
}

RunResult Trials::measure(const CompiledScenario& scenario) {
  return completed(run(scenario, study_with(0), {.ends_with_run = true}));
}

void Trials::keep(const Notices& notices) {
  const Notices earlier = std::exchange(notices_, notices.only(&Notice::is_remark));
  notices_.merge(earlier);
}

Shortfall Trials::failed_in_script(const std::string& trial, const ScriptError& error) {
  notices_.add(notice_of_script(trial, error));
  return {.script_error = error.first_line()};
}

RunResult Trials::run_once(CompiledScenario& scenario,
                           std::int64_t events_max,
                           const Pacing* pacing) {
  RunKeys& keys = scenario.plan.keys.run;
  keys.replications = 1;
  keys.budget.events = std::min(keys.budget.events.value_or(events_max), events_max);
  RunResult result = run(scenario, study_with(0), {.pacing = pacing, .ends_with_run = true});
  if (!result.complete && std::cmp_less(result.events, events_max)) {
    throw SearchStopped(result);
  }
  return result;
}

RunResult Trials::run(const CompiledScenario& scenario,
                      const Study& study,
                      const Steering& steering) {
  if (!go_on()) {
    throw SearchStopped({.complete = false, .incomplete_reason = "interrupted"});
  }
  Steering own = steering;
  own.limiters = &full_limiters_;
  RunResult result;
  try {
    result = runner_.run(scenario, study, own);
  } catch (const ScriptError& error) {
    throw ScriptError(fmt::format(
        "{}  in the trial {}\n", error.what(), printable(name_of_trial(scenario.settings))));
  }
  set_aside_intended_rejections(scenario.plan, result);
  notices_.merge(result.notices.only([](const Notice& one) {  // these hold for each variant
    return (one.code == NoticeCode::kAdvice && one.position.file == "--kill") ||
           one.code == NoticeCode::kAssumedClient || one.code == NoticeCode::kIgnoredSetting ||
           one.code == NoticeCode::kFixedValue || one.code == NoticeCode::kUnsettledCache ||
           one.code == NoticeCode::kConstantKey || one.code == NoticeCode::kMissingRecipients ||
           one.code == NoticeCode::kMissingChannels || one.code == NoticeCode::kEventNotReached;
  }));
  if (effort_.variants == 0) {
    notices_.merge(result.notices.only(NoticeCode::kRefusedEvent));
  }
  const double load = requests_of_users(scenario.plan);
  highest_load_ = std::max(highest_load_, load);
  const auto is_larger = [this](const auto& size) {
    return size.second > failed_sizes_[size.first];
  };
  if (failed_load_ && load > *failed_load_ * (1 - 1e-6) &&
      std::ranges::none_of(sizes_in(scenario.plan), is_larger) &&
      verdict_of(result, Standard::kLoadTest) != Verdict::kMissed) {
    result.really_failed_at = failed_load_;
  }
  ++effort_.variants;
  effort_.runs += result.replications;
  effort_.seconds += result.replications * to_seconds(result.duration);
  effort_.skipped_seconds += result.replications * to_seconds(result.skipping.skipped);
  effort_.events += result.events + result.later_run.events + result.skipping.pilot_events;
  return result;
}

void Trials::refuse_from(double requests_per_second) {
  failed_load_ = requests_per_second;
  failed_sizes_ = sizes_in(whole_plan());
}

void Trials::until_stopped(const std::function<void()>& search) {
  try {
    search();
  } catch (const SearchStopped& stopped) {
    stop_reason_ = stopped.what();
  }
}

}  // namespace napkin::planning
