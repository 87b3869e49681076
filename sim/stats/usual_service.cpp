#include "sim/stats/usual_service.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "sim/random/math.h"
#include "sim/stats/event_match.h"
#include "sim/stats/phases.h"

namespace napkin {

using std::chrono::nanoseconds;

namespace {

/// The whole windows between the starts and ends of events. The first stretch ends with the first
/// event, and may be empty.
std::vector<Phase> stretches_of(const RunResult& result, nanoseconds width) {
  std::set<nanoseconds> cuts{result.duration};
  for (const TimelineEvent& event : result.timeline) {
    if (event.happened && !event.target.empty()) {
      cuts.insert({event.since, end_of(result, event)});
    }
  }
  std::vector<Phase> stretches;
  nanoseconds since = std::min(result.warm_up, *cuts.begin() / 2);
  for (const nanoseconds cut : cuts) {
    stretches.push_back({since, cut / width * width});
    since = cut;
  }
  return stretches;
}

struct StretchCounts {
  double failed = 0;
  double slow = 0;
  double requests = 0;
};

/// Leaves out the harmed windows at its start, which follow from the event, and the worst other
/// one, because a short outage is not usual.
StretchCounts counts_without_worst(const OperationResult& operation,
                                   const Phase& stretch,
                                   nanoseconds width,
                                   const UsualService& calm) {
  StretchCounts all;
  StretchCounts worst;
  for (nanoseconds since = stretch.since; since < stretch.until; since += width) {
    const nanoseconds until = std::min(since + width, stretch.until);
    const Histogram latency = operation.latencies.total(since, until);
    const auto failed = static_cast<double>(operation.failures.total(since, until));
    StretchCounts own{failed,
                      count_slow(latency, calm.slow_after_ns),
                      failed + static_cast<double>(latency.count())};
    if (all.requests == 0 && own.failed + own.slow > 0) {
      continue;
    }
    if (own.failed + own.slow > worst.failed + worst.slow) {
      std::swap(own, worst);
    }
    all = {all.failed + own.failed, all.slow + own.slow, all.requests + own.requests};
  }
  return all;
}

/// The logarithm of the likelihood ratio of two Poisson rates of harm to one; 0 if the stretch is
/// no worse.
double evidence_of_harm(const UsualService& calm, double harmed, double requests) {
  const double calm_share = calm.failed_share + calm.slow_share;
  if (harmed <= calm_share * requests) {
    return 0;
  }
  const double share = (calm_share * calm.requests + harmed) / (calm.requests + requests);
  return harmed * math::log(harmed / requests / share) +
         (calm_share > 0 ? calm_share * calm.requests * math::log(calm_share / share) : 0);
}

}  // namespace

double count_slow(const Histogram& latency, const std::optional<std::int64_t>& limit) {
  return !limit || latency.max() <= *limit
             ? 0
             : static_cast<double>(latency.count() - latency.count_at_or_below(*limit));
}

UsualService usual_service(const OperationResult& operation, nanoseconds since, nanoseconds until) {
  constexpr std::int64_t kTimesSlower = 5;
  constexpr std::int64_t kLongestNs = std::int64_t{1} << 60U;
  const Histogram latency = operation.latencies.total(since, until);
  const auto failed = static_cast<double>(operation.failures.total(since, until));
  UsualService usual{.requests = static_cast<double>(latency.count()) + failed};
  if (!latency.empty()) {
    usual.slow_after_ns = kTimesSlower * std::min(latency.value_at_quantile(0.99), kLongestNs) +
                          nanoseconds{kNoticedDelay}.count();
  }
  usual.failed_share = failed / std::max(usual.requests, 1.0);
  usual.slow_share = count_slow(latency, usual.slow_after_ns) / std::max(usual.requests, 1.0);
  return usual;
}

std::optional<ServiceOfRun> service_of_run(const RunResult& result,
                                           const OperationResult& operation) {
  constexpr double kRequestsMin = 10;
  constexpr double kChanceMax = 3;  // two and a half standard deviations
  const nanoseconds width =
      std::max(operation.latencies.windows().width(), operation.failures.windows().width());
  const std::vector<Phase> stretches = stretches_of(result, width);
  const auto badness = [](const UsualService& one) {
    return static_cast<double>(one.slow_after_ns.value_or(nanoseconds::max().count())) /
           std::max(1 - one.failed_share, 1e-3);
  };
  const Phase* calmest = nullptr;
  UsualService calm;
  for (const Phase& stretch : stretches) {
    const UsualService own = usual_service(operation, stretch.since, stretch.until);
    if (own.requests >= kRequestsMin && (calmest == nullptr || badness(own) < badness(calm))) {
      calmest = &stretch;
      calm = own;
    }
    if (calmest == stretches.data()) {
      break;
    }
  }
  if (calmest == nullptr) {
    return std::nullopt;
  }
  double failed = calm.failed_share * calm.requests;
  double slow = calm.slow_share * calm.requests;
  double requests = calm.requests;
  for (const Phase& stretch : stretches) {
    const StretchCounts own = counts_without_worst(operation, stretch, width, calm);
    if (&stretch != calmest &&
        evidence_of_harm(calm, own.failed + own.slow, own.requests) < kChanceMax) {
      failed += own.failed;
      slow += own.slow;
      requests += own.requests;
    }
  }
  const bool is_unsure = calm.failed_share + calm.slow_share == 0 && failed + slow > 0;
  return ServiceOfRun{.usual = {calm.slow_after_ns, failed / requests, slow / requests, requests},
                      .judged_since = is_unsure ? std::nullopt : std::optional(calmest->until)};
}

}  // namespace napkin
