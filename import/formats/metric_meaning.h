#pragma once

// The meaning of a series, by the names and labels of the usual exporters.

#include <string_view>

#include "import/formats/prometheus.h"

namespace napkin::traced {

/// The value of the first of these labels that it has. They are separated by spaces.
[[nodiscard]] std::string label_value(const Metric& metric, std::string_view labels);

/// Its Deployment or StatefulSet; empty without one.
[[nodiscard]] std::string workload_of(const Metric& metric);

[[nodiscard]] bool counts_cores(const Metric& metric);
[[nodiscard]] bool counts_cpu(const Metric& metric);
[[nodiscard]] bool counts_requests(const Metric& metric);
[[nodiscard]] bool is_of_probe(const Metric& metric);

}  // namespace napkin::traced
