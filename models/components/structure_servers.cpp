// The component kinds of structures: servers that hold one, each with a share of the keys.
#include <algorithm>

#include <fmt/format.h>

#include "models/common/replication/store_member.h"
#include "models/common/servers/host_keys.h"
#include "models/common/servers/placement.h"
#include "models/common/sharded_store/replica_planner.h"
#include "models/common/sharded_store/replication_trials.h"
#include "models/common/sharded_store/sharded_store.h"
#include "models/structures/history_check.h"
#include "models/structures/refusing.h"
#include "models/structures/structure_kind.h"
#include "sim/component/directory.h"
#include "sim/component/disk_keys.h"
#include "sim/script/script_source.h"

namespace napkin::components {

namespace {

using structures::OperationInfo;
using structures::StructureKind;
using structures::StructurePlan;

struct ServerKeys {
  std::int64_t shards = 1;
  PolicyChoice shard_by;
  ReplicationKeys replication;
  bool persist = true;
  DiskKeys disk;  ///< without one, changes are durable at once
  Law work;
  HostKeys host;
};

void declare(Declaration<ServerKeys>& keys) {
  keys.about("The servers of a structure");
  keys.count("shards", &ServerKeys::shards)
      .scales_as(Scaling::kInstances)
      .at_least(1)
      .at_most(1000)
      .otherwise("1")
      .role(KeyRole::kShards)
      .help("primaries, each with a share of the keys")
      .capacity("busy");
  keys.key("shard_by", &ServerKeys::shard_by, policies::shard_by_value())
      .otherwise("ring")
      .help("algorithm that chooses the shard of a key")
      .setting()
      .structural("directory range redis_slots");
  keys.include(&ServerKeys::replication);
  keys.boolean("persist", &ServerKeys::persist)
      .otherwise("true")
      .help(
          "after a crash, a server has its data again, unless its disk is lost; promise of true: "
          "the results of a key fit one call after another, and no id is returned twice")
      .setting()
      .ranked("false true", "a crash loses the data of a server");
  keys.include(&ServerKeys::disk);
  keys.law("work", &ServerKeys::work)
      .otherwise("10us")
      .role(KeyRole::kCpuTime)
      .help("CPU time of each request, and of each change on a replica; with keys, of each of them")
      .given();
  keys.include(&ServerKeys::host);
  keys.check([](const ServerKeys& servers, const KeyPlaces& places) {
    if (servers.disk.options() && !servers.persist) {
      places.error(servers.disk.disk    ? "disk"
                   : servers.disk.flush ? "flush"
                                        : "disk_credits",
                   "nothing is written to this disk",
                   "remove it, or persist: false");
    }
  });
}

ShardedStore::Options store_of(const ServerKeys& keys) {
  return {.shards = keys.shards,
          .placement = {.method = keys.shard_by},
          .host = keys.host,
          .disk = keys.disk.options(),
          .has_short_names = true,
          .rules = {.replication = keys.replication, .apply = keys.work, .persists = keys.persist}};
}

/// The CPU time of an operation on servers that need `usual` for a request.
Law work_of(const OperationInfo& operation, const StructurePlan& plan, const Law& usual) {
  const auto own = plan.works.find(operation.name);
  return own == plan.works.end() ? usual : own->second;
}

class Servers final : public ShardedStore {
 public:
  Servers(const ComponentContext& context,
          const StructureKind& kind,
          const StructurePlan& plan,
          const ServerKeys& keys)
      : ShardedStore(context, store_of(keys)),
        kind_(kind),
        plan_(plan),
        work_(keys.work),
        copies_(context.world.regions().size()) {}

  void connect(const Directory& directory) override;
  void restart_statistics() override;
  [[nodiscard]] std::string layout() const override;
  [[nodiscard]] Reading violations() const override;
  void report_notices(Notices& notices) const override;
  void report_slow_processes(SlowProcesses& processes) const override;

  [[nodiscard]] structures::IdRange id_range() const override { return plan_.id_range; }

  [[nodiscard]] bool writes(OperationId) const override { return false; }

  [[nodiscard]] std::string_view name_of(OperationId operation) const override {
    return info_of(operation).name;
  }

