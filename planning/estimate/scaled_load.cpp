#include "planning/estimate/scaled_load.h"

#include <algorithm>
#include <map>

#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

/// The few keys of a short run rarely give one server so many times the mean load. The factor is
/// below 2, so that it also finds one of two servers that does all the work.
constexpr double kBeyondChance = 1.7;

/// A server or a partition with more of the work has it by design, such as by a constant key.
constexpr double kShareOfOneKey = 0.5;

/// If a hot key is known to exist, a smaller share is enough to show its partition.
constexpr double kShareOfHotKey = 0.1;

/// The part of the utilisation that grows in proportion to the load.
double scalable_use(const ResourceResult& resource, bool is_hot) {
  // A disk serves more writes with each flush as the load grows.
  if ((resource.role == ResourceRole::kHardware && resource.name != "cores") ||
      resource.exhaustion != Exhaustion::kWaits || resource.key.is_duration) {
    return 0;
  }
  if (resource.share_of_work == 0 ||
      resource.share_of_work > (is_hot ? kShareOfHotKey : kShareOfOneKey)) {
    return resource.utilisation;
  }
  // It is the busiest of several, and the real keys would spread more evenly.
  return resource.key.value > 0
             ? resource.utilisation / std::max(resource.share_of_work * resource.key.value, 1.0)
             : 0;
}

/// By resource, and then by shard or server. A shard is as busy as its busiest copy.
using ShardUse = std::map<std::string, std::map<std::string, double>>;

void add_use(const ComponentResult& part,
             const ComponentModel& model,
             double weight,
             bool is_hot,
             ShardUse& sum) {
  ShardUse use;
  for (const InstanceResult& instance : part.instances) {
    const bool has_shards = model.profile().instance_steps.size() > 1;
    const std::string shard =
        has_shards ? instance.address.substr(0, instance.address.find(']')) : instance.address;
    for (const ResourceResult& resource : instance.resources) {
      double& most = use[resource.name][shard];
      most = std::max(most, scalable_use(resource, is_hot));
    }
  }
  for (const auto& [resource, shards] : use) {
    for (const auto& [shard, busy] : shards) {
      sum[resource][shard] += weight * busy;
    }
  }
}

/// The few keys of a run spread less evenly than the real keys, so the mean counts. That is not
/// so if servers have no work, or if one has half of it.
void spread_load(const std::map<std::string, double>& shards,
                 const Profile& profile,
                 bool is_hot,
                 RealLoad& load) {
  double most = 0;
  double sum = 0;
  double active = 0;
  for (const auto& [shard, busy] : shards) {
    most = std::max(most, busy);
    sum += busy;
    active += busy > 0 ? 1 : 0;
  }
  const auto all = static_cast<double>(shards.size());
  // Servers that take any request differ a little by chance, also with a hot key.
  const bool is_chance = profile.are_instances_interchangeable && most < kBeyondChance * sum / all;
  const bool stands_out =
      (is_hot && !is_chance) || (most > kShareOfOneKey * sum && most > kBeyondChance * sum / all);
  load.busy = stands_out ? most : sum / (active <= all / 2 ? std::max(active, 1.0) : all);
  load.is_concentrated = load.busy > kBeyondChance * sum / all;
}

}  // namespace

std::vector<RealLoad> scaled_loads(const ComponentModel& component,
                                   const std::vector<RunShare>& runs,
                                   bool is_hot) {
  ShardUse use;
  for (const auto& [run, times] : runs) {
    if (const auto* const part =
            find_in(run->components, component.name(), &ComponentResult::name)) {
      add_use(*part, component, times, is_hot, use);
    }
  }
  std::vector<RealLoad> loads;
  for (const auto& [resource, shards] : use) {
    loads.push_back({component.name(), resource});
    spread_load(shards, component.profile(), is_hot, loads.back());
  }
  return loads;
}

}  // namespace napkin::planning
