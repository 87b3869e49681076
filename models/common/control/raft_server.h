#pragma once

#include <cstdint>  // uint32_t, uint64_t
#include <deque>
#include <list>
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <span>
#include <string>
#include <utility>
#include <vector>  // vector

#include "models/algorithms/consensus/raft.h"
#include "models/common/client/bulk_stream.h"
#include "sim/net/endpoint.h"
#include "sim/station/progress_signal.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// A server of a Raft group on a simulated host. It runs the algorithm of the library: it carries
/// its messages over the network, writes its state to the disk of the host before messages leave,
/// and applies committed entries to a state machine.
///
/// The endpoint that owns it passes it the messages of the group:
///
///     std::optional<Reply> Agreed::handle_at_once(const Request& request, const Packet&) {
///       return raft_.receive(request);  // nothing if the request is not for the group
///     }
///     ...
///     if (co_await raft_.commit(Content::of(Change{key, value}))) ...
///
/// A server that lost its disk returns as a new member, because it may have voted or confirmed
/// entries before. It asks the leader to replace the old member, and has no vote until it has the
/// log. A group survives as long as most of its servers keep their disks.
class RaftServer final : private HostListener {
 public:
  /// The place of an entry in the log. No two entries have the same one.
  struct Place {
    std::uint64_t index = 0;
    std::uint64_t term = 0;
  };

  /// The state that the entries of the log describe. Each server of a group has its own copy.
  class StateMachine {
   public:
    /// A committed entry. All servers apply the same ones in the same order.
    virtual void apply(Place place, const Content& entry) = 0;
    /// The server starts again: back to the state before the first entry.
    virtual void reset() = 0;

    /// The present state if it should take the place of the log, which has this number of entries.
    /// Without it, the log only grows.
    [[nodiscard]] virtual Content image(std::uint64_t /*entries*/) const { return {}; }

    /// Continues with the state that another server had, or this one before it started again.
    virtual void restore(const Content&) {}

    /// This server has become the leader.
    virtual void lead() {}

    /// The size of the data in an entry, for the network and the disk.
    [[nodiscard]] virtual std::uint64_t bytes_of(const Content& /*entry*/) const { return 0; }

    /// True if a server with this number of entries gets neither further ones nor an image.
    [[nodiscard]] virtual bool is_too_far_behind(std::uint64_t /*entries*/) const { return false; }

    /// The bytes that bring a server with this number of entries to the state of an image.
    [[nodiscard]] virtual std::uint64_t bytes_to_restore(const Content& /*image*/,
                                                         std::uint64_t /*entries*/) const {
      return 0;
    }

    /// The size of the state before the first entry, which a server with a new disk needs.
    [[nodiscard]] virtual std::uint64_t first_bytes() const { return 0; }

    /// Its bytes per second; 0: no limit.
    [[nodiscard]] virtual double copy_rate() const { return 0; }

    /// False while a server without a vote must not ask for one.
    [[nodiscard]] virtual bool may_join() const { return true; }

   protected:
    ~StateMachine() = default;
  };

  /// `servers` are the endpoints of the group, this one at the place `number`; there will be
  /// `count` of them when the run begins, and a further one joins as after the loss of a disk. All
  /// arguments except `options` must outlive it. `group` tells the groups of one host apart.
  RaftServer(Host& host,
             const std::vector<Endpoint*>& servers,
             std::uint32_t count,
             std::uint32_t number,
             const algorithms::RaftOptions& options,
             StateMachine& machine,
             const std::string& group = "");

  /// Starts as if the group had elected its first server before the run. Requires: each server of
  /// the group calls it, before its first event.
  void start_with_leader();

  /// The leader is known to be gone, so the election timeout ends within `delay`. Requires: the
  /// group has no leases.
  void hasten_election(Duration delay);

  // The orders of an operator to the leader. They may have no effect, so the operator repeats them.
  /// True if `other` is this leader, or a voter that follows it closely.
  [[nodiscard]] bool is_followed_by(const RaftServer& other) const;

  void admit(const RaftServer& other) { admit(other.raft_->self()); }

  void hand_over(const RaftServer& other);
  /// True if `other` is no member any more.
  bool dismiss(const RaftServer& other);

  /// Meanwhile it proposes nothing.
  [[nodiscard]] bool is_handing_over() const { return raft_->is_transferring(); }

  /// Awaitable: ends when another server leads, or this one has given the transfer up.
  [[nodiscard]] Task<void> end_of_hand_over();

  /// Handles a message of the group. Returns nothing if the request is something else.
  std::optional<Reply> receive(const Request& request);

  /// True if it considers itself the leader. Another server may have replaced it meanwhile.
  [[nodiscard]] bool leads() const;

  /// False after the loss of its disk, until the others have admitted it again.
  [[nodiscard]] bool has_vote() const { return raft_->members().is_voter(raft_->self()); }

  /// The number of the leader in its group, as far as this server knows.
  [[nodiscard]] std::optional<std::uint32_t> leader() const;

  /// An election is under way, unless too few servers have answered for a whole round of it.
  [[nodiscard]] const Holdup& reason_for_no_leader() const;

  /// The period of the present leader; rises with each election.
  [[nodiscard]] std::uint64_t term() const { return raft_->term(); }

  /// Read only by reports.
  [[nodiscard]] const algorithms::BasicRaft<Content, Content>& algorithm() const { return *raft_; }

  /// Likewise.
  [[nodiscard]] const BulkReceipt& receipt() const { return receipt_; }

