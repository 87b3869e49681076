// Bounds on the lumps of a system in its steady state, see sim/stats/lump.h.
//
// Each bound is a rate times a length. They err on the side of harm, because a bound that is too
// high costs only a longer run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/model/lumps/exposures.h"
#include "sim/stats/lump.h"

namespace napkin {

/// A rarer event matters to no objective.
inline constexpr double kMonthly = 1.0 / (30 * 24 * 3600);

/// What a time without faults has shown of one component.
struct SeenCalls {
  double calls = 0;
  double errors = 0;
  double timeouts = 0;
  double inside = 0;  ///< the mean number of requests in progress, in all instances together
};

struct SeenService {
  double seconds = 0;
  std::map<std::string, SeenCalls> components{};
};

/// The tails of times and sizes, loops, pauses, batches of arrivals, and the keys of caches.
[[nodiscard]] std::vector<Lump> lumps_of_work(const Exposures& system);

/// The breakers, checks and memory limits that chance can set off.
[[nodiscard]] std::vector<Lump> lumps_of_thresholds(const Exposures& system,
                                                    const SeenService& seen);

}  // namespace napkin
