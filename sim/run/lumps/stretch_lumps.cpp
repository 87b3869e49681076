#include "sim/run/lumps/stretch_lumps.h"

#include <algorithm>

#include "sim/run/lumps/lump_harm.h"

namespace napkin {

void StretchLumps::skip(const Jump& jump,
                        const Traffic& traffic,
                        const SeenService& seen,
                        double load) {
  AtLoad& known = known_[&traffic];
  if (!known.system) {
    known.system = std::make_unique<Exposures>(model_, traffic);
    known.of_work = lumps_of_work(*known.system);
  }
  UnseenLumps unseen{.since = jump.since,
                     .until = jump.until(),
                     .load = load,
                     .rate_max = kLumpsToSee / to_seconds(jump.stretch)};
  for (const Lump& lump : known.of_work) {
    if (lump.per_second < unseen.rate_max) {
      unseen.lumps.push_back(lump);
    }
  }
  for (Lump& lump : lumps_of_thresholds(*known.system, seen)) {
    lump.per_second = std::min(lump.per_second, unseen.rate_max);
    unseen.lumps.push_back(std::move(lump));
  }
  unseen_.push_back(std::move(unseen));
}

}  // namespace napkin
