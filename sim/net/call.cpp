#include "sim/net/call.h"

#include <algorithm>
#include <utility>

#include "sim/net/traffic_book.h"
#include "sim/stats/decision_holdups.h"

namespace napkin {

bool Call::await_suspend(std::coroutine_handle<> waiting) {
  waiting_ = waiting;
  Region& region = caller_.region();
  const Time end = std::min(packet_->request().deadline, end_);
  if (end <= region.kernel().now()) {
    reply_ = Reply::failed(Status::kTimeout);
    if (const Packet::Destination& to = attempt_.to; to.target != nullptr && to.server != nullptr) {
      to.target->on_outcome(caller_, *to.server, Reply::failed(Status::kRejected), Duration{0});
    }
    return false;
  }
  if (!choose_server()) {
    const Target& callee = attempt_.to.target->callee();
    if (TrafficBook* const book = region.traffic()) {
      TrafficBook::Counts& counts = book->of(caller_.owner(), &callee);
      ++counts.sent;
      ++counts.failed;
    }
    caller_.mark(packet_->request().trace, kByEjection);
    reply_ = caller_.failure_of(callee, Status::kUnavailable, packet_->request().trace);
    return false;
  }
  id_ = region.calls().open(*this);
  if (end != kTimeMax) {
    timer_ = region.kernel().arm(end, *this);
  }
  attempt_.begin(caller_, id_, *packet_);
  std::exchange(packet_, nullptr)
      ->send(attempt_.to, id_, {.call = this, .frame = waiting.address(), .until = end});
  return true;
}

/// False if the component has no instance that could serve the request.
bool Call::choose_server() {
  Packet::Destination& to = attempt_.to;
  if (to.server != nullptr || &to.target->entrance(caller_.region()) != &caller_.region()) {
    return true;
  }
  to.server = to.target->route(packet_->request(), caller_, avoid_);
  return to.server != nullptr;
}

Call::~Call() {
  if (packet_ != nullptr) {
    packet_->drop();
  }
  withdraw(Reply::failed(Status::kRejected));  // given up: no information about the server
}

void Call::stream() {
  packet_->make_streamed();
  deadline_ = packet_->request().deadline;
}

void Call::on_transfer(Duration time) {
  if (end_ < deadline_ && !held_) {
    end_ = std::min(add_saturating(end_, time), deadline_);
    caller_.kernel().disarm_armed(timer_);
    timer_ = caller_.kernel().arm(end_, *this);
  }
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
  if (!is_answer(reply.status) && blames_) [[unlikely]] {
    attempt_.to.inherit_failure(caller_, reply_);
  }
  waiting_.resume();
}

/// Ends the wait and reports `reply` to the target.
void Call::withdraw(const Reply& reply) {
  if (!id_.expects_reply()) {
    return;
  }
  Region& region = caller_.region();
  const CallId id = std::exchange(id_, CallId{});
  region.calls().close(id);
  region.kernel().disarm_armed(timer_);
  if (held_) {
    // The timeout was delayed because the host was paused. The reply has cancelled it.
    held_ = false;
    region.kernel().cancel(*this);
    caller_.forget(*this);
  }
  attempt_.end(caller_, id, reply, region.kernel().now());
}

void post(Host& sender, Endpoint& receiver, const Request& request) {
  Packet::make(sender, request)->send({.server = &receiver}, CallId{}, {});
}

bool post(Host& sender, Target& receiver, const Request& request) {
  Region& region = sender.region();
  Packet::Destination to{.target = &receiver.client_for(sender, request)};
  ++region.one_way().of(to.target->serial()).sent;
  if (&to.target->entrance(region) == &region) {
    to.server = to.target->route(request, sender, nullptr);
    if (to.server == nullptr) {
      region.one_way().end(to.target->serial(), Status::kUnavailable);
      CountedCall(sender, *to.callee(), request.operation, request)
          .end(Reply::failed(Status::kUnavailable));
      return false;
    }
  }
  if (region.sender_book().is_open() && to.callee()->is_judged()) [[unlikely]] {
    ++region.sender_book().of({to.callee()->serial(), nullptr, request.operation}).sent;
  }
  Packet::make(sender, request)->post(to);
  return true;
}

}  // namespace napkin
