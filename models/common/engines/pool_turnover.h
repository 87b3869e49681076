// The buffer pool of a storage engine starts with the first pages, and is empty after a crash. It
// has the pages that its requests really use only once it has read as many as it holds.
#pragma once

#include <cstdint>

#include "sim/component/component.h"

namespace napkin::components {

class PoolTurnover final : public HostResource {
 public:
  explicit PoolTurnover(std::uint64_t pages) : pages_(pages) {}

  void count_miss(Time now) {
    ++misses_;
    missed_at_ = now;
  }

  void restart() { misses_ = 0; }

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

  /// Refuses a jump if a pool of the store has still changed in the stretch.
  static void limit_jump(const Component& store, JumpLimit& limit) {
    const Time since = limit.now() - limit.stretch() - store.region().world().calendar().skipped();
    for (Host* const host : store.hosts()) {
      for (const auto& resource : host->resources()) {
        const auto* const pool = dynamic_cast<const PoolTurnover*>(resource.get());
        if (pool != nullptr && pool->misses_ < pool->pages_ && pool->missed_at_ > since) {
          limit.refuse("the buffer pool of " + store.name() + " is still warming up",
                       "leave out its engine, or give it a smaller pool");
        }
      }
    }
  }

 private:
  std::uint64_t pages_;
  std::uint64_t misses_ = 0;
  Time missed_at_ = Time::min();
};

}  // namespace napkin::components
