#include "teaching/judge/survivors.h"

#include <algorithm>

#include "sim/base/ranges.h"
#include "sim/model/survivors.h"

namespace napkin::planning {

namespace {

/// Of `servers` that share some work.
ServersLeft left_among(std::int64_t servers,
                       const ComponentModel& component,
                       const SystemModel& fleet,
                       const LostServers& lost) {
  using Target = questions::FaultRole::Target;
  if (lost.target == Target::kAllServers) {
    return {servers, lost.part == component.name() ? servers : 0};
  }
  const Loss loss =
      lost.target == Target::kZone ? Loss{.has_fullest_zone = true} : Loss{{lost.part + "[0]"}};
  return servers_left(fleet.plan(), *component.part, servers, loss);
}

/// The CPU time of a component, by what becomes of it when a server is lost.
struct WorkByFate {
  double of_each_copy = 0;  ///< the lost server's part of it ends
  double of_primaries = 0;
  double of_replicas = 0;
};

WorkByFate work_by_fate(const ComponentModel& component, const ScaledRuns& peak) {
  const Profile& profile = component.profile();
  const auto copies = static_cast<double>(component.copies.value);
  WorkByFate sum;
  for (const Profile::Operation& operation : profile.operations) {
    const double rate = peak.requests(component.name(), operation.name);
    for (const Profile::Work& work : operation.works) {
      const bool is_copied = work.servers > 0 ? work.in_order : copies > 1 && work.times >= copies;
      (is_copied          ? sum.of_each_copy
       : work.servers > 0 ? sum.of_replicas
                          : sum.of_primaries) += rate * work.times * work.time.mean();
    }
  }
  return sum;
}

/// The factor by which the load of the busiest server grows; 0 if none is left.
double growth_for_survivors(const RealLoad& load,
                            const SystemModel& fleet,
                            const ScaledRuns& peak,
                            const LostServers& lost) {
  const ComponentModel& component = *fleet.find(load.component);
  const bool has_shards = component.profile().instance_steps.size() > 1;
  const ServersLeft own =
      left_among(has_shards ? component.copies.value : component.instances, component, fleet, lost);
  if (own.count() == 0 || component.profile().are_instances_interchangeable || load.is_room) {
    return own.growth();
  }
  const auto servers = static_cast<double>(own.all);
  const auto left = static_cast<double>(own.count());
  const auto [copied, primaries, replicas] = work_by_fate(component, peak);
  if (load.resource != "cores" || load.is_concentrated || left == servers) {
    return 1;
  }
  if (!has_shards) {
    return copied == 0 ? servers / left
                       : (copied + primaries * servers / left) / (copied + primaries);
  }
  // A replica takes the place of a lost primary, so the shard always has fewer replicas.
  const double after = left == 1
                           ? primaries + replicas
                           : std::max(primaries, copied / (servers - 1) + replicas / (left - 1));
  return replicas == 0 ? 1 : after / std::max(primaries, (copied + replicas) / (servers - 1));
}

}  // namespace

std::vector<RealLoad> loads_of_survivors(const SystemModel& fleet,
                                         const FleetCost& cost,
                                         const questions::Question& question,
                                         ScaledRuns& peak,
                                         const LostServers& lost) {
  for (CacheHits& hits : peak.caches) {
    // Each server of a service fills its own cache, so the others keep their hits.
    if (const ComponentModel* const cache =
            find_in(fleet.components(), hits.name, &ComponentModel::name)) {
      const auto servers = static_cast<double>(cache->instances);
      const auto gone = static_cast<double>(left_among(cache->instances, *cache, fleet, lost).lost);
      double without_copy = 1;
      for (std::int64_t copy = 0; copy < std::min(cache->copies.value, cache->instances); ++copy) {
        without_copy *=
            std::max(gone - static_cast<double>(copy), 0.0) / (servers - static_cast<double>(copy));
      }
      hits.ratio *= 1 - without_copy;
    }
  }
  std::vector<RealLoad> loads =
      joined(real_loads(fleet, question, peak), real_connections(fleet, cost, question));
  for (RealLoad& load : loads) {
    load.busy *= growth_for_survivors(load, fleet, peak, lost);
  }
  sort_loads(loads);
  return loads;
}

}  // namespace napkin::planning
