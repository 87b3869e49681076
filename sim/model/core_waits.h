#pragma once

#include "sim/model/durations.h"

namespace napkin {

/// The mean wait for a core with independent arrivals. It is exact for one core (Pollaczek and
/// Khinchine) and for exponential times (Erlang).
[[nodiscard]] Durations::Wait waits_for_cores(const Traffic& traffic);

}  // namespace napkin
