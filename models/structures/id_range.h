#pragma once

#include <cstdint>

namespace napkin::structures {

/// The ids that one reply of a structure stands for, from the one in it on.
struct IdRange {
  std::uint64_t ids = 1;
  std::uint64_t step = 1;

  /// From the first id of a range to that of the next; 0 if a reply stands for one id.
  [[nodiscard]] double span() const { return ids > 1 ? static_cast<double>(ids * step) : 0; }
};

}  // namespace napkin::structures
