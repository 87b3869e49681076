#include "sim/net/packet.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/net/attempt.h"
#include "sim/net/late_replies.h"
#include "sim/net/model_path.h"
#include "sim/net/traffic_book.h"
#include "sim/net/world.h"
#include "sim/stats/decision_holdups.h"

namespace napkin {

namespace {

constexpr std::int64_t kKeySampling = 31;  // a prime, so that it rarely shares a period with keys

/// Prefetches an object that starts a cache line.
void fetch(const void* object, std::size_t bytes) {
  for (std::size_t offset = 0; offset < bytes; offset += 64) {
    __builtin_prefetch(static_cast<const char*>(object) + offset);
  }
}

Reply with_load(Reply reply, Endpoint& server, Duration served) {
  reply.has_load = true;
  reply.served = served;
  reply.load = server.host().recent_load();
  reply.load.in_progress =
      static_cast<std::uint16_t>(std::min<std::int64_t>(server.in_flight(), UINT16_MAX));
  return reply;
}

}  // namespace

void Packet::Destination::inherit_failure(Host& caller, Reply& reply) const {
  const Target* const called = server == nullptr ? callee() : server->host().owner();
  if (TrafficBook* const book = caller.region().traffic()) {
    ++book->of(caller.owner(), called).failed;
  }
  if (!reply.inherited) {
    reply.inherited = true;
    caller.blame(called, reply.status);
  }
}

void Packet::send(Destination to, CallId call, Waiting waiting) {
  NAPKIN_ASSERT(to.server != nullptr ||
                &to.target->entrance(caller_.region()) != &caller_.region());
  to_ = to;
  call_ = call;
  waiting_ = waiting;
  Host* const host = to.server == nullptr ? nullptr : &to.server->host();
  receiver_ = host;
  Region& region = host == nullptr ? to.target->entrance(caller_.region()) : host->region();
  // A request that goes on after a refusal has one result, so it counts once.
  if (TrafficBook* const book = caller_.region().traffic(); book != nullptr && refusals_ == 0) {
    ++book->of(caller_.owner(), host == nullptr ? to.callee() : host->owner()).sent;
  }
  transmit(caller_, region, host, request_.bytes);
}

void Packet::post(Destination to) {
  counted_for_ = to.target->serial();
  posted_ = caller_.kernel().now();
  needs_receipt_ = to.server != nullptr && to.target->on_posted(caller_, *to.server);
  send(to, CallId{}, {});
}

Packet* Packet::copy() const {
  auto* const other = new Packet(caller_, request_);
  other->to_ = to_;
  other->call_ = call_;
  other->waiting_ = waiting_;
  other->is_joint_ = is_joint_;
  other->is_streamed_ = is_streamed_;
  other->refusals_ = refusals_;
  other->receipt_ = receipt_;
  return other;
}

void Packet::run() {
  if (stage_ == Stage::kReply) {
    arrive_at_caller();
  } else if (to_.server == nullptr) {
    arrive_at_region();
  } else if (stage_ == Stage::kRequest) [[likely]] {
    arrive_at_server();
  } else if (stage_ == Stage::kConnecting) {
    give_up_connecting();
  } else {
    to_.server->on_unheard(receipt_);
    end();
  }
}

void Packet::prefetch() const {
  fetch(reinterpret_cast<const char*>(this) + 128, 128);
  if (stage_ == Stage::kReply) {
    prefetch_caller();
  } else if (receiver_ != nullptr) {  // another region chooses the server on arrival
    fetch(to_.server, 384);
    fetch(receiver_, 192);
  }
}

void Packet::prefetch_caller() const {
  fetch(&caller_, 192);
  caller_.region().calls().prefetch(call_);
  fetch(waiting_.call, 192);
  fetch(waiting_.frame, 256);
}

/// True if `host` is paused. The packet arrives again when the host resumes.
inline bool Packet::wait_out_pause(Host& host) {
  const bool paused = host.paused();
  if (paused) [[unlikely]] {
    host.hold(*this);
  }
  return paused;
}

/// True if a partition separated `host` from a sender in another region when the packet was sent.
inline bool Packet::stopped_at(Host& host) {
  const bool blocked = (blocks_ & host.blocks_to) != 0;
  if (blocked) [[unlikely]] {
    get_blocked(host);
  }
  return blocked;
}

/// True if the network card of `host` does not have all of it yet. The packet then arrives again.
[[gnu::always_inline]] inline bool Packet::waits_for_card(Host& host, std::uint32_t bytes) {
  const Duration flowed = std::exchange(flowed_, Duration::zero());
  if (!needs_card_ || !host.up()) {
    return false;
  }
  needs_card_ = false;
  const Time now = host.kernel().now();
  Time complete = host.receiver().take(now, bytes, flowed);
  if (Machine* const machine = host.machine()) [[unlikely]] {
    complete = std::max(complete, machine->receiver().take(now, bytes, flowed));
  }
  if (complete - now <= Receiver::kShort) [[likely]] {
    return false;
  }
  wait_for_card(
      host, complete, Law::to_duration(8e9 * bytes / std::max(host.card_bps(), 1.0)) - flowed);
  return true;
}

void Packet::get_blocked(Host& host) {
  ++host.region().messages().blocked;
  host.count_missed();
  get_lost(host.region(), true);
}

void Packet::get_lost(Region& here, bool is_blocked) {
  if (stage_ == Stage::kRequest) {
    miss_server(here, !is_blocked);
  } else {
    if (call_.expects_reply() && arrived_ + reply_.served <= waiting_.until) {
      count_lost_answer(here, to_.server, request_.operation, reply_);
    }
    settle(here, static_cast<std::size_t>(reply_.status));
    end_unheard(here);
  }
}

/// Regions share nothing, so the news travels back to a server of another region. It is no message
/// of the simulated network.
void Packet::end_unheard(Region& here) {
  if (receipt_.number == 0) [[likely]] {
    end();
    return;
  }
  Region& there = to_.server->host().region();
  if (&there == &here) {
    to_.server->on_unheard(receipt_);
    end();
    return;
  }
  stage_ = Stage::kUnheard;
  request_.content = Content();
  reply_.content = Content();
  here.pass(*this, there, Duration::zero());
}

bool Packet::is_abandoned() const {
  if (!call_.expects_reply()) {
    return false;
  }
  Region& here = to_.server->host().region();
  return &caller_.region() == &here ? here.calls().find(call_) == nullptr
                                    : here.kernel().now() >= waiting_.until;
}

bool Packet::acknowledges(const Receipt& receipt) {
  if (stage_ != Stage::kServing || !call_.expects_reply()) {
    return true;
  }
  if (is_abandoned()) {
    return false;
  }
  receipt_ = receipt;
  return true;
}

void Packet::note_choice() const {
  if (request_.trace.trace != 0) {
    Region& here = to_.target->entrance(caller_.region());
    here.spans().arrive(request_.trace, *to_.server, here.kernel().now());
  }
}

/// Arrives in the region of the called component, which then chooses the instance.
void Packet::arrive_at_region() {
  to_.server = to_.target->route(request_, caller_, nullptr);
  if (to_.server != nullptr) {
    routed_on_arrival_ = true;
    note_choice();
    arrive_at_server();
    return;
  }
  Region& region = to_.target->entrance(caller_.region());
  ++region.messages().arrived;
  // No instance can answer, so the first host of the region does.
  Host& edge = *region.hosts().front();
  edge.mark(request_.trace, kByEjection);
  arrived_ = region.kernel().now();
  reply_ = Reply::failed(Status::kUnavailable);
  stage_ = Stage::kReply;
  if (!call_.expects_reply()) {
    settle(region, static_cast<std::size_t>(Status::kUnavailable));
    end();
    return;
  }
  transmit(edge, caller_.region(), &caller_, kHeaderBytes);
}

void Packet::arrive_at_server() {
  Host& host = to_.server->host();
  if (stopped_at(host) || waits_for_card(host, request_.bytes)) {
    return;
  }
  if (host.paused() && !to_.server->answers_while_paused()) [[unlikely]] {
    host.hold(*this);
    host.count_missed();
    kHungServer.note(host.region(), caller_, host.owner());
    if (arrived_ == Time{0}) {
      arrived_ = host.kernel().now();
      report_silence(host.region(), true);
    }
    return;
  }
  if (arrived_ > Time{0}) [[unlikely]] {
    host.note(request_.trace, TimeCause::kWaiting, arrived_);
  }
  host.tasks().prefetch_place();
  ++host.region().messages().arrived;
  arrived_ = host.kernel().now();
  // A program that has closed its ports still finishes its own work.
  if (host.serves() || (&caller_ == &host && host.up())) {
    serve();
    return;
  }
  host.count_missed();
  if (!host.up() && host.crash_manner() == CrashManner::kPowerFails) {
    miss_server(host.region(), false);  // no reset is sent, so the caller times out
    return;
  }
  kRefusingServer.note(host.region(), caller_, host.owner());
  host.mark_closure(request_.trace);
  const Reply refusal = Reply::failed(Status::kRefused);
  if (!routed_on_arrival_ || !is_routed_again(refusal)) {
    send_back(refusal);
  }
}

void Packet::serve() {
  Endpoint& server = *to_.server;
  Kernel& kernel = server.host().kernel();
  kernel.mix((static_cast<std::uint64_t>(request_.operation) << 56U) ^ request_.key);
  const bool admitted = server.admits();
  OperationCounts& counts = server.count_arrival(request_.operation);
  counts.bytes_max = std::max(counts.bytes_max, request_.bytes);
  counts.volume.request_bytes += request_.bytes;
  if (const std::uint32_t block = server.host().block_bytes(); request_.bytes > block)
      [[unlikely]] {
    counts.volume.further_blocks += (request_.bytes - 1) / block;
  }
  server.host().count_received(&caller_ == &server.host() ? 0 : request_.bytes);
  if (counts.arrived % kKeySampling == 0) [[unlikely]] {
    counts.keys.add(request_.key);
    server.host()
        .region()
        .senders()[{server.host().owner(), caller_.owner(), request_.operation}]
        .add(kernel.now());
  }
  stage_ = Stage::kServing;
  if (!admitted) {
    ++server.slots_.refused;
    server.host().mark(request_.trace, kByRequests);
    answer(Reply::failed(Status::kOverloaded));
    return;
  }

  if (const std::optional<Reply> reply = server.handle_at_once(request_, *this)) {
    answer(*reply);
    return;
  }
  server.host().tasks().start(server.handle(request_, *this), *this);
}

void Packet::answer(const Reply& reply) {
  Endpoint& server = *to_.server;
  if (is_joint_ && &caller_.region() == &server.host().region()) {
    prefetch_caller();  // it may note the reply
  }
  const Time now = server.host().kernel().now();
  OperationCounts& counts = server.count_reply(request_.operation, reply.status, now - arrived_);
  counts.volume.reply_bytes += call_.expects_reply() ? reply.bytes : 0;
  if (now > waiting_.until) [[unlikely]] {
    counts.late += is_answer(reply.status) && is_abandoned() ? 1 : 0;
  }
  if (to_.target != nullptr && to_.target->asks_for_load()) [[unlikely]] {
    if (const Reply full = with_load(reply, server, now - arrived_);
        !routed_on_arrival_ || !is_routed_again(full)) {
      send_back(full);
    }
  } else if (!routed_on_arrival_ || !is_routed_again(reply)) {
    send_back(reply);
  }
}

void Packet::task_finished(Reply reply) {
  if (stage_ == Stage::kReplied) {
    end();
    return;
  }
  answer(reply);
}

void Packet::task_killed() {
  if (stage_ == Stage::kReplied) {
    end();
    return;
  }
  to_.server->count_kill(request_.operation);
  to_.server->host().mark_closure(request_.trace);
  tell_target(Reply::failed(Status::kReset));
  if (to_.server->host().crash_manner() == CrashManner::kPowerFails) {
    settle(to_.server->host().region(), static_cast<std::size_t>(Status::kReset));
    end();
    return;
  }
  send_back(Reply::failed(Status::kReset));
}

/// The reply travels in a packet of its own; this one stays with the handler until it ends.
void Packet::reply_early(const Reply& reply) {
  if (stage_ == Stage::kReplied || !call_.expects_reply()) {
    return;
  }
  NAPKIN_ASSERT(stage_ == Stage::kServing);
  stage_ = Stage::kReplied;
  Packet* const messenger = copy();
  messenger->arrived_ = arrived_;
  messenger->routed_on_arrival_ = std::exchange(routed_on_arrival_, false);
  messenger->answer(reply);
}

void Packet::tell_target(const Reply& reply) {
  if (std::exchange(routed_on_arrival_, false)) {
    Region& region = to_.server->host().region();
    to_.target->on_outcome(caller_, *to_.server, reply, region.kernel().now() - arrived_);
    if (region.sender_book().is_open() && call_.expects_reply()) [[unlikely]] {
      Reply timed = reply;
      timed.served = region.kernel().now() - arrived_;
      region.sender_book().add_attempt(*to_.server, request_.operation, timed);
    }
  }
}

inline bool Packet::ends_with_news(const Reply& reply) {
  if (counted_for_ == 0) {
    return false;
  }
  Region& here = to_.server->host().region();
  const bool has_news = is_answer(reply.status)
                            ? needs_receipt_
                            : to_.target->patience().receipt != kNever &&
                                  &to_.target->entrance(caller_.region()) == &caller_.region();
  if (!has_news || !reply.is_refusal()) {
    settle(here, static_cast<std::size_t>(reply.status));
  }
  return has_news;
}

void Packet::send_back(const Reply& reply) {
  if (!call_.expects_reply() && !ends_with_news(reply)) {
    end();
    return;
  }
  Host& host = to_.server->host();
  stage_ = Stage::kReply;
  reply_ = reply;
  reply_.served = host.kernel().now() - arrived_;
  transmit(host, caller_.region(), &caller_, kHeaderBytes + reply.bytes);
}

void Packet::arrive_at_caller() {
  if (stopped_at(caller_) || waits_for_card(caller_, kHeaderBytes + reply_.bytes) ||
      wait_out_pause(caller_)) {
    return;
  }
  Region& region = caller_.region();
  ++region.messages().arrived;
  caller_.count_received(reply_.bytes);
  PendingCall* const waiting = region.calls().find(call_);
  if (waiting == nullptr) [[unlikely]] {
    if (call_.expects_reply()) {
      count_late_reply(caller_, to_.server, reply_);
      if (arrived_ + reply_.served <= waiting_.until && waiting_.until <= region.kernel().now()) {
        count_lost_answer(region, to_.server, request_.operation, reply_);
      }
      end_unheard(region);
    } else {
      bring_news();
    }
    return;
  }
  if (reply_.is_refusal()) [[unlikely]] {
    Attempt* const attempt = waiting->attempt();
    if (attempt != nullptr && attempt->passes_on(caller_, call_, *this)) {
      return;
    }
  }
  const Reply reply = std::move(reply_);
  end();
  waiting->on_reply(reply);
}

void Packet::discard() {
  const bool is_message = stage_ != Stage::kUnheard && stage_ != Stage::kConnecting;
  caller_.region().messages().under_way += is_message ? 1 : 0;
  drop();
}

std::string Packet::describe() const {
  const std::string where =
      to_.server == nullptr ? "a component of another region" : to_.server->address();
  return (stage_ == Stage::kReply ? "reply from " : "request at ") + where;
}

}  // namespace napkin
