#include "models/components/sql/planned_moves.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace napkin::components {

namespace {

struct MovePlanner {
  SqlOptions options;
  std::uint64_t keys = 0;
  double bytes = 0;
  double rows = 0;
  std::vector<std::string> writes{};

  /// The bytes per second that one server can send.
  [[nodiscard]] double top_rate() const {
    const std::optional<DiskOptions> disk = options.disk.options();
    return std::min(options.host.bandwidth > 0 ? options.host.bandwidth / 8 : HUGE_VAL,
                    disk ? disk->bytes_per_second : HUGE_VAL);
  }

  [[nodiscard]] PlannedMove with_catch_up(PlannedMove move, double seconds) const {
    for (const std::string& name : writes) {
      move.catch_up[name] = seconds;
    }
    return move;
  }

  [[nodiscard]] PlannedMove resharding(const Sql::ReshardKeys& order,
                                       std::int64_t shards,
                                       std::int64_t replicas) const {
    const KeyPlacement before({.method = options.shard_by,
                               .virtual_nodes = static_cast<std::uint32_t>(options.virtual_nodes),
                               .keys = keys},
                              static_cast<std::size_t>(shards));
    double share = 0;
    for (const KeyFlow& flow :
         flows_between(before, before.resized(static_cast<std::size_t>(order.shards)))) {
      share += order.splits ? 0 : flow.share;
    }
    const double rate = std::min(order.copy / 8, static_cast<double>(shards) * top_rate());
    const double steps = order.splits ? 0 : static_cast<double>(MovePlan().reads.size());
    return with_catch_up({.bytes = share * bytes,
                          .rate = rate,
                          .rate_key = "copy",
                          .steps = Law::to_duration(1e9 * steps * to_seconds(order.step)),
                          .keep = order.keep,
                          .servers = order.splits ? 0 : (order.shards - shards) * replicas,
                          .disk_bytes = share * bytes * static_cast<double>(replicas),
                          .size_key = "shards",
                          .size_before = shards,
                          .size_after = order.shards},
                         share * bytes / rows / rate);
  }

  [[nodiscard]] PlannedMove copy(std::int64_t added,
                                 std::int64_t shards,
                                 std::int64_t replicas) const {
    const double each = bytes / static_cast<double>(shards);
    const auto streams = static_cast<double>(std::max<std::int64_t>(added * shards, 1));
    const double top = top_rate() / static_cast<double>(std::max<std::int64_t>(added, 1));
    return with_catch_up({.kind = MoveKind::kReplicaCopy,
                          .bytes = streams * each,
                          .rate = streams * std::min(options.copy_rate.value_or(HUGE_VAL) / 8, top),
                          .rate_key = "copy_rate",
                          .streams = streams,
                          .servers = added * shards,
                          .disk_bytes = static_cast<double>(added) * bytes,
                          .size_key = added > 0 ? "replicas" : "",
                          .size_before = replicas,
                          .size_after = replicas + added},
                         options.replication.replication
                             ? options.apply.mean() / 1e9 / static_cast<double>(shards)
                             : 0);
  }

  std::optional<PlannedMove> operator()(const MoveCause& cause, MovedSizes sizes) const {
    const std::int64_t shards = sizes.try_emplace("shards", options.shards).first->second;
    const std::int64_t replicas =
        sizes.try_emplace("replicas", options.replication.replicas).first->second;
    if (bytes <= 0) {
      return std::nullopt;
    }
    if (const auto* const order = std::any_cast<Sql::ReshardKeys>(&cause.keys)) {
      return order->shards == shards ? std::nullopt
                                     : std::optional(resharding(*order, shards, replicas));
    }
    return cause.added > 0 || (cause.returns_empty && replicas > 1)
               ? std::optional(copy(cause.added, shards, replicas))
               : std::nullopt;
  }
};

}  // namespace

std::int64_t addable_replicas(const SqlOptions& options) {
  constexpr std::int64_t kMembersMost = 16;
  return options.replication.replication ? kMembersMost - options.replication.replicas : 0;
}

void declare_copy_rate(Declaration<SqlOptions>& keys) {
  keys.bandwidth("copy_rate", &SqlOptions::copy_rate)
      .acts_with("rows or tables")
      .help(
          "rate of the full copy to a replica that is new or has lost its disk; default: no limit");
}

void add_moves(const SqlOptions& options,
               const TableList& tables,
               std::uint64_t keys,
               Profile& profile) {
  MovePlanner planner{.options = options, .keys = keys, .bytes = profile.data_bytes};
  for (std::size_t table = 0; table < tables.size(); ++table) {
    planner.rows += static_cast<double>(tables[table].second.rows);
    for (const TableOperationInfo& info : operations_of(tables[table].second)) {
      if (info.changes) {
        planner.writes.push_back(operation_name(info, tables, table));
      }
    }
  }
  profile.addable_replicas = addable_replicas(options);
  profile.plan_move = std::move(planner);
}

}  // namespace napkin::components
