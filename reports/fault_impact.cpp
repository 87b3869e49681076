#include "reports/fault_impact.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "reports/fault_story.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/stats/event_match.h"

namespace napkin::reports {

namespace {

double harm_of(const OperationOutage& outage) {
  return outage.failed + outage.slow;
}

bool outlasts_fault(const RunResult& result, const FaultImpact& impact) {
  const auto end = end_of(result, *impact.fault);
  return end > impact.fault->since && end < result.duration &&
         end <= impact.fault->since + impact.outage.length;
}

std::string ending_text(const RunResult& result, const FaultImpact& impact) {
  const auto older = std::ranges::find_if(result.overloads, [&impact](const Overload& one) {
    return !one.cause && one.since <= impact.fault->since;
  });
  if (impact.outage.goes_on && older != result.overloads.end()) {
    return fmt::format(" But {} was already overloaded.", older->component);
  }
  if (impact.outage.goes_on) {
    return impact.next < result.duration ? " It lasted until the next fault." : " It did not end.";
  }
  if (const ComponentDecision* const decision = ending_decision(result, impact)) {
    return fmt::format(" It ended after {} at {}{}.",
                       decision_text(*decision),
                       moment_text(decision->time),
                       decision_defaults(result, *decision));
  }
  if (!outlasts_fault(result, impact)) {
    return "";
  }
  const auto after = impact.fault->since + impact.outage.length - end_of(result, *impact.fault);
  return after > std::max<std::chrono::nanoseconds>(
                     impact.outage.length / 4, 2 * impact.operation->failures.windows().width())
             ? " It outlasted the fault by " + moment_text(after) + "."
             : " It ended with the fault.";
}

}  // namespace

std::vector<FaultImpact> fault_impacts(const RunResult& result) {
  constexpr std::size_t kFaultsMax = 4;
  constexpr double kRequestsMin = 10;  // that show the usual service
  std::map<std::chrono::nanoseconds, const TimelineEvent*> faults;
  for (const TimelineEvent& event : result.timeline) {
    if (event.is_fault() && event.verb.harm != Harm::kRepairs) {
      faults.emplace(event.since, &event);
    }
  }
  // A fault from the start is a condition of the run.
  if (faults.size() > 1 && faults.begin()->first.count() == 0) {
    faults.erase(faults.begin());
  }
  std::vector<FaultImpact> impacts;
  for (const auto& [since, fault] : faults) {
    const auto next = faults.upper_bound(since);
    const auto first = faults.begin()->first;
    FaultImpact impact{fault, next == faults.end() ? result.duration : next->first};
    for (const OperationResult& operation : result.operations) {
      const auto width =
          std::max(operation.latencies.windows().width(), operation.failures.windows().width());
      const UsualService usual =
          usual_service(operation, std::min(result.warm_up, first / 2), first / width * width);
      if (usual.requests < kRequestsMin || impact.next < (since / width + 1) * width) {
        continue;
      }
      const OperationOutage outage = next == faults.end()
                                         ? outage_of(result, operation, since, usual)
                                         : outage_of(result, operation, since, usual, impact.next);
      impact.is_judged = true;
      impact.others += impact.operation != nullptr && harm_of(outage) > 0 ? 1 : 0;
      if (harm_of(outage) > harm_of(impact.outage)) {
        impact.operation = &operation;
        impact.usual = usual;
        impact.outage = outage;
      }
    }
    impacts.push_back(impact);
    if (faults.size() > kFaultsMax) {
      break;
    }
  }
  return impacts;
}

std::optional<FaultImpact> worst_impact(const RunResult& result) {
  const std::vector<FaultImpact> impacts = fault_impacts(result);
  const auto worst = std::ranges::max_element(
      impacts, {}, [](const FaultImpact& one) { return harm_of(one.outage); });
  return worst == impacts.end() || worst->operation == nullptr ? std::nullopt
                                                               : std::optional(*worst);
}

const ComponentDecision* ending_decision(const RunResult& result, const FaultImpact& impact) {
  using enum DecisionType;
  if (impact.operation == nullptr || impact.outage.goes_on || outlasts_fault(result, impact)) {
    return nullptr;
  }
  const TimelineEvent& fault = *impact.fault;
  for (const DecisionType type : {kPromoted,
                                  kElected,
                                  kContinuedAlone,
                                  kRebalanced,
                                  kRestarted,
                                  kReplaced,
                                  kStarted,
                                  kEjected}) {
    const ComponentDecision* last = nullptr;
    for (const ComponentDecision& decision : result.decisions) {
      // A decision in the first third of an outage has not ended it.
      const auto after = decision.time - fault.since;
      const bool is_in_time =
          after.count() >= 0 &&
          after <= impact.outage.length + impact.operation->failures.windows().width() / 2 &&
          3 * (after + std::chrono::seconds{1}) >= impact.outage.length;
      const bool is_related = type == kRebalanced || !fault.regions.empty() ||
                              fault.components.contains(decision.component);
      last = decision.type == type && is_in_time && is_related ? &decision : last;
    }
    if (last != nullptr) {
      return last;
    }
  }
  return nullptr;
}

std::string impact_text(const RunResult& result, const FaultImpact& impact) {
  if (impact.operation == nullptr) {
    return impact.is_judged ? "It caused no outage." : "";
  }
  const OperationOutage& outage = impact.outage;
  const auto count = [](double requests) {
    return grouped(static_cast<std::uint64_t>(std::ceil(requests)));
  };
  const auto slow_after = static_cast<double>(impact.usual.slow_after_ns.value_or(0));
  return fmt::format(
      "Outage of {}: {}{}; {} failed{}{}{}.{}",
      impact.operation->name,
      moment_text(outage.length),
      outage.goes_on ? " or more" : "",
      count(outage.failed),
      outage.slow > 0
          ? fmt::format(", {} took over {}", count(outage.slow), duration(two_digits(slow_after)))
          : "",
      result.replications > 1 ? " in a run" : "",
      impact.others > 0
          ? fmt::format(
                "; {} more operation{} suffered", impact.others, impact.others > 1 ? "s" : "")
          : "",
      ending_text(result, impact));
}

}  // namespace napkin::reports
