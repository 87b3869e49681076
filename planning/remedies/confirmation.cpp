#include "planning/remedies/confirmation.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/judgement.h"
#include "planning/remedies/variant_runs.h"
#include "planning/settled_start.h"
#include "planning/trials.h"
#include "sim/base/ranges.h"
#include "sim/compile/timeline_rewrite.h"
#include "sim/measure/assessment.h"

namespace napkin::planning {

namespace {

/// A run without each suspected event, and one with the advice of the cause.
std::vector<CauseTrial> trials_for(const RunResult& result, const Cause& cause) {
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
    if (!suspect.advice.empty()) {
      trials.push_back({.setting = suspect.advice});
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

/// An event is no cause if the objective is about as far from its limit without it.
void withdraw_if_refuted(ExplainedObjective& one) {
  constexpr double kSame = 0.9;
  Cause& cause = one.cause;
  const auto refutes = [&](const CauseTrial& trial) {
    return cause.event && trial.without == cause.event &&
           trial.outcome.verdict == Verdict::kMissed && one.objective.verdict == Verdict::kMissed &&
           (cause.objective ? excess_over(trial.outcome) > kSame * excess_over(one.objective)
                            : trial.outcome.value > kSame * one.objective.value.value_or(0));
  };
  if (std::ranges::any_of(one.trials, refutes)) {
    one.withdrawn = std::exchange(cause.event, std::nullopt);
    const bool was_all = cause.kind == CauseKind::kFault || cause.kind == CauseKind::kStaleView;
    cause.kind = was_all ? CauseKind::kUnsure : cause.kind;
  }
}

/// A missed objective may have no cause among the facts. Unless the advice has helped, its best
/// remedy counts as one of its trials.
void add_weaknesses(WhyReport& report) {
  for (const std::size_t index : objectives_to_mend(report.result)) {
    const ExpectationResult& objective = report.result.expectations[index];
    auto own = std::ranges::find(report.explained, std::optional(index), [](const auto& one) {
      return one.cause.objective;
    });
    if (own == report.explained.end()) {
      own = report.explained.insert(own, {{.objective = index}, objective});
    }
    own->is_to_mend = true;
    const bool has_setting = std::ranges::any_of(
        own->trials, [](const CauseTrial& one) { return !one.without && one.ends_harm; });
    for (const Remedy& remedy : report.weaknesses.remedies) {
      if (!has_setting && find_in(remedy.turned, index) != nullptr &&
          remedy.settings().size() == 1) {
        own->trials.push_back({.setting = remedy.settings().front(),
                               .outcome = remedy.confirmed.run->expectations[index],
                               .ends_harm = true});
        break;
      }
    }
  }
}

/// A miss may come from a cache or a fleet that begins far from its steady state.
void try_settled_start(LoadRequest scenario,
                       const ScenarioPlan& plan,
                       const Runner& runner,
                       WhyReport& report) {
  RunResult& result = report.result;
  if (find_in(result.expectations, Verdict::kMissed, &ExpectationResult::verdict) == nullptr) {
    return;
  }
  if (const std::vector<std::string> settings = settled_settings(plan); !settings.empty()) {
    LoadRequest calm = scenario;
    scenario.settings = joined(std::move(scenario.settings), settings);
    try {
      const CompiledScenario variant = runner.load(scenario);
      RunResult settled = runner.run(variant, kStudyOfCheck.with_effort(0), {});
      // Most misses stay as they are, which one run shows.
      if (settled.complete && !std::ranges::equal(result.expectations,
                                                  settled.expectations,
                                                  {},
                                                  &ExpectationResult::verdict,
                                                  &ExpectationResult::verdict)) {
        settled = runner.run(variant, kStudyOfCheck.with_effort(kVariantEffort), {});
      }
      report.events_of_facts += settled.events;
      report.stop_reason = settled.incomplete_reason;
      Notices notices = cold_start_notices(result, settled, settings);
      // The start is not to blame for an objective that holds from the same start without the
      // timeline.
      if (!notices.all.empty() && std::ranges::any_of(result.timeline, &TimelineEvent::is_fault)) {
        calm.settings.emplace_back("timeline=[]");
        const RunResult same_start =
            runner.run(runner.load(calm), kStudyOfCheck.with_effort(0), {.is_search = true});
        report.events_of_facts += same_start.events;
        std::erase_if(notices.all, [&same_start](const Notice& one) {
          const auto* const objective =
              find_in(same_start.expectations, one.subject, &ExpectationResult::text);
          return objective != nullptr && objective->verdict == Verdict::kMet;
        });
      }
      result.notices.merge(notices);
    } catch (const ScenarioError&) {
      return;  // another key needs the written size of a fleet
    } catch (const ScriptError& error) {
      report.weaknesses.notices.add(notice_of_script(name_of_trial(settings), error));
    }
  }
}

/// The objectives for a scenario that has none, and that ends in an overload or an outage: its
/// users get answers again.
std::vector<std::string> assumed_objectives(const RunResult& result) {
  const bool lasts = find_in(result.overloads, false, &Overload::is_expected) != nullptr ||
                     std::ranges::any_of(result.episodes, [](const Episode& one) {
                       return one.state == EpisodeState::kLasting && one.failed > one.slow;
                     });
  std::vector<std::string> objectives;
  const std::string window =
      result.timeline.empty() ? ""
                              : ", after " + format_quantity(result.duration - result.duration / 5);
  for (const OperationResult& operation : result.operations) {
    if (lasts && result.complete && result.expectations.empty() && !operation.in_background &&
        operation.tally.arrived > 0) {
      objectives.push_back(fmt::format("error_rate({}{}) < 1%", operation.name, window));
    }
  }
  return objectives;
}

/// Remedies are sought for objectives. So if a checker has found wrong answers that none of them
/// allows, these are the written ones and one for each such checker; else empty.
std::vector<std::string> objectives_with_promises(const ScenarioPlan& plan,
                                                  const RunResult& result) {
  std::vector<std::string> promises;
  for (const Finding& finding : assess(result)) {
    if (finding.kind == FindingKind::kWrongAnswers) {
      promises.push_back(fmt::format("wrong_answers({}) == 0", finding.subject));
    }
  }
  return promises.empty() ? promises
                          : joined(collected(plan.expectations, &Expectation::text), promises);
}

/// The search has tried the advice of a cause itself, so a further run is worth only a short wait.
bool is_worth_a_run(const CauseTrial& trial, const WhyReport& report) {
  constexpr std::uint64_t kCheapEvents = 500'000;
  return trial.without || report.weaknesses.tried + report.weaknesses.remedies.size() == 0 ||
         report.result.events <= kCheapEvents * report.result.replications;
}

/// Adds the remedies and the causes for the result of the report. `plan` is that of `scenario`.
void explain(const LoadRequest& scenario,
             const ScenarioPlan& plan,
             const Runner& runner,
             WhyReport& report) {
  const RunResult& result = report.result;
  report.stop_reason = result.incomplete_reason;
  // The search comes first, because the user waits for a remedy.
  if (report.stop_reason.empty()) {
    report.weaknesses = find_weaknesses(scenario, runner, result);
    report.stop_reason = report.weaknesses.stop_reason;
  }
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
    for (CauseTrial& trial : trials_for(result, cause)) {
      const auto [run, is_new] =
          runs.try_emplace({trial.without ? trial.without->entry : 0, trial.setting});
      std::optional<RunResult>& other = run->second;
      if (is_new && report.stop_reason.empty() && is_worth_a_run(trial, report) && runner.go_on()) {
        try {
          other = runner.run(runner.load(request_for(scenario, trial)),
                             kStudyOfCheck.with_effort(kVariantEffort),
                             {.is_search = true});
          report.stop_reason = other->incomplete_reason;
          report.events_of_facts += other->events;
        } catch (const ScenarioError&) {
          continue;  // a later entry needs this one, or the value is beyond the bounds of its key
        } catch (const ScriptError& error) {
          report.weaknesses.notices.add(notice_of_script(
              trial.without ? "without " + trial.without->text : name_of_trial({trial.setting}),
              error));
        }
      }
      if (other && other->complete) {
        trial.outcome = outcome_in(*other, one.objective.value.value_or(0));
        trial.ends_harm = trial.outcome.verdict != one.objective.verdict &&
                          trial.outcome.verdict != Verdict::kInconclusive;
        one.trials.push_back(std::move(trial));
      }
    }
    withdraw_if_refuted(one);
    report.explained.push_back(std::move(one));
  }
  if (report.stop_reason.empty()) {
    try_settled_start(scenario, plan, runner, report);
  }
  if (result.complete) {
    add_weaknesses(report);
  }
}

}  // namespace

WhyReport explain_causes(const LoadRequest& scenario, const Runner& runner) {
  const CompiledScenario written = runner.load(scenario);
  WhyReport report{.result = runner.run(written, kStudyOfCheck, {})};
  const std::vector<std::string> longer = report.result.later_run.settings_of_miss;
  const std::vector<std::string> assumed =
      written.plan.claims.empty() ? assumed_objectives(report.result) : std::vector<std::string>();
  const std::vector<std::string> objectives =
      assumed.empty() && longer.empty() ? objectives_with_promises(written.plan, report.result)
                                        : assumed;
  if (!longer.empty() || !objectives.empty()) {
    LoadRequest other = scenario;
    other.settings =
        joined(std::move(other.settings),
               objectives.empty()
                   ? longer
                   : std::vector{fmt::format("expect=[\"{}\"]", fmt::join(objectives, "\", \""))});
    const CompiledScenario variant = runner.load(other);
    RunResult shown = runner.run(variant, kStudyOfCheck.with_effort(kVariantEffort), {});
    report.events_of_facts += shown.events;
    if (shown.complete && !objectives_to_mend(shown).empty()) {
      report.written = std::exchange(report.result, std::move(shown));
      report.longer = longer;
      report.assumed = assumed;
      explain(other, variant.plan, runner, report);
      return report;
    }
  }
  explain(scenario, written.plan, runner, report);
  return report;
}

}  // namespace napkin::planning
