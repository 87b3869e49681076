#pragma once

#include "sim/stats/decision.h"

namespace napkin::more_decisions {

inline constexpr DecisionType kSuspected{8};
inline constexpr DecisionType kElected{9};
inline constexpr DecisionType kPhaseBegun{10};
inline constexpr DecisionType kRestarted{11};
inline constexpr DecisionType kReturned{12};
inline constexpr DecisionType kFailedOpen{13};
inline constexpr DecisionType kReplaced{14};
inline constexpr DecisionType kLeaderMoved{15};
inline constexpr DecisionType kRingChanged{16};

}  // namespace napkin::more_decisions
