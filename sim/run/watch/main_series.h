#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/component/component.h"
#include "sim/stats/evidence.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Records the measures that a kind declares as its main series, and its live instances.
class MainSeries {
 public:
  /// Adds the values of `component`, which is the same in all calls. Changes nothing in it.
  void look(const Component& component, Time now);

  /// Adds the means of a stretch as the values of a skipped date.
  void add_estimates(const MainSeries& stretch, Time date);

  /// Leaves out the series that are always 0, and a constant number of instances.
  [[nodiscard]] std::vector<NamedSeries> all() const;

 private:
  void add(const std::string& name, std::string unit, Time now, double value);

  std::map<std::string, NamedSeries> series_;
  std::map<std::string, Fraction> before_;  // the last reading of each ratio
};

}  // namespace napkin
