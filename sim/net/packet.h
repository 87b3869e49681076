#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint8_t, uint32_t
#include <string>   // string

#include "sim/kernel/event.h"
#include "sim/kernel/task.h"
#include "sim/net/call_table.h"
#include "sim/net/endpoint.h"
#include "sim/net/region.h"
#include "sim/net/request.h"

namespace napkin {

/// A call whose caller waits for others, too. It can note a reply that is still on its way.
class JointCall : public PendingCall {
 public:
  /// `reply` will arrive at `arrival`; no fault can come before that. True if the arrival needs no
  /// event.
  virtual bool note(const Reply& reply, Time arrival) = 0;

 protected:
  ~JointCall() = default;
};

/// A message with its request.
///
/// One packet goes to the server, holds the request while it is served, and carries the reply back.
/// So a call needs one packet and one coroutine frame, and both are recycled. The packet owns
/// itself and destroys itself when the reply is delivered or lost.
class Packet final : public Event, public TaskObserver<Reply> {
 public:
  static void* operator new(std::size_t bytes) { return FramePool::allocate(bytes); }

  static void operator delete(void* packet, std::size_t bytes) {
    FramePool::release(packet, bytes);
  }

  /// Destination of a request: an instance, or a component of another region, which chooses the
  /// instance on arrival.
  struct Destination {
    Endpoint* server = nullptr;
    Target* target = nullptr;

    /// Null for a call to an instance.
    [[nodiscard]] const Target* callee() const {
      return target == nullptr ? nullptr : &target->callee();
    }

    /// A call to this destination has failed. Counts the failure against it, unless it inherited
    /// the failure from another component. If the caller passes `reply` on, that is an inherited
    /// failure, too.
    void inherit_failure(Host& caller, Reply& reply) const;
  };

  /// A packet for a request of `caller`. It owns itself once it is sent or dropped.
  [[nodiscard]] static Packet* make(Host& caller, const Request& request) {
    return new Packet(caller, request);
  }

  /// Requires: it has not been sent.
  [[nodiscard]] Request& request() { return request_; }

  /// The end of the call at the caller. Its addresses are only prefetched, because the caller may
  /// no longer exist when the reply arrives.
  struct Waiting {
    const void* call = nullptr;
    const void* frame = nullptr;
    Time until = kTimeMax;  ///< the caller leaves at this time, or earlier
  };

  /// The caller waits in a JointCall. Call it before `send`.
  void make_joint() { is_joint_ = true; }

  /// The timeout of the caller limits only the silence. Call it before `send`.
  void make_streamed() { is_streamed_ = true; }

  /// Bytes of the request or the reply flow for `time` from now on, which is no silence. `here` is
  /// the region that the packet is in.
  void note_transfer(Region& here, Duration time);

  /// Sends the request; the reply goes to the caller that waits under `call`.
  void send(Destination to, CallId call, Waiting waiting);

  /// Sends a one-way message to a target. Requires: the OneWayBook has counted it as sent.
  void post(Destination to);

  /// The servers that have not taken the request so far.
  [[nodiscard]] std::uint8_t refusals() const { return refusals_; }

  /// Requires: it has returned to the caller.
  [[nodiscard]] const Reply& reply() const { return reply_; }

  /// Counts a refusal, and asks the target for a further server. Null if there is none.
  [[nodiscard]] Endpoint* choose_again();

  /// Requires: it has returned to the caller.
  void send_again(Endpoint& server);

  /// Destroys a packet that will not be sent.
  void drop() {
    count_end(caller_.region(), OneWayBook::kUnreachable);
    end();
  }

  /// The packet has arrived at the server, or back at the caller.
  void run() override;
  void prefetch() const override;

  /// The run has ended before the packet arrived.
  void discard() override;

  [[nodiscard]] std::string describe() const override;

  /// The host that sent the request.
  [[nodiscard]] const Host& caller() const { return caller_; }

  /// The instance that serves it; null until it is chosen.
  [[nodiscard]] const Endpoint* server() const { return to_.server; }

  [[nodiscard]] OperationId operation() const { return request_.operation; }

  /// False for a one-way message.
  [[nodiscard]] bool expects_reply() const { return call_.expects_reply(); }

  /// True if the caller no longer waits for the reply, as a closed connection would tell the
  /// server. Of a caller in another region, only the timeout is known. Requires: the request is
  /// being served.
  [[nodiscard]] bool is_abandoned() const;

  /// When the caller leaves unless it has the reply; kTimeMax if that is not known.
  [[nodiscard]] Time awaited_until() const { return waiting_.until; }

  /// Called by the handler: its reply acknowledges a change. False if the caller has left already.
  /// Otherwise the server gets `on_unheard` if the reply is lost, or arrives too late. True for a
  /// sender that needs no reply or has one, because it takes the change for done.
  [[nodiscard]] bool acknowledges(const Receipt& receipt);

  [[nodiscard]] bool is_request() const { return stage_ == Stage::kRequest; }

  /// False if it was sent to one certain server.
  [[nodiscard]] bool has_target() const { return to_.target != nullptr; }

  void task_finished(Reply reply) override;
  void task_killed() override;

  /// Called by the handler: sends the reply now, and ignores later ones of this handler. Without
  /// effect on a one-way message.
  void reply_early(const Reply& reply);

