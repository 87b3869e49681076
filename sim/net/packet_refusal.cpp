// Requests that no server takes: they go on to the next server, or their client learns of silence.
//
// A one-way message has no reply. A real receiver still acknowledges it, and the sender acts on a
// negative or a missing acknowledgement. Only those take events here.
#include <algorithm>
#include <cstdint>
#include <limits>
#include <utility>

#include "sim/net/model_path.h"
#include "sim/net/packet.h"
#include "sim/stats/decision_holdups.h"

namespace napkin {

Endpoint* Packet::choose_again() {
  if (refusals_ == std::numeric_limits<std::uint8_t>::max()) {
    return nullptr;
  }
  return to_.target->route_again(request_, caller_, *to_.server, ++refusals_);
}

void Packet::send_again(Endpoint& server) {
  stage_ = Stage::kRequest;
  arrived_ = Time{0};
  reply_ = Reply{};
  posted_ = caller_.kernel().now();
  was_silent_ = false;
  send({.server = &server, .target = to_.target}, call_, waiting_);
}

/// The refusal would travel to the caller and the request back, so the next server gets it after a
/// round trip.
bool Packet::is_routed_again(const Reply& reply) {
  Region& here = to_.server->host().region();
  const Time now = here.kernel().now();
  const bool is_late = now >= waiting_.until;
  const bool has_timed_out = is_late && is_answer(reply.status) && !was_silent_;
  tell_target(has_timed_out ? Reply::failed(Status::kTimeout) : reply);
  Endpoint* const next = reply.is_refusal() && !is_late ? choose_again() : nullptr;
  if (next == nullptr) {
    return false;
  }
  to_.server = next;
  note_choice();
  routed_on_arrival_ = true;
  was_silent_ = false;
  stage_ = Stage::kRequest;
  arrived_ = Time{0};
  ++here.messages().sent;
  const double one_way = here.line_to(caller_.region().id()).options.latency.mean();
  here.pass(*this, here, Law::to_duration(2 * one_way));
  return true;
}

void Packet::miss_server(Region& here, bool was_lost) {
  if (!was_lost) {
    kUnreachableServer.note(
        here, caller_, to_.server == nullptr ? to_.callee() : to_.server->host().owner());
  }
  Duration connects_for =
      to_.target == nullptr || was_lost ? kNever : to_.target->patience().connect;
  if (connects_for != kNever && connects_first() && posted_ > Time{0} &&
      (refusals_ == 0 || !routed_on_arrival_)) {
    // The timeout has run since the request left.
    connects_for = std::max(connects_for - (here.kernel().now() - posted_), Duration::zero());
  }
  if (connects_for == kNever) {
    arrived_ = here.kernel().now();
    report_silence(here, false);
    if (routed_on_arrival_ && call_.expects_reply()) {
      here.sender_book().add_attempt(
          *to_.server, request_.operation, Reply::failed(Status::kTimeout));
    }
    tell_target(Reply::failed(Status::kRejected));
    settle(here, OneWayBook::kUnreachable);
    end();
  } else if (routed_on_arrival_) {
    arrived_ = here.kernel().now();
    stage_ = Stage::kConnecting;
    here.pass(*this, here, connects_for);
  } else {
    if (to_.server != nullptr && call_.expects_reply() && to_.target->patience().needs_connecting) {
      here.notify(caller_.region(), Duration::zero(), [client = to_.target, server = to_.server] {
        client->on_connecting(*server);
      });
    }
    return_refused(here, connects_for);
  }
}

bool Packet::connect(Region& here, Duration& latency, Duration stall) {
  const Duration round_trip = add_saturating(add_saturating(latency, latency), stall);
  const Duration limit = to_.target->patience().connect;
  if (round_trip > limit) {
    --here.messages().sent;  // the request never leaves
    caller_.mark(request_.trace, kByConnectTimeout);
    return_refused(here, limit);
    return false;
  }
  latency = add_saturating(latency, round_trip);
  posted_ = here.kernel().now();
  return true;
}

void Packet::give_up_connecting() {
  if (!is_routed_again(Reply::failed(Status::kRefused))) {
    return_refused(to_.server->host().region(), Duration::zero());
  }
}

/// The timer of the caller ends the attempt, so no fault of the network stops this reply.
void Packet::return_refused(Region& here, Duration delay) {
  const bool has_news = counted_for_ != 0 && to_.server != nullptr &&
                        &to_.target->entrance(caller_.region()) == &caller_.region();
  if (!call_.expects_reply() && !has_news) {
    settle(here, OneWayBook::kUnreachable);
    end();
    return;
  }
  stage_ = Stage::kReply;
  reply_ = Reply::failed(Status::kRefused);
  blocks_ = 0;

  ++here.messages().sent;
  here.pass(*this, caller_.region(), delay);
}

/// A caller that has chosen the server reports its own timeout.
void Packet::report_silence(Region& here, bool is_held) {
  if (to_.target == nullptr || to_.server == nullptr ||
      (call_.expects_reply() ? !routed_on_arrival_ : counted_for_ == 0)) {
    return;
  }
  const Duration receipt = to_.target->patience().receipt;
  if (receipt == kNever || (call_.expects_reply() && waiting_.until == kTimeMax)) {
    return;
  }
  was_silent_ = true;
  const Duration wait = call_.expects_reply()
                            ? std::max(waiting_.until - here.kernel().now(), Duration::zero())
                            : receipt;
  const auto tell = [client = to_.target, server = to_.server, wait] {
    client->on_news(*server, Reply::failed(Status::kTimeout), wait);
  };
  Region& chooser = to_.target->entrance(caller_.region());
  if (!is_held) {
    here.notify(chooser, wait, tell);
    return;
  }
  here.notify(here, wait, [&here, &chooser, &host = to_.server->host(), tell] {
    if (host.paused()) {
      here.notify(chooser, Duration::zero(), tell);
    }
  });
}

/// The end of a one-way message has reached its sender.
void Packet::bring_news() {
  const Time now = caller_.kernel().now();
  if (caller_.up()) {
    to_.target->on_news(*to_.server, reply_, now - posted_);
  }
  Endpoint* const next = counted_for_ != 0 && caller_.up() ? choose_again() : nullptr;
  if (next == nullptr) {
    settle(caller_.region(), static_cast<std::size_t>(reply_.status));
    end();
    return;
  }

  needs_receipt_ = to_.target->on_posted(caller_, *next);
  send_again(*next);
}

void Packet::report_end(Region& here, std::size_t how) const {
  const bool is_unreachable = how == OneWayBook::kUnreachable;
  const Reply reply{
      .status = is_unreachable ? Status::kUnavailable : static_cast<Status>(how),
      .served = stage_ == Stage::kServing ? here.kernel().now() - arrived_ : Duration{0}};
  const Target& callee = *to_.callee();
  if (callee.is_judged()) {
    here.sender_book().of({callee.serial(), nullptr, request_.operation}).end(reply);
  }
  if (to_.server != nullptr && here.sender_book().is_open()) {
    here.sender_book().add_attempt(*to_.server, request_.operation, reply);
  }
  if (!reply.ok()) {
    callee.on_failed(here,
                     {request_.operation,
                      request_.user,
                      request_.intended,
                      reply.status,
                      is_unreachable || stage_ != Stage::kServing,
                      is_unreachable});
  }
}

}  // namespace napkin
