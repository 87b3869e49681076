// Moves the rows of a database to other shards.
#include <algorithm>
#include <cmath>

#include "models/common/resharding/key_feed.h"
#include "models/components/sql/sql.h"

namespace napkin::components {

namespace {

Value<double> rate_or_unlimited() {
  Value<double> rate = values::bandwidth();
  rate.info.choices = {"unlimited"};
  return {rate.info,
          [read = rate.read](const Node& node, const ValueInfo& known, const ReadContext& context) {
            return node.text() == "unlimited" ? std::optional(HUGE_VAL)
                                              : read(node, known, context);
          }};
}

void declare_method(Declaration<Sql::ReshardKeys>& keys) {
  using Keys = Sql::ReshardKeys;
  using Threads = MovePlan::Threads;
  keys.duration("kb_work", &Keys::kb_work)
      .otherwise("0s")
      .help("added to row_work for each kB of a row")
      .given();
  keys.choice<Threads>("threads",
                       &Keys::threads,
                       {{"any", Threads::kAny},
                        {"per_pair", Threads::kPerPair},
                        {"per_shard", Threads::kPerShard},
                        {"one", Threads::kOne}})
      .otherwise("any")
      .help(
          "the threads that copy: as many as the rate needs, one for each pair of shards, one for "
          "each shard, or one in all")
      .setting();
  keys.duration("row_wait", &Keys::row_wait)
      .otherwise("0s")
      .help(
          "unless threads is any: the time of a thread for a row besides its work, as for round "
          "trips")
      .setting()
      .less("", "it needs larger batches, which hold the old shard for longer");
  keys.count("batch", &Keys::batch)
      .at_least(1)
      .help(
          "rows that a shard reads or writes before requests have their turn; default: 64kB of "
          "them")
      .setting()
      .less("busy", "the move takes longer under load");
  keys.boolean("resumes", &Keys::resumes)
      .otherwise("true")
      .help(
          "false: after a crash or a change of the primary, an unfinished copy between two shards "
          "starts again")
      .setting();
  keys.duration("at_least", &Keys::at_least)
      .otherwise("0s")
      .help("the shortest time from the start of the move to its cut-over")
      .setting()
      .less("");
  keys.duration("discovery_takes", &Keys::discovery_takes)
      .help(
          "time until the routers notice the cut-over; writes to the moving rows wait meanwhile; "
          "default: the mean discovery_takes of the store")
      .setting()
      .less("fault timeouts", "the routers ask more often");
}

void declare_cut_over(Declaration<Sql::ReshardKeys>& keys) {
  using Keys = Sql::ReshardKeys;
  keys.count("pieces", &Keys::pieces)
      .at_least(1)
      .at_most(1000)
      .otherwise("1")
      .acts_unless("by", {"splitting", "rewriting"})
      .help(
          "the moving rows change their shard in so many parts, each as soon as it is copied; the "
          "phases after the copy apply to the last part")
      .design();
  keys.duration("lag_max", &Keys::lag_max)
      .at_least("100ms")
      .help(
          "the cut-over begins only when all new shards answer, and lag by at most this time; "
          "default: it does not ask")
      .setting()
      .less("fault timeouts", "the cut-over may begin later")
      .add("1s", "fault timeouts", "the cut-over may begin later");
  keys.duration("give_up_after", &Keys::give_up_after)
      .at_least("100ms")
      .help(
          "a cut-over that has held the writes for this time lets them go on at the old shards; "
          "default: it waits")
      .setting()
      .less("fault timeouts", "a slow cut-over never succeeds");
  keys.duration("retry_after", &Keys::retry_after)
      .at_least("100ms")
      .otherwise("1s")
      .help("with lag_max or give_up_after: the pause before the next attempt of the cut-over")
      .setting()
      .more("fault timeouts", "the move ends later");
}

}  // namespace

MovePlan Sql::ReshardKeys::plan(const Options& store, double row_bytes) const {
  const bool moves_reads = by != By::kSplitting && step > 0s;
  return {.splits = by == By::kSplitting,
          .row_bytes = row_bytes,
          .row_work = add_saturating(
              row_work, Law::to_duration(static_cast<double>(kb_work.count()) * row_bytes / 1000)),
          .bytes_per_second = copy / 8,
          .reads = moves_reads ? MovePlan().reads
                               : std::vector<double>(at_least > 0s || give_up_after ? 1 : 0),
          .step = moves_reads ? step : 0s,
          .keep = keep,
          .threads = threads,
          .row_wait = row_wait,
          .byte_work_ns = static_cast<double>(kb_work.count()) / 1000,
          .rewrites = by == By::kRewriting,
          .resumes = resumes,
          .least = at_least,
          .discovery =
              discovery_takes.value_or(Law::to_duration(store.replication.discovery_takes.mean())),
          .lag_max = lag_max,
          .give_up_after = give_up_after,
          .retry_after = retry_after,
          .pieces = by == By::kCopying ? pieces : 1,
          .batch = batch};
}

void declare(Declaration<Sql::ReshardKeys>& keys) {
  using Keys = Sql::ReshardKeys;
  keys.about("How the rows of a database move to another number of shards");
  keys.count("shards", &Keys::shards)
      .at_least(1)
      .at_most(10000)
      .required()
      .help("number of shards after the move")
      .design();
  keys.choice<Keys::By>("by",
                        &Keys::by,
                        {{"copying", Keys::By::kCopying},
                         {"splitting", Keys::By::kSplitting},
                         {"rewriting", Keys::By::kRewriting}})
      .otherwise("copying")
      .help(
          "copying: the new shards are on new servers, which copy their rows; splitting: a replica "
          "of a shard becomes the primary of half of its rows; no rows are copied, because all "
          "servers of the shard have them; rewriting: all rows are copied, also those that stay; a "
          "product also takes the names of its methods, such as reshardCollection")
      .design();
  keys.duration("row_work", &Keys::row_work)
      .otherwise("5us")
      .role(KeyRole::kCpuTime)
      .help(
          "CPU time to read a row at its old shard, and to write it at its new one; a row far "
          "larger than the others takes as much longer")
      .given();
  keys.key("copy", &Keys::copy, rate_or_unlimited())

      .otherwise("20MB/s")
      .help("rate of the copy over all shards")
      .setting()
      .less("busy", "the move takes longer")
      .more("fault", "the copy takes more of the servers");
  keys.duration("step", &Keys::step)
      .otherwise("10s")
      .help("time between the steps of the reads: the new shards answer 10%, 50% and all of them")
      .setting()
      .less("", "the new shards get their reads with colder caches");
  keys.duration("keep", &Keys::keep)
      .otherwise("1h")
      .help(
          "time in which the old shards keep the rows, so that the move can be rolled back; the "
          "next move ends it")
      .setting()
      .less("", "there is less time to roll back")
      .weakens();
  declare_method(keys);
  declare_cut_over(keys);
}

void declare(Actions<Sql>& actions) {
  actions.add("reshard", &Sql::reshard)
      .help(
          "moves the rows to another number of shards while clients use them; it waits for the "
          "cut-over of an earlier move");
  actions.add(std::string(MoveCause::kRollBackAction), &Sql::roll_back)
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
  MovePlan plan = keys.plan(
      options_, rows > 0 ? bytes / rows : static_cast<double>(tables_.front().second.bytes));
  plan.rows = rows;
  plan.large = std::move(large);
  return ShardedStore::reshard(static_cast<std::size_t>(keys.shards), std::move(plan));
}

}  // namespace napkin::components
