// The results of a load test: latencies at several loads.
#pragma once

#include <optional>
#include <string>
#include <vector>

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
  std::optional<bool> is_even{};  ///< the requests were evenly spaced; nothing if that is unknown
};

/// Reads a table of loads and latencies, the CSV results of k6 or JMeter, or a summary of k6.
/// Results with single requests are cut into steps of constant load. Throws ScenarioError.
[[nodiscard]] std::vector<LoadStep> read_load_test(const std::string& file);

}  // namespace napkin::traced
