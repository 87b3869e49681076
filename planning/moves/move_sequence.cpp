#include "planning/moves/move_sequence.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>

#include <fmt/format.h>

#include "planning/faults/trial_window.h"
#include "sim/base/ranges.h"
#include "sim/model/load_parameter.h"

namespace napkin::planning {

namespace {

/// An objective on the state of a store belongs to its last change before the end of the window.
/// Any other one belongs to each change from whose order on, until the next order, its window is
/// open.
bool belongs_to_step(const Expectation& objective,
                     const std::vector<TimelineMove>& moves,
                     std::size_t step,
                     const MoveCalendar& calendar) {
  const Measure& measure = objective.measure;
  const Time end = measure.window.end.value_or(kTimeMax);
  if (is_on_end_state(objective) && !covers_outage(measure)) {
    const std::string target = measure.target.text();
    const bool has_own = find_in(moves, target, &TimelineMove::component) != nullptr;
    std::size_t last = 0;
    for (std::size_t index = 0; index < moves.size(); ++index) {
      last = moves[index].at < end && (!has_own || moves[index].component == target) ? index : last;
    }
    // A later resharding ends the time for which this one keeps the old rows.
    const bool is_cut_short =
        std::any_of(moves.begin() + static_cast<std::ptrdiff_t>(step) + 1,
                    moves.end(),
                    [&](const TimelineMove& later) {
                      return later.component == moves[step].component &&
                             later.plan.kind == MoveKind::kResharding && later.at < end &&
                             calendar.switched < std::min(to_seconds(end), calendar.run_end);
                    });
    return step == last || (moves[step].component == target &&
                            calendar.is_unfinished_for(measure) && !is_cut_short);
  }
  const Time start = measure.window.start.value_or(Time{0});
  return (step == 0 || end > moves[step].at) &&
         (step + 1 == moves.size() || calendar.meets_copy(measure) || start < moves[step + 1].at);
}

/// A count, such as that of failed requests, has one limit for all changes together.
void add_up_counts(const ScenarioPlan& plan, std::vector<MoveReport>& steps) {
  for (const Expectation& objective : plan.expectations) {
    const bool adds_up = objective.measure.kind == QuantityKind::kCount &&
                         objective.measure.info.pooling == Pooling::kTotal &&
                         (objective.measure.info.source == MeasureSource::kRequests ||
                          !covers_outage(objective.measure)) &&
                         symbol_of(objective.comparison).front() == '<';
    double sum = 0;
    for (MoveReport& step : steps) {
      const auto one = std::ranges::find(step.objectives, objective.text, &ExpectationResult::text);
      if (adds_up && one != step.objectives.end() && one->value > 0) {
        sum += one->value.value_or(0);
        one->value = sum;
        one->verdict =
            sum > one->limit || (sum == one->limit && objective.comparison == Comparison::kLess)
                ? Verdict::kMissed
                : one->verdict;
      }
    }
  }
}

}  // namespace

Verdict MoveSequence::verdict() const {
  const std::vector<Verdict> all = collected(steps, &MoveReport::verdict);
  return find_in(all, Verdict::kMissed) != nullptr         ? Verdict::kMissed
         : find_in(all, Verdict::kInconclusive) != nullptr ? Verdict::kInconclusive
                                                           : Verdict::kMet;
}

MoveSequence plan_moves(Trials& trials, const std::string& target, const PriceBook& prices) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = trials.whole_plan();
  const std::vector<std::string> settings = load_settings(plan, target, diagnostics);
  const std::vector<TimelineMove> moves = moves_of(plan);
  if (moves.empty()) {
    diagnostics.error(plan.keys.timeline.empty()
                          ? Mark{std::make_shared<Source>(Source{"--move", {}, Origin::kSetting})}
                          : plan.keys.timeline.front().mark(),
                      "the timeline moves no data, or its store has no rows to move",
                      "give a store its rows, or a size in planning.data, and reshard it, add "
                      "servers or roll it; see napkin help reshard. napkin check judges the roll "
                      "of other servers");
  }
  diagnostics.throw_if_any();
  MoveSequence all{.unjudged = static_cast<std::size_t>(
                       std::ranges::count_if(plan.expectations, describes_phase))};
  std::set<std::size_t> entries;
  for (const TimelineMove& move : moves) {
    all.steps.push_back(
        {.move = move, .is_last = &move == &moves.back(), .currency = prices.currency()});
    entries.insert({move.entry, move.rolled_back_by.value_or(move.entry)});
  }
  for (std::size_t index = 0; index < plan.keys.timeline.size(); ++index) {
    all.has_faults = all.has_faults || (!plan.keys.timeline[index].kind->traits.is_planned &&
                                        !entries.contains(index));
  }
  trials.until_stopped([&] {
    std::vector<std::string> sizes;
    MoveRuns::Preparations preparations;
    std::map<std::string, double> free_from;  // by store
    for (std::size_t index = 0; index < moves.size(); ++index) {
      const TimelineMove& move = moves[index];
      MoveReport& step = all.steps[index];
      step.calendar.start = std::max(to_seconds(move.at), free_from[move.component]);
      const auto judges = [&](const Expectation& one) {
        return belongs_to_step(one, moves, index, step.calendar);
      };
      entries.merge(plan_step(trials, settings, sizes, judges, prices, preparations, step));
      free_from[move.component] = std::isfinite(step.calendar.switched) && !move.rolled_back_by
                                      ? step.calendar.switched
                                      : step.calendar.start;
      if (!move.size_path.empty() && !move.rolled_back_by) {
        sizes.push_back(fmt::format("{}={}", move.size_path, move.plan.size_after));
      }
    }
  });
  add_up_counts(plan, all.steps);
  all.left_out = plan.keys.timeline.size() - entries.size();
  all.stop_reason = trials.stop_reason();
  all.effort = trials.effort();
  return all;
}

}  // namespace napkin::planning
