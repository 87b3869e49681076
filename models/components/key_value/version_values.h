#pragma once

#include <cstdint>  // uint64_t
#include <mutex>
#include <utility>  // pair

#include "models/structures/pair_map.h"  // map

namespace napkin::components {

/// The value of each version that was written. A value travels with its version and never changes,
/// so all nodes share this table in place of a value in each copy and message. A node looks up only
/// versions that it has received.
class VersionValues {
 public:
  void add(std::uint64_t key, std::uint64_t version, std::uint64_t value) {
    const std::lock_guard lock(mutex_);
    values_.insert({key, version}) = value;
  }

  /// 0 for a key that exists from the start.
  [[nodiscard]] std::uint64_t of(std::uint64_t key, std::uint64_t version) const {
    const std::lock_guard lock(mutex_);
    const std::uint64_t* const found = values_.find({key, version});
    return found == nullptr ? 0 : *found;
  }

 private:
  mutable std::mutex mutex_;  // the order of the regions does not matter
  structures::PairMap<std::uint64_t> values_;
};

}  // namespace napkin::components
