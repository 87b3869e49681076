// A member of a Raft group and its backups. A restore is an entry of the log, so all members agree
// on the writes that it undoes.

#include "models/common/replication/backup_host.h"
#include "models/common/replication/raft_member.h"
#include "sim/net/call.h"

namespace napkin::components {

Task<Reply> RaftMember::send_backup() {
  BulkStream stream(
      host(), *addresses_.backup, {send_backup_, true, [this] { return leads() && !restores_; }});
  if (!co_await stream.send(start_bytes() + added_bytes(structure_.get(), log_))) {
    co_return redirection();
  }
  post(host(),
       *addresses_.backup,
       {.operation = send_backup_,
        .bytes = kLeastRecordBytes,
        .key = addresses_.shard,
        .content = Content::of(DataCopy(term(), log_, 0, structure_.get(), placement()))});
  co_return Reply{};
}

Task<Reply> RaftMember::load_backup(const Request& request) {
  constexpr Duration kLookEvery = 10ms;
  const auto stage = static_cast<BackupStage>(request.value);
  if (stage == BackupStage::kOpen) {
    restores_ = false;
    if (leads()) {
      observer_.found_primary(shard(), number(), host().kernel().now());
    }
  } else if (log_.restored < request.user && !std::exchange(restores_, true)) {
    note_restore();
  }
  if (host().disk() != nullptr && request.bytes > 0) {
    co_await host().write_durably(request.bytes);
  }
  while (stage == BackupStage::kAdopt && log_.restored < request.user && raft_.has_vote()) {
    if (host().kernel().now() >= request.deadline) {
      co_return Reply::failed(Status::kTimeout);
    }
    const std::optional<RaftServer::Place> place =
        raft_.propose(Content::of(Restore{request.user, request.content}));
    if (place) {
      co_await raft_.committed(*place);
    } else {
      co_await host().sleep(kLookEvery);
    }
  }
  co_return Reply{};
}

/// Two leaders may have proposed the same restore.
void RaftMember::adopt_backup(const Restore& restore) {
  if (restore.number <= log_.restored) {
    return;
  }
  log_.restored = restore.number;
  if (restore.backup.empty()) {
    structure_ = make_();
    log_.undone = {{Position{}, log_.end}};
    return;
  }
  const auto& copy = restore.backup.as<DataCopy>();
  structure_ = copy.structure->copy();
  log_.undone = copy.log.undone;
  log_.undone.emplace_back(copy.log.applied, log_.end);
}

}  // namespace napkin::components
