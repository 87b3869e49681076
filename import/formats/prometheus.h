// Saved answers of the HTTP interface of Prometheus.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "import/formats/cpu_point.h"

namespace napkin::traced {

/// A series at the time of the traces.
struct Metric {
  std::string name{};  ///< empty for the result of a function such as `rate`
  std::map<std::string, std::string> labels{};
  double value = 0;  ///< the mean; of a counter, whose name ends with `_total`, the rate
  /// Of a counter: each time of the whole answer, with the increase until then.
  std::vector<std::pair<double, double>> totals{};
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

/// Pairs the counters of requests with those of CPU time, over the time that all of the latter
/// cover. Similar loads form one point.
[[nodiscard]] std::vector<CpuPoint> cpu_points_of(const std::vector<Metric>& requests,
                                                  const std::vector<Metric>& cpus);

}  // namespace napkin::traced
