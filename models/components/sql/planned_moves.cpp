#include "models/components/sql/planned_moves.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "models/common/sharded_store/replica_planner.h"

namespace napkin::components {

namespace {

struct MovePlanner {
  SqlOptions options;
  std::uint64_t keys = 0;
  double bytes = 0;
  double rows = 0;
  ReplicaPlanner copies{};

  [[nodiscard]] PlannedMove resharding(const Sql::ReshardKeys& order,
                                       std::int64_t shards,
                                       std::int64_t replicas,
                                       double size) const {
    const KeyPlacement before({.method = options.shard_by,
                               .virtual_nodes = static_cast<std::uint32_t>(options.virtual_nodes),
                               .keys = keys},
                              static_cast<std::size_t>(shards));
    MovePlan plan = order.plan(options, bytes / rows);
    const std::vector<KeyFlow> flows =
        flows_of(plan, before, before.resized(static_cast<std::size_t>(order.shards)));
    plan.top_rate = top_rate_of(plan, flows);
    double share = 0;
    for (const KeyFlow& flow : flows) {
      share += plan.splits ? 0 : flow.share;
    }
    const double rate = std::min(plan.rate(), static_cast<double>(shards) * copies.top_rate());
    const auto steps = static_cast<double>(plan.reads.size());
    return copies.with_catch_up({.bytes = share * size,
                                 .rate = rate,
                                 .rate_key = "copy",
                                 .steps = Law::to_duration(1e9 * steps * to_seconds(plan.step)),
                                 .keep = order.keep,
                                 .servers = plan.splits ? 0 : (order.shards - shards) * replicas,
                                 .disk_bytes = share * size * static_cast<double>(replicas),
                                 .size_key = "shards",
                                 .size_before = shards,
                                 .size_after = order.shards,
                                 .least = plan.least,
                                 .discovery = plan.discovery,
                                 .top_rate = plan.top_rate},
                                share * bytes / rows / rate);
  }

  std::optional<PlannedMove> operator()(const MoveCause& cause, MovedSizes sizes) const {
    const std::int64_t shards = sizes.try_emplace("shards", options.shards).first->second;
    const std::int64_t replicas =
        sizes.try_emplace("replicas", options.replication.replicas).first->second;
    if (const auto* const order = std::any_cast<Sql::ReshardKeys>(&cause.keys)) {
      return (order->shards == shards && order->by != Sql::ReshardKeys::By::kRewriting) ||
                     bytes <= 0
                 ? std::nullopt
                 : std::optional(
                       resharding(*order, shards, replicas, std::max(bytes, cause.stated_bytes)));
    }
    return copies(cause, std::move(sizes));
  }
};

}  // namespace

void add_moves(const SqlOptions& options,
               const TableList& tables,
               std::uint64_t keys,
               Profile& profile) {
  MovePlanner planner{.options = options,
                      .keys = keys,
                      .bytes = profile.data_bytes,
                      .copies = {options.shards,
                                 options.replication,
                                 options.host.bandwidth,
                                 options.disk.options(),
                                 options.apply,
                                 profile.data_bytes}};
  for (std::size_t table = 0; table < tables.size(); ++table) {
    planner.rows += static_cast<double>(tables[table].second.rows);
    for (const TableOperationInfo& info : operations_of(tables[table].second)) {
      if (info.changes) {
        planner.copies.writes.push_back(operation_name(info, tables, table));
      }
    }
  }
  if (tables.empty()) {
    planner.copies.writes = {"write"};
  }
  profile.plan_move = std::move(planner);
}

}  // namespace napkin::components
