#include "planning/faults/trial_outage.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "planning/faults/trial_window.h"
#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/stats/outage.h"

namespace napkin::planning {

namespace {

/// The service in the last stretch of a run. A slow request counts also while it is open.
UsualService service_in_stretch(const OperationResult& operation, const UsualService& usual) {
  const Tally& tally = operation.tally;
  const double open = count_slow(operation.open, usual.slow_after_ns);
  const double requests = std::max(static_cast<double>(tally.finished()) + open, 1.0);
  return {.slow_after_ns = usual.slow_after_ns,
          .failed_share = static_cast<double>(tally.finished() - tally.completed) / requests,
          .slow_share = (count_slow(operation.latency, usual.slow_after_ns) + open) / requests,
          .requests = requests};
}

double harmed_share(const UsualService& service) {
  return service.failed_share + service.slow_share;
}

/// The harm to one operation. The windows of a run widen as it goes on, so the earliest look that
/// has seen an episode knows it best.
class OperationHarm {
 public:
  OperationHarm(std::span<const RunResult> looks, std::string name, Time fault, UsualService usual)
      : looks_(looks), name_(std::move(name)), fault_(fault), usual_(usual) {}

  [[nodiscard]] OperationOutage in(const RunResult& look, const UsualService& usual) const {
    const OperationResult* const operation = operation_in(look);
    return operation == nullptr ? OperationOutage() : outage_of(look, *operation, fault_, usual);
  }

  /// For harm that has ended.
  [[nodiscard]] OperationOutage until(Duration reach) const {
    return in(first_look([&](const RunResult& one) { return one.duration > fault_ + reach; }),
              usual_);
  }

  /// Stray requests may fail for good, such as those that probe a dead server. The outage then ends
  /// when the harm has fallen to their share. They may come in bunches, so a later episode must be
  /// twice as bad as each one that still comes at the end.
  [[nodiscard]] OperationOutage beyond(const UsualService& strays) const {
    const RunResult& settled = first_look([&](const RunResult& one) {
      return one.warm_up > fault_ && operation_in(one) != nullptr &&
             harmed_share(service_in_stretch(*operation_in(one), usual_)) <=
                 2 * harmed_share(strays);
    });
    std::vector<Episode> episodes = in(settled, strays).episodes;
    double bunch = episodes.empty() ? 0 : episodes.front().harmed();
    for (const Episode& episode : in(looks_.back(), strays).episodes) {
      if (episode.since > looks_.back().warm_up) {
        bunch = std::max(bunch, episode.harmed());
      } else if (episode.since > settled.duration) {
        episodes.push_back(episode);
      }
    }
    OperationOutage outage;
    for (const Episode& episode : episodes) {
      if (outage.episodes.empty() || episode.harmed() > 2 * bunch) {
        // The stray requests of this time belong to it.
        const auto all = [&episode](double more, double share) {
          return more > 0 ? more + std::max(share, 0.0) * episode.requests : 0;
        };
        outage.episodes.push_back(episode);
        outage.reach = in_whole_seconds(episode.until) - fault_;
        outage.failed += all(episode.failed, strays.failed_share - usual_.failed_share);
        outage.slow += all(episode.slow, strays.slow_share - usual_.slow_share);
      }
    }
    return outage;
  }

 private:
  [[nodiscard]] const OperationResult* operation_in(const RunResult& look) const {
    return find_in(look.operations, name_, &OperationResult::name);
  }

  /// The last one if none fits.
  template <class Fits>
  [[nodiscard]] const RunResult& first_look(Fits fits) const {
    return *std::find_if(looks_.begin(), looks_.end() - 1, fits);
  }

