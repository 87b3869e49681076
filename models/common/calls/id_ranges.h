// The ids that a caller has fetched ahead from a ticket server, and gives out itself.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "models/structures/id_range.h"
#include "sim/net/host.h"

namespace napkin::components {

/// Calls that run at the same time each fetch a range. A crash of the host loses the rest.
class IdRanges {
 public:
  /// `host` must outlive it.
  IdRanges(const Host& host, structures::IdRange shape) : host_(host), shape_(shape) {}

  /// Nothing if the server must be asked.
  [[nodiscard]] std::optional<std::uint64_t> take() {
    forget_after_crash();
    if (ranges_.empty()) {
      return std::nullopt;
    }
    Rest& rest = ranges_.front();
    const std::uint64_t id = std::exchange(rest.next, rest.next + shape_.step);
    if (--rest.left == 0) {
      ranges_.pop_front();
    }
    return id;
  }

  /// The call that has fetched a range uses its `first` id.
  void add(std::uint64_t first) {
    forget_after_crash();
    ranges_.push_back({first + shape_.step, shape_.ids - 1});
  }

 private:
  struct Rest {
    std::uint64_t next = 0;
    std::uint64_t left = 0;
  };

  void forget_after_crash() {
    if (std::exchange(crashes_, host_.crashes()) != host_.crashes()) {
      ranges_.clear();
    }
  }

  const Host& host_;
  structures::IdRange shape_;
  std::deque<Rest> ranges_;
  std::uint64_t crashes_ = 0;
};

}  // namespace napkin::components
