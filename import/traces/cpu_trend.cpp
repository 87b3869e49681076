// The utilisation is fitted as a power of the load, and extended to the load at which the first
// component is full. A table of CPU times cannot be right if the total CPU time falls by a third
// although the load rises, or grows faster than the square of the load. The import then treats that
// CPU time as unknown.

#include "import/traces/cpu_trend.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/random/math.h"
#include "sim/scenario/input_basis.h"

namespace napkin::traced {

std::string CpuSaving::text() const {
  const auto percent = [](double share) { return std::lround(100 * share); };
  return fmt::format("{}% ({}% to {}%)",
                     percent(likely),
                     percent(least),
                     std::max(percent(most), percent(least) + 1));
}

std::optional<CpuTrend> CpuTrend::fit(const std::vector<CpuPoint>& points, double cores) {
  constexpr double kSpreadMin = 0.15;  // of the logarithms; two loads then differ by 35%
  const auto mean = [&](const auto& term) {
    double sum = 0;
    double weights = 0;
    for (const CpuPoint& point : points) {
      sum += point.weight * term(math::log(point.load),
                                 math::log(point.is_share ? point.busy : point.busy / cores));
      weights += point.weight;
    }
    return weights > 0 ? sum / weights : 0;
  };
  const double middle = mean([](double load, double) { return load; });
  const double variance =
      mean([middle](double load, double) { return (load - middle) * (load - middle); });
  if (variance < kSpreadMin * kSpreadMin) {
    return std::nullopt;
  }
  CpuTrend trend;
  // A flatter curve is that of background work, and says little about requests.
  trend.exponent_ = std::clamp(
      mean([middle](double load, double busy) { return (load - middle) * busy; }) / variance,
      0.5,
      2.0);
  trend.log_scale_ = mean([](double, double busy) { return busy; }) - trend.exponent_ * middle;
  trend.lowest_ = std::ranges::min(points, {}, &CpuPoint::load).load;
  trend.highest_ = std::ranges::max(points, {}, &CpuPoint::load).load;
  return trend;
}

double CpuTrend::utilisation_at(double load) const {
  return math::exp(log_scale_ + exponent_ * math::log(load));
}

double CpuTrend::full_at() const {
  return math::exp(-log_scale_ / exponent_);
}

CpuSaving CpuTrend::saving(double cost, double limit) const {
  const auto saved_at = [&](double load) { return 1 - utilisation_at(load) / load / cost; };
  const double measured = saved_at(std::min(highest_, limit));
  const double slope = (saved_at(highest_) - saved_at(lowest_)) /
                       (utilisation_at(highest_) - utilisation_at(lowest_));
  const double straight =
      measured + slope * std::max(utilisation_at(limit) - utilisation_at(highest_), 0.0);
  const double bound = 1 - (1 - measured) * (1 - kCpuSavingMax);
  const double likely = std::min(saved_at(limit), bound);
  const double noise = 0.05 * (1 - likely);  // assumed for a measured CPU time
  return {likely,
          std::min({measured, straight, likely - noise}),
          std::min(std::max({measured, straight, likely + noise}), bound)};
}

}  // namespace napkin::traced
