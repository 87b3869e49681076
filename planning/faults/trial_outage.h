// The outage of a trial, from its comparison with a run without faults.
#pragma once

#include <set>
#include <span>
#include <string>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// The requests that fail or wait because of a fault, see sim/stats/outage.h.
struct Outage {
  bool is_known = false;    ///< enough requests arrive afterwards
  bool is_lasting = false;  ///< service does not return
  std::string operation{};  ///< the one that suffers most; empty if there are no requests
  double unanswered = 0;    ///< share of its requests that still have no answer at the end
  Duration observed{0};     ///< the time from the fault to the end of the run
  Duration length{0};       ///< the sum of the episodes of the operation that suffers longest
  Duration reach{0};        ///< from the fault to the last second with failed or slow requests
  Duration down{0};         ///< the time in which most requests of an operation fail or wait
  double failed = 0;        ///< requests that fail within `reach`, beyond the usual ones
  double slow = 0;          ///< the same for slow ones
  /// The share of the requests of `harmed_operation` that still fail or are slow at the end of the
  /// run.
  double still_harmed = 0;
  std::string harmed_operation{};
  bool has_no_end =
      false;  ///< that share is more than a stray one, so `reach` is only the time observed
  bool is_forgiven = true;    ///< objectives on the latency judge all of this harm
  bool hits_nothing = false;  ///< the zones or regions have no server
  double allowed = 0;         ///< the share of requests that may stay harmed
  /// A backlog still shrinks at the end, and needs this further time. `length` includes it.
  Duration drains_in{0};
  bool lacks_effort = false;  ///< the trial has ended before it could tell whether service returns

  [[nodiscard]] bool has_end() const { return !is_lasting && !has_no_end; }

  /// True if it ends, but takes longer than a usual failover.
  [[nodiscard]] bool is_long() const { return has_end() && length >= 1min; }
};

struct OutageRules {
  Time fault{0};
  double allowed = 0;  ///< see Outage
  /// Its objectives may allow slow requests. Null if only unanswered requests count.
  const ScenarioPlan* plan = nullptr;
  std::set<std::string> draining{};  ///< operations whose harm will end
};

/// The operations of a stretch of a trial, in which messages that found no connection have failed.
/// `before` is the look at the stretch before it; null for the first one.
[[nodiscard]] RunResult look_at(const RunResult& stretch, const RunResult* before);

/// True if the objective is about this operation, or about the queue that has its messages.
[[nodiscard]] bool is_about(const MeasureName& objective,
                            const std::string& operation,
                            const RunResult& result);

/// `looks` are those of one run, and the last one shows how the system ends up. `calm` is a look at
/// a run without faults.
[[nodiscard]] Outage outage_in(std::span<const RunResult> looks,
                               const RunResult& calm,
                               const OutageRules& rules);

}  // namespace napkin::planning