  /// The index that the next entry will have.
  [[nodiscard]] std::uint64_t next_index() const { return raft_->state().log.last_index() + 1; }

  /// Adds an entry to the log. Returns nothing if this server does not lead. The leader of a group
  /// without other voters applies the entry at once.
  std::optional<Place> propose(Content entry);

  /// Awaitable: true once that entry is committed and applied here. False if this server does not
  /// lead any more; the entry may still be committed later.
  [[nodiscard]] Task<bool> committed(Place place);

  /// Traces the wait for an entry: first behind a flush of this server, and then for the replicas.
  class TracedWait {
   public:
    /// Requires: the entry is proposed next.
    TracedWait(RaftServer& server, const TraceRef& trace);

    /// The entry is committed, or given up.
    void end() const { host_.note(trace_, kByReplicas, saved_ ? *saved_ : since_); }

   private:
    Host& host_;
    TraceRef trace_;
    Time since_;
    std::shared_ptr<Time> saved_;
  };

  /// Awaitable: true if this server led the group when it was asked, and has applied everything
  /// that was committed until then. Without messages while its lease lasts.
  [[nodiscard]] Task<bool> confirm();

 private:
  using Raft = algorithms::BasicRaft<Content, Content>;

  static constexpr std::uint32_t kMessageBytes = 100;
  /// The id of a member has its place, and the number of its disk.
  static constexpr std::uint32_t kPlacesMax = 4096;

  /// What this server knows of the way to another one.
  struct Peer {
    std::uint64_t entries = 0;                   // that it has, by its last answer
    std::optional<Time> heard_at;                // while there was no leader
    std::list<Raft::Message> in_turn;            // wait for the bytes of earlier ones
    bool began_empty = false;                    // and has not caught up yet
    bool gets_state = false;                     // an image or the first state is on its way
    std::optional<algorithms::NodeId> prepared;  // a candidate that has got the first state
  };

  [[nodiscard]] bool leaves_behind(const Raft::Message& message);
  void begin(Time start);
  void take_first_votes();
  [[nodiscard]] Task<void> keep_time();
  [[nodiscard]] Task<void> seek_admission();
  void admit(algorithms::NodeId candidate);
  void proceed(Raft::Messages messages);
  /// Each time is the start of a wait for the disk, and becomes its end.
  using DiskWaits = std::vector<std::pair<TraceRef, std::shared_ptr<Time>>>;

  void end_waits(const DiskWaits& waits);
  [[nodiscard]] Task<void> send_saved();
  [[nodiscard]] Task<void> save();
  void apply();

  // The way of the messages, see raft_transport.cpp.
  void send(const Raft::Messages& messages);
  void post_message(const Raft::Message& message, std::uint64_t bytes);
  [[nodiscard]] std::uint64_t bytes_of(const Raft::Message& message) const;
  [[nodiscard]] BulkStream stream_to(algorithms::NodeId node, bool reads_disk);
  [[nodiscard]] Task<void> send_in_turn(algorithms::NodeId node);
  [[nodiscard]] Task<void> send_image(Raft::Message message);
  [[nodiscard]] Task<void> send_first_state(algorithms::NodeId candidate);
  [[nodiscard]] Reply receive_message(const Request& request);

  [[nodiscard]] static std::uint32_t place_of(algorithms::NodeId node) {
    return algorithms::number_of(node) % kPlacesMax;
  }

  [[nodiscard]] Peer& peer_of(algorithms::NodeId node) {
    if (place_of(node) >= peers_.size()) [[unlikely]] {
      peers_.resize(place_of(node) + 1);
    }
    return peers_[place_of(node)];
  }

  void host_crashed(DiskFate disk) override;
  void host_restarted() override;

  [[nodiscard]] std::uint64_t bytes_of(std::span<const Raft::Entry> entries) const;

  /// The clock of the algorithm.
  [[nodiscard]] Time now() const { return host_.kernel().now() + skipped_; }

  Host& host_;
  const std::vector<Endpoint*>& servers_;
  std::uint32_t count_;
  std::uint32_t number_;
  algorithms::RaftOptions options_;
  StateMachine& machine_;
  OperationId message_;
  OperationId admit_;
  RandomStream seeds_;

  // On disk.
  Raft::State saved_;
  std::uint64_t saved_version_ = 0;
  std::uint32_t disk_number_ = 0;  // each new disk has the next one

  // In memory.
  std::unique_ptr<Raft> raft_;
  Raft::Messages outbox_;   // wait until the state is on disk
  std::deque<Peer> peers_;  // by place
  BulkReceipt receipt_;
  DiskWaits disk_waits_;  // for the next flush
  bool is_saving_ = false;
  std::uint64_t applied_ = 0;                // entries
  std::vector<algorithms::RaftRead> reads_;  // decided, and not yet noticed by confirm()
  std::uint64_t known_term_ = 0;
  std::optional<Time> unled_since_;
  bool known_lead_ = false;
  std::uint64_t offered_term_ = 0;  // the last one that a leader has handed over to this server
  bool has_first_votes_ = false;    // see start_with_leader()
  Duration skipped_{0};             // by hasten_election()
  Time wakes_at_{0};
  Signal earlier_;                // something is due before wakes_at_
  ProgressSignal applied_to_;     // also if the leader has changed
  ProgressSignal decided_reads_;  // by their tickets
};

}  // namespace napkin::components

namespace napkin::algorithms {

extern template class BasicRaft<Content, Content>;

}  // namespace napkin::algorithms
