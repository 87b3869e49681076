#include "planning/moves/move_plan.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "planning/cost/bill.h"
#include "planning/faults/trial_window.h"
#include "planning/judgement.h"
#include "planning/moves/move_cost.h"
#include "planning/moves/rate_search.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/load_parameter.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

namespace {

class MovePlanning {
 public:
  MovePlanning(Trials& trials,
               const std::vector<std::string>& settings,
               std::function<bool(const Expectation&)> judges,
               MoveRuns::Preparations& preparations,
               MoveReport& report)
      : trials_(trials),
        judges_(std::move(judges)),
        settings_(settings),
        report_(report),
        written_(trials.written(settings)),
        load_(written_.plan, report.move),
        runs_(trials, report.move, settings, preparations) {
    std::erase_if(written_.plan.expectations, describes_phase);
  }

  [[nodiscard]] std::set<std::size_t> entries() const {
    std::set<std::size_t> all;
    for (std::size_t index = 0; index < written_.plan.keys.timeline.size(); ++index) {
      if (runs_.has_entry(index)) {
        all.insert(index);
      }
    }
    return all;
  }

  void run(const PriceBook& prices) {
    report_.follows_curve = load_.lowest() < kClearlyLower;
    report_.has_spikes = !SystemModel(written_.plan).without_spikes().empty();
    if (!report_.move.copies()) {
      run_operation();
      return;
    }
    const std::optional<DataMove>& first = runs_.first();
    if (!first) {
      return;
    }
    run_whole();
    const DataMove* const seen = runs_.move_in(report_.stretches.copy);
    if (seen == nullptr || !seen->has_forecast()) {
      return;
    }
    report_.bytes = seen->bytes();
    for (const CopyStream& stream : seen->streams) {
      report_.lead = std::max(report_.lead, to_seconds(stream.began - runs_.start()));
    }
    const MoveDuration took = duration_of(*seen, {});
    set_calendar(took);
    CopyTrial written = trial_of(report_.stretches.copy, {});
    written.duration = took;
    report_.written = written;
    judge_objectives();
    add_transfer_cost(prices, written);
    if (fails_afterwards(
            report_.stretches, written_.plan.expectations, seen->switched_at.value_or(kTimeMax))) {
      written.overload.reset();
      report_.written = written;
    } else if (report_.bytes > 0 && !blame_cut_over(written)) {
      find_fastest_copy(
          written, runs_, load_, std::bind_front(&MovePlanning::try_rate, this), report_);
    }
    report_.events_for_rates = trials_.effort().events;
    if (written.duration.copy > 2 * to_seconds(runs_.flowing() - runs_.start() + kLossAfter)) {
      report_.lost_source = lose_during_move(runs_, first->source, runs_.flowing() + kLossAfter);
      report_.lost_target = lose_during_move(runs_, first->target, runs_.flowing() + kLossAfter);
    }
  }

 private:
  static constexpr double kClearlyLower = 0.9;
  static constexpr Duration kLossAfter = 3s;

  /// The system that the last change leaves must last, so its final stretch runs on.
  void follow_to_end(CompiledScenario& scenario, Time until, const MoveRuns::Watch& watch) {
    if (!report_.is_last) {
      runs_.follow(scenario, until, watch);
      return;
    }
    RunResult last = runs_.confirm(scenario, until, watch);
    if (report_.stretches.after) {
      trials_.keep(last.notices.only(NoticeCode::kLaterPhase));
      report_.stretches.after = std::move(last);
    }
  }

