#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // int64_t, uint64_t
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "models/common/calls/sharded_callee.h"
#include "models/common/client/callee.h"
#include "models/common/control/membership.h"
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
class ShardedStore : public WithClients<structures::StructureServers>,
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
    std::int64_t spares = 0;  ///< of the replicas of a shard: those that the timeline adds later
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

  /// Starts so many spare replicas in each shard.
  std::int64_t resize(std::int64_t by) override;
  [[nodiscard]] bool is_changing() const override;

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
  [[nodiscard]] std::vector<Safeguard> safeguards() const override;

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

  /// Servers per shard.
  [[nodiscard]] std::size_t replicas() const {
    return static_cast<std::size_t>(options_.rules.replication.replicas);
  }

  /// Without the spare ones.
  [[nodiscard]] std::size_t replicas_in_use() const {
    return replicas() - static_cast<std::size_t>(options_.spares);
  }

  [[nodiscard]] const StoreHistory* history() const { return observer_.history(); }

  [[nodiscard]] StoreMember& member(std::size_t shard, std::size_t number) const {
    return *members_[shard * replicas() + number];
  }

  /// The member that became the primary last.
  [[nodiscard]] StoreMember& primary(std::size_t shard) const;

  /// Gives a member its data. Called for each member of a shard that is added during the run.
  virtual void equip(StoreMember&) {}

  /// Moves the keys to another number of shards. The reason appears in a warning if it cannot.
  [[nodiscard]] EventProgress reshard(std::size_t shards, MovePlan plan);
  [[nodiscard]] EventProgress roll_back();

  /// Makes backups from now on. `bytes`: those of the rows that exist from the start.
  void keep_backups(Duration every, double bytes);
  /// Goes back to the last backup. Returns false if there are no backups, or if the keys have moved
  /// to other shards since the start.
  [[nodiscard]] bool restore();

  /// The present distribution of the keys over the shards.
  [[nodiscard]] const KeyPlacement& placement() const;

  /// Null if keys have never moved.
  [[nodiscard]] const KeyMoves* moves() const { return moves_.get(); }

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
    RandomStream routing;      ///< chooses between equal servers
    std::uint32_t near = ~0U;  ///< see CallerView::choose_replica
  };

  [[nodiscard]] Entrance& entrance_of(const Host& caller) {
    return entrances_[callers_choose_ ? static_cast<std::size_t>(caller.region().id()) : 0];
  }

  void add_entrances();
  [[nodiscard]] std::unique_ptr<Client> make_client(const Client::Setup& setup) override;
  [[nodiscard]] Host& add_server(const std::string& address,
                                 std::uint32_t shard,
                                 std::uint32_t number);
  [[nodiscard]] AuditLine agreement() const;

  /// The members of a shard agree by Raft.
  [[nodiscard]] bool uses_raft() const {
    return replicas() > 1 && !options_.rules.replication.needs_control();
  }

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
  void add_member(Host& host, const ShardAddresses& addresses, std::uint32_t number);
  [[nodiscard]] std::vector<DataMove> replica_copies() const;
  [[nodiscard]] CopyStream stream_to(const StoreMember& replica) const;
  /// A warning about members without their data; may be empty.
  [[nodiscard]] std::string lack_of_copies(std::size_t shard) const;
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
  ShardList addresses_;                                // by shard
  std::vector<std::unique_ptr<StoreMember>> members_;  // by shard, then by number
  std::unique_ptr<KeyMoves> moves_;                    // null if keys have never moved
  std::unique_ptr<BackupHost> backups_;                // null without them
  std::unique_ptr<ControlGroup> control_;              // null if the members need none
};

}  // namespace napkin::components
