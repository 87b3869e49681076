// The slow processes of steps that read `now`. A turn is a time at which a condition changes its
// value. It is a timer that acts once, and each turn of a component is a process of its own. A
// drift is work that changes with time. It is followed like a user's algorithm, but it is a doubt.
#pragma once

#include <string>
#include <string_view>

#include "sim/stats/slow_process.h"

namespace napkin {

inline constexpr std::string_view kTurnDetail = "a condition on now";
inline constexpr std::string_view kDriftDetail = "now";

[[nodiscard]] inline bool is_turn(const SlowProcess& process) {
  return process.type == PhaseType::kTimer && process.detail == kTurnDetail;
}

[[nodiscard]] inline SlowProcess drift_after(Time now) {
  return {.type = PhaseType::kOwnAlgorithm,
          .next_phase = add_saturating(now, now),
          .is_open_ended = true,
          .detail = std::string(kDriftDetail)};
}

[[nodiscard]] inline bool is_drift(const SlowProcess& process) {
  return process.type == PhaseType::kOwnAlgorithm && process.detail == kDriftDetail;
}

}  // namespace napkin
