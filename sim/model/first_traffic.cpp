#include "sim/model/first_traffic.h"

#include <algorithm>

#include "sim/model/durations.h"

namespace napkin {

Traffic first_traffic(const ScenarioPlan& plan) {
  std::map<const LoadShape*, double> cycles_ns;  // from one request of a user to the next
  const auto rate = [&](const LoadShape& load, const Profile::Source& source) {
    if (const auto cycle = cycles_ns.find(&load); cycle != cycles_ns.end()) {
      return source.share * load.scale.value * 1e9 / std::max(cycle->second, 1.0);
    }
    const double first = rate_without_spikes(load, source, Time{0});
    return first > 0 ? first : rate_without_spikes(load, source, plan.keys.run.duration / 2);
  };
  Traffic open(plan, rate);
  const Durations durations(open, Durations::Unknown::kOnce);
  for (const Traffic::Source& source : open.sources()) {
    if (const std::optional<LoadShape>& load = source.part->plan.profile.load;
        load && load->is_closed) {
      cycles_ns[&*load] +=
          source.profile->share *
          (source.profile->think_ns + durations.round_trip(source.part->region, source.callee));
    }
  }
  return cycles_ns.empty() ? std::move(open) : Traffic(plan, rate);
}

}  // namespace napkin
