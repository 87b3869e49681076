// Moves the rows of a database to other shards.
#include <algorithm>

#include "models/common/resharding/key_feed.h"
#include "models/components/sql/sql.h"

namespace napkin::components {

void declare(Declaration<Sql::ReshardKeys>& keys) {
  using Keys = Sql::ReshardKeys;
  keys.about("How the rows of a database move to another number of shards");
  keys.count("shards", &Keys::shards)
      .at_least(1)
      .at_most(10000)
      .required()
      .help("number of shards after the move");
  keys.choice<bool>("by", &Keys::splits, {{"copying", false}, {"splitting", true}})
      .otherwise("copying")
      .help(
          "copying: the new shards are on new servers, which copy their rows; splitting: a replica "
          "of a shard becomes the primary of half of its rows; no rows are copied, because all "
          "servers of the shard have them");
  keys.duration("row_work", &Keys::row_work)
      .otherwise("5us")
      .help(
          "CPU time to read a row at its old shard, and to write it at its new one; a row far "
          "larger than the others takes as much longer");
  keys.bandwidth("copy", &Keys::copy).otherwise("20MB/s").help("rate of the copy over all shards");
  keys.duration("step", &Keys::step)
      .otherwise("10s")
      .help("time between the steps of the reads: the new shards answer 10%, 50% and all of them");
  keys.duration("keep", &Keys::keep)
      .otherwise("1h")
      .help(
          "time in which the old shards keep the rows, so that the move can be rolled back; the "
          "next move ends it");
}

void declare(Actions<Sql>& actions) {
  actions.add("reshard", &Sql::reshard)
      .help(
          "moves the rows to another number of shards while clients use them; it waits for the "
          "cut-over of an earlier move");
  actions.add("roll_back", &Sql::roll_back)
      .help("ends the present move, and gives the old shards their rows back");
  actions.add("restore", &Sql::restore_backup)
      .help("replaces all rows by those of the last backup; needs the key backup");
  actions.include(member_actions());
}

EventProgress Sql::reshard(const ReshardKeys& keys) {
  if (tables_.empty()) {
    return refused_because("there is nothing to move; add rows or tables to " + name() +
                           ", such as rows: 10M");
  }
  double rows = rules().start_items;
  double bytes = rules().start_bytes;
  constexpr std::int64_t kLargeRowsMax = 10'000;
  const auto is_small = [](const auto& table) {
    return table.second.rows > 0 && static_cast<double>(table.second.bytes) <= kBatchBytes;
  };
  std::vector<MovePlan::LargeRows> large;
  for (const auto& named : tables_) {
    const TableKeys& table = named.second;
    if (!is_small(named) && table.rows <= kLargeRowsMax && std::ranges::any_of(tables_, is_small)) {
      large.push_back({static_cast<std::uint64_t>(table.rows), static_cast<double>(table.bytes)});
      rows -= static_cast<double>(table.rows);
      bytes -= static_cast<double>(table.rows * table.bytes);
    }
  }
  return ShardedStore::reshard(
      static_cast<std::size_t>(keys.shards),
      {.splits = keys.splits,
       .rows = rows,
       .row_bytes = rows > 0 ? bytes / rows : static_cast<double>(tables_.front().second.bytes),
       .row_work = keys.row_work,
       .bytes_per_second = keys.copy / 8,
       .reads = keys.splits ? std::vector<double>{} : MovePlan().reads,
       .step = keys.step,
       .keep = keys.keep,
       .large = std::move(large)});
}

}  // namespace napkin::components
