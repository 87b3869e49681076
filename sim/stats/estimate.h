#pragma once

#include <optional>
#include <string>

namespace napkin {

/// A measured value with its confidence interval.
struct Estimate {
  std::optional<double> value{};   // none: no samples
  std::optional<double> lowest{};  // both ends of the confidence interval, or neither
  std::optional<double> highest{};
  std::string withheld{};   // why there is no interval; empty if there is one
  double times_longer = 0;  // about how many times longer a run must be to get an interval; 0: a
                            // longer run does not help
  bool needs_replications = false;  // only these give an interval; in no result file

  [[nodiscard]] bool has_interval() const { return lowest.has_value() && highest.has_value(); }

  friend bool operator==(const Estimate&, const Estimate&) = default;
};

}  // namespace napkin
