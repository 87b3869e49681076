// Compares two recordings of a system: what has changed in the code, and what that does to the
// latency and the capacity. See docs/guides/regressions.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "import/comparison/code_changes.h"
#include "import/import.h"
#include "sim/stats/run_result.h"
#include "sim/stats/verdict.h"

namespace napkin::traced {

/// The results of the model of one recording, with the common mix and its new requests.
struct Outlook {
  std::optional<double> capacity{};  ///< requests of users per second
  std::optional<double> p99{};       ///< at the peak, in nanoseconds; infinite if 1% fail
  std::string limit{};               ///< in words: "the pool of postgresql"
  std::string component{};           ///< whose time fills that limit
  RunResult at_peak{};               ///< judged by the objectives of the older recording
};

/// The mean latency of an operation in the traces.
struct TracedLatency {
  SpanName root;
  double before = 0;
  double after = 0;
  Verdict verdict = Verdict::kMet;
};

struct RecordingComparison {
  double peak = 0;
  Outlook before{};
  Outlook after{};
  std::optional<Ratio> capacity{};
  Verdict capacity_verdict = Verdict::kInconclusive;
  std::vector<TracedLatency> latencies{};
  std::vector<CodeChange> changes{};  ///< the most harmful one first
  std::optional<double> common_slowdown{};
  std::vector<SpanName> gone{};
  std::vector<SpanName> added{};
  std::vector<SpanName> rare{};              ///< with too few traces for a latency
  double traces = 0;                         ///< of the smaller recording
  double traces_needed = 0;                  ///< 0 if more traces would not decide
  std::vector<std::string> obstacles{};      ///< why there is no capacity, one clause each
  std::vector<std::string> unknown_waits{};  ///< components that may be full below the capacity
  std::string stop_reason{};
  planning::SearchEffort effort{};
};

/// `runner` runs the variants of the searches, which need no traces. Throws ScenarioError.
[[nodiscard]] RecordingComparison compare_recordings(const ImportOptions& before,
                                                     const ImportOptions& after,
                                                     const planning::Runner& runner,
                                                     double peak);

}  // namespace napkin::traced
