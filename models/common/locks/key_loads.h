#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "sim/component/resource.h"

namespace napkin::components {

/// The use of a resource that exists once for each key. The busiest key stands for all of them.
class KeyLoads {
 public:
  explicit KeyLoads(std::int64_t capacity) : capacity_(capacity) {}

  /// Adds to the units in use and to the waiting requests. A key is full while a request waits.
  void add(std::uint64_t key, Time now, std::int64_t units, std::int64_t waiting);

  /// A request has left. Call it after its last `add`.
  void count(std::uint64_t key, bool was_served);

  /// Without a name and a key.
  [[nodiscard]] ResourceState state(Time now) const;

  [[nodiscard]] bool empty() const { return loads_.empty(); }

 private:
  static constexpr std::size_t kKeysKept = 512;

  struct Load {
    Int128 busy_ns = 0;
    Time since{0};
    std::int64_t units = 0;
    std::int64_t waiting = 0;
  };

  [[nodiscard]] Int128 busy_until(const Load& load, Time now) const;
  void forget_calm_keys();

  std::int64_t capacity_;
  std::map<std::uint64_t, Load> loads_;
  std::size_t forget_at_ = kKeysKept;
  Int128 busiest_ns_ = 0;
  std::int64_t served_ = 0;  // by the key that was the busiest at the time, as the next one
  std::int64_t refused_ = 0;
};

}  // namespace napkin::components
