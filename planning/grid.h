#pragma once

#include <cstddef>   // size_t
#include <optional>  // optional
#include <string>    // string
#include <utility>   // move
#include <vector>    // vector

#include "sim/yaml/diagnostic.h"

namespace napkin {

/// A value of the scenario that a grid varies: `web.replicas=2..4`.
struct Axis {
  std::string path;                 ///< as in `--set`
  std::vector<std::string> values;  ///< "2", "3", "4"
};

/// Reads `path=2..4` (whole numbers) or `path=1k/s,2k/s,5k/s`. Commas inside brackets or quotes
/// belong to a value. Reports mistakes.
[[nodiscard]] std::optional<Axis> read_axis(const std::string& text, Diagnostics& diagnostics);

/// All combinations of the values of some axes, numbered from 0. The last axis changes fastest.
class Grid {
 public:
  static constexpr std::size_t kPointsMax = 1'000'000;

  Grid() = default;

  explicit Grid(std::vector<Axis> axes) : axes_(std::move(axes)) {}

  /// Reads one axis from each text. Reports mistakes, repeated paths, and too many points.
  [[nodiscard]] static Grid read(const std::vector<std::string>& texts, Diagnostics& diagnostics);

  [[nodiscard]] const std::vector<Axis>& axes() const { return axes_; }

  /// Of all axes.
  [[nodiscard]] std::vector<std::string> paths() const;

  /// The number of points; at least 1.
  [[nodiscard]] std::size_t size() const;

  /// One value of each axis. Requires: point < size().
  [[nodiscard]] std::vector<std::string> values(std::size_t point) const;

  /// The overrides for a point: "web.replicas=2".
  [[nodiscard]] std::vector<std::string> settings(std::size_t point) const;

 private:
  std::vector<Axis> axes_;
};

/// True if no value of a point is larger than that of the other one: {"2", "4"} and {"3", "4"}.
/// Values without an order, such as "lru" and "lfu", must be equal.
[[nodiscard]] bool is_at_most(const std::vector<std::string>& one,
                              const std::vector<std::string>& other);

}  // namespace napkin
