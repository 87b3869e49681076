#pragma once

#include <cstdint>

namespace napkin::structures {

/// The ids that one reply of a structure stands for, from the one in it on.
struct IdRange {
  std::uint64_t ids = 1;
  std::uint64_t step = 1;
};

}  // namespace napkin::structures
