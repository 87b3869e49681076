#include "planning/remedies/confirmation.h"

#include <algorithm>
#include <map>
#include <set>

#include "planning/remedies/remedies.h"
#include "planning/trials.h"
#include "sim/base/ranges.h"
#include "sim/compile/timeline_rewrite.h"

namespace napkin::planning {

namespace {

/// Nothing for a resource without a key.
std::string much_more_of(const CompiledScenario& scenario,
                         const RunResult& result,
                         const Bottleneck& limit) {
  const std::vector<Remedy> remedies = remedies_for(scenario.plan, {}, result);
  const Remedy* const own =
      find_in(remedies, limit.component + "." + limit.resource, &Remedy::relieves);
  return own == nullptr ? "" : KeyChange{own->path, own->values.back()}.text();
}

std::vector<CauseTrial> trials_for(const CompiledScenario& scenario,
                                   const RunResult& result,
                                   const Cause& cause) {
  constexpr std::size_t kTrialsMax = 6;
  std::vector<CauseTrial> trials;
  std::set<std::size_t> entries;
  const auto leave_out = [&](const TimelineEvent& event) {
    if (!event.target.empty() && event.verb.harm != Harm::kRepairs &&
        entries.insert(event.entry).second) {
      trials.push_back({.without = event});
    }
  };
  const bool is_unsure = cause.kind == CauseKind::kUnsure;
  for (const Cause& suspect : is_unsure ? cause.others : std::vector{cause}) {
    if (suspect.event) {
      leave_out(*suspect.event);
    }
    const std::string setting = suspect.advice.empty() && suspect.limit
                                    ? much_more_of(scenario, result, *suspect.limit)
                                    : suspect.advice;
    if (!setting.empty()) {
      trials.push_back({.setting = setting});
    }
  }
  if (is_unsure || (trials.empty() && !cause.victim)) {
    std::ranges::for_each(result.timeline, leave_out);
  }
  trials.resize(std::min(trials.size(), kTrialsMax));
  return trials;
}

LoadRequest request_for(LoadRequest request, const CauseTrial& trial) {
  if (!trial.without) {
    request.settings.push_back(trial.setting);
    return request;
  }
  request.rewrite = without_timeline_entry(trial.without->entry);
  return request;
}

/// Failures that no objective covers are judged by their share: nine tenths of them must go.
ExpectationResult failures_of(const RunResult& result, const std::string& name, double before) {
  const auto* const operation = find_in(result.operations, name, &OperationResult::name);
  const double share = operation == nullptr ? 0 : operation->tally.error_ratio();
  const std::string text = "error_rate(" + name + ")";
  return {.text = text,
          .value = share,
          .unit = "ratio",
          .verdict = 10 * share < before ? Verdict::kMet : Verdict::kMissed,
          .measure = {.text = text, .function = "error_rate", .target = name}};
}

}  // namespace

WhyReport explain_causes(const LoadRequest& scenario, const Runner& runner) {
  const CompiledScenario written = runner.load(scenario);
  WhyReport report{.result = runner.run(written, kVariantEffort, {})};
  const RunResult& result = report.result;
  report.stop_reason = result.incomplete_reason;
  std::map<std::pair<std::size_t, std::string>, std::optional<RunResult>> runs;
  for (const Cause& cause : result.causes) {
    if (!cause.objective && (!cause.victim || !report.explained.empty())) {
      continue;
    }
    const auto outcome_in = [&cause](const RunResult& run, double before) {
      return cause.objective ? run.expectations.at(*cause.objective)
                             : failures_of(run, cause.victim.value_or(Victim{}).operation, before);
    };
    ExplainedObjective one{cause, outcome_in(result, 0)};
    for (CauseTrial& trial : trials_for(written, result, cause)) {
      const auto [run, is_new] =
          runs.try_emplace({trial.without ? trial.without->entry : 0, trial.setting});
      std::optional<RunResult>& other = run->second;
      if (is_new && report.stop_reason.empty() && runner.go_on()) {
        try {
          other = runner.run(runner.load(request_for(scenario, trial)), kVariantEffort, {});
          report.stop_reason = other->incomplete_reason;
        } catch (const ScenarioError&) {
          continue;  // a later entry needs this one, or the value is beyond the bounds of its key
        }
      }
      if (other && other->complete) {
        trial.outcome = outcome_in(*other, one.objective.value.value_or(0));
        trial.ends_harm = trial.outcome.verdict != one.objective.verdict &&
                          trial.outcome.verdict != Verdict::kInconclusive;
        one.trials.push_back(std::move(trial));
      }
    }
    report.explained.push_back(std::move(one));
  }
  return report;
}

}  // namespace napkin::planning
