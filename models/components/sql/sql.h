#pragma once

#include <string>  // string
#include <vector>  // vector

#include "models/common/sharded_store/sharded_store.h"
#include "models/components/sql/hot_keys.h"
#include "models/components/sql/options.h"
#include "sim/component/component_kind.h"
#include "sim/component/constant_keys.h"

namespace napkin::components {

/// A relational database: rows sharded by key, each shard with a primary and replicas.
///
/// Writes go to the primary, which appends them to its log and ships the log to the replicas. The
/// replication mode decides when the client gets its reply. Reads go to the primary or are spread
/// over the replicas.
///
/// Without `tables`, rows have no content: the simulation covers the log, position by position.
class Sql final : public ShardedStore {
 public:
  static constexpr std::string_view kKind = "sql";
  static constexpr std::string_view kSynonyms =
      "oracle sqlserver mssql sqlite aurora database db rdbms relational vitess shard shards "
      "sharding replication";
  static constexpr bool kSpansRegions = true;
  static constexpr bool kIsCopiedByList = true;

  using Options = SqlOptions;

  [[nodiscard]] static Profile profile(const Options& options);

  Sql(const ComponentContext& context, const Options& options);

  [[nodiscard]] bool writes(OperationId operation) const override {
    return rules().of(operation).changes;
  }

  [[nodiscard]] bool removes(OperationId operation) const override {
    return Tables::deletes(rules().of(operation).number);
  }

  void connect(const Directory& directory) override;

  struct ReshardKeys {
    enum class By : std::uint8_t { kCopying, kSplitting, kRewriting };

    std::int64_t shards = 1;
    By by = By::kCopying;
    Duration row_work{0};
    Duration kb_work{0};
    Duration row_wait{0};
    MovePlan::Threads threads = MovePlan::Threads::kAny;
    double copy = 0;  ///< may be infinite
    bool resumes = true;
    Duration step{0};
    Duration at_least{0};
    std::optional<Duration> discovery_takes;
    Duration keep{0};
    std::optional<Duration> lag_max;
    std::optional<Duration> give_up_after;
    Duration retry_after{0};
    std::int64_t pieces = 1;
    std::optional<std::int64_t> batch;

    /// Without the number of rows.
    [[nodiscard]] MovePlan plan(const Options& store, double row_bytes) const;
  };

  /// Moves the rows to another number of shards while clients use them.
  EventProgress reshard(const ReshardKeys& keys);

  /// Ends the present move, and gives the old shards their rows back.
  EventProgress roll_back() { return ShardedStore::roll_back(); }

  /// Replaces all rows by those of the last backup.
  EventProgress restore_backup();

  void restart_statistics() override;
  void report_notices(Notices& notices) const override;
  void limit_jump(JumpLimit& limit) const override;
  void follow_calendar() override;
  void add_stocks(Time now, std::vector<Stock>& stocks) override;
  [[nodiscard]] Reading violations() const override;

 private:
  [[nodiscard]] bool has_left_replica_behind() const;
  friend void declare(Measures<Sql>& measures);
  friend void declare_storage(Measures<Sql>& measures);

  Options options_;
  TableList tables_;
  OperationKeys named_rows_;
  std::vector<const HotKeys*> unlocked_;  // by member; its host owns it

  /// The first row that a transaction changes decides about its shard.
  [[nodiscard]] std::optional<std::size_t> shard_of(const Request& request,
                                                    const Region& chooser) const override;
  void equip(StoreMember& member) override;
  [[nodiscard]] Reading imbalance() const;
  [[nodiscard]] Reading moved() const;
  [[nodiscard]] Reading moving() const;
  [[nodiscard]] Reading copied() const;
  [[nodiscard]] Reading duplicated() const;
  /// The sum of the work of the storage engines of all servers.
  [[nodiscard]] EngineCounts engine_counts() const;
};

void declare(Declaration<Sql::Options>& keys);
void declare(Measures<Sql>& measures);
void declare(Actions<Sql>& actions);
/// Declares the measures of the disks and of the backups.
void declare_storage(Measures<Sql>& measures);
void declare_connections(Measures<Sql>& measures);

}  // namespace napkin::components
