#include "models/common/control/control_group.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/net/region.h"

namespace napkin::components {

namespace {

const char* const kName = "control";
const char* const kLeader = "leader";

/// A new leader must be found before the leases of the primaries end, also if they are short.
algorithms::RaftOptions raft_options(HeartbeatTimes times, Duration round_trip) {
  const Duration timeout =
      std::max(std::clamp<Duration>(3 * times.step, 10ms, 150ms), 3 * round_trip);
  algorithms::RaftOptions options;
  options.election_timeout_min = timeout;
  options.election_timeout_max = 2 * timeout;
  options.heartbeat_period = timeout / 3;
  options.lease_drift_max = 1e-4;
  return options;
}

}  // namespace

ControlPlaces ControlPlaces::beside(const std::vector<Region*>& servers) {
  ControlPlaces places;
  for (std::size_t host = 0; host < ControlHost::kHosts; ++host) {
    places.regions.push_back(servers[host % servers.size()]);
  }
  return places;
}

Duration longest_round_trip(const std::vector<Region*>& regions) {
  double longest = 0;
  for (Region* const from : regions) {
    for (const Region* const to : regions) {
      longest = std::max(longest, from == to ? 0 : from->line_to(to->id()).options.latency.mean());
    }
  }
  return Law::to_duration(2 * longest);
}

ControlGroup::ControlGroup(const Component& store,
                           algorithms::RaftOptions options,
                           ControlPlaces places)
    : store_(store), places_(std::move(places)) {
  if (const Duration least = 3 * longest_round_trip(places_.regions);
      options.election_timeout_min < least) {
    options.election_timeout_min = least;
    options.election_timeout_max = 2 * least;
  }
  for (std::uint32_t number = 0; number < size(); ++number) {
    add_host(number, options);
  }
}

ControlGroup::ControlGroup(const Component& store,
                           HeartbeatTimes times,
                           const ShardList& shards,
                           PrimaryElections::Rules rules,
                           ControlPlaces places)
    : store_(store), places_(std::move(places)), record_(shards.size()) {
  for (std::uint32_t number = 0; number < size(); ++number) {
    ControlHost& host = add_host(number, raft_options(times, rules.round_trip));
    elections_.push_back(std::make_unique<PrimaryElections>(host, times, shards, record_, rules));
  }
}

/// Not among the hosts of the component: faults of `rows` do not affect it.
ControlHost& ControlGroup::add_host(std::uint32_t number, const algorithms::RaftOptions& options) {
  Host::Options machine;
  machine.name = fmt::format("{}.{}[{}]", store_.name(), kName, number);
  Region& region = *places_.regions[number];
  const auto is_here = [&region](const auto& other) { return &other->host().region() == &region; };
  machine.zone = zone_for(region, static_cast<std::size_t>(std::ranges::count_if(hosts_, is_here)));
  machine.in_data_centre = !places_.is_of_provider && !places_.primaries_vote;
  Host& host = region.add_host(std::move(machine));
  host.set_owner(store_);
  hosts_.push_back(std::make_unique<ControlHost>(host, endpoints_, number, options, size()));
  endpoints_.push_back(hosts_.back().get());
  return *hosts_.back();
}

void ControlGroup::add_shard() {
  record_.emplace_back();
  for (const auto& elections : elections_) {
    elections->add_shard();
  }
}

std::vector<std::string> ControlGroup::roles(std::size_t hosts) {
  std::vector<std::string> roles;
  for (std::size_t number = 0; number < hosts; ++number) {
    roles.push_back(fmt::format("{}[{}]", kName, number));
  }
  roles.push_back(fmt::format("{}.{}", kName, kLeader));
  return roles;
}

/// Two hosts can both act as the leader. The one with the later term counts.
std::vector<Host*> ControlGroup::find_hosts(std::span<const AddressStep> steps) const {
  std::vector<Host*> found;
  if (steps.size() > 1 && steps[1].name == kLeader) {
    const ControlHost* leader = nullptr;
    for (const auto& host : hosts_) {
      if (host->leads() && (leader == nullptr || host->term() > leader->term())) {
        leader = host.get();
      }
    }
    return leader == nullptr ? found : std::vector<Host*>{&leader->host()};
  }
  for (std::size_t number = 0; number < hosts_.size(); ++number) {
    const std::optional<std::int64_t> wanted = steps.front().index;
    if (!wanted || *wanted == AddressStep::kEvery || *wanted == static_cast<std::int64_t>(number)) {
      found.push_back(&hosts_[number]->host());
    }
  }
  return found;
}

std::string ControlGroup::assumption() const {
  return fmt::format(
      "The failover of {} assumes that the control plane of its provider outlives each zone and "
      "region",
      store_.name());
}

void ControlGroup::report_notices(Notices& notices) const {
  const auto has_failed_over = [](const PrimaryRecord& shard) { return shard.fail_overs > 0; };
  if (places_.is_of_provider && std::ranges::any_of(record_, has_failed_over)) {
    notices.add(NoticeCode::kProvider, store_.name(), assumption());
  }
  if (std::ranges::any_of(record_, &PrimaryRecord::lacked_votes)) {
    notices.add(NoticeCode::kNoMajority,
                store_.name(),
                worded("{store} could not fail over, because that needs the votes of {votes} of "
                       "its {primaries} primaries",
                       {{"store", store_.name()},
                        {"votes", record_.size() / 2 + 1},
                        {"primaries", record_.size()}}));
  }
  const auto voters = std::ranges::count_if(
      hosts_, [](const auto& host) { return host->host().up() && host->has_vote(); });
  if (2 * voters <= size()) {
    notices.add(NoticeCode::kNoPrimary,
                store_.name(),
                worded("{store} has no primary at the end of the run, because only {voters} of the "
                       "{hosts} hosts of {store}.{control} is up and has kept its disk",
                       {{"store", store_.name()},
                        {"voters", voters},
                        {"hosts", size()},
                        {"control", std::string(kName)}}));
  }
}

}  // namespace napkin::components
