#pragma once

#include <map>
#include <string>
#include <utility>

#include "sim/base/int128.h"
#include "sim/stats/resource_result.h"

namespace napkin::components {

/// The time that the holders of a resource spend in calls, by their operation and their callee.
class HolderTimes {
 public:
  /// Nanoseconds, which the caller adds to. The sum stays in place.
  [[nodiscard]] Int128& sum_of(std::string operation, std::string callee) {
    return sums_[{std::move(operation), std::move(callee)}];
  }

  /// `held_ns` is all the time for which the resource was held.
  [[nodiscard]] HoldersWait main_wait(Int128 held_ns) const {
    HoldersWait main;
    Int128 most = held_ns / 2;
    for (const auto& [call, sum] : sums_) {
      if (sum > most) {
        most = sum;
        main = {call.first, call.second};
      }
    }
    return main;
  }

 private:
  std::map<std::pair<std::string, std::string>, Int128> sums_;
};

}  // namespace napkin::components
