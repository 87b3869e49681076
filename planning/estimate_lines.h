#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/model/forecast.h"
#include "sim/model/leeway.h"
#include "sim/model/resource_forecast.h"
#include "sim/scenario/workload.h"
#include "sim/scenario/workload_figures.h"

namespace napkin::planning {

/// A value of an estimate, and the arithmetic that leads to it.
struct EstimateLine {
  std::string subject;  ///< the operation or component
  std::string name;     ///< "at peak"
  double value = 0;
  std::string unit;         ///< as in results: "1/s", "B", "ratio"; also "bps" and "$"
  std::string formula;      ///< "23.1k/s × 5"
  std::string component{};  ///< empty if the line is not about one component
  std::string resource{};   ///< of the component, for a load: "cores"
  Leeway bound{};
  std::string things{};  ///< for the price of machines: "2 × m7g.large"
};

/// Data of at least this size counts as a file. Files are kept in object storage, not in a cache.
inline constexpr std::int64_t kFileBytes = 128'000;

/// Three digits with the unit, bytes in decimal units: "23.1k/s", "54.8PB", "27.8Mbps", "$4.5M".
[[nodiscard]] std::string amount(double value, const std::string& unit);

/// The days of a month, for volumes of data.
using napkin::kDaysPerMonth;

inline constexpr double kSecondsPerDay = 86'400;

/// Rates, bandwidth, storage and hot data of each operation of the workload, in its order.
[[nodiscard]] std::vector<EstimateLine> workload_lines(const Workload& workload);

}  // namespace napkin::planning
