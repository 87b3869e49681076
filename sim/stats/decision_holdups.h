// The decisions that hold or refuse a request, each with the keys behind it. The code that carries
// one out marks the request with it.
#pragma once

#include "sim/stats/holdup.h"

namespace napkin {

inline constexpr Holdup kByEjection{.kind = Holdup::Kind::kEjection,
                                    .keys =
                                        "eject_for eject.failures eject.after fail_open_below "
                                        "check.failures check.timeout timeouts"};
inline constexpr Holdup kByCutOver{.kind = Holdup::Kind::kCutOver,
                                   .keys = "lag_max give_up_after discovery_takes"};
inline constexpr Holdup kByMajority{.kind = Holdup::Kind::kMajority, .keys = "zones replicas"};
inline constexpr Holdup kByNoPrimary{.kind = Holdup::Kind::kNoPrimary, .keys = "fail_over_after"};
inline constexpr Holdup kByFewCopies{.kind = Holdup::Kind::kFewCopies,
                                     .keys = "in_sync_min w r replicas n"};
inline constexpr Holdup kByRateLimit{.kind = Holdup::Kind::kRateLimit,
                                     .keys = "limit burst on_demand.max"};

}  // namespace napkin
