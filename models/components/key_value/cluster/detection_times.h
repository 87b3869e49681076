#pragma once

#include <cstdint>  // int64_t, uint32_t
#include <vector>   // vector

#include "sim/kernel/time.h"
#include "sim/net/turns.h"

namespace napkin::components {

/// Measures how long the nodes of a store need to notice that one of them has crashed. The nodes
/// report to it, and never read from it.
class DetectionTimes {
 public:
  void share_from(std::size_t region) { record_.share_from(region); }

  void crashed(std::uint32_t node, Time now) {
    record_.note([=, this] { since(node) = now; });
  }

  void restarted(std::uint32_t node) {
    record_.note([=, this] { since(node) = kTimeMax; });
  }

  /// Some node believes that `node` is down. Only the first one after a crash counts.
  void noticed(std::uint32_t node, Time now) {
    record_.note([=, this] {
      Time& crash = since(node);
      if (crash != kTimeMax) {
        total_ += now - crash;
        ++count_;
        crash = kTimeMax;
      }
    });
  }

  [[nodiscard]] Duration total() const { return total_; }

  [[nodiscard]] std::int64_t count() const { return count_; }

 private:
  Time& since(std::uint32_t node) {
    if (node >= since_.size()) {
      since_.resize(node + 1, kTimeMax);
    }
    return since_[node];
  }

  std::vector<Time> since_;  // of crashes that no node has noticed, by node
  SharedRecord record_;
  Duration total_{0};
  std::int64_t count_ = 0;
};

}  // namespace napkin::components