 private:
  void equip(StoreMember& member) override;

  [[nodiscard]] const OperationInfo& info_of(OperationId operation) const {
    return kind_.operations()[rules().of(operation).number];
  }

  [[nodiscard]] std::optional<std::size_t> shard_of(const Request& request,
                                                    const Region& chooser) const override;

  const StructureKind& kind_;
  StructurePlan plan_;
  Law work_;
  structures::ShardOfKey placement_;  // empty: as ShardedStore places keys
  std::size_t copies_;                // of this component, one in each region
  std::uint64_t rows_ = 0;
};

void Servers::connect(const Directory& directory) {
  const std::vector<OperationInfo>& operations = kind_.operations();
  for (std::size_t number = 0; number < operations.size(); ++number) {
    rules().add(directory.operations().id(operations[number].name)) = {
        .work = work_of(operations[number], plan_, work_),
        .changes = operations[number].logged,
        .number = number};
  }
  if (plan_.placement) {
    placement_ = plan_.placement(shards());
  }
  rows_ = plan_.rows(directory);
  for (const auto& one : members()) {
    equip(*one);
  }
}

void Servers::equip(StoreMember& member) {
  // Different for all servers of the component, in all regions.
  const std::uint64_t number = member.index() * copies_ + static_cast<std::size_t>(region().id());
  member.hold([this, number] { return plan_.make({.number = number, .rows = rows_}); });
}

std::optional<std::size_t> Servers::shard_of(const Request& request, const Region& chooser) const {
  const OperationInfo& operation = info_of(request.operation);
  if (placement_) {
    return placement_(request.key);
  }
  if (operation.placed_by != nullptr) {
    return shard_of_key(operation.placed_by(request.key), request.operation, chooser);
  }
  return operation.any_server ? std::nullopt : ShardedStore::shard_of(request, chooser);
}

void Servers::restart_statistics() {
  Component::restart_statistics();
  for (const auto& one : members()) {
    one->structure().restart_statistics();
  }
}

std::string Servers::layout() const {
  return is_replicated() ? ShardedStore::layout()
         : shards() > 1  ? fmt::format("{} shards", shards())
                         : "";
}

void Servers::report_notices(Notices& notices) const {
  ShardedStore::report_notices(notices);
  structures::Refusing::Refusals all;
  for (std::size_t server = 0; server < members().size(); ++server) {
    const auto* const refusing = dynamic_cast<const structures::Refusing*>(&structure(server));
    if (refusing != nullptr && is_primary(server)) {
      all = {all.count + refusing->refusals().count, refusing->refusals().what};
    }
  }
  if (all.count > 0) {
    notices.add(
        NoticeCode::kUnjudged,  // callers get the answer `conflict`, which is no failure
        "the work that " + name() + " refused",
        worded("{component} refused {refusals} {what}",
               {{"component", name()}, {"refusals", all.count}, {"what", std::string(all.what)}}));
  }
}

void Servers::report_slow_processes(SlowProcesses& processes) const {
  for (std::size_t server = 0; server < members().size(); ++server) {
    if (is_primary(server)) {
      structure(server).report_slow_processes(processes);
    }
  }
}

/// Undecided if no key breaks the promise, but some have too many simultaneous calls.
Reading Servers::violations() const {
  if (history() == nullptr) {
    return {0.0, 0.0};
  }
  const structures::HistoryVerdict verdict =
      structures::check_history(kind_, *history(), *plan_.make({.rows = rows_}));
  const bool is_decided = verdict.violations > 0 || verdict.undecided == 0;
  return Reading(static_cast<double>(verdict.violations), is_decided ? 1.0 : 0.0);
}

Profile profile_of(const StructureKind& kind, const StructurePlan& plan, const ServerKeys& keys) {
  Profile profile = ShardedStore::profile(keys.host, keys.shards, keys.replication, true);
  describe_placement({.method = keys.shard_by}, profile);
  if (plan.placement) {  // the structure divides its keys itself
    profile.key_shares = nullptr;
  }
  ReplicaPlanner planner{
      keys.shards, keys.replication, keys.host.bandwidth, keys.disk.options(), keys.work};
  for (const OperationInfo& operation : kind.operations()) {
    using ShardKey = Profile::ShardKey;
    const Law work = work_of(operation, plan, keys.work);
    profile.operations.push_back(
        {.name = operation.name,
         .works = operation.logged
                      ? ShardedStore::works_of_change(work, keys.work, keys.replication)
                      : std::vector<Profile::Work>{{work}},
         .shard_key = operation.any_server ? ShardKey::kNone : ShardKey::kKey,
         .returns_list = operation.returns_list(),
         .asked_share = 1 / static_cast<double>(plan.id_range.ids),
         .may_find_nothing = !operation.always_finds});
    if (operation.logged) {
      planner.writes.push_back(operation.name);
    }
  }
  profile.plan_move = std::move(planner);
  keys.disk.add_to(profile);
  profile.rows = plan.own_rows;
  if (plan.of) {
    profile.rows_of = {*plan.of};
  }
  profile.memory_needs.front().bytes +=
      static_cast<double>(keys.shards * keys.replication.replicas) * plan.bytes;
  return profile;
}

}  // namespace

}  // namespace napkin::components

