#include "sim/run/conclude.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/parse_number.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/measure/pooled_evidence.h"
#include "sim/measure/run_states.h"
#include "sim/measure/verdicts.h"
#include "sim/measure/whole_window.h"
#include "sim/model/assumptions.h"
#include "sim/model/space_needs.h"
#include "sim/run/bottleneck.h"
#include "sim/run/broken_promises.h"
#include "sim/run/cache_states.h"
#include "sim/run/causes/causes.h"
#include "sim/run/compared_values.h"
#include "sim/run/constant_times.h"
#include "sim/run/equal_servers.h"
#include "sim/run/idle_copies.h"
#include "sim/run/intentions.h"
#include "sim/run/lasting_draws.h"
#include "sim/run/lumps/lump_harm.h"
#include "sim/run/risks.h"
#include "sim/run/validity.h"
#include "sim/run/watch/hidden_overload.h"
#include "sim/run/whole_days.h"
#include "sim/spec/evidence_keys.h"
#include "sim/stats/analysis/clusters.h"
#include "sim/stats/pooled_result.h"
#include "sim/stats/run_episodes.h"
#include "sim/stats/run_result.h"

namespace napkin {

namespace {

/// For a run whose values prove nothing.
void withdraw_verdicts(const std::string& reason, RunResult& result) {
  for (ExpectationResult& objective : result.expectations) {
    objective.verdict = Verdict::kInconclusive;
    objective.reason = reason;
  }
  for (ClaimResult& claim : result.claims) {
    claim.verdict = ClaimVerdict::kInconclusive;
    claim.reason = reason;
  }
}

/// A stopped run gives no verdict on a window that it has not finished, unless the miss is certain.
void withdraw_unreached(const ScenarioPlan& plan,
                        std::span<const RunResult> replications,
                        RunResult& result) {
  const auto stays = [&](const Expectation& objective) {
    const Measure& measure = objective.measure;
    const Time since = std::max(result.warm_up, measure.window.start.value_or(Time{0}));
    const Time until = std::min(plan.keys.run.duration, measure.window.end.value_or(kTimeMax));
    // Only a steady load tells how many requests the rest would have had.
    const double covered = result.steady && result.duration > since
                               ? to_seconds(result.duration - since) / to_seconds(until - since)
                               : 0;
    return stays_missed(objective, PooledEvidence(replications, measure), covered);
  };
  const auto is_unreached = [&](const Measure& measure) {
    return result.duration <
           std::min(plan.keys.run.duration, measure.window.end.value_or(Duration::max()));
  };
  const std::string reason = "the run stopped before the end of its window";
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    const Measure& measure = plan.expectations[index].measure;
    ExpectationResult& objective = result.expectations[index];
    if (is_unreached(measure) &&
        (objective.verdict != Verdict::kMissed || !stays(plan.expectations[index]))) {
      objective.verdict = Verdict::kInconclusive;
      objective.reason = reason;
      objective.times_longer = 0;
    }
  }
  for (std::size_t index = 0; index < plan.claims.size(); ++index) {
    if (ClaimResult& claim = result.claims.at(index);
        !claim.is_estimated && is_unreached(plan.claims[index].measure)) {
      claim.verdict = ClaimVerdict::kInconclusive;
      claim.reason = reason;
      claim.times_longer = 0;
    }
  }
}

/// Counts the open requests in a percentile, as objectives do.
Estimate with_open_requests(Estimate estimate, double quantile, const Evidence& all) {
  if (all.open.empty() || (!estimate.value && all.finished() > 0) ||
      static_cast<double>(all.open.max()) <= estimate.value.value_or(0)) {
    return estimate;
  }
  const double value = latency_at(quantile, all);
  if (estimate.highest && value > *estimate.highest) {
    estimate = {.withheld = "it depends on requests that are still open"};
  }
  estimate.value = std::isfinite(value) ? value : estimate.value;
  return estimate;
}

std::vector<NamedEstimate> estimates_of(const ClusteredOperation& operation, const Evidence& all) {
  const auto at = [&](double quantile) {
    return with_open_requests(operation.quantile(quantile), quantile, all);
  };
  return {{"mean", "ns", operation.mean()},
          {"p50", "ns", at(0.5)},
          {"p90", "ns", at(0.9)},
          {"p99", "ns", at(0.99)},
          {"p999", "ns", at(0.999)},
          {"rate", "1/s", operation.rate()},
          {"error_ratio", "ratio", operation.error_ratio()}};
}

/// A component may report a distribution as numbered values, which are no measures: `inside_0`.
void add_numbered_values(const ComponentResult& component, std::vector<NamedValue>& values) {
  if (component.instances.empty()) {
    return;
  }
  for (const NamedValue& value : component.instances.front().values) {
    if (parse_number<std::size_t>(value.name.substr(value.name.rfind('_') + 1))) {
      values.push_back(value);
      values.back().name = fmt::format("value({}.{})", component.name, value.name);
    }
  }
}

/// The values of each replication, for paired comparisons of two scenarios.
std::vector<NamedValue> values_of(const RunResult& replication) {
  std::vector<NamedValue> values;
  for (const OperationResult& operation : replication.operations) {
    const auto add = [&](std::string_view name, double value, std::string_view unit) {
      values.push_back({fmt::format("{}({})", name, operation.name), value, std::string(unit)});
    };
    const Evidence evidence = operation.evidence();
    if (!operation.latency.empty()) {
      add("mean", operation.latency.mean(), "ns");
    }
    if (evidence.finished() > 0) {
      add("p50", latency_at(0.5, evidence), "ns");
      add("p99", latency_at(0.99, evidence), "ns");
      add("p99.9", latency_at(0.999, evidence), "ns");
    }
    add("rate", replication.per_second(operation.tally.completed), "1/s");
    add("error_rate", operation.tally.error_ratio(), "ratio");
  }
  values.insert(values.end(), replication.values.begin(), replication.values.end());
  for (const ComponentResult& component : replication.components) {
    add_numbered_values(component, values);
  }
  return values;
}

/// "p99 and p999 of send: run 8 times as long"; empty when every estimate has its interval.
std::string shortage_of(const OperationResult& operation) {
  std::string names;
  double times = 0;
  for (const NamedEstimate& one : operation.estimates) {
    if (one.estimate.times_longer > 0) {
      names += (names.empty() ? "" : ", ") + (one.name == "p999" ? "p99.9" : one.name);
      times = std::max(times, one.estimate.times_longer);
    }
  }
  return names.empty() ? names
                       : fmt::format("{} of {}: run about {:.0f} times as long",
                                     names,
                                     operation.name,
                                     std::max(2.0, times + 0.5));
}

/// A slice has all the data on a part of the servers, so the loader has judged the whole system. A
/// scenario whose objectives demand a failure may be about a lack of space.
void warn_of_space(const ScenarioPlan& plan, RunResult& result) {
  const bool is_slice = result.notices.find(NoticeCode::kSlice) != nullptr;
  for (const SpaceWarning& warning : space_warnings(plan, result)) {
    const ScenarioPlan::Part* const part = plan.find_part(warning.component);
    if (!is_slice || !warning.is_exceeded) {
      result.notices.add({warning.is_exceeded ? NoticeCode::kNoSpace : NoticeCode::kSpaceNeeded,
                          warning.component,
                          warning.text,
                          part == nullptr ? SourcePosition{} : position_of(part->mark())});
    }
  }
  for (Notice& notice : result.notices.all) {
    if (notice.code == NoticeCode::kNoSpace) {
      notice.is_harmless = std::ranges::any_of(plan.expectations, demands_bad_value);
    }
  }
}

/// A guess about a part that a fault has hit comes first.
void doubt_guessed_calls(std::vector<std::string> guesses, RunResult& result) {
  std::ranges::stable_partition(guesses, [&result](const std::string& guess) {
    return std::ranges::any_of(result.timeline, [&guess](const TimelineEvent& event) {
      return event.components.contains(guess.substr(guess.rfind(' ') + 1));
    });
  });
  if (!guesses.empty()) {
    result.notices.add(
        NoticeCode::kGuessedCall,
        guesses.front(),
        worded("This result rests on a guess: {guesses}. Correct the calls, and then remove these "
               "entries of \"unknown\"",
               {{"guesses", guesses_text(guesses)}}));
  }
}

/// Withholds a headroom that rests on placeholders or that a gap could undo, and qualifies one from
/// a low utilisation.
void limit_headroom(const ScenarioPlan& plan, RunResult& result) {
  auto [unknown, cpus, guesses] = doubts_of(plan);
  doubt_guessed_calls(std::move(guesses), result);
  const EvidenceKeys evidence = evidence_keys(plan);
  if (evidence.differs && unknown.empty()) {
    unknown = "The model has missed its evidence: " + *evidence.differs;
  }
  const double load = requests_of_users(plan);
  const double highest =
      std::max(load, result.bottleneck ? result.bottleneck->full_at.value_or(0) : 0);
  if (const std::optional<double> failed = failed_load(plan); failed && load >= *failed) {
    result.notices.add(NoticeCode::kEvidence,
                       "",
                       "The real system has missed these objectives at " +
                           format_quantity(QuantityKind::kRate, *failed));
  }
  if (!evidence.waits.empty() && unknown.empty() && highest > evidence.waits.front().second) {
    result.notices.add(
        NoticeCode::kEvidence,
        "",
        worded("{wait} is unknown, so this wait may be the limit from {load} on",
               {{"wait", evidence.waits.front().first},
                {"load", format_quantity(QuantityKind::kRate, evidence.waits.front().second)}}));
  }
  if (!unknown.empty()) {
    result.notices.add(NoticeCode::kEvidence, "", unknown);
  } else if (const std::optional<double> only = only_load(evidence)) {
    result.notices.add(NoticeCode::kEvidence,
                       "",
                       worded("The times were fitted to a test at {load} alone, so they are "
                              "unconfirmed at other loads",
                              {{"load", format_quantity(QuantityKind::kRate, *only)}}));
  } else if (!evidence.fixed_hit_ratios.empty()) {
    result.notices.add(NoticeCode::kEvidence, "", fixed_hit_ratios_text(evidence));
  }
  if (!result.bottleneck || !result.bottleneck->full_at) {
    return;
  }
  const LowLoadCpu* const low = find_in(cpus, result.bottleneck->component, &LowLoadCpu::component);
  if (!unknown.empty() || std::ranges::any_of(result.notices.all, [](const Notice& one) {
        return one.hides_limit() || one.code == NoticeCode::kMissingChannels ||
               one.code == NoticeCode::kMissingRecipients;
      })) {
    result.bottleneck->full_at.reset();
    result.bottleneck->times_the_load = 0;
  } else if (low != nullptr && result.bottleneck->resource == "cores") {
    result.notices.add(
        NoticeCode::kLowLoadCpu,
        low->component,
        worded("The CPU time of {component} was measured at {busy_percent:.0f}% utilisation, so it "
               "may be full only at a higher load",
               {{"component", low->component}, {"busy_percent", 100 * low->utilisation}}));
  }
}

/// That a provider outlives its zones is worth a warning only if a fault has hit more than a part
/// of one component.
void demote_idle_assumptions(RunResult& result) {
  const auto is_wide = [](const TimelineEvent& event) {
    return event.is_fault() &&
           (event.components.size() != 1 || !event.target.starts_with(*event.components.begin()));
  };
  if (std::ranges::any_of(result.timeline, is_wide)) {
    return;
  }
  for (Notice& notice : std::exchange(result.notices.all, {})) {
    notice.code = notice.code == NoticeCode::kProvider ? NoticeCode::kAssumption : notice.code;
    result.notices.add(std::move(notice));
  }
}

}  // namespace

