#include "models/common/sharded_store/sharded_store.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "models/common/calls/caller_pool.h"
#include "models/common/calls/connection_table.h"
#include "models/common/control/control_group.h"
#include "models/common/replication/backup_host.h"
#include "models/common/replication/caller_view.h"
#include "models/common/replication/raft_member.h"
#include "models/common/replication/shard_member.h"
#include "models/common/resharding/key_moves.h"

namespace napkin::components {

Profile ShardedStore::profile(const HostKeys& host,
                              std::int64_t shards,
                              const ReplicationKeys& replication,
                              bool has_short_names) {
  const std::int64_t copies = replication.replicas - 1;  // besides the primary
  Profile profile = host.profile("shards", shards * replication.replicas);
  profile.caller_pool = caller_pool_of(replication.client);
  profile.servers.front().instances = shards;
  profile.instance_steps = {{"shard", shards}};
  if (copies > 0 || !has_short_names) {
    profile.instance_steps.push_back({"node", replication.replicas, {"primary"}});
  }
  if (copies > 0) {
    profile.servers.push_back(profile.servers.front());
    profile.servers[kReplicas].instances = shards * copies;
    profile.servers[kReplicas].role = "replicas";
    if (replication.needs_control()) {
      profile.instance_steps.front().roles = ControlGroup::roles();
    }
  }
  return profile;
}

std::vector<Profile::Work> ShardedStore::works_of_change(const Law& work,
                                                         const Law& apply,
                                                         const ReplicationKeys& replication) {
  std::vector<Profile::Work> works{{work}};
  if (replication.replicas > 1) {
    works.push_back({apply, static_cast<double>(replication.replicas - 1), kReplicas, true});
  }
  if (replication.ship) {
    works.push_back({*replication.ship, static_cast<double>(replication.replicas - 1)});
  }
  return works;
}

ShardedStore::ShardedStore(const ComponentContext& context, Options options)
    : WithClients(
          context,
          options.rules.replication.client.value_or(ClientKeys{})
              .over({.eject_for = CallerView::kAvoidFor, .timeouts = CallerView::kTimeouts}),
          options.rules.replication.client_choices()),
      options_(std::move(options)),
      observer_(*this),
      calls_by_name_(replicas() > 1 && !uses_raft() && !client_keys()->tries_next_server() &&
                     !client_keys()->ejects()),
      callers_choose_(calls_by_name_ || options_.max_connections ||
                      !options_.regions.members.empty()),
      placement_(std::make_shared<const KeyPlacement>(options_.placement,
                                                      static_cast<std::size_t>(options_.shards))) {
  options_.rules.forwards =
      client_keys()->entry.value_or(ClientKeys::Entry::kPrimary) != ClientKeys::Entry::kPrimary;
  add_entrances();
  for (std::int64_t shard = 0; shard < options_.shards; ++shard) {
    add_shard();
  }
  if (options_.rules.replication.needs_control()) {
    add_control_group();
  }
}

void ShardedStore::add_shard(const std::vector<Host*>& hosts) {
  const auto shard = static_cast<std::uint32_t>(addresses_.size());
  ShardAddresses& addresses = addresses_.emplace_back();
  addresses.shard = shard;
  addresses.in_use = static_cast<std::uint32_t>(replicas_in_use());
  addresses.listed = options_.spares > 0 ? (1U << addresses.in_use) - 1 : ~0U;
  addresses.placement = placement_.get();
  addresses.control = control_ ? &control_->endpoints() : nullptr;
  addresses.backup = backups_.get();
  addresses.voters = options_.regions.control.primaries_vote ? &addresses_ : nullptr;
  for (std::uint32_t number = 0; number < replicas(); ++number) {
    std::string address = fmt::format("{}.shard[{}]", name(), shard);
    if (replicas() > 1 || !options_.has_short_names) {
      address += fmt::format(".node[{}]", number);
    }
    if (!hosts.empty()) {
      addresses.names.push_back(address);
      add_member(*hosts[number], addresses, number);
    } else {
      add_member(add_server(address, shard, number), addresses, number);
    }
    if (options_.max_connections) {
      members_.back()->count_connections(
          ConnectionTable::add_to(members_.back()->host(), *options_.max_connections));
    }
    options_.host.limit(*members_.back());
    add_endpoint(*members_.back());
    addresses.members.push_back(members_.back().get());
    if (number >= addresses.in_use) {
      members_.back()->host().crash(CrashManner::kProcessDies, DiskFate::kLost);
    }
    if (addresses.voters != nullptr) {
      addresses.vote_ports.push_back(std::make_shared<LivenessPort>(
          *members_.back(),
          options_.rules.replication.heartbeats_wait ? LivenessPort::Needs::kCore
                                                     : LivenessPort::Needs::kProcess));
    }
  }
  if (control_) {
    control_->add_shard();
  }
}

/// Replicas are in other zones than their primary, and the primaries of all shards are spread over
/// the zones.
Host& ShardedStore::add_server(const std::string& address,
                               std::uint32_t shard,
                               std::uint32_t number) {
  const std::vector<Region*>& places = options_.regions.members;
  Region& place = places.empty() ? region() : *places[number];
  const auto before =
      places.empty() ? number : std::count(places.begin(), places.begin() + number, &place);
  Host::Options machine =
      options_.host.host(address, place, shard + static_cast<std::size_t>(before));
  machine.disk = options_.disk;
  return add_host(place, std::move(machine));
}

std::int64_t ShardedStore::resize(std::int64_t by) {
  by = std::clamp<std::int64_t>(by, 0, options_.spares);
  options_.spares -= by;
  for (ShardAddresses& shard : addresses_) {
    while (shard.in_use < replicas_in_use()) {
      // It starts like a server that has just lost its disk.
      Host& host = shard.members[shard.in_use++]->host();
      host.restart();
      host.crash(CrashManner::kProcessDies, DiskFate::kLost);
      host.restart();
    }
  }
  return by;
}

ShardedStore::~ShardedStore() = default;

void ShardedStore::add_member(Host& host, const ShardAddresses& addresses, std::uint32_t number) {
  const MemberRules& rules = options_.rules;
  if (uses_raft()) {
    members_.push_back(std::make_unique<RaftMember>(host, rules, addresses, number, observer_));
  } else {
    members_.push_back(std::make_unique<ShardMember>(host, rules, addresses, number, observer_));
  }
}

void ShardedStore::add_control_group() {
  const bool is_flawed = options_.rules.flaw == StoreFlaw::kPromotesShorterLog;
  const ReplicationKeys& keys = options_.rules.replication;
  ControlPlaces places = options_.regions.control;
  if (places.regions.empty()) {
    places.regions = ControlPlaces::beside({&region()}).regions;
  }
  control_ = std::make_unique<ControlGroup>(
      *this,
      keys.heartbeat_times(),
      addresses_,
      PrimaryElections::Rules{.choice = is_flawed ? PrimaryElections::Choice::kFirst
                                                  : PrimaryElections::Choice::kMostAdvanced,
                              .replaces_silent = keys.fails_over(),
                              .replaces_empty = keys.fails_over() && keys.replaces_empty_primary,
                              .needs_all_shards = keys.needs_all_shards,
                              .candidates = options_.regions.candidates,
                              .round_trip = options_.regions.round_trip()},
      std::move(places));
  for (ShardAddresses& addresses : addresses_) {
    addresses.control = &control_->endpoints();
  }
}

void ShardedStore::keep_backups(Duration every, double bytes) {
  if (uses_raft()) {
    return;
  }
  Host::Options machine;
  machine.name = name() + ".backup";
  machine.in_data_centre = false;
  Host& host = region().add_host(std::move(machine));
  host.set_owner(*this);
  backups_ = std::make_unique<BackupHost>(
      host,
      addresses_,
      BackupHost::Options{
          .every = every,
          .shard_bytes = static_cast<std::uint64_t>(bytes / static_cast<double>(shards()))});
  for (ShardAddresses& addresses : addresses_) {
    addresses.backup = backups_.get();
  }
}

bool ShardedStore::restore() {
  if (!backups_ || moves_) {
    return false;
  }
  backups_->restore();
  return true;
}

std::vector<Host*> ShardedStore::find_hosts(const Address& address) const {
  const auto& steps = address.steps();
  const std::size_t shard = depth() + 1;
  if (steps.size() > shard && steps[shard].name == "control") {
    return control_ ? control_->find_hosts(std::span(steps).subspan(shard)) : std::vector<Host*>{};
  }
  std::vector<Host*> found;
  if (steps.size() < shard + 2 || steps[shard + 1].name != "primary") {
    found = Component::find_hosts(address);
    for (const auto& member : members_) {
      const bool is_named = member->address() != member->host().name() &&
                            matches(address, *parse_address(member->address()));
      if (is_named && std::ranges::find(found, &member->host()) == found.end()) {
        found.push_back(&member->host());
      }
    }
    return found;
  }
  for (std::size_t index = 0; index < shards(); ++index) {
    const std::optional<std::int64_t> wanted = steps[shard].index;
    if (!wanted || *wanted == AddressStep::kEvery || *wanted == static_cast<std::int64_t>(index)) {
      found.push_back(&primary(index).host());
    }
  }
  return found;
}

StoreMember& ShardedStore::primary(std::size_t shard) const {
  if (control_ && !uses_raft()) {
    return member(shard, control_->record(shard).primary);
  }
  const auto first = members_.begin() + static_cast<std::ptrdiff_t>(shard * replicas());
  return **std::max_element(
      first,
      first + static_cast<std::ptrdiff_t>(replicas()),
      [](const auto& one, const auto& other) { return one->last_led() < other->last_led(); });
}

const structures::Structure& ShardedStore::structure(std::size_t server) const {
  return members_[server]->structure();
}

bool ShardedStore::is_primary(std::size_t server) const {
  return &primary(server / replicas()) == members_[server].get();
}

}  // namespace napkin::components
