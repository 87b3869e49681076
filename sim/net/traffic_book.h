#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace napkin {

class Target;

/// Counts the requests that the hosts in one region send, by calling and called component.
class TrafficBook {
 public:
  using Ends = std::pair<const Target*, const Target*>;

  struct Counts {
    std::int64_t sent = 0;
    std::int64_t failed = 0;
  };

  /// Valid as long as the book.
  [[nodiscard]] Counts& of(const Target* caller, const Target* called) {
    const std::uint64_t mixed =
        reinterpret_cast<std::uintptr_t>(caller) * 3 + reinterpret_cast<std::uintptr_t>(called);
    Recent& recent = recent_[static_cast<std::size_t>((mixed * 0x9e3779b97f4a7c15) >> 56U)];
    const Ends ends{caller, called};
    if (recent.counts == nullptr || recent.ends != ends) [[unlikely]] {
      recent = {ends, &counts_[ends]};
    }
    return *recent.counts;
  }

  /// The order depends on addresses.
  [[nodiscard]] const std::map<Ends, Counts>& all() const { return counts_; }

 private:
  struct Recent {
    Ends ends{};
    Counts* counts = nullptr;
  };

  std::array<Recent, 256> recent_{};  // spares most requests the search in the map
  std::map<Ends, Counts> counts_;
};

}  // namespace napkin
