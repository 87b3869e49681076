#include "planning/judgement.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "sim/measure/result_queries.h"

namespace napkin::planning {

bool holds(const ExpectationResult& objective) {
  if (objective.verdict != Verdict::kInconclusive) {
    return objective.verdict == Verdict::kMet;
  }
  if (!objective.value || objective.failed || objective.invalid == NoticeCode::kLaterOverload) {
    return false;
  }
  return objective.comparison.starts_with('<') ? *objective.value <= objective.limit
                                               : *objective.value >= objective.limit;
}

std::optional<FullPart> full_part(const RunResult& result) {
  std::optional<FullPart> full;
  if (std::ranges::any_of(result.operations, std::identity(), &OperationResult::closed_loop)) {
    return full;
  }
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      for (const ResourceResult& resource : instance.resources) {
        if (taken_share(resource) > (full ? full->busy : kBusyMost)) {
          full = {component.name, taken_share(resource)};
        }
      }
    }
  }
  return full;
}

LoadTrial judge_load_test(const RunResult& result) {
  LoadTrial trial{.verdict = Verdict::kMet, .holds = true};
  if (!result.overloads.empty() || result.notices.find(NoticeCode::kLaterOverload) != nullptr) {
    return {.verdict = Verdict::kMissed, .holds = false};
  }
  for (const ExpectationResult& objective : result.expectations) {
    trial.holds = trial.holds && holds(objective);
    if (objective.verdict == Verdict::kMissed) {
      trial.verdict = Verdict::kMissed;
    } else if (objective.verdict == Verdict::kInconclusive && trial.verdict == Verdict::kMet) {
      trial.verdict = Verdict::kInconclusive;
    }
  }
  return trial;
}

LoadTrial judge_trial(const RunResult& result) {
  LoadTrial trial = judge_load_test(result);
  if (const std::optional<FullPart> full = full_part(result)) {
    const bool is_missed = trial.verdict == Verdict::kMissed || full->busy >= kAlwaysBusy;
    trial.verdict = is_missed ? Verdict::kMissed : Verdict::kInconclusive;
    trial.holds = false;
  }
  return trial;
}

SpanRequests requests_between(const OperationResult& operation, Time since, Time until) {
  const auto arrived = static_cast<double>(operation.arrivals.total(since, until));
  const auto completed = static_cast<double>(operation.completions.total(since, until));
  return {arrived, std::max(arrived - completed, 0.0)};
}

double excess_of(const SpanRequests& requests, double usual) {
  const double expected = usual * requests.arrived;
  const double more = requests.unanswered - expected;
  // Counts of rare events vary with their square root.
  return more >= 5 + 4 * std::sqrt(expected + requests.unanswered * (1 - requests.share())) ? more
                                                                                            : 0;
}

namespace {

std::vector<std::string> culprits_in(const RunResult& result) {
  if (const auto& limit = result.bottleneck; limit && !result.overloads.empty()) {
    const bool is_own = limit->overload && limit->repeated_share < 0.01 &&
                        (limit->resource == "cores" || limit->resource == "vcpus");
    return is_own ? std::vector{limit->component} : std::vector<std::string>();
  }
  if (result.causes.empty() || full_part(result)) {
    return {};
  }
  const Cause& cause = result.causes.front();
  const bool is_outage = cause.kind == CauseKind::kFault || cause.kind == CauseKind::kStaleView;
  return is_outage && cause.share > 0.9
             ? std::vector{cause.component, cause.stop.at.component, cause.stop.caller.component}
             : std::vector<std::string>();
}

}  // namespace

std::shared_ptr<const RunResult> summary_of(RunResult result) {
  result.traces.clear();
  result.victims.clear();
  result.evidence.clear();
  for (OperationResult& operation : result.operations) {
    operation.latencies = HistogramSeries{};
    operation.batches = BatchSeries{};
  }
  for (ComponentResult& component : result.components) {
    for (InstanceResult& instance : component.instances) {
      for (InstanceOperation& operation : instance.operations) {
        operation.latency = Histogram{3};
      }
    }
  }
  return std::make_shared<const RunResult>(std::move(result));
}

Shortfall shortfall_of(const RunResult& result) {
  Shortfall shortfall{.full = full_part(result)};
  for (const ExpectationResult* const objective : by_urgency(result)) {
    if (!shortfall.unmet && objective->verdict != Verdict::kMet) {
      shortfall.unmet = *objective;
    }
    if (!shortfall.broken && !holds(*objective)) {
      shortfall.broken = *objective;
    }
  }
  if (!result.overloads.empty()) {
    shortfall.overload = result.overloads.front();
  }
  if (shortfall.unmet || shortfall.overload || shortfall.full || !result.causes.empty()) {
    shortfall.confined_to = culprits_in(result);
    shortfall.run = summary_of(result);
  }
  return shortfall;
}

}  // namespace napkin::planning