  /// One run finds its end. The next one has all of it in one stretch.
  void run_operation() {
    constexpr std::uint64_t kEventsMost = 7'000'000;
    constexpr Duration kLookEvery = 200ms;
    constexpr Duration kForReplies = 5s;
    constexpr double kClearlyWithin = 0.8;
    Duration took{0};
    CompiledScenario pilot = runs_.load({});
    runs_.follow(
        pilot, runs_.start() + kLookEvery, [&](const RunResult& seen) -> std::optional<Duration> {
          took = seen.duration - runs_.start();
          report_.outcome = MoveRuns::outcome_since(seen, runs_.start());
          const EventState state = report_.outcome.state;
          return state == EventState::kDone || state == EventState::kRefused ||
                         seen.events > kEventsMost || took > 24h
                     ? std::nullopt
                     : std::optional(std::max(kLookEvery, took / 25));
        });
    if (report_.outcome.is_missed()) {
      return;
    }
    const bool has_ended = report_.outcome.state == EventState::kDone;
    const Time end = runs_.start() + std::max(took + kForReplies, runs_.stretch());
    CompiledScenario scenario = runs_.load({});
    follow_to_end(scenario, end, [&](const RunResult& seen) -> std::optional<Duration> {
      if (seen.duration > end) {
        report_.stretches.after = seen;
        return std::nullopt;
      }
      report_.stretches = {.before = runs_.quiet(), .copy = seen};
      return has_ended ? std::optional(runs_.stretch()) : std::nullopt;
    });
    const double least = static_cast<double>(report_.move.restarts) * report_.move.restart_seconds;
    CopyTrial whole{.duration = {has_ended ? to_seconds(took) : std::max(to_seconds(took), least)}};
    if (const std::vector<Overload>& overloads = report_.stretches.copy.overloads;
        !overloads.empty()) {
      whole.overload = overloads.front();
    }
    set_calendar(whole.duration);
    report_.written = whole;
    report_.events_for_rates = trials_.effort().events;
    judge_objectives();
    // The harm of a single event widens the intervals, but it is no noise.
    for (ExpectationResult& one : report_.objectives) {
      if (has_ended && one.verdict == Verdict::kInconclusive && !one.invalid &&
          (one.value || one.failed)) {
        one.verdict = !holds(one)                                       ? Verdict::kMissed
                      : used_of_limit(one).value_or(1) < kClearlyWithin ? Verdict::kMet
                                                                        : one.verdict;
      }
    }
  }

  /// A stretch of the copy, the cut-over, and a stretch after it.
  void run_whole() {
    constexpr std::size_t kWaitsMax = 6;
    constexpr Duration kStepsMost = 30s;  // see ScenarioPlan::skips_copies_from
    constexpr Duration kForCutOver = 4s;
    CompiledScenario scenario = runs_.load({});
    const Time end = scenario.plan.keys.run.duration;
    scenario.plan.skips_copies_from = end + 1ms;
    MoveStretches& all = report_.stretches;
    bool has_switched = false;
    follow_to_end(scenario, end, [&](const RunResult& seen) -> std::optional<Duration> {
      const DataMove* const move = runs_.move_in(seen);
      if (seen.duration <= end) {
        all = {.before = runs_.quiet(), .copy = seen, .early = runs_.early()};
      } else if (has_switched) {
        all.after = seen;
        return std::nullopt;
      } else {
        all.cut_over.push_back(seen);
      }
      if (move == nullptr || all.cut_over.size() == kWaitsMax) {
        return std::nullopt;
      }
      has_switched = move->switched_at.has_value();
      if (move->switched_at && move->stopped_at) {
        report_.write_pause = *move->switched_at - *move->stopped_at;
      }
      return has_switched
                 ? runs_.stretch()
                 : kForCutOver + (all.cut_over.empty() ? std::min(move->steps, kStepsMost) +
                                                             report_.move.plan.discovery
                                                       : kForCutOver);
    });
  }

