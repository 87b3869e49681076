#include "sim/net/call.h"

#include <algorithm>
#include <utility>

#include "sim/net/call_observer.h"
#include "sim/net/traffic_book.h"

namespace napkin {

bool Call::await_suspend(std::coroutine_handle<> waiting) {
  waiting_ = waiting;
  Region& region = caller_.region();
  sent_ = region.kernel().now();
  const Time end = std::min(packet_->request().deadline, end_);
  if (end <= sent_) {
    reply_ = Reply::failed(Status::kTimeout);
    return false;
  }
  if (!choose_server()) {
    if (TrafficBook* const book = region.traffic()) {
      TrafficBook::Counts& counts = book->of(caller_.owner(), to_.target);
      ++counts.sent;
      ++counts.failed;
    }
    reply_ = caller_.failure_of(*to_.target, Status::kUnavailable);
    return false;
  }
  parent_span_ = trace_.span;
  trace_ = region.spans().begin(trace_);
  packet_->request().trace = trace_;
  if (trace_.trace != 0) {
    region.spans().end(trace_,
                       {.endpoint = to_.server,
                        .target = to_.target,
                        .operation = operation_,
                        .parent = parent_span_,
                        .sent = sent_,
                        .ended_at = kTimeMax});
  }
  id_ = region.calls().open(*this);
  if (end != kTimeMax) {
    timer_ = region.kernel().arm(end, *this);
  }
  if (CallObserver* const observer = CallObserver::of(region)) [[unlikely]] {
    observer->call_begins(caller_, id_, to_.target, packet_->request());
  }
  std::exchange(packet_, nullptr)
      ->send(to_, id_, {.call = this, .frame = waiting.address(), .until = end});
  return true;
}

/// False if the component has no instance that could serve the request.
bool Call::choose_server() {
  if (to_.server != nullptr || &to_.target->entrance(caller_.region()) != &caller_.region()) {
    return true;
  }
  to_.server = to_.target->route(packet_->request(), caller_, avoid_);
  return to_.server != nullptr;
}

Call::~Call() {
  if (packet_ != nullptr) {
    packet_->drop();
  }
  withdraw(Reply::failed(Status::kRejected));  // given up: no information about the server
}

void Call::run() {
  timer_ = TimerId{};
  if (caller_.paused()) {
    held_ = true;
    caller_.hold(*this);
    return;
  }
  finish(Reply::failed(Status::kTimeout));
}

void Call::finish(const Reply& reply) {
  withdraw(reply);
  reply_ = reply;
  if (!is_answer(reply.status)) [[unlikely]] {
    to_.inherit_failure(caller_, reply_);
  }
  waiting_.resume();
}

/// Ends the wait and reports `reply` to the target.
void Call::withdraw(const Reply& reply) {
  if (!id_.expects_reply()) {
    return;
  }
  Region& region = caller_.region();
  const Time now = region.kernel().now();
  if (CallObserver* const observer = CallObserver::of(region)) [[unlikely]] {
    observer->call_ends(caller_, id_, reply, now);
  }
  region.calls().close(id_);
  region.kernel().disarm_armed(timer_);
  id_ = CallId{};
  if (held_) {
    // The timeout was delayed because the host was paused. The reply has cancelled it.
    held_ = false;
    region.kernel().cancel(*this);
    caller_.forget(*this);
  }
  if (trace_.trace != 0) {
    region.spans().end(trace_,
                       {.endpoint = to_.server,
                        .target = to_.target,
                        .operation = operation_,
                        .status = reply.status,
                        .parent = parent_span_,
                        .sent = sent_,
                        .ended_at = now,
                        .served = reply.served});
  }
  if (to_.target != nullptr && to_.server != nullptr) {
    to_.target->on_outcome(caller_, *to_.server, reply, now - sent_);
  }
}

void post(Host& sender, Endpoint& receiver, const Request& request) {
  Packet::make(sender, request)->send({.server = &receiver}, CallId{}, {});
}

bool post(Host& sender, Target& receiver, const Request& request) {
  Packet::Destination to{.target = &receiver};
  if (&receiver.entrance(sender.region()) == &sender.region()) {
    to.server = receiver.route(request, sender, nullptr);
    if (to.server == nullptr) {
      return false;
    }
  }
  Packet::make(sender, request)->send(to, CallId{}, {});
  if (to.server != nullptr) {
    // A one-way message has no result.
    receiver.on_outcome(sender, *to.server, Reply::failed(Status::kRejected), Duration::zero());
  }
  return true;
}

}  // namespace napkin
