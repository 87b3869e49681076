// The outage of a trial, from its comparison with a run without faults.
#include <algorithm>
#include <utility>

#include "planning/faults/fault_trials.h"
#include "planning/faults/trial_window.h"
#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/stats/outage.h"

namespace napkin::planning {

namespace {

/// The episodes that stand out from the `strays`. These may come in bunches, as with each probe or
/// peak. A later episode is such a bunch unless it is twice as bad as each one in the later half.
OperationOutage outage_beyond(const RunResult& result,
                              const OperationResult& operation,
                              Time fault,
                              const UsualService& usual,
                              const UsualService& strays) {
  const OperationOutage whole = outage_of(result, operation, fault, strays);
  double bunch = 0;
  for (const Episode& episode : whole.episodes) {
    bunch = episode.since > fault + (result.duration - fault) / 2
                ? std::max(bunch, episode.harmed())
                : bunch;
  }
  const Duration width = operation.arrivals.windows().width();
  OperationOutage outage;
  for (const Episode& episode : whole.episodes) {
    if (outage.episodes.empty() || episode.harmed() > 2 * bunch) {
      outage.episodes.push_back(episode);
      outage.reach = std::min((episode.until / width + 1) * width, result.duration) - fault;
      // The stray requests of this time belong to it.
      const auto all = [&episode](double beyond, double share) {
        return beyond > 0 ? beyond + std::max(share, 0.0) * episode.requests : 0;
      };
      outage.failed += all(episode.failed, strays.failed_share - usual.failed_share);
      outage.slow += all(episode.slow, strays.slow_share - usual.slow_share);
    }
  }
  return outage;
}

}  // namespace

/// A run that is at least as long serves too.
const RunResult& FaultTrials::calm_run(const std::vector<std::string>& settings,
                                       Time since,
                                       Time until) {
  auto found = calm_runs_.lower_bound({settings, until});
  if (found == calm_runs_.end() || found->first.first != settings) {
    CalmRun& run = [&]() -> CalmRun& {
      const std::lock_guard lock(shared_->mutex);
      return shared_->by_settings_and_times[{settings, since, until}];
    }();
    const std::lock_guard of_run(run.mutex);
    if (!run.result) {
      CompiledScenario scenario = trials_->load_for(joined(settings_, settings), {}, since, until);
      scenario.plan.expectations.clear();
      run.result = trials_->run(scenario);
    }
    found = calm_runs_.emplace(std::pair(settings, until), &*run.result).first;
  }
  return *found->second;
}

/// Stray requests may fail for good, such as those that probe a dead server. The outage then ends
/// when the harm has fallen to their share.
void FaultTrials::add_harm(const RunResult& result,
                           const OperationResult& operation,
                           const UsualService& usual,
                           double allowed,
                           Outage& outage) const {
  OperationOutage own = outage_of(result, operation, failure_time_, usual);
  if (own.goes_on) {
    const double failing = own.late.failed_share - usual.failed_share;
    const double harmed = failing + own.late.slow_share - usual.slow_share;
    if (harmed > outage.still_harmed) {
      outage.still_harmed = harmed;
      outage.harmed_operation = operation.name;
    }
    const auto limits_latency = [&operation](const Expectation& one) {
      return one.measure.kind == QuantityKind::kDuration &&
             one.measure.target.text() == operation.name && !describes_phase(one);
    };
    if (harmed <= allowed) {
      own = outage_beyond(result, operation, failure_time_, usual, own.late);
    } else if (depth_ == Depth::kObjectives) {
      outage.has_no_end = true;
      outage.is_forgiven = outage.is_forgiven && failing <= allowed &&
                           std::ranges::any_of(plan_.expectations, limits_latency);
    }
  }
  outage.length = std::max(outage.length, total_time(own.episodes, &Episode::length));
  outage.reach = std::max(outage.reach, own.reach);
  outage.down = std::max(outage.down, total_time(own.episodes, &Episode::down));
  outage.failed += own.failed;
  outage.slow += own.slow;
}

Outage FaultTrials::outage_in(const RunResult& result,
                              const RunResult& calm,
                              double allowed) const {
  const Time calm_since = std::min(failure_time_, calm.duration / 3);
  constexpr double kRequestsMin = 20;
  Outage worst{.observed = std::max(result.duration - failure_time_, Duration{0})};
  if (worst.observed == Duration{0}) {
    return worst;
  }
  for (const OperationResult& operation : result.operations) {
    const OperationResult* const healthy =
        find_in(calm.operations, operation.name, &OperationResult::name);
    const SpanRequests before =
        healthy == nullptr ? SpanRequests() : requests_between(*healthy, calm_since, calm.duration);
    // The later half of the measured time shows whether service has returned.
    const Time since =
        result.duration - (result.duration - std::max(result.warm_up, failure_time_)) / 2;
    SpanRequests after = requests_between(operation, since, result.duration);
    if (after.arrived == 0 && operation.closed_loop) {
      after = {before.arrived, before.arrived};  // users send nothing while they wait
    }
    const double all = std::max(after.arrived, 1.0);
    const double share = std::clamp(after.share() - before.share(), 0.0, 1.0);
    const bool is_lasting = share > allowed && excess_of(after, before.share()) > 0;
    add_harm(
        result,
        operation,
        healthy == nullptr ? UsualService{} : usual_service(*healthy, calm_since, calm.duration),
        allowed,
        worst);
    worst.is_known = worst.is_known || all >= kRequestsMin;
    if (worst.operation.empty() ||
        std::pair(is_lasting, share) > std::pair(worst.is_lasting, worst.unanswered)) {
      worst.is_lasting = is_lasting;
      worst.operation = operation.name;
      worst.unanswered = share;
    }
  }
  return worst;
}

}  // namespace napkin::planning
