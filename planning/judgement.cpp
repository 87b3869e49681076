#include "planning/judgement.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/measure/result_queries.h"
#include "sim/run/bottleneck.h"

namespace napkin::planning {

LoadTrial judge_trial(const RunResult& result, Standard standard) {
  return {.verdict = verdict_of(result, standard),
          .holds = verdict_of(assess(result), standard) == Verdict::kMet &&
                   std::ranges::all_of(result.expectations, holds)};
}

void set_aside_intended_rejections(const ScenarioPlan& plan, RunResult& result) {
  bool has_changed = false;
  for (ComponentResult& component : result.components) {
    const auto is_intended = [&](const ResourceResult& resource) {
      std::erase_if(result.overloads, [&](const Overload& one) {
        return resource.is_meant_to_reject && one.component == component.name &&
               one.resource == resource.name;
      });
      return resource.is_meant_to_reject;
    };
    for (InstanceResult& instance : component.instances) {
      has_changed = std::erase_if(instance.resources, is_intended) > 0 || has_changed;
    }
  }
  if (has_changed) {
    result.bottleneck = find_bottleneck(plan, result);
  }
}

Notice notice_of_script(const std::string& trial, const ScriptError& error) {
  return notice_of(NoticeCode::kScriptError,
                   trial,
                   worded("The trial {trial} has failed in a script: {error}",
                          {{"trial", trial}, {"error", error.first_line()}}));
}

std::string name_of_trial(const std::vector<std::string>& settings) {
  return settings.empty() ? "as written" : fmt::format("with {}", fmt::join(settings, ", "));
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
  for (const ExpectationResult& objective : urgent_lines(result)) {
    if (!shortfall.unmet && objective.verdict != Verdict::kMet) {
      shortfall.unmet = objective;
    }
    if (!shortfall.broken && !holds(objective)) {
      shortfall.broken = objective;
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