  std::span<const RunResult> looks_;
  std::string name_;
  Time fault_;
  UsualService usual_;
};

/// Returns the harmed requests, and adds the rest of the harm to `outage`.
OperationOutage add_harm(std::span<const RunResult> looks,
                         const OperationResult& operation,
                         const UsualService& usual,
                         const OutageRules& rules,
                         Outage& outage) {
  const OperationHarm harm(looks, operation.name, rules.fault, usual);
  OperationOutage own = harm.in(looks.back(), usual);
  const UsualService late = service_in_stretch(operation, usual);
  const double harmed = harmed_share(late) - harmed_share(usual);
  if (!own.goes_on || harmed <= 0 || rules.draining.contains(operation.name)) {
    own = own.reach > 0s ? harm.until(own.reach) : own;
  } else {
    if (harmed > outage.still_harmed) {
      outage.still_harmed = harmed;
      outage.harmed_operation = operation.name;
    }
    const auto limits_latency = [&](const Expectation& one) {
      return one.measure.kind == QuantityKind::kDuration && !describes_phase(one) &&
             is_about(one.name, operation.name, looks.back());
    };
    if (harmed <= rules.allowed) {
      own = harm.beyond(late);
    } else if (rules.plan != nullptr) {
      outage.has_no_end = true;
      outage.is_forgiven = outage.is_forgiven &&
                           late.failed_share - usual.failed_share <= rules.allowed &&
                           std::ranges::any_of(rules.plan->expectations, limits_latency);
    }
  }
  outage.length = std::max(outage.length, total_time(own.episodes, &Episode::length));
  outage.reach = std::max(outage.reach, own.reach);
  outage.down = std::max(outage.down, total_time(own.episodes, &Episode::down));
  return own;
}

}  // namespace

RunResult look_at(const RunResult& stretch, const RunResult* before) {
  RunResult look{.replications = stretch.replications,
                 .duration = stretch.duration,
                 .warm_up = stretch.warm_up,
                 .operations = stretch.operations,
                 .expectations = stretch.expectations};
  for (const ComponentResult& component : stretch.components) {
    look.components.push_back({.name = component.name, .sent = component.sent});
  }
  const auto undelivered = [](const OperationResult* one) {
    return one == nullptr ? 0 : one->undelivered.counts.total(Time{0}, kTimeMax);
  };
  for (OperationResult& operation : look.operations) {
    operation.batches = BatchSeries{};
    operation.arrivals.merge(operation.undelivered.counts);
    operation.failures.merge(operation.undelivered.counts);
    operation.failed_spans.merge(operation.undelivered.spans);
    operation.tally.dropped +=
        undelivered(&operation) -
        (before == nullptr
             ? 0
             : undelivered(find_in(before->operations, operation.name, &OperationResult::name)));
  }
  return look;
}

bool is_about(const MeasureName& objective, const std::string& operation, const RunResult& result) {
  const auto* const queue = find_in(result.components, objective.target, &ComponentResult::name);
  return objective.target == operation ||
         (objective.function == "lag" && queue != nullptr && queue->sent.contains(operation));
}

Outage outage_in(std::span<const RunResult> looks,
                 const RunResult& calm,
                 const OutageRules& rules) {
  constexpr double kRequestsMin = 20;
  const RunResult& last = looks.back();
  const Time calm_since = std::min(rules.fault, calm.duration / 3);
  Outage worst{.observed = std::max(last.duration - rules.fault, Duration{0}),
               .allowed = rules.allowed};
  if (worst.observed == Duration{0}) {
    return worst;
  }
  // A push that fails harms its sender and its delivery, but is one request.
  OperationOutage sent;
  OperationOutage delivered;
  for (const OperationResult& operation : last.operations) {
    const OperationResult* const healthy =
        find_in(calm.operations, operation.name, &OperationResult::name);
    const SpanRequests before =
        healthy == nullptr ? SpanRequests() : requests_between(*healthy, calm_since, calm.duration);
    // The later half of the stretch shows whether service has returned.
    const Duration width = operation.arrivals.windows().width();
    const Time since =
        (last.duration - (last.duration - std::max(last.warm_up, rules.fault)) / 2) / width * width;
    SpanRequests after = requests_between(operation, since, last.duration);
    if (after.arrived == 0 && operation.closed_loop) {
      after = {before.arrived, before.arrived};  // users send nothing while they wait
    }
    const double share = std::clamp(after.share() - before.share(), 0.0, 1.0);
    const bool is_lasting = share > rules.allowed && excess_of(after, before.share()) > 0;
    const OperationOutage own = add_harm(
        looks,
        operation,
        healthy == nullptr ? UsualService{} : usual_service(*healthy, calm_since, calm.duration),
        rules,
        worst);
    OperationOutage& sum =
        operation.undelivered.counts.total(Time{0}, kTimeMax) > 0 ? delivered : sent;
    sum.failed += own.failed;
    sum.slow += own.slow;
    worst.failed = std::max(sent.failed, delivered.failed);
    worst.slow = std::max(sent.slow, delivered.slow);
    worst.is_known = worst.is_known || after.arrived >= kRequestsMin;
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
