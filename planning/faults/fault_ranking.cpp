// Failures are ranked at a lower load if their trials would cost over 4M events in all. That load
// is a tenth of the full one, or as little as 2% in a large system, but at least 400 requests a
// second. There is no ranking below 1,600 requests a second, if users wait for their replies, or if
// the load cannot be scaled.

#include "planning/faults/fault_ranking.h"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/model/states.h"
#include "sim/model/system_model.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

/// The requests to a part, which may be outside of the system.
std::int64_t requests_to(const std::string& part, const RunResult& run) {
  const auto* const own = find_in(run.components, part, &ComponentResult::name);
  const auto outside = run.outside_calls.find(part);
  return own != nullptr                       ? own->calls_to_it().arrived
         : outside != run.outside_calls.end() ? outside->second.arrived
                                              : 0;
}

std::vector<double> diverted_in(const RunResult& trial, const FaultTrials& light) {
  constexpr double kTimes = 2;
  constexpr std::int64_t kRequestsLeast = 10;
  const RunResult& healthy = light.healthy();
  return collected(light.plan().parts, [&](const ScenarioPlan::Part& part) {
    const std::int64_t requests = requests_to(part.name, trial);
    const double rate = requests < kRequestsLeast ? 0 : trial.per_second(requests);
    return rate > kTimes * healthy.per_second(requests_to(part.name, healthy)) ? rate : 0;
  });
}

}  // namespace

std::optional<FaultTrials> trials_for_ranking(const FaultTrials& faults, std::size_t cases) {
  constexpr double kShareMost = 0.25;
  // Callers notice a dead server by their requests, so these must not become too few.
  constexpr double kRequestsLeast = 400;
  constexpr double kRequestsEnough = 2000;
  constexpr double kShareUsual = 0.1;
  constexpr double kShareLeast = 0.02;
  constexpr double kCheapEvents = 4e6;
  double requests = 0;
  for (const OperationResult& operation : faults.healthy().operations) {
    if (operation.closed_loop) {
      return std::nullopt;
    }
    requests += operation.in_background ? 0 : faults.healthy().per_second(operation.tally.arrived);
  }
  requests = std::max(requests, 1.0);
  const double share = std::max(std::clamp(kRequestsEnough / requests, kShareLeast, kShareUsual),
                                kRequestsLeast / requests);
  const bool is_cheap = 2 * faults.events_of_trial() * static_cast<double>(cases) <= kCheapEvents;
  return is_cheap || share > kShareMost ? std::nullopt : faults.at_lower_load(share);
}

FaultRank rank_of(const FaultTrials& light, const FailureCase& failure, const FaultTrial& trial) {
  const Outage& outage = trial.outage;
  // The mean of a short stretch at a low load is noisy, and arithmetic lacks some failures.
  double level = 0;
  const SystemModel model(light.plan());
  const SystemState state = state_without(model, failure.addresses, sizes_after_timeline(model));
  for (const StateLoad& one : worst_loads(Traffic::at_peak(light.plan()), {state})) {
    level = std::max(level, one.resource.rejects ? 0 : one.resource.load);
  }
  const double measured = trial.result.bottleneck ? trial.result.bottleneck->level : 0;
  return {.group = failure.group,
          .passes = trial.sustained != Verdict::kMissed && !outage.has_no_end && outage.is_known,
          .is_silent = is_silent(trial.experiment),
          .outage = outage.length,
          .harmed = (outage.failed + outage.slow) / light.load_share(),
          .level = (measured > 0 ? std::max(measured, (measured + level) / 2) : level) /
                   light.load_share(),
          .diverted = diverted_in(trial.result, light)};
}

std::vector<FullLoadCase> cases_for_full_load(const std::vector<FaultRank>& ranks, bool may_tip) {
  constexpr double kNoise = 1.1;  // of a level or a rate
  std::vector<std::size_t> order(ranks.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {}, [&ranks](std::size_t index) {
    const FaultRank& one = ranks[index];
    return std::tuple(one.passes, one.level <= 1, -one.outage, -one.harmed, index);
  });
  std::vector<FullLoadCase> chosen;
  for (const std::size_t index : order) {
    const FaultRank& own = ranks[index];
    const auto is_in_group = [&](const FullLoadCase& one) {
      return ranks[one.index].group == own.group;
    };
    const auto is_longer = [&](const FaultRank& other) {
      return other.group == own.group && other.passes && other.outage > own.outage;
    };
    const auto is_as_long = [&](const FullLoadCase& one) {
      return is_in_group(one) && !one.is_milder && ranks[one.index].outage >= own.outage;
    };
    const auto is_busier = [&](const FaultRank& other) {
      return other.group == own.group && other.level > own.level;
    };
    const auto is_as_busy = [&](const FullLoadCase& one) {
      return is_in_group(one) &&
             (is_full(own.level) ? 1 : kNoise) * ranks[one.index].level >= own.level;
    };
    const auto diverts_more = [&](std::size_t part) {
      return own.diverted[part] > 0 && std::ranges::none_of(chosen, [&](const FullLoadCase& one) {
               return is_in_group(one) &&
                      kNoise * ranks[one.index].diverted.at(part) >= own.diverted[part];
             });
    };
    bool needs_own_survivors =
        std::ranges::none_of(ranks, is_busier) && std::ranges::none_of(chosen, is_as_busy);
    for (std::size_t part = 0; part < own.diverted.size(); ++part) {
      needs_own_survivors = needs_own_survivors || diverts_more(part);
    }
    const bool is_silent = own.is_silent || own.harmed == 0;
    if (!own.passes || (may_tip && own.harmed > 0)) {
      chosen.push_back({index});
    } else if (std::ranges::none_of(ranks, is_longer) && std::ranges::none_of(chosen, is_as_long)) {
      chosen.push_back({index, is_silent ? HostFault::kPowerFailure : HostFault::kCrash});
    } else if (needs_own_survivors) {
      // Both manners leave the same servers, and the milder one gets there sooner.
      chosen.push_back({index, own.is_silent ? HostFault::kCrash : HostFault::kPowerFailure, true});
    }
  }
  return chosen;
}

}  // namespace napkin::planning
