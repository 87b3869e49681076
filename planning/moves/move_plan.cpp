#include "planning/moves/move_plan.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "planning/cost/bill.h"
#include "planning/cost/fleet_cost.h"
#include "planning/faults/trial_window.h"
#include "planning/load_parameter.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

class MovePlanning {
 public:
  MovePlanning(Trials& trials, const std::vector<std::string>& settings, MoveReport& report)
      : trials_(trials),
        settings_(settings),
        report_(report),
        written_(trials.written(settings)),
        load_(written_.plan, report.move),
        runs_(trials, report.move, settings) {
    report_.unjudged = std::erase_if(written_.plan.expectations, describes_phase);
  }

  void run(const PriceBook& prices) {
    report_.follows_curve = load_.lowest() < kClearlyLower;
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
    add_cost(prices, written);
    if (report_.bytes > 0) {
      find_fastest(written);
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

  /// A stretch of the copy, the cut-over, and a stretch after it.
  void run_whole() {
    constexpr std::size_t kWaitsMax = 6;
    constexpr Duration kStepsMost = 30s;  // see ScenarioPlan::skips_copies_from
    constexpr Duration kForCutOver = 4s;
    CompiledScenario scenario = runs_.load({});
    report_.left_out = written_.plan.keys.timeline.size() - scenario.plan.keys.timeline.size();
    const Time end = scenario.plan.keys.run.duration;
    scenario.plan.skips_copies_from = end + 1ms;
    MoveStretches& all = report_.stretches;
    bool has_switched = false;
    runs_.follow(scenario, end, [&](const RunResult& seen) -> std::optional<Duration> {
      const DataMove* const move = runs_.move_in(seen);
      if (seen.duration <= end) {
        all = {.before = runs_.quiet(), .copy = seen};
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
      return has_switched ? runs_.stretch()
                          : kForCutOver + (all.cut_over.empty() ? std::min(move->steps, kStepsMost)
                                                                : kForCutOver);
    });
  }

  /// A copy that the peak holds back is faster at night, so it is measured at lower loads too.
  [[nodiscard]] MoveDuration duration_of(const DataMove& move,
                                         const std::vector<std::string>& settings) const {
    constexpr double kLoadLeast = 0.05;
    StreamsByLoad seen{{1, move.streams}};
    Diagnostics none;
    const std::optional<LoadParameter> users =
        move.is_held_back() && report_.follows_curve
            ? LoadParameter::find(written_.plan, "load", none)
            : std::nullopt;
    const double lowest = std::max(load_.lowest(), kLoadLeast);
    for (const double load : {lowest, (1 + lowest) / 2}) {
      const RunResult run =
          users ? runs_.copy(runs_.load(joined(settings, users->settings(load * users->value()))))
                : RunResult{};
      const DataMove* const other = runs_.move_in(run);
      if (other != nullptr && other->has_forecast() &&
          other->streams.size() == move.streams.size()) {
        seen[load] = other->streams;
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
          report_.calendar.meets_copy(written_.plan.expectations[index].measure) &&
          one.verdict != Verdict::kMet && trial.verdict != Verdict::kMissed) {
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
    trial.write_load = move->write_load();
    trial.busiest = busiest_during(run, report_.move.component, *move);
    trial.duration = !settings.empty() && trial.verdict == Verdict::kMet
                         ? duration_of(*move, settings)
                         : MoveDuration{};
    return trial;
  }

  void set_calendar(const MoveDuration& took) {
    const double start = to_seconds(report_.move.at);
    const double switched = start + report_.seconds_with({.duration = took});
    report_.calendar = {start,
                        switched,
                        switched + to_seconds(report_.move.plan.keep),
                        to_seconds(written_.plan.keys.run.duration)};
  }

  void judge_objectives() {
    for (std::size_t index = 0; index < written_.plan.expectations.size(); ++index) {
      report_.objectives.push_back(judge_over_move(
          written_.plan.expectations[index], index, report_.stretches, report_.calendar));
    }
    trials_.keep(report_.stretches.copy.notices.only(&Notice::is_of_model));
  }

  /// Moves the bound of the search that this rate improves.
  bool try_rate(double rate, std::uint64_t other_seed = 0) {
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

  /// Ends at a missed objective, at the rate that the servers reach, or when the copy is shorter
  /// than a stretch. Another seed confirms the answer.
  void find_fastest(const CopyTrial& written) {
    constexpr double kLargeStep = 4;
    constexpr double kResolution = 1.25;
    constexpr int kStepsMax = 8;
    constexpr double kSlowest = 1.0 / 50;
    std::optional<CopyTrial>& good = report_.fastest;
    std::optional<CopyTrial>& bad = report_.too_fast;
    (written.verdict == Verdict::kMet ? good : bad) = written;
    const double top = report_.bytes / to_seconds(runs_.stretch());
    const auto reached = [](const CopyTrial& one) {
      return one.is_held_back ? one.rate : one.wanted;
    };
    for (int step = 0; step < kStepsMax; ++step) {
      if (good && bad && reached(*bad) > kResolution * reached(*good) && !good->is_held_back) {
        try_rate(std::sqrt(reached(*good) * reached(*bad)));
      } else if (good && !bad && !good->is_held_back && kResolution * good->wanted < top) {
        try_rate(std::min(kLargeStep * good->wanted, top));
      } else if (!good && bad && reached(*bad) > kSlowest * reached(written)) {
        try_rate(reached(*bad) / kLargeStep);
      }
    }
    const double known = written.verdict == Verdict::kMet ? reached(written) : 0;
    double rate = good && good->wanted != written.wanted ? good->wanted : 0;
    for (int step = 0; step < kStepsMax / 2 && rate > known && !try_rate(rate, 1); ++step) {
      rate = reached(bad.value_or(written)) / kResolution;
      good = known > 0 ? std::optional(written) : std::nullopt;
    }
    report_.has_searched = true;
  }

  void add_cost(const PriceBook& prices, const CopyTrial& written) {
    const TimelineMove& move = report_.move;
    const Bill before = monthly_bill(written_, prices);
    try {
      const CompiledScenario later =
          move.size_path.empty()
              ? trials_.written(settings_)
              : trials_.written(joined(
                    settings_,
                    {"timeline=[]", fmt::format("{}={}", move.size_path, move.plan.size_after)}));
      const Bill after = monthly_bill(later, prices);
      if (find_in(after.without_price, move.component) == nullptr) {
        const double kept =
            cost_of_kept_types(fleet_cost(written_.plan, prices), fleet_cost(later.plan, prices));
        report_.monthly_dollars =
            move.plan.servers == 0 ? 0 : after.fixed_dollars() + kept - before.fixed_dollars();
      }
    } catch (const ScenarioError&) {
      report_.monthly_dollars.reset();  // another key has fixed the size
    }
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
  std::vector<std::string> settings_;
  MoveReport& report_;
  CompiledScenario written_;
  LoadDuringMove load_;
  MoveRuns runs_;
};

}  // namespace

double MoveReport::seconds_with(const CopyTrial& trial) const {
  return lead + trial.duration.copy + trial.duration.catch_up +
         to_seconds(move.plan.steps + write_pause.value_or(0s));
}

Verdict MoveReport::verdict() const {
  const auto has = [this](Verdict wanted) {
    return find_in(objectives, wanted, &ExpectationResult::verdict) != nullptr;
  };
  if (written &&
      (has(Verdict::kMissed) || written->overload || !std::isfinite(seconds_with(*written)) ||
       (stretches.after && !stretches.after->overloads.empty()))) {
    return Verdict::kMissed;
  }
  return written && stretches.after && !has(Verdict::kInconclusive) ? Verdict::kMet
                                                                    : Verdict::kInconclusive;
}

MoveReport plan_move(Trials& trials, const std::string& target, const PriceBook& prices) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = trials.whole_plan();
  const std::vector<std::string> settings = load_settings(plan, target, diagnostics);
  const std::vector<TimelineMove> moves = moves_of(plan);
  if (moves.empty()) {
    diagnostics.error(plan.keys.timeline.empty()
                          ? Mark{std::make_shared<Source>(Source{"--move", {}, Origin::kSetting})}
                          : plan.keys.timeline.front().mark(),
                      "the timeline moves no data, or its store has no rows to move",
                      "give a store its rows, and reshard it or add servers; a ring needs "
                      "topology: control_group; see napkin help reshard");
  }
  diagnostics.throw_if_any();
  MoveReport report{.move = moves.front(), .currency = prices.currency()};
  trials.until_stopped([&] { MovePlanning(trials, settings, report).run(prices); });
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
