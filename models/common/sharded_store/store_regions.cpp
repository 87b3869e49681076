#include "models/common/sharded_store/store_regions.h"

#include <algorithm>

#include "models/common/control/control_host.h"
#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

constexpr std::int64_t kControlHostsMax = 9;

using HostCounts = std::vector<std::pair<std::string, std::int64_t>>;

/// A map of regions, or one of the words `provider` and `primaries`.
Value<HostCounts> control_value() {
  Value<HostCounts> value{values::node().info, {}};
  value.read = [](const Node& node,
                  const ValueInfo&,
                  const ReadContext& context) -> std::optional<HostCounts> {
    if (node.is_null()) {
      return HostCounts();
    }
    if (node.is_scalar() && (node.text() == "provider" || node.text() == "primaries")) {
      return HostCounts{{"(" + std::string(node.text()) + ")", ControlHost::kHosts}};
    }
    if (node.is_scalar()) {
      context.diagnostics.error(node,
                                "expected provider, primaries, or the hosts of each region",
                                "for example, write {east: 1, west: 2}");
      return std::nullopt;
    }
    const Value<HostCounts> map = values::map_of(values::count<std::int64_t>().at_most("9"));
    return map.read(node, map.info, context);
  };
  return value;
}

}  // namespace

void declare(Declaration<StoreRegionKeys>& keys) {
  using Keys = StoreRegionKeys;
  keys.about("The roles of a store with servers in several regions");
  keys.text("primary", &Keys::primary)
      .help(
          "with regions: {east: 2, west: 2}, the servers of each shard: the region of the first "
          "primary; default: the first one");
  keys.key("control", &Keys::control, control_value())
      .optional()
      .acts_unless("replicas", {"1"})
      .acts_unless("replication", {"raft"})
      .help(
          "who decides a failover; with regions: hosts of the control group in each region, such "
          "as {east: 1, west: 2}; provider: hosts outside all zones and regions; primaries: most "
          "primaries must agree, as in Redis Cluster; default: three hosts beside the first three "
          "servers")
      .design();
  keys.choice<Keys::Promote>(
          "promote",
          &Keys::promote,
          {{"any_region", Keys::Promote::kAnyRegion}, {"same_region", Keys::Promote::kSameRegion}})
      .help("with regions: where a replica may become the primary; default: any_region")
      .setting();
}

std::int64_t StoreRegionKeys::control_hosts() const {
  std::int64_t hosts = 0;
  for (const auto& [region, count] : control) {
    hosts += count;
  }
  return control.empty() ? ControlHost::kHosts : hosts;
}

void StoreRegionKeys::check(const ReplicationKeys& replication, const KeyPlaces& places) const {
  if (control_hosts() < 1 || control_hosts() > kControlHostsMax) {
    places.error(
        "control", "expected 1 to 9 hosts in all", "for example, write {east: 1, west: 2}");
  }
  if (!places.given("regions")) {
    return;  // the reader of the scenario reports these keys
  }
  for (const char* const key : {"control", "promote"}) {
    if (places.given(key) && !replication.replication) {
      places.error(key, "with raft, the members elect their primary themselves", "remove it");
    } else if (places.given(key) && (replication.replicas == 1 || !replication.fails_over())) {
      places.error(key,
                   "no replica is promoted here",
                   "write at least two servers, and a time such as fail_over_after: 10s");
    }
  }
}

StoreRegions StoreRegions::of(const ComponentContext& context, const StoreRegionKeys& keys) {
  StoreRegions regions{.members = context.regions};
  const std::string word = keys.control.empty() ? "" : keys.control.front().first;
  regions.control.is_of_provider = word == "(provider)";
  regions.control.primaries_vote = word == "(primaries)";
  if (regions.members.empty()) {
    return regions;
  }
  for (const auto& [name, hosts] : keys.control) {
    for (const auto& region : context.world.regions()) {
      if (region->name() == name) {
        std::vector<Region*>& places = regions.control.regions;
        places.insert(places.end(), static_cast<std::size_t>(hosts), region.get());
      }
    }
  }
  if (regions.control.regions.empty()) {
    regions.control.regions =
        ControlPlaces::beside(regions.control.primaries_vote ? std::vector{regions.members.front()}
                                                             : regions.members)
            .regions;
  }
  if (keys.promote == StoreRegionKeys::Promote::kSameRegion) {
    regions.of_primaries = regions.members.front();
  }
  return regions;
}

Duration StoreRegions::round_trip() const {
  return longest_round_trip(joined(members, control.regions));
}

}  // namespace napkin::components
