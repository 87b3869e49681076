// The keys of a database in a scenario.
#include <algorithm>

#include "models/components/sql/planned_moves.h"
#include "models/components/sql/sql.h"

namespace napkin::components {

namespace {

void check_options(const SqlOptions& options, const KeyPlaces& places) {
  options.regions.check(options.replication, places);
  const std::optional<ClientKeys>& client = options.replication.client;
  if (client && client->entry && options.read_from != SqlOptions::ReadFrom::kPrimary) {
    places.error_at(client->node.at("entry"),
                    "expected either entry or read_from: replicas, found both",
                    "remove entry");
  }
  if (options.rows && !options.tables.empty()) {
    places.error("rows", "expected either rows or tables, found both", "write rows in each table");
  }
  if (options.shard_by == "range" && options.rows.value_or(0) == 0 &&
      std::ranges::none_of(options.tables,
                           [](const auto& table) { return table.second.rows > 0; })) {
    places.error("shard_by",
                 "expected rows, which range divides, found none",
                 "write rows: 10M, or another shard_by");
  }
}

void declare_sharding(Declaration<Sql::Options>& keys) {
  using Options = Sql::Options;
  keys.count("shards", &Options::shards)
      .scales_as(Scaling::kInstances)
      .at_least(1)
      .at_most(10000)
      .otherwise("1")
      .role(KeyRole::kShards)
      .help("number of shards; the key of a row decides")
      .capacity("busy");
  keys.key("shard_by", &Options::shard_by, policies::shard_by_value(true))
      .otherwise("modulo")
      .help(
          "algorithm that chooses the shard of a key; range: equal parts of the rows at the start, "
          "so that neighbours stay together; directory: a table with 16,384 groups of keys")
      .setting()
      .structural("directory range redis_slots");
  keys.count("virtual_nodes", &Options::virtual_nodes)
      .at_least(1)
      .at_most(10000)
      .otherwise("128")
      .acts_with("shard_by", {"ring"})
      .help("with shard_by ring: points of each shard on the ring")
      .setting()
      .more("", "keys move to other servers")
      .less("", "the keys are spread less evenly")
      .usual("1", "4096")
      .lumps(Lumping::kSteady);
}

}  // namespace

void declare(Declaration<Sql::Options>& keys) {
  using Options = Sql::Options;
  keys.about("A relational database: shards, each with a primary and its replicas");
  declare_sharding(keys);
  keys.count("rows", &Options::rows)
      .scales_as(Scaling::kAmount)
      .help(
          "rows that exist from the start: all numbers below this one; with it, rows have content, "
          "and can move to other shards; default: the simulation covers only the log")
      .given()
      .lumps(Lumping::kSteady);
  keys.bytes("row_bytes", &Options::row_bytes)
      .acts_with("rows")
      .at_most("4095MiB")
      .otherwise("300B")
      .role(KeyRole::kRowBytes)
      .help("size of a row: in replies, in the log and in copies")
      .given()
      .lumps(Lumping::kSteady);
  keys.include(&Options::replication);
  keys.included("replicas").unless("regions");
  keys.include(&Options::regions);
  keys.choice<Options::ReadFrom>("read_from",
                                 &Options::read_from,
                                 {{"primary", Options::ReadFrom::kPrimary},
                                  {"replicas", Options::ReadFrom::kReplicas},
                                  {"only_replicas", Options::ReadFrom::kOnlyReplicas}})
      .otherwise("primary")
      .acts_unless("replicas", {"1"})
      .help(
          "which servers answer reads; promise of primary: a row is linearizable until a "
          "failover, with semi_sync and sync also after it; promise of replicas: a read returns "
          "some earlier write; only_replicas: without a replica, reads fail instead of going to "
          "the primary")
      .setting()
      .ranked("only_replicas replicas primary", "a read may miss a write")
      .to("replicas", "busy fault", "reads may be stale")
      .weakens();
  keys.law("read", &Options::read)
      .otherwise("{exponential: 2ms}")
      .role(KeyRole::kCpuTime)
      .help("CPU time of a read")
      .given()
      .lumps(Lumping::kTime);
  keys.law("write", &Options::write)
      .otherwise("{exponential: 4ms}")
      .role(KeyRole::kCpuTime)
      .help(
          "CPU time of a write or transaction on the primary; without disk and flush, it includes "
          "the log flush")
      .given()
      .lumps(Lumping::kTime);
  keys.law("apply", &Options::apply)
      .otherwise("{exponential: 1ms}")
      .acts_unless("replicas", {"1"})
      .role(KeyRole::kCpuTime)
      .help("CPU time to apply a write on a replica")
      .given()
      .lumps(Lumping::kTime);
  declare_locks(keys);
  keys.map_of("tables", &Options::tables, values::object<TableKeys>())
      .help(
          "tables with rows that have values and versions; the operations of the second and "
          "further "
          "tables end with the name of the table, such as read_orders; default: see rows");
  declare_storage(keys);
  declare_connections(keys);
  keys.include(&Options::host);
  keys.check(check_options);
}

}  // namespace napkin::components
