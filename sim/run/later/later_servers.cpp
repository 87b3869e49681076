#include "sim/run/later/later_servers.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/measure/verdicts.h"
#include "sim/model/timeline_moves.h"
#include "sim/run/later/later_objectives.h"

namespace napkin {

namespace {

std::vector<TimelineMove> unfinished_moves(const ScenarioPlan& plan, const RunResult& result) {
  std::vector<TimelineMove> moves = moves_of(plan);
  std::erase_if(moves, [&result](const TimelineMove& one) {
    return !one.copies() || one.rolled_back_by || one.at >= result.duration ||
           !is_still_changing(result, one.component);
  });
  return moves;
}

/// False for counts, because the run that skips the copy does not have all of their events.
bool is_about_lasting_state(const Expectation& objective, const RunResult& result) {
  const LaterUse use = later_use_of(objective, result.steady);
  const Measure& measure = objective.measure;
  return use == LaterUse::kLevel ||
         (use == LaterUse::kShare && measure.info.source != MeasureSource::kComponent) ||
         (measure.kind == QuantityKind::kRate && !measure.window.end);
}

/// "p95(get) is 83ms, and db is the busiest part".
std::string later_state_text(const Measure& measure,
                             const ExpectationResult& objective,
                             const RunResult& later) {
  std::string text =
      objective.value
          ? fmt::format("{} is {}", to_text(measure), value_text(measure.kind, *objective.value))
          : objective.reason;
  if (later.bottleneck && measure.info.source != MeasureSource::kResource) {
    text += fmt::format(", and {} is the busiest part", later.bottleneck->component);
  }
  return text;
}

}  // namespace

bool is_still_changing(const RunResult& result, const std::string& component) {
  return std::ranges::any_of(result.timeline, [&component](const TimelineEvent& event) {
    return event.outcome.state == EventState::kUnderWay && event.components.contains(component);
  });
}

void test_later_servers(const ScenarioPlan& plan,
                        const std::function<RunResult(const ScenarioPlan&)>& run,
                        RunResult& result) {
  const std::vector<TimelineMove> moves = unfinished_moves(plan, result);
  const Time switched = end_of_shrinking(moves);
  if (switched == 0s || !result.complete || !result.overloads.empty()) {
    return;
  }
  ScenarioPlan skipping = plan;
  skipping.expectations.clear();
  std::vector<ExpectationResult*> tested;
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    if (ExpectationResult& own = result.expectations[index];
        own.verdict != Verdict::kMissed && !own.invalid &&
        is_about_lasting_state(plan.expectations[index], result)) {
      skipping.expectations.push_back(plan.expectations[index]);
      tested.push_back(&own);
    }
  }
  if (tested.empty()) {
    return;
  }
  const std::set<std::size_t> undone = undone_entries(plan);
  skipping.keys.timeline.clear();
  for (std::size_t entry = 0; entry < plan.keys.timeline.size(); ++entry) {
    if (!undone.contains(entry)) {
      skipping.keys.timeline.push_back(plan.keys.timeline[entry]);
    }
  }
  skipping.claims.clear();
  skipping.until.reset();
  skipping.compared.reset();
  skipping.skips_copies_before = kTimeMax;
  RunKeys& keys = skipping.keys.run;
  keys.warm_up = {.length = std::max(switched, result.warm_up)};
  keys.duration = keys.warm_up.length + result.measured();
  const RunResult later = run(skipping);
  const auto added = [](const TimelineMove& one) { return one.plan.servers; };
  result.later_run.events += later.events;
  const TimelineEntry& move =
      plan.keys.timeline.at(std::ranges::min_element(moves, {}, added)->entry);
  for (std::size_t index = 0; index < tested.size(); ++index) {
    const ExpectationResult& then = later.expectations.at(index);
    const bool is_missed =
        later.complete && (then.verdict == Verdict::kMissed || !later.overloads.empty());
    ExpectationResult& own = *tested[index];
    if (!is_missed && (then.verdict == Verdict::kMet || own.verdict != Verdict::kMet)) {
      continue;
    }
    own.verdict = Verdict::kInconclusive;
    own.invalid = is_missed ? NoticeCode::kLaterOverload : NoticeCode::kUnfinished;
    own.times_longer = 0;
    own.reason = fmt::format(
        "the run ends during {}; after its cut-over, {}",
        move.describe(),
        is_missed ? later_state_text(skipping.expectations[index].measure, then, later)
                  : "it is undecided: " + (later.complete ? then.reason : later.incomplete_reason));
    if (is_missed) {
      result.notices.add(
          {NoticeCode::kLaterOverload, own.text, own.reason, position_of(move.mark())});
    }
  }
}

}  // namespace napkin
