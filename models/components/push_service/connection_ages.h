// Servers that limit the age of a connection.
#pragma once

#include <cstdint>
#include <functional>
#include <queue>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sim/kernel/timer.h"
#include "sim/random/law.h"

namespace napkin::components {

/// Tells when the connection of a user has reached its age. Those of the start have the remaining
/// times of a system that has run for long, and need no memory.
class ConnectionAges {
 public:
  /// The users who are connected at the start.
  struct First {
    std::uint64_t count = 0;
    std::function<std::uint64_t(std::uint64_t index)> user{};
  };

  /// `on_end` also gets users whose connection has ended before, unless they have a newer one.
  ConnectionAges(Kernel& kernel,
                 Law age,
                 RandomStream random,
                 First first,
                 std::function<void(std::uint64_t user)> on_end);

  void open(std::uint64_t user);

 private:
  using End = std::pair<Time, std::uint64_t>;

  [[nodiscard]] Time end_of_first(std::uint64_t index) const;
  void end_due();
  void schedule();

  Kernel& kernel_;
  Law age_;
  RandomStream random_;
  First first_;
  std::function<void(std::uint64_t)> on_end_;
  std::vector<double> ages_;   // evenly spaced quantiles, the lowest first
  std::vector<double> lived_;  // the sum of all these ages, if each is cut off at this one
  std::uint64_t next_first_ = 0;
  std::priority_queue<End, std::vector<End>, std::greater<>> ends_;
  std::unordered_map<std::uint64_t, Time> newest_;  // the end, by user; never iterated
  Timer timer_;
};

}  // namespace napkin::components