RunResult conclude(const ScenarioPlan& plan, std::span<const RunResult> replications) {
  RunResult result = pool_results(replications);
  result.evidence.clear();
  for (OperationResult& operation : result.operations) {
    operation.estimates =
        estimates_of(ClusteredOperation(replications, operation.name), operation.evidence());
    if (std::string shortage = shortage_of(operation); !shortage.empty()) {
      result.notices.add(NoticeCode::kTooShort, operation.name, std::move(shortage));
    }
  }
  for (std::size_t index = 0; index < replications.size(); ++index) {
    result.replicated[index].values = values_of(replications[index]);
    if (plan.compared) {
      add_compared_values(plan, replications[index], result.replicated[index].values);
    }
  }
  judge_expectations(plan.expectations, replications, result);
  add_spreads(plan.expectations, replications, result);
  explain_unjudged_histories(plan, result);
  note_unexpected_answers(plan, result);
  judge_validity(plan, replications, result);
  judge_unseen_lumps(plan, replications, result);
  judge_claims(plan.claims, replications, result);
  if (!std::ranges::all_of(result.audit, &AuditLine::ok)) {
    withdraw_verdicts("the audit failed", result);
  } else if (!result.complete && replications.front().evidence.empty()) {
    withdraw_verdicts("the run is incomplete", result);
  } else if (!result.complete) {
    withdraw_unreached(plan, replications, result);
  }
  count_whole_requests(plan, result);
  pool_equal_servers(plan, result);
  average_over_whole_days(plan, result);
  result.states = lasting_states(result);
  for (Overload& overload : result.overloads) {  // before the bottleneck copies one
    overload.is_expected = is_described(plan, result, overload);
  }
  result.bottleneck = find_bottleneck(plan, result);
  if (std::optional<Overload> hidden = hidden_overload(plan, result)) {
    hidden->is_expected = is_described(plan, result, *hidden);
    result.overloads.push_back(*hidden);
    result.bottleneck = find_bottleneck(plan, result);
  }
  note_cache_states(plan, result);
  warn_of_space(plan, result);
  note_constant_times(plan, result);
  weigh_idle_copies(plan, result);
  limit_headroom(plan, result);
  result.causes = find_causes(plan, result);
  find_episodes(replications.front(), result);
  result.victims = {};
  demote_idle_assumptions(result);
  weigh_risks(plan, result);
  name_lasting_draws(plan, result);
  return result;
}

}  // namespace napkin