  /// The stretch of a short move also has its cut-over. If the copy alone keeps the objectives, no
  /// rate would help.
  bool blame_cut_over(const CopyTrial& written) {
    MoveStretches& seen = report_.stretches;
    const std::optional<Time> copied = runs_.move_in(seen.copy)->caught_up_at;
    if (written.verdict == Verdict::kMet || !copied) {
      report_.is_cut_over_to_blame =
          written.verdict == Verdict::kMet && misses_only_at_cut_over(seen, report_.objectives);
      return report_.is_cut_over_to_blame;
    }
    CompiledScenario scenario = runs_.load({});
    scenario.plan.keys.run.duration = *copied;
    RunResult alone = runs_.copy(std::move(scenario));
    const auto* const same =
        written.unmet ? find_in(alone.expectations, written.unmet->text, &ExpectationResult::text)
                      : nullptr;
    // The last requests of the copy have no outcome yet, so the value must be clearly better.
    report_.is_cut_over_to_blame =
        same != nullptr && alone.overloads.empty() && holds(*same) &&
        2 * used_of_limit(*same).value_or(0) < used_of_limit(*written.unmet).value_or(HUGE_VAL);
    if (report_.is_cut_over_to_blame) {
      seen.cut_over = {alone, seen.copy};
      seen.copy = std::move(alone);
    }
    return report_.is_cut_over_to_blame;
  }

  /// A copy that the peak holds back is faster at night, so it is measured at lower loads too. A
  /// spike lasts only for a small part of the copy.
  [[nodiscard]] MoveDuration duration_of(const DataMove& move,
                                         std::vector<std::string> settings) const {
    constexpr double kLoadLeast = 0.05;
    StreamsByLoad seen{{1, move.streams}};
    const auto measure_at = [&](double load, const std::vector<std::string>& further) {
      const RunResult run = runs_.copy(runs_.load(joined(settings, further)));
      const DataMove* const other = runs_.move_in(run);
      if (other != nullptr && other->has_forecast() &&
          other->streams.size() == move.streams.size()) {
        seen[load] = other->streams;
      }
    };
    if (const auto calm = settings_of(SystemModel(written_.plan).without_spikes());
        !calm.empty() && !move.caught_up_at) {
      settings = joined(std::move(settings), calm);
      measure_at(1, {});
    }
    Diagnostics none;
    const std::optional<LoadParameter> users =
        move.is_held_back() && report_.follows_curve
            ? LoadParameter::find(written_.plan, "load", none)
            : std::nullopt;
    const double lowest = std::max(load_.lowest(), kLoadLeast);
    for (const double load : {lowest, (1 + lowest) / 2}) {
      if (users) {
        measure_at(load, users->settings(load * users->value()));
      }
    }
    MoveDuration took = load_.duration(seen);
    if (move.caught_up_at) {  // the stretch has seen all of it
      const double all =
          std::max(to_seconds(*move.caught_up_at - runs_.start()) - report_.lead, 0.0);
      took = {std::min(took.copy, all), std::max(all - took.copy, 0.0)};
    }
    return took;
  }

  [[nodiscard]] CopyTrial trial_of(const RunResult& run,
                                   const std::vector<std::string>& settings) const {
    CopyTrial trial{.verdict = Verdict::kMet};
    for (std::size_t index = 0; index < written_.plan.expectations.size(); ++index) {
      const ExpectationResult& one = run.expectations.at(index);
      if (!is_on_end_state(written_.plan.expectations[index]) &&
          judges_(written_.plan.expectations[index]) &&
          report_.calendar.meets_copy(written_.plan.expectations[index].measure) &&
          speaks_against_rate(one) && trial.verdict != Verdict::kMissed) {
        trial.verdict = one.verdict;
        trial.unmet = one;
      }
    }
    if (!run.overloads.empty()) {
      trial.overload = run.overloads.front();
      trial.verdict = Verdict::kMissed;
    }
    const DataMove* const move = runs_.move_in(run);
    if (move == nullptr || !move->has_forecast()) {
      trial.verdict = Verdict::kMissed;
      return trial;
    }
    trial.wanted = move->wanted_rate;
    trial.rate = move->rate();
    trial.is_held_back = move->is_held_back();
    trial.is_at_top_rate = move->is_at_top_rate();
    trial.write_load = move->write_load();
    trial.busiest = busiest_during(run, report_.move.component, *move);
    trial.duration = !settings.empty() && trial.verdict == Verdict::kMet
                         ? duration_of(*move, settings)
                         : MoveDuration{};
    return trial;
  }

