#pragma once

#include <cstdint>  // uint64_t
#include <vector>   // vector

#include "models/common/control/membership.h"
#include "sim/component/jump_limit.h"
#include "sim/kernel/timer.h"
#include "sim/net/content.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

/// The stages in which a member loads a backup, sent as the `value` of the messages. Their `user`
/// is the number of the restore, because they may arrive again later. All members finish a stage
/// before any of them begins the next one, so that a new primary has the data of the backup.
enum class BackupStage : std::uint8_t {
  kPart,   ///< a part of the data arrives; the member serves no request any more
  kAdopt,  ///< its log and its data are those of the content, or those of the start without one
  kOpen,   ///< it may serve requests, when there is a primary
};

/// Keeps the last backup of each shard of a store: its data and the position in its log. The
/// primaries send it at regular intervals. Before the first backup, it is the data from the start.
///
/// Its own storage is faster than the disks of the members, and survives all faults.
class BackupHost final : public Endpoint {
 public:
  struct Options {
    Duration every{0};
    double bytes = 0;  ///< of the rows that exist from the start
  };

  /// `host` and `shards` must outlive it.
  BackupHost(Host& host, const ShardList& shards, const Options& options);

  /// Receives a part of a backup.
  Task<Reply> handle(const Request& request, Packet& packet) override;

  /// Replaces the data of all members by the last backup. Each row goes to its present shard.
  void restore(const KeyPlacement& present);

  [[nodiscard]] bool is_restoring() const { return open_ > 0; }

  /// A jump ends at the next backup, and no stretch with a part of one stands for other time.
  void limit_jump(const std::string& key, JumpLimit& limit) const;

  void follow_calendar();

 private:
  [[nodiscard]] Task<void> request_backups();
  void order_backups();
  [[nodiscard]] Time date() const;
  [[nodiscard]] Content backup_for(std::size_t shard, const KeyPlacement& present) const;
  [[nodiscard]] Task<void> restore_shard(std::uint32_t shard, Content backup, std::uint64_t bytes);
  /// Sends a message to all members, and waits for those that are up.
  [[nodiscard]] Task<void> tell_members(std::uint32_t shard, const Request& request);

  OperationId send_backup_;
  OperationId load_backup_;
  const ShardList& shards_;
  Options options_;
  Time due_;                      // a date
  Time active_at_ = Time::min();  // the date of the last order or message of a backup
  Timer on_calendar_;             // orders the backups after the first jump
  std::vector<Content> backups_;  // by shard: a DataCopy, or empty
  std::uint64_t restores_ = 0;    // of shards, so far
  std::size_t open_ = 0;          // of these
};

}  // namespace napkin::components
