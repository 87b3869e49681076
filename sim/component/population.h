#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace napkin {

/// The index of the share that `position` falls into. Requires: shares that add up to 1, and a
/// position from 0 to 1.
[[nodiscard]] inline std::size_t share_at(std::span<const double> shares, double position) {
  std::size_t last = 0;
  for (std::size_t index = 0; index < shares.size(); ++index) {
    last = shares[index] > 0 ? index : last;
    position -= shares[index];
    if (position < 0) {
      break;
    }
  }
  return last;
}

/// Users who live in the places of a scenario. Each place has one component for its users.
struct Population {
  std::string name;            ///< of all these components, without the place
  std::vector<double> shares;  ///< by place

  /// The multiples of the golden ratio spread any range of ids evenly over the places.
  [[nodiscard]] std::size_t place_of(std::uint64_t user) const {
    constexpr std::uint64_t kGoldenRatio = 0x9E3779B97F4A7C15;
    return share_at(shares, static_cast<double>(user * kGoldenRatio >> 11U) * 0x1p-53);
  }
};

}  // namespace napkin
