#include "models/common/sharded_store/sharded_store.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "models/common/calls/caller_pool.h"
#include "models/common/calls/connection_table.h"
#include "models/common/control/control_group.h"
#include "models/common/members/member_copy.h"
#include "models/common/replication/backup_host.h"
#include "models/common/replication/caller_view.h"
#include "models/common/replication/raft_member.h"
#include "models/common/replication/shard_member.h"
#include "models/common/resharding/key_moves.h"

namespace napkin::components {

namespace {

/// Further data of `planning.data` consists of items like the others.
ShardedStore::Options completed(ShardedStore::Options options, const ComponentContext& context) {
  MemberRules& rules = options.rules;
  rules.replication.gets_replicas = context.added > 0;
  if (context.stated_bytes > rules.start_bytes) {
    const double each =
        rules.start_bytes > 0 ? rules.start_bytes / rules.start_items : kStatedItemBytes;
    rules.start_bytes = context.stated_bytes;
    rules.start_items = rules.start_bytes / each;
  }
  return options;
}

}  // namespace

Profile ShardedStore::profile(const HostKeys& host,
                              std::int64_t shards,
                              const ReplicationKeys& replication,
                              bool has_short_names) {
  const std::int64_t copies = replication.replicas - 1;  // besides the primary
  Profile profile = host.profile("shards", shards * replication.replicas);
  profile.caller_pool = caller_pool_of(replication.client);
  profile.has_members = true;
  profile.addable_replicas = ReplicationKeys::kReplicasMax - replication.replicas;
  profile.settings.push_back(copy_rate_setting());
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
    : WithMembers(
          context,
          options.rules.replication.client.value_or(ClientKeys{})
              .over({.eject_for = CallerView::kAvoidFor, .timeouts = CallerView::kTimeouts}),
          options.rules.replication.client_choices()),
      options_(completed(std::move(options), context)),
      observer_(*this),
      calls_by_name_(is_replicated() && !uses_raft() && !client_keys()->tries_next_server() &&
                     !client_keys()->ejects()),
      callers_choose_(calls_by_name_ || options_.max_connections ||
                      !options_.regions.members.empty()),
      placement_(std::make_shared<const KeyPlacement>(options_.placement,
                                                      static_cast<std::size_t>(options_.shards))),
      written_rate_(options_.rules.replication.copy_rate) {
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

ShardedStore::~ShardedStore() = default;

std::optional<double> ShardedStore::set(std::string_view key, double value) {
  if (key != copy_rate_setting().name) {
    return Component::set(key, value);
  }
  std::optional<double>& rate = options_.rules.replication.copy_rate;
  constexpr double kAsWritten = -1;  // the end of an event passes it back
  const double before = changed_rate_ ? 8 * *changed_rate_ : kAsWritten;
  if (value == 0) {
    return std::nullopt;
  }
  rate = value > 0 ? value : written_rate_;
  changed_rate_ = value > 0 ? std::optional(value / 8) : std::nullopt;
  return before;
}

std::vector<Region*> ShardedStore::usual_places() const {
  const auto count = static_cast<std::size_t>(options_.rules.replication.replicas);
  std::vector<Region*> places =
      options_.regions.members.empty() ? std::vector(count, &region()) : options_.regions.members;
  for (std::size_t shard = 0;
       std::cmp_greater_equal(shards(), options_.shards) && shard < placement().members();
       ++shard) {
    std::vector<Region*> own;
    for (const Endpoint* const one : addresses_[shard].members) {
      if (has_member(one->index())) {
        own.push_back(&one->host().region());
      }
    }
    places = shard == 0 || own.size() < places.size() ? own : places;
  }
  return places;
}

void ShardedStore::add_shard(const std::vector<Host*>& hosts) {
  const std::vector<Region*> places = usual_places();
  ShardAddresses& addresses = addresses_.emplace_back();
  addresses.shard = static_cast<std::uint32_t>(addresses_.size() - 1);
  addresses.founders = static_cast<std::uint32_t>(hosts.empty() ? places.size() : hosts.size());
  addresses.listed = (1U << addresses.founders) - 1;
  addresses.placement = placement_.get();
  addresses.control = control_ ? &control_->endpoints() : nullptr;
  addresses.backup = backups_.get();
  addresses.voters = options_.regions.control.primaries_vote ? &addresses_ : nullptr;
  for (std::uint32_t number = 0; number < addresses.founders; ++number) {
    if (!hosts.empty()) {
      addresses.names.push_back(next_address(addresses));
    }
    add_member(hosts.empty() ? add_server(addresses, *places[number]) : *hosts[number], addresses);
  }
  if (control_) {
    control_->add_shard();
  }
}

std::string ShardedStore::next_address(const ShardAddresses& shard) const {
  return fmt::format("{}.shard[{}]", name(), shard.shard) +
         (is_replicated() || !options_.has_short_names
              ? fmt::format(".node[{}]", shard.members.size())
              : "");
}

/// Replicas are in other zones than their primary, and the primaries of all shards are spread over
/// the zones.
Host& ShardedStore::add_server(const ShardAddresses& shard, Region& place) {
  MemberList others = shard.indexes;
  std::erase_if(others, [this](std::size_t one) { return !has_member(one); });
  Host::Options machine = options_.host.host(
      next_address(shard), place, operator_.emptiest_zone(others, place, shard.shard));
  machine.disk = options_.disk;
  return add_host(place, std::move(machine));
}

void ShardedStore::add_member(Host& host, ShardAddresses& addresses) {
  const MemberRules& rules = options_.rules;
  const auto number = static_cast<std::uint32_t>(addresses.members.size());
  if (uses_raft()) {
    members_.push_back(std::make_unique<RaftMember>(host, rules, addresses, number, observer_));
  } else {
    members_.push_back(std::make_unique<ShardMember>(host, rules, addresses, number, observer_));
  }
  StoreMember& added = *members_.back();
  if (options_.max_connections) {
    added.count_connections(ConnectionTable::add_to(host, *options_.max_connections));
  }
  options_.host.limit(added);
  add_endpoint(added);
  addresses.members.push_back(&added);
  addresses.indexes.push_back(added.index());
  if (const Region* const home = options_.regions.of_primaries;
      home != nullptr && home != &host.region()) {
    addresses.candidates &= ~(1U << number);
  }
  if (addresses.voters != nullptr) {
    addresses.vote_ports.push_back(std::make_shared<LivenessPort>(
        added,
        rules.replication.heartbeats_wait ? LivenessPort::Needs::kCore
                                          : LivenessPort::Needs::kProcess));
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
                              .round_trip = options_.regions.round_trip(),
                              .is_forced = keys.forces_switch_over,
                              .pause = keys.fail_over_pause},
      std::move(places));
  for (ShardAddresses& addresses : addresses_) {
    addresses.control = &control_->endpoints();
  }
}

void ShardedStore::keep_backups(Duration every) {
  Host::Options machine;
  machine.name = name() + ".backup";
  machine.in_data_centre = false;
  Host& host = region().add_host(std::move(machine));
  host.set_owner(*this);
  backups_ = std::make_unique<BackupHost>(
      host, addresses_, BackupHost::Options{.every = every, .bytes = rules().start_bytes});
  for (ShardAddresses& addresses : addresses_) {
    addresses.backup = backups_.get();
  }
}

EventProgress ShardedStore::restore() {
  const std::size_t number = ++restores_ordered_;
  if (proceed()) {
    operator_.wake();
  }
  return [this, number]() -> EventOutcome {
    if (restores_begun_ < number) {
      return {EventState::kWaiting,
              "it was still waiting for the cut-over of a resharding at the end of the run"};
    }
    return {restores_begun_ == number && backups_->is_restoring() ? EventState::kUnderWay
                                                                  : EventState::kDone};
  };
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
  return *members_[std::ranges::max(addresses_[shard].indexes, {}, [this](std::size_t one) {
    return members_[one]->last_led();
  })];
}

const structures::Structure& ShardedStore::structure(std::size_t server) const {
  return members_[server]->structure();
}

bool ShardedStore::is_primary(std::size_t server) const {
  return &primary(members_[server]->shard()) == members_[server].get();
}

}  // namespace napkin::components
