#pragma once

#include <algorithm>
#include <cstdint>

#include "models/algorithms/hash/mix.h"

namespace napkin::algorithms {

/// The order in which a storage engine keeps its rows. Ordered ids, such as those of Snowflake, put
/// new rows at the end; random ids, such as UUIDs, put them anywhere.
enum class RowIds : std::uint8_t { kOrdered, kRandom };

/// The places of rows in the order of a storage engine. A place is a number below 2^63, and places
/// have the order of the rows. Rows that exist from the start are spread evenly below kStartEnd, so
/// an engine knows where they are without storing them. O(1), 24 bytes. Source: RFC 9562, section
/// 2.1, explains why random ids are slow.
///
///     const RowOrder order(10'000'000, RowIds::kOrdered);
///     order.place_of(9'999'999) < order.place_of(10'000'000);
///     RowOrder::is_from_start(order.place_of(10'000'000));      // false
class RowOrder final {
 public:
  /// The end of the places of rows that exist from the start.
  static constexpr std::uint64_t kStartEnd = std::uint64_t{1} << 53;

  /// The keys below `rows` exist from the start. `rows_per_key` is the number of places that a key
  /// has for its rows.
  RowOrder(std::uint64_t rows, RowIds ids, std::uint64_t rows_per_key = 1)
      : rows_(rows), rows_per_key_(rows_per_key), ids_(ids) {}

  /// The place of a row; odd if it exists from the start. `further` is 0 for the first row of a
  /// key, and any other number for each further one.
  [[nodiscard]] std::uint64_t place_of(std::uint64_t key, std::uint64_t further = 0) const {
    const std::uint64_t of_key = 2 * (further == 0 ? 0 : mix64(further) % rows_per_key_);
    const bool is_from_start = key < rows_ && further == 0;
    return first_place_of(key) / 2 * 2 + of_key + (is_from_start ? 1 : 0);
  }

  [[nodiscard]] static bool is_from_start(std::uint64_t place) { return place % 2 == 1; }

 private:
  [[nodiscard]] std::uint64_t first_place_of(std::uint64_t key) const {
    if (ids_ == RowIds::kRandom) {
      return mix64_within(key) >> 11U;  // below kStartEnd
    }
    if (key < rows_) {
      const double step = static_cast<double>(kStartEnd) / static_cast<double>(rows_);
      return static_cast<std::uint64_t>(static_cast<double>(key) * step);
    }
    const std::uint64_t step = 2 * rows_per_key_;
    return kStartEnd + step * std::min(key - rows_, (std::uint64_t{1} << 62) / step);
  }

  std::uint64_t rows_;
  std::uint64_t rows_per_key_;
  RowIds ids_;
};

/// The first place from `low` on, at most `high`, for which `is_enough` is true. It must stay true
/// for all larger places. O(64) calls.
template <class IsEnough>
[[nodiscard]] std::uint64_t first_place(std::uint64_t low, std::uint64_t high, IsEnough is_enough) {
  while (low < high) {
    const std::uint64_t middle = low + (high - low) / 2;
    if (is_enough(middle)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

}  // namespace napkin::algorithms