 private:
  friend class PacketReplay;  // of the tests

  static constexpr std::uint32_t kHeaderBytes = 64;  // of a reply that carries nothing else

  enum class Stage : std::uint8_t { kRequest, kServing, kReplied, kReply, kUnheard, kConnecting };

  Packet(Host& caller, const Request& request) : caller_(caller), request_(request) {}

  /// Another packet of the same call.
  [[nodiscard]] Packet* copy() const;

  ~Packet() = default;

  [[nodiscard]] bool wait_out_pause(Host& host);
  [[nodiscard]] bool stopped_at(Host& host);
  [[nodiscard]] bool waits_for_card(Host& host, std::uint32_t bytes);
  void wait_for_card(Host& host, Time until, Duration own);
  void get_blocked(Host& host);
  void arrive_at_region();
  /// Adds the instance that was chosen on arrival to the trace.
  void note_choice() const;
  void arrive_at_server();
  void serve();
  void prefetch_caller() const;
  void arrive_at_caller();
  void answer(const Reply& reply);
  void send_back(const Reply& reply);
  /// Reports the outcome to the target if that chose the server on arrival. Otherwise the caller
  /// reports it.
  void tell_target(const Reply& reply);
  /// Sends it to `to`, or to `region` if the host is not known yet.
  void transmit(Host& from, Region& region, Host* to, std::uint32_t bytes);

  [[nodiscard]] bool connects_first() const {
    return stage_ == Stage::kRequest && to_.target != nullptr && to_.target->connects_first();
  }

  /// Adds the round trip of a new connection, and its `stall`, to the `latency` of the request.
  /// False if the client gives up before; the packet then returns as refused.
  [[nodiscard]] bool connect(Region& here, Duration& latency, Duration stall = {});

  /// Connects if it must, and adds the time that lost packets cost. False if the sender gives up;
  /// the packet has then ended, or returns as refused.
  [[nodiscard]] bool retransmit(
      Host& from, Host* to, double packet_loss, Time& departure, Duration& latency);
  void get_lost_between(Host& from, Host* to, bool is_blocked);

  /// The same within a region, on a link without faults.
  void transmit_plainly(Host& from, const LinkOptions& line, std::uint32_t bytes);
  /// Sends the request once more. It is served again; the caller gets only the first reply.
  void duplicate(Region& from, Region& to, Time arrival);
  void launch(Region& from, Region& to, Time arrival);
  /// Delivers the packet in the region of its sender.
  void deliver(Region& region, Time arrival);
  [[nodiscard]] bool needs_no_event(Region& region, Time arrival);

  // Requests that no server takes, see packet_refusal.cpp.
  /// The request has met no running host. `here` is the region that it is in. A request that
  /// `was_lost` on a line has had its connection.
  void miss_server(Region& here, bool was_lost);
  void give_up_connecting();
  void return_refused(Region& here, Duration delay);
  /// Reports the outcome of a request that was routed on arrival. True if it goes on to another
  /// server.
  [[nodiscard]] bool is_routed_again(const Reply& reply);
  /// Reports a silence to the client, if no waiting call does.
  void report_silence(Region& here, bool is_held);
  void bring_news();

  /// A one-way message has been served or refused. False if its sender gets no news of this.
  [[nodiscard]] bool ends_with_news(const Reply& reply);

  /// Counts and reports the end of a one-way message, unless it is counted.
  void settle(Region& here, std::size_t how) {
    if (counted_for_ != 0 && (how != static_cast<std::size_t>(Status::kOk) ||
                              here.sender_book().is_open())) [[unlikely]] {
      report_end(here, how);
    }
    count_end(here, how);
  }

  void report_end(Region& here, std::size_t how) const;

  void count_end(Region& here, std::size_t how) {
    if (counted_for_ != 0) {
      ++here.one_way().of(counted_for_).ended[how];
      if (how == OneWayBook::kUnreachable) [[unlikely]] {
        here.one_way().undelivered(counted_for_, request_.operation).add(here.kernel().now());
      }
      counted_for_ = 0;
    }
  }

  /// The network has stopped the packet in the region `here`.
  void get_lost(Region& here, bool is_blocked);

  /// Ends a packet that reaches no one. `here` is the region that it is in.
  void end_unheard(Region& here);

  void end() { delete this; }

  // `prefetch` reads only members in the first two cache lines, which are prefetched first.
  Stage stage_ = Stage::kRequest;
  bool routed_on_arrival_ = false;
  bool is_joint_ : 1 = false;
  bool is_streamed_ : 1 = false;
  bool needs_receipt_ : 1 = false;  // of a one-way message that succeeds
  bool was_silent_ : 1 = false;     // its client gets news of that
  bool needs_card_ : 1 = false;     // that of its receiver
  std::uint8_t refusals_ = 0;
  std::uint32_t counted_for_ = 0;  // the receiver of a one-way message that has not ended
  Host& caller_;
  CallId call_;
  Destination to_;
  Waiting waiting_;
  const Host* receiver_ = nullptr;  // of the request; only prefetched
  std::uint64_t blocks_ = 0;        // those of its sender, on the way to another region
  Time arrived_{0};
  Request request_;
  Reply reply_;
  Receipt receipt_;
  Time posted_{0};      // of a one-way message
  Duration flowed_{0};  // on the slowest part of its way so far
};

}  // namespace napkin
