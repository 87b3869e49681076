#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint64_t
#include <map>
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "models/common/calls/sharded_callee.h"
#include "models/common/client/callee.h"
#include "models/common/control/membership.h"
#include "models/common/members/store_operator.h"
#include "models/common/replication/member_rules.h"
#include "models/common/replication/store_observer.h"
#include "models/common/resharding/shard_map.h"
#include "models/common/servers/host_keys.h"
#include "models/common/servers/placement.h"
#include "models/common/sharded_store/store_regions.h"
#include "models/structures/servers.h"
#include "sim/component/inside.h"

namespace napkin::components {

class BackupHost;
class ControlGroup;
class KeyMoves;
class StoreMember;

/// A component with keys sharded over groups of servers, each with a primary and replicas.
///
/// The members get their information only from messages, see ShardMember. ControlGroup replaces a
/// silent primary by the replica with the most advanced log. Acknowledged changes that this replica
/// has not received are lost, and counted. The component builds the members, gives each calling
/// host a client, and reports.
class ShardedStore : public WithMembers<WithClients<structures::StructureServers>>,
                     public RecordedStore,
                     public ShardedCallee,
                     public ShowsInside {
 public:
  struct Options {
    std::int64_t shards = 1;
    KeyPlacement::Options placement;
    HostKeys host;
    std::optional<DiskOptions> disk;  ///< without one, changes are durable at once
    /// A single server of a shard is `ids.shard[3]` instead of `ids.shard[3].node[0]`.
    bool has_short_names = false;
    MemberRules rules;
    bool can_move_keys = false;  ///< a resharding may change the map of the shards
    StoreRegions regions{};
    std::optional<std::int64_t> max_connections{};  ///< of each server
  };

  ~ShardedStore() override;

  /// The servers of such a store and their addresses. Its operations are missing.
  [[nodiscard]] static Profile profile(const HostKeys& host,
                                       std::int64_t shards,
                                       const ReplicationKeys& replication,
                                       bool has_short_names = false);
  /// The work that a change causes on a primary and on its replicas.
  [[nodiscard]] static std::vector<Profile::Work> works_of_change(
      const Law& work, const Law& apply, const ReplicationKeys& replication);
  /// The index of the replicas in `Profile::servers`.
  static constexpr std::size_t kReplicas = 1;

  /// Also `copy_rate`, which then holds for reshardings too.
  std::optional<double> set(std::string_view key, double value) override;
  [[nodiscard]] bool outlives(const HostLoss& loss) const override;
  [[nodiscard]] bool run_regions_apart(std::size_t first) override;

  /// With servers in several regions, or with connections to them, each caller chooses the server.
  [[nodiscard]] Region& entrance(Region& from) const override {
    return callers_choose_ ? from : region();
  }

  /// Includes those of the control group.
  [[nodiscard]] std::vector<Region*> regions() const override;

  [[nodiscard]] bool binds_connections() const override {
    return options_.max_connections || calls_by_name_;
  }

  [[nodiscard]] bool may_stay_with(const Endpoint& connected,
                                   const Endpoint& chosen,
                                   const Request& request) const override;

  [[nodiscard]] std::vector<std::uint64_t> key_of_each_shard(std::uint64_t seed) const override;
  [[nodiscard]] Endpoint& known_primary(std::uint64_t key, Host& caller) override;

  [[nodiscard]] std::size_t known_shard(const Request& request, const Host& caller) const override {
    return shard_of(request, entrance(caller.region())).value_or(0);
  }

  void share_map_with(const Host& caller) override;

  [[nodiscard]] bool places_requests() const override { return true; }

  void report_to(StoreHistory& history) override { observer_.report_to(history); }

  /// `threads.shard[3].primary` is the current primary, and `threads.control` the control group;
  /// other addresses are fixed names.
  [[nodiscard]] std::vector<Host*> find_hosts(const Address& address) const override;
  [[nodiscard]] std::string layout() const override;
  [[nodiscard]] InsideState inside() const override;
  [[nodiscard]] std::optional<std::uint64_t> ring_version() const override;
  [[nodiscard]] RingState key_owners() const override;
  void report(ComponentResult& result) const override;
  [[nodiscard]] std::vector<Backlog> backlogs() const override;
  void add_resources(Time now, std::vector<ResourceState>& resources) const override;
  void report_notices(Notices& notices) const override;
  [[nodiscard]] bool is_replaceable(const Host& instance) const override;

  /// No two primaries of a shard acknowledge changes in one term.
  void audit(std::vector<AuditLine>& lines) const override;

  [[nodiscard]] const structures::Structure& structure(std::size_t server) const override;
  [[nodiscard]] bool is_primary(std::size_t server) const override;
  [[nodiscard]] Reading lost() const override;
  [[nodiscard]] Reading lag() const override;

  /// The time from the crash of a primary to the next one.
  [[nodiscard]] Reading fail_over_time() const;

  /// The time from the order to restore a backup until a shard has a primary again.
  [[nodiscard]] Reading restore_time() const;

 protected:
  ShardedStore(const ComponentContext& context, Options options);

  [[nodiscard]] std::size_t shards() const { return addresses_.size(); }

  [[nodiscard]] bool is_replicated() const { return options_.rules.replication.is_replicated(); }

  /// The members that a shard has or had.
  [[nodiscard]] std::size_t size_of(std::size_t shard) const {
    return addresses_[shard].members.size();
  }

  /// In the order of the endpoints.
  [[nodiscard]] const std::vector<std::unique_ptr<StoreMember>>& members() const {
    return members_;
  }

  [[nodiscard]] const StoreHistory* history() const { return observer_.history(); }

  [[nodiscard]] StoreMember& member(std::size_t shard, std::size_t number) const {
    return *members_[addresses_[shard].indexes[number]];
  }

  /// The member that became the primary last.
  [[nodiscard]] StoreMember& primary(std::size_t shard) const;

  /// Gives a member its data. Called for each member that is added during the run.
  virtual void equip(StoreMember& member) = 0;

  /// Moves the keys to another number of shards. The reason appears in a warning if it cannot.
  [[nodiscard]] EventProgress reshard(std::size_t shards, MovePlan plan);
  [[nodiscard]] EventProgress roll_back();

  /// Makes backups from now on.
  void keep_backups(Duration every);

  /// Null without backups.
  [[nodiscard]] BackupHost* backups() const { return backups_.get(); }

  /// Goes back to the last backup, after the cut-over of a resharding. Requires: it keeps backups.
  [[nodiscard]] EventProgress restore();
  /// The present distribution of the keys over the shards.
  [[nodiscard]] const KeyPlacement& placement() const;

  /// Null if keys have never moved.
  [[nodiscard]] KeyMoves* moves() const { return moves_.get(); }

  /// The shard of a request, as far as callers know; nothing if any shard can serve it. By default
  /// that of its key.
  [[nodiscard]] virtual std::optional<std::size_t> shard_of(const Request& request,
                                                            const Region& chooser) const {
    return shard_of_key(request.key, request.operation, chooser);
  }

  [[nodiscard]] std::size_t shard_of_key(std::uint64_t key,
                                         OperationId operation,
                                         const Region& chooser) const;

  [[nodiscard]] const MemberRules& rules() const { return options_.rules; }

  [[nodiscard]] MemberRules& rules() { return options_.rules; }

 private:
  class ShardClient;

  /// The shared state of the clients whose requests one region routes.
  struct Entrance {
    RandomStream routing;  ///< chooses between equal servers
  };

  [[nodiscard]] Entrance& entrance_of(const Host& caller) {
    return entrances_[callers_choose_ ? static_cast<std::size_t>(caller.region().id()) : 0];
  }

  void add_entrances();
  [[nodiscard]] std::unique_ptr<Client> make_client(const Client::Setup& setup) override;
  [[nodiscard]] std::string next_address(const ShardAddresses& shard) const;
  [[nodiscard]] Host& add_server(const ShardAddresses& shard, Region& place);
  /// The regions of the members of a new shard: those of the smallest present one.
  [[nodiscard]] std::vector<Region*> usual_places() const;
  [[nodiscard]] AuditLine agreement() const;

  /// The members of a shard agree by Raft.
  [[nodiscard]] bool uses_raft() const { return options_.rules.replication.uses_raft(); }

  void add_control_group();
  /// A further shard, with a primary and replicas that have no data. They are on new hosts, or on
  /// these.
  void add_shard(const std::vector<Host*>& hosts = {});
  /// True if all new shards could be added on the hosts of the shards that they get their keys
  /// from.
  [[nodiscard]] bool split(const KeyPlacement& from, const KeyPlacement& next);
  [[nodiscard]] std::vector<Host*> hosts_for_half_of(std::size_t shard) const;
  void add_notes(const StoreMember& member, InstanceResult& instance) const;
  [[nodiscard]] Duration split_brain(const StoreMember& member) const;
  void add_member(Host& host, ShardAddresses& addresses);

  // The steps of its members, see store_members.cpp.
  [[nodiscard]] std::size_t group_of(std::size_t member) const override;

  [[nodiscard]] MemberList all_of(std::size_t group, std::size_t) const override {
    return addresses_[group].indexes;
  }

  [[nodiscard]] bool is_ready(std::size_t member) const override;
  [[nodiscard]] bool has_started(std::size_t member) const override;
  void on_stopped(std::size_t member) override;
  [[nodiscard]] std::string limit_of_growth(const MemberList& group) const override;
  std::size_t join(const MemberList& group, Region* region) override;
  bool finish_join(std::size_t member) override;
  [[nodiscard]] bool leads(std::size_t member) const override;
  [[nodiscard]] bool may_succeed(std::size_t member) const override;
  void hand_over(std::size_t member, const MemberList& successors) override;
  [[nodiscard]] std::string limit_of_shrinking(const MemberList& rest) const override;

  [[nodiscard]] bool passes_on_when_leaving() const override { return false; }

  bool leave(std::size_t member) override;
  bool proceed() override;

  /// True if no present member has the data of the start.
  [[nodiscard]] bool has_no_copy(std::size_t shard) const;
  [[nodiscard]] std::vector<DataMove> replica_copies() const;
  /// The bytes per second that are left for the log of this replica.
  [[nodiscard]] double room_for_log(const StoreMember& replica, Time since) const;
  [[nodiscard]] CopyStream stream_to(const StoreMember& replica) const;
  /// A warning about members without their data; may be empty.
  [[nodiscard]] std::string lack_of_copies(std::size_t shard) const;
  void note_unsafe_failover(Notices& notices) const;
  /// A caller that only reads may still take a promoted member for a replica.
  void note_outdated_readers(Notices& notices) const;
  /// Acknowledged changes that are no longer in the log.
  [[nodiscard]] std::uint64_t lost(std::size_t shard) const;
  /// Age of the oldest change that a live replica has not applied.
  [[nodiscard]] Duration lag(std::size_t shard) const;

  Options options_;
  StoreObserver observer_;
  bool calls_by_name_;  // its callers do not look for the primary, see PrimaryName
  bool callers_choose_;
  std::shared_ptr<const KeyPlacement> placement_;      // at the start
  std::vector<Entrance> entrances_;                    // by region if callers choose; otherwise one
  std::vector<const ShardClient*> readers_;            // of replicas; for reports
  ShardList addresses_;                                // by shard
  std::vector<std::unique_ptr<StoreMember>> members_;  // as the endpoints
  std::unique_ptr<KeyMoves> moves_;                    // null if keys have never moved
  std::unique_ptr<BackupHost> backups_;                // null without them
  std::unique_ptr<ControlGroup> control_;              // null if the members need none
  std::set<std::size_t> handing_over_;       // former primaries, until their successors serve
  std::map<std::size_t, Time> unlisted_at_;  // of the members that leave
  std::optional<double> written_rate_;       // copy_rate of the scenario
  std::optional<double> changed_rate_;       // by the timeline, in bytes per second
  std::size_t restores_ordered_ = 0;
  std::size_t restores_begun_ = 0;
};

}  // namespace napkin::components