namespace napkin::structures {

std::vector<PartAction> actions_of_servers() {
  return components::member_actions();
}

DeclarationInfo keys_with_servers(const StructureKind& kind) {
  DeclarationInfo info = kind.keys();
  const std::vector<KeyInfo>& others = declaration_of<components::ServerKeys>().info().keys;
  info.keys.insert(info.keys.end(), others.begin(), others.end());
  return info;
}

/// Without a disk, a crash loses the data. Ids are unique even if the last ones are lost, because
/// each server makes different ones.
TrialRules trials_with_servers(const StructureKind& kind) {
  TrialRules rules;
  if (!kind.one_server) {
    rules.keys.push_back({"shards", {"1", "2", "5"}});
  }
  for (TrialChoice& key : components::replication_trials()) {
    rules.keys.push_back(std::move(key));
  }
  rules.keys.push_back({"disk", {"", "hard_disk"}});
  const bool has_ids = kind.promise == StructurePromise::kUniqueResults;
  rules.tolerances = [has_ids](const Node& component, const ReadContext& context) {
    // Each kind has further keys.
    std::vector<std::string> others;
    for (const NodeEntry& entry : component.entries()) {
      others.push_back(entry.key);
    }
    const auto keys = declaration_of<components::ServerKeys>().read(component, context, others);
    if (!keys.persist) {
      return std::vector<Tolerance>{{.faults = harmless_faults()}};
    }
    if (!has_ids) {
      return components::tolerances_of(keys.replication, {"violations({}) == 0", "lost({}) == 0"});
    }
    const std::vector<std::string> promises{"violations({}) == 0"};
    return std::vector<Tolerance>{{.faults = harmless_faults(), .promises = promises},
                                  // A server without a valid time gives no ids.
                                  {.faults = {HostFault::kClockStep, HostFault::kClockDrift},
                                   .promises = promises,
                                   .recovers = false}};
  };
  return rules;
}

ComponentPlan read_with_servers(const StructureKind& kind,
                                const Node& node,
                                const ReadContext& context,
                                const std::vector<std::string>& other_keys) {
  const Declaration<components::ServerKeys>& servers = declaration_of<components::ServerKeys>();
  std::vector<std::string> others = servers.info().names();
  others.insert(others.end(), other_keys.begin(), other_keys.end());
  const StructurePlan plan = kind.read(node, context, others);
  others.clear();  // unknown keys are already reported
  for (const NodeEntry& entry : node.entries()) {
    others.push_back(entry.key);
  }
  const components::ServerKeys keys = servers.read(node, context, others);
  if (kind.one_server && keys.shards > 1) {
    context.diagnostics.error(node.at("shards"),
                              "expected one server for a " + kind.name + ", found several",
                              "remove shards; write cores for a larger server");
  }
  return {
      .profile = components::profile_of(kind, plan, keys),
      .build = [&kind, plan, keys](const ComponentContext& place) -> std::unique_ptr<Component> {
        auto part = std::make_unique<components::Servers>(place, kind, plan, keys);
        part->use_measures(kind.measures());
        return part;
      }};
}

}  // namespace napkin::structures
