// A member of a shard and its backups.
#include "models/common/replication/backup_host.h"
#include "models/common/replication/shard_member.h"

namespace napkin::components {

/// The primary reads and sends all rows.
Task<Reply> ShardMember::send_backup() {
  if (!leads()) {
    co_return redirection();
  }
  BulkStream stream = stream_to(*addresses_.backup, true);
  if (!co_await stream.send(start_bytes() + added_bytes(&data_->structure(), log_))) {
    co_return Reply::failed(Status::kTimeout);
  }
  co_return co_await hand_over_state(*addresses_.backup, 0);
}

Task<Reply> ShardMember::load_backup(const Request& request) {
  if (request.user <= restored_) {
    co_return Reply{};  // a message that was sent twice
  }
  if (!restores_) {
    restores_ = true;
    note_restore();
    step_down();
  }
  if (host().disk() != nullptr && request.bytes > 0) {
    co_await host().write_durably(request.bytes);
  }
  const auto stage = static_cast<BackupStage>(request.value);
  if (stage == BackupStage::kAdopt) {
    adopt_backup(request.content);
  } else if (stage == BackupStage::kOpen && restored_ < request.user) {
    restored_ = request.user;
    restores_ = false;
    if (!rules_.replication.is_replicated()) {
      follow({.term = acknowledged_.back().term() + 1, .primary = number_});
    }
  }
  co_return Reply{};
}

/// With replicas, it reports no term from now on. So the control group learns that the primary has
/// another log, and holds an election.
void ShardMember::adopt_backup(const Content& backup) {
  relayed_ -= backlog();
  if (backup.empty()) {
    log_ = {};
    data_->clear();
  } else {
    const auto& copy = backup.as<DataCopy>();
    log_.restart(copy.log);
    data_->replace(copy.structure->copy(), log_.end);
  }
  needs_term_ = rules_.replication.is_replicated();
  lacks_data_ = false;
  replays_ = 0;
  joined_ = 0;
  applied_.notify();
}

}  // namespace napkin::components