  void set_calendar(const MoveDuration& took) {
    const double start = report_.calendar.start;
    const double switched = start + report_.seconds_with({.duration = took});
    report_.calendar = {start,
                        switched,
                        switched + to_seconds(report_.move.plan.keep),
                        to_seconds(written_.plan.keys.run.duration)};
  }

  void judge_objectives() {
    for (std::size_t index = 0; index < written_.plan.expectations.size(); ++index) {
      if (judges_(written_.plan.expectations[index])) {
        report_.objectives.push_back(judge_over_move(
            written_.plan.expectations[index], index, report_.stretches, report_.calendar));
      }
    }
    trials_.keep(report_.stretches.copy.notices.only(&Notice::is_of_model));
  }

  /// Moves the bound of the search that this rate improves.
  bool try_rate(double rate, std::uint64_t other_seed) {
    const double streams = report_.move.plan.streams;
    rate = streams * round_to_digits(rate / streams, 2);
    const std::string setting = report_.move.setting_for(rate);
    CompiledScenario scenario = runs_.load({setting});
    scenario.plan.keys.run.seed += other_seed;
    CopyTrial trial = trial_of(runs_.copy(std::move(scenario)), {setting});
    trial.wanted = rate;
    trials_.tell(setting, trial.verdict);
    (trial.verdict == Verdict::kMet ? report_.fastest : report_.too_fast) = trial;
    return trial.verdict == Verdict::kMet;
  }

  void add_transfer_cost(const PriceBook& prices, const CopyTrial& written) {
    const CompiledScenario peak = runs_.load({});
    const auto transfer = [&](const RunResult& run) {
      return monthly_bill(peak, prices, {.run = &run, .run_plan = &peak.plan}).transfer_dollars;
    };
    const RunResult& copy = report_.stretches.copy;
    report_.transfer_dollars =
        std::max(transfer(copy) - transfer(runs_.quiet()), 0.0) *
        std::max(written.rate > 0 ? report_.bytes / written.rate : 0, to_seconds(copy.measured())) /
        (kDaysPerMonth * kSecondsPerDay);
  }

  Trials& trials_;
  std::function<bool(const Expectation&)> judges_;
  std::vector<std::string> settings_;
  MoveReport& report_;
  CompiledScenario written_;
  LoadDuringMove load_;
  MoveRuns runs_;
};

}  // namespace

double MoveReport::seconds_with(const CopyTrial& trial) const {
  const double seconds = lead + trial.duration.copy + trial.duration.catch_up;
  return seconds + move.plan.wait_after(seconds) + to_seconds(write_pause.value_or(0s));
}

Verdict MoveReport::verdict() const {
  const auto has = [this](Verdict wanted) {
    return find_in(objectives, wanted, &ExpectationResult::verdict) != nullptr;
  };
  if (written &&
      (has(Verdict::kMissed) || written->overload || !std::isfinite(seconds_with(*written)) ||
       (stretches.after &&
        verdict_of(assess(*stretches.after), Standard::kLoadTest) == Verdict::kMissed))) {
    return Verdict::kMissed;
  }
  return written && stretches.after && !has(Verdict::kInconclusive) ? Verdict::kMet
                                                                    : Verdict::kInconclusive;
}

std::set<std::size_t> plan_step(Trials& trials,
                                const std::vector<std::string>& settings,
                                const std::vector<std::string>& sizes,
                                const std::function<bool(const Expectation&)>& judges,
                                const PriceBook& prices,
                                MoveRuns::Preparations& preparations,
                                MoveReport& report) {
  if (report.move.copies() || report.move.plan.size_before > 0) {
    report.monthly_dollars = monthly_cost_of(
        report.move, joined(joined(settings, {"timeline=[]"}), sizes), trials, prices);
  }
  MovePlanning planning(trials, settings, judges, preparations, report);
  planning.run(prices);
  return planning.entries();
}

}  // namespace napkin::planning
