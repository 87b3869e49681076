// The balancer through which the connection of each user passes.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <unordered_map>
#include <utility>
#include <vector>

#include "models/algorithms/hash/mix.h"
#include "sim/net/host.h"

namespace napkin::components {

class Passages {
 public:
  /// The first connections are spread evenly over the balancers that exist at the start.
  void add(Host& balancer, std::function<void()> on_crash) {
    balancer.add_listener(listeners_.emplace_back(std::move(on_crash)));
    if (balancer.kernel().now() == Time{0}) {
      first_.push_back(&balancer);
    }
  }

  void record(std::uint64_t user, const Host& caller) {
    if (first_of(user) == &caller) {
      moved_.erase(user);
    } else if (!first_.empty()) {
      moved_[user] = &caller;
    }
  }

  [[nodiscard]] const Host* balancer_of(std::uint64_t user) const {
    const auto moved = moved_.find(user);
    return moved == moved_.end() ? first_of(user) : moved->second;
  }

 private:
  struct Listener final : HostListener {
    explicit Listener(std::function<void()> action) : on_crash(std::move(action)) {}

    void host_crashed(DiskFate) override { on_crash(); }

    void host_restarted() override {}

    std::function<void()> on_crash;
  };

  [[nodiscard]] const Host* first_of(std::uint64_t user) const {
    return first_.empty() ? nullptr : first_[algorithms::mix64(user) % first_.size()];
  }

  std::list<Listener> listeners_;
  std::vector<const Host*> first_;
  std::unordered_map<std::uint64_t, const Host*> moved_;  // never iterated
};

}  // namespace napkin::components
