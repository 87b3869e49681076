#include "models/algorithms/consensus/raft_progress.h"

#include <algorithm>

namespace napkin::algorithms {

void RaftProgress::on_entries_sent(RaftIndex last_index) {
  next_index_ = std::max(next_index_, last_index + 1);
}

void RaftProgress::on_entries_dropped() {
  if (mode_ == Mode::kProbe) {
    mode_ = Mode::kReplicate;  // a refusal of the next heartbeat starts a new probe
  }
}

void RaftProgress::on_probe_sent(RaftStamp stamp) {
  asked_ = stamp;
  asked_match_ = match_index_;
}

void RaftProgress::on_snapshot_sent(RaftIndex index, RaftStamp stamp) {
  mode_ = Mode::kSnapshot;
  probe_index_ = index + 1;
  asked_ = stamp;
}

void RaftProgress::on_reply(RaftStamp stamp, Time now) {
  if (stamp.number > answered_.number) {
    answered_ = stamp;
  }
  heard_at_ = std::max(heard_at_, now);
}

void RaftProgress::on_accepted(RaftIndex match_index, RaftStamp stamp) {
  match_index_ = std::max(match_index_, match_index);
  if (mode_ != Mode::kReplicate) {
    const bool is_answer = stamp.number >= asked_.number;
    if (!is_answer && match_index < probe_index_) {
      return;  // a reply to an earlier message, not to the probe
    }
    if (is_answer) {
      next_index_ = match_index_ + 1;  // entries sent before the probe may be lost
    }
    mode_ = Mode::kReplicate;
  }
  next_index_ = std::max(next_index_, match_index_ + 1);
}

bool RaftProgress::on_refused(RaftIndex retry_index, RaftStamp stamp, Duration snapshot_timeout) {
  if (stamp.number < asked_.number || mode_ == Mode::kLost) {
    return false;
  }
  if (mode_ == Mode::kSnapshot) {
    return stamp.sent - asked_.sent >= snapshot_timeout;  // the snapshot was probably lost
  }
  if (mode_ == Mode::kProbe && probe_index_ - 1 <= asked_match_) {
    mode_ = Mode::kLost;  // the probe required only entries that the server had acknowledged
    return false;
  }
  const RaftIndex last = mode_ == Mode::kProbe ? probe_index_ - 1 : next_index_;
  mode_ = Mode::kProbe;
  probe_index_ = std::max(match_index_ + 1, std::min(retry_index, last));
  return true;
}

}  // namespace napkin::algorithms
