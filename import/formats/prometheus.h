// Saved answers of the HTTP interface of Prometheus.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace napkin::traced {

/// A series at the time of the traces.
struct Metric {
  std::string name{};  ///< empty for the result of a function such as `rate`
  std::map<std::string, std::string> labels{};
  double value = 0;  ///< the mean; of a counter, whose name ends with `_total`, the rate
};

/// Seconds since 1970.
struct TimeWindow {
  double from = 0;
  double to = 0;
};

/// Whether a file starts like an answer of Prometheus. Throws ScenarioError.
[[nodiscard]] bool is_prometheus_answer(const std::filesystem::path& file);

/// Reads the answers to instant queries and range queries. Throws ScenarioError, also if no sample
/// is near the window. Adds its warnings to `notes`.
[[nodiscard]] std::vector<Metric> read_metrics(const std::filesystem::path& file,
                                               TimeWindow window,
                                               std::vector<std::string>& notes);

}  // namespace napkin::traced
