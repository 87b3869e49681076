#include "sim/run/lumps/stretch_lumps.h"

#include "sim/base/ranges.h"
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
  unseen.lumps = joined(known.of_work, lumps_of_thresholds(*known.system, seen));
  std::erase_if(unseen.lumps, [&unseen](const Lump& one) {
    return !one.may_be_rarer && one.per_second >= unseen.rate_max;
  });
  unseen_.push_back(std::move(unseen));
}

}  // namespace napkin
