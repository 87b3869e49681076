#include "models/components/key_value/cluster/ring_builder.h"

#include <algorithm>

#include "models/common/servers/placement.h"
#include "sim/net/region.h"

namespace napkin::components {

using algorithms::NodeId;

KeyValueRing RingBuilder::ring(const std::vector<NodeId>& members, std::uint64_t epoch) const {
  KeyValueRing ring{.epoch = epoch, .members = nodes_, .homes = owners_on(members), .more = {}};
  ring.wanted = members;
  ring.nodes = members;
  if (options_.is_sloppy) {
    constexpr std::int64_t kListsPerCopy = 3;  // three times as many nodes as owners
    ring.preference = homes_on(places_of(members, ""), kListsPerCopy * options_.total_copies());
  }
  return ring;
}

KeyValueRing RingBuilder::ring(std::size_t count, std::uint64_t epoch) const {
  std::vector<NodeId> members;
  for (std::uint32_t number = 0; number < count; ++number) {
    members.push_back(NodeId{number});
  }
  return ring(members, epoch);
}

bool RingBuilder::suffices(const std::vector<NodeId>& members) const {
  return std::ssize(members) >= options_.total_copies() &&
         std::ranges::all_of(options_.copies, [&](const auto& copies) {
           return std::ssize(places_of(members, copies.first)) >= copies.second;
         });
}

std::vector<algorithms::Node> RingBuilder::places_of(const std::vector<NodeId>& members,
                                                     const std::string& region) const {
  std::vector<algorithms::Node> places;
  for (const NodeId id : members) {
    const Host& host = nodes_[algorithms::number_of(id)]->host();
    if (region.empty() || host.region().name() == region) {
      places.push_back(
          {.id = id, .zone = static_cast<std::uint32_t>(host.region().id()), .rack = host.zone()});
    }
  }
  return places;
}

HomesTable RingBuilder::homes_on(const std::vector<algorithms::Node>& places,
                                 std::int64_t copies) const {
  const KeyPlacement placement(
      {.method = options_.shard_by,
       .virtual_nodes = static_cast<std::uint32_t>(options_.virtual_nodes)},
      places);
  return HomesTable(placement.by_hash(), static_cast<std::size_t>(copies));
}

/// The copies of a key are spread over regions first, then over the zones of a region.
HomesTable RingBuilder::owners_on(const std::vector<NodeId>& members) const {
  std::vector<HomesTable> tables;
  for (const auto& [region, copies] : options_.copies) {
    const std::vector<algorithms::Node> places = places_of(members, region);
    if (copies > 0 && !places.empty()) {
      tables.push_back(homes_on(places, copies));
    }
  }
  return tables.empty() ? homes_on(places_of(members, ""), options_.total_copies())
                        : HomesTable::joined(tables);
}

}  // namespace napkin::components
