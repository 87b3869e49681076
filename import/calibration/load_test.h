// The results of a load test: latencies at several loads.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "import/formats/cpu_point.h"
#include "sim/spec/evidence_keys.h"

namespace napkin::traced {

/// A percentile, or the mean, of the latency.
struct MeasuredLatency {
  double share = 0;  ///< 0.99 for p99; 0 for the mean
  double nanoseconds = 0;
};

/// A period of constant load.
struct LoadStep {
  double load = 0;  ///< requests per second
  std::vector<MeasuredLatency> latencies{};
  std::optional<bool> is_even{};   ///< the requests were evenly spaced; nothing if that is unknown
  std::optional<double> errors{};  ///< the share of failed and dropped requests
  std::map<std::string, double> mix{};     ///< the share of each operation; may be empty
  double unseen = 0;                       ///< see MeasuredLoad
  std::string doubt{};                     ///< why the load may not have been constant
  bool is_throughput = false;              ///< see MeasuredLoad
  std::map<std::string, CpuPoint> cpus{};  ///< by component
  std::string operation{};                 ///< that has the latencies; empty: all
};

[[nodiscard]] LoadStep step_from(const MeasuredLoad& measured);
[[nodiscard]] MeasuredLoad measured_from(const LoadStep& step);

/// Reads a table of loads and latencies, the CSV results of k6, JMeter or Locust, a summary of k6,
/// or an access log. The single requests of all files are merged by time, and cut into steps of
/// constant load. Adds a sentence to `notes` for what is left out. Throws ScenarioError.
[[nodiscard]] std::vector<LoadStep> read_load_test(const std::vector<std::string>& files,
                                                   std::vector<std::string>& notes);

}  // namespace napkin::traced
