#pragma once

#include <array>          // array
#include <cstddef>        // size_t
#include <cstdint>        // int64_t
#include <unordered_map>  // unordered_map

#include "sim/net/request.h"

namespace napkin {

class Target;

/// Counts the failed calls of the hosts in one region, by the component that caused the failure.
///
/// If a server fails because a component that it called has failed, only that component counts: see
/// `Reply::inherited`. After a timeout the caller cannot know this, so it counts the server. A
/// late reply corrects this. The count of kOk is that of late answers.
class FailureBook {
 public:
  using Counts = std::array<std::int64_t, kStatusCount>;

  /// `culprit` may be null: then nothing is counted.
  void add(const Target* culprit, Status status, std::int64_t calls = 1) {
    if (culprit != nullptr) {
      counts_[culprit][static_cast<std::size_t>(status)] += calls;
    }
  }

  [[nodiscard]] Counts of(const Target& culprit) const {
    const auto found = counts_.find(&culprit);
    return found == counts_.end() ? Counts{} : found->second;
  }

  void clear() { counts_.clear(); }

 private:
  std::unordered_map<const Target*, Counts> counts_;
};

}  // namespace napkin
