#pragma once

// How the CPU time of a request changes with the load.
//
// A busy core wakes up less often, has warmer caches, and handles events in batches. Measurements
// at low loads cannot show how far that goes, so the limit has a range: from no further saving, to
// one that grows in proportion to the utilisation. A power law gives the value between them.

#include <optional>
#include <string>
#include <vector>

#include "import/formats/cpu_point.h"

namespace napkin::traced {

/// The share of its CPU time that a request saves near the limit; negative if it needs more.
struct CpuSaving {
  double likely = 0;
  double least = 0;
  double most = 0;

  /// As a range of a scenario.
  [[nodiscard]] std::string text() const;
};

/// The utilisation as a power of the load.
class CpuTrend {
 public:
  /// Nothing if the loads are too close to each other. `cores` are those of all replicas.
  [[nodiscard]] static std::optional<CpuTrend> fit(const std::vector<CpuPoint>& points,
                                                   double cores);

  [[nodiscard]] double utilisation_at(double load) const;
  [[nodiscard]] double full_at() const;

  /// At the load `limit`, against a request that takes the share `cost` of all cores for a second.
  [[nodiscard]] CpuSaving saving(double cost, double limit) const;

 private:
  double log_scale_ = 0;
  double exponent_ = 1;
  double lowest_ = 0;  // of the measured loads
  double highest_ = 0;
};

}  // namespace napkin::traced
