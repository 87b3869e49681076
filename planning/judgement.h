#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "planning/load_search.h"
#include "sim/kernel/time.h"
#include "sim/stats/fullness.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// Whether the measured value alone meets the objective.
[[nodiscard]] bool holds(const ExpectationResult& objective);

/// The verdict about all objectives together. A part that is still overloaded at the end misses
/// them, because its queue grows without limit. A load test judges a run in this way.
[[nodiscard]] LoadTrial judge_load_test(const RunResult& result);

/// The test of stability for all questions: the load is sustained if the objectives hold, no
/// backlog grows, and no resource is full. A resource that is nearly full leaves it undecided.
[[nodiscard]] LoadTrial judge_trial(const RunResult& result);

/// A component whose servers are nearly always busy.
struct FullPart {
  std::string name;
  double busy = 0;  ///< utilisation of its busiest instance
};

/// The busiest component if it is more than 95% busy. Its queue needs longer than the run to build
/// up (it takes about 1 / (1 - load)^2 times as long as a request), so that the objectives look
/// better than they are. Nothing in a closed loop, where the users adapt.
[[nodiscard]] std::optional<FullPart> full_part(const RunResult& result);

struct MonthlyObjective {
  std::string text;
  double availability = 0;
  double budget_used = 0;  ///< the failed requests as a share of the allowed ones
  std::string worst_fault{};
  double worst_share = 0;  ///< of the failed requests
  Verdict verdict = Verdict::kInconclusive;
  std::string check{};  ///< the setting of a health check that the worst fault lacks
};

/// The reasons why a run is not good enough. All are empty if it is.
struct Shortfall {
  std::optional<ExpectationResult>
      unmet{};  ///< the most urgent objective that is not certainly met
  std::optional<ExpectationResult>
      broken{};  ///< the most urgent one whose measured value misses it
  std::optional<Overload> overload{};
  std::optional<FullPart> full{};
  std::string failure{};            ///< the parts that were dead in the run: "eu.zone[0]"
  bool is_silent = false;           ///< these parts did not refuse connections
  bool stays_out = false;           ///< service did not return after that failure
  std::optional<Duration> burst{};  ///< the system did not recover from a burst of this length
  std::optional<MonthlyObjective> availability{};
  /// More capacity of other components would not help. Empty if it might.
  std::vector<std::string> confined_to{};
  std::shared_ptr<const RunResult> run{};  ///< that shows the cause, see `summary_of`
};

/// A run without its traces and latency series, for a search that keeps many.
[[nodiscard]] std::shared_ptr<const RunResult> summary_of(RunResult result);

[[nodiscard]] Shortfall shortfall_of(const RunResult& result);

/// The requests of an operation in a span of time.
struct SpanRequests {
  double arrived = 0;
  double unanswered = 0;  ///< they failed, or they still wait

  [[nodiscard]] double share() const { return arrived > 0 ? unanswered / arrived : 0; }
};

[[nodiscard]] SpanRequests requests_between(const OperationResult& operation,
                                            Time since,
                                            Time until);

/// The unanswered requests beyond the `usual` share; 0 if chance explains them.
[[nodiscard]] double excess_of(const SpanRequests& requests, double usual);

}  // namespace napkin::planning
