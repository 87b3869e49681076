// A turn is a time at which a condition on `now` changes its value. As a slow process it is a timer
// that acts once, and each turn of a component is a process of its own.
#pragma once

#include <string_view>

#include "sim/stats/slow_process.h"

namespace napkin {

inline constexpr std::string_view kTurnDetail = "a condition on now";

[[nodiscard]] inline bool is_turn(const SlowProcess& process) {
  return process.type == PhaseType::kTimer && process.detail == kTurnDetail;
}

}  // namespace napkin
