#include "sim/run/later_servers.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/measure/verdicts.h"
#include "sim/model/timeline_moves.h"

namespace napkin {

namespace {

struct LaterCutOver {
  std::size_t entry = 0;  ///< of the last move to fewer servers
  Time over_at{0};        ///< if no move has to copy
};

std::optional<LaterCutOver> later_cut_over(const ScenarioPlan& plan, const RunResult& result) {
  constexpr Duration kForCutOver = 15s;
  if (plan.keys.timeline.empty()) {
    return std::nullopt;
  }
  std::optional<std::size_t> entry;
  Time switched{0};
  for (const TimelineMove& move : moves_of(plan)) {
    if (move.copies() && move.at < result.duration && is_still_changing(result, move.component)) {
      entry = move.plan.servers < 0 ? move.entry : entry;
      switched = std::max(switched, move.at) + move.plan.discovery + kForCutOver;
    }
  }
  return entry ? std::optional(LaterCutOver{*entry, switched}) : std::nullopt;
}

/// False for counts of events and for the figures of the move itself.
bool is_about_lasting_state(const Measure& measure) {
  const MeasureSource source = measure.info.source;
  return !measure.window.end &&
         (measure.function == "lag" || measure.info.rule == LevelRule::kBacklog ||
          (measure.kind != QuantityKind::kCount && source != MeasureSource::kComponent &&
           source != MeasureSource::kValue));
}

/// "p95(get) is 83ms, and db is 80% busy".
std::string later_state_text(const Measure& measure,
                             const ExpectationResult& objective,
                             const RunResult& later) {
  std::string text =
      objective.value
          ? fmt::format("{} is {}", to_text(measure), value_text(measure.kind, *objective.value))
          : objective.reason;
  if (later.bottleneck && measure.info.source != MeasureSource::kResource) {
    text += fmt::format(
        ", and {} is {:.0f}% busy", later.bottleneck->component, 100 * later.bottleneck->level);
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
  const std::optional<LaterCutOver> cut_over = later_cut_over(plan, result);
  if (!cut_over || !result.complete || !result.overloads.empty()) {
    return;
  }
  ScenarioPlan skipping = plan;
  skipping.expectations.clear();
  std::vector<ExpectationResult*> tested;
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    if (ExpectationResult& own = result.expectations[index];
        own.verdict != Verdict::kMissed && !own.invalid &&
        is_about_lasting_state(plan.expectations[index].measure)) {
      skipping.expectations.push_back(plan.expectations[index]);
      tested.push_back(&own);
    }
  }
  if (tested.empty()) {
    return;
  }
  skipping.claims.clear();
  skipping.until.reset();
  skipping.skips_copies_before = kTimeMax;
  RunKeys& keys = skipping.keys.run;
  keys.warm_up = {.length = std::max(cut_over->over_at, result.warm_up)};
  keys.duration = keys.warm_up.length + result.measured();
  const RunResult later = run(skipping);
  const TimelineEntry& move = plan.keys.timeline.at(cut_over->entry);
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
