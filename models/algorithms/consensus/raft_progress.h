#pragma once

#include <cstddef>
#include <cstdint>

#include "models/algorithms/base/time.h"
#include "models/algorithms/consensus/raft_message.h"

namespace napkin::algorithms {

/// The leader's view of one other server. It determines the next message to that server.
///
/// While replies come as expected, entries are sent without waiting, up to a limit in flight. After
/// a refusal the leader sends one probe at a time until it finds the place where the logs agree.
/// Source: etcd/raft, "Progress" (StateReplicate, StateProbe, StateSnapshot).
class RaftProgress final {
 public:
  enum class Mode : std::uint8_t {
    kReplicate,  ///< entries are sent as they come
    kProbe,      ///< one probe is in flight, to find the place where the logs agree
    kSnapshot,   ///< a snapshot is under way
    kLost,  ///< the server lost entries that it had acknowledged, so its disk is not to be trusted
  };

  /// Assumes that the server has all entries before `next_index`, until it refuses a message.
  RaftProgress(RaftIndex next_index, Time now) : next_index_(next_index), heard_at_(now) {}

  [[nodiscard]] Mode mode() const { return mode_; }

  /// The server's log is known to equal the leader's up to here.
  [[nodiscard]] RaftIndex match_index() const { return match_index_; }

  /// The first entry of the next message.
  [[nodiscard]] RaftIndex next_index() const {
    return mode_ == Mode::kReplicate ? next_index_ : probe_index_;
  }

  /// True if entries may be sent without waiting for a reply.
  [[nodiscard]] bool may_send(std::size_t in_flight_max) const {
    return mode_ == Mode::kReplicate && next_index_ - 1 - match_index_ < in_flight_max;
  }

  /// True if all entries up to `last_index` were sent, and the server accepts them as they come.
  [[nodiscard]] bool is_caught_up(RaftIndex last_index) const {
    return mode_ == Mode::kReplicate && match_index_ > 0 && next_index_ > last_index;
  }

  /// The latest message that the server answered, and the time of its last reply.
  [[nodiscard]] RaftStamp answered() const { return answered_; }

  [[nodiscard]] Time heard_at() const { return heard_at_; }

  void on_entries_sent(RaftIndex last_index);
  /// The leader no longer has the entries that its probe refers to.
  void on_entries_dropped();
  void on_probe_sent(RaftStamp stamp);
  /// The snapshot ends with `index`.
  void on_snapshot_sent(RaftIndex index, RaftStamp stamp);

  void on_reply(RaftStamp stamp, Time now);
  void on_accepted(RaftIndex match_index, RaftStamp stamp);
  /// Returns true if the leader has to ask again, now from next_index() on.
  [[nodiscard]] bool on_refused(RaftIndex retry_index, RaftStamp stamp, Duration snapshot_timeout);

 private:
  Mode mode_ = Mode::kReplicate;
  RaftIndex match_index_ = 0;
  RaftIndex next_index_;
  RaftIndex probe_index_ = 1;  // the probe checks that the server has all entries before this index
  RaftStamp asked_;            // the message with that probe, or with the snapshot
  RaftIndex asked_match_ = 0;  // match_index_ at that time
  RaftStamp answered_{0, Time::min()};
  Time heard_at_;
};

}  // namespace napkin::algorithms
