#pragma once

#include <coroutine>  // coroutine_handle
#include <cstddef>    // size_t
#include <optional>   // optional

#include "sim/net/attempt.h"

namespace napkin {

/// Several calls of one process at the same time: a quorum, a fan-out, a hedge.
///
///     Gather replies(host, 3);
///     for (Endpoint* node : replicas) replies.send(*node, request);
///     co_await replies.until(2, deadline);
///     if (replies.successes() >= 2) ...
///
/// It may be awaited several times, and calls may be added in between. The destructor cancels the
/// calls in progress.
class Gather final : private Event {
 public:
  /// `calls_max` >= 1 calls may be sent. `caller` must outlive the gather.
  Gather(Host& caller, std::size_t calls_max);
  ~Gather();
  Gather(const Gather&) = delete;
  Gather& operator=(const Gather&) = delete;

  /// The caller leaves the further calls at this time. Their servers can notice this.
  void leave_at(Time end) { leaves_at_ = end; }

  /// Sends a call to an instance. Returns the number of the call, from 0.
  std::size_t send(Endpoint& server, const Request& request);
  /// Sends a call to a component, if possible not to `avoid`. Without an instance that could serve
  /// it, the call fails at once as kUnavailable.
  std::size_t send(Target& target, const Request& request, const Endpoint* avoid = nullptr);

  class Waiting;
  /// Awaitable: until `successes` calls have succeeded, until too many have failed for that, or
  /// until `deadline`.
  [[nodiscard]] Waiting until(std::size_t successes, Time deadline);
  /// Awaitable: until every call has ended, or `deadline` has come.
  [[nodiscard]] Waiting until_all_ended(Time deadline);
  /// The same, but it may end while replies are still on their way if no fault can stop them: for
  /// bookkeeping that no other host notices. Use only `success_at` then.
  [[nodiscard]] Waiting until_all_known(Time deadline);

  /// When the last call succeeds; nothing if one fails, or if that is not known.
  [[nodiscard]] std::optional<Time> success_at() const;

  [[nodiscard]] std::size_t size() const { return size_; }

  /// Calls that were answered with success.
  [[nodiscard]] std::size_t successes() const { return successes_; }

  [[nodiscard]] std::size_t under_way() const { return under_way_; }

  /// Whether call `index` has ended, and its result: kTimeout while it is in progress.
  [[nodiscard]] bool ended(std::size_t index) const { return parts_[index].ended; }

  [[nodiscard]] const Reply& reply(std::size_t index) const {
    static const Reply kMissing = Reply::failed(Status::kTimeout);
    return parts_[index].ended ? parts_[index].reply : kMissing;
  }

  /// Counts the calls in progress as failed, because the caller has waited until its deadline.
  /// Their targets learn of timeouts.
  void blame_unanswered();

  /// The instance that got the call; null if none was chosen here.
  [[nodiscard]] Endpoint* server(std::size_t index) const { return parts_[index].record.to.server; }

 private:
  struct Part final : public JointCall {
    void on_reply(const Reply& answer) override { gather->on_reply(*this, answer); }

    bool note(const Reply& answer, Time when) override { return gather->note(*this, answer, when); }

    [[nodiscard]] Attempt* attempt() override { return &record; }

    Gather* gather = nullptr;
    Attempt record;
    CallId id;
    Reply reply = Reply::failed(Status::kTimeout);
    Time noted_for{kTimeMax};  ///< when `reply` arrives, if that is still to come
    bool ended = false;
  };

  std::size_t send(Packet::Destination to, const Request& request);
  void on_reply(Part& part, const Reply& reply);
  [[nodiscard]] bool note(Part& part, const Reply& reply, Time arrival);
  void use_noted();
  void wait_for_noted();
  void look();
  void finish(Part& part, const Reply& reply, Time when);
  void close(Part& part, const Reply& reply, Time when);
  [[nodiscard]] bool satisfied() const;
  void run() override;
  void resume();
  void drop_deadline();

  Host& caller_;
  Part* parts_;  // in memory of the frame pool
  std::size_t capacity_;
  std::size_t size_ = 0;
  std::size_t successes_ = 0;
  std::size_t under_way_ = 0;
  std::size_t noted_ = 0;  // of them: their reply is known, and arrives later
  std::size_t needed_ = 0;
  bool all_ = false;
  bool may_be_early_ = false;  // the wait ends when all replies are noted
  bool held_ = false;          // its deadline came while the host was paused
  bool has_timed_out_ = false;
  Time leaves_at_{kTimeMax};
  Time deadline_{kTimeMax};
  Time event_at_{kTimeMax};  // of the next event for a reply of this wait, if it is known
  TimerId timer_;
  std::coroutine_handle<> waiting_;
};

class Gather::Waiting {
 public:
  Waiting(Gather& gather, Time deadline) : gather_(gather), deadline_(deadline) {}

  bool await_ready() const noexcept { return false; }

  bool await_suspend(std::coroutine_handle<> waiting);

  void await_resume() const noexcept {}

 private:
  Gather& gather_;
  Time deadline_;
};

}  // namespace napkin
