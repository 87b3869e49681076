#include "models/common/servers/keyed_server.h"

#include <algorithm>
#include <exception>
#include <span>
#include <utility>
#include <vector>

#include "models/structures/arguments.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/packet.h"

namespace napkin::components {

namespace {

/// A rejection carries the version of the shard map to the caller.
Reply reply_for(Host& host,
                std::span<const std::uint64_t> keys,
                std::span<const Reply> replies,
                bool returns_lists) {
  std::vector<Reply> found;
  std::uint64_t bytes = 0;
  std::uint64_t version = 0;
  for (std::size_t index = 0; index < keys.size(); ++index) {
    const bool is_list = returns_lists && replies[index].ok() && !replies[index].content.empty();
    found.push_back(is_list ? replies[index]
                            : structures::found_reply(replies[index].status, keys[index]));
    bytes += replies[index].bytes;
    version = replies[index].status == Status::kUnavailable
                  ? std::max(version, replies[index].version)
                  : version;
  }
  Reply reply = structures::merged(found, structures::Arguments::kAll);
  reply.version = version;
  reply.bytes = message_bytes(host, reply.bytes + bytes);
  return reply;
}

}  // namespace

bool KeyedServer::names_keys(const Request& request) {
  return request.content.as<structures::Arguments>().keys.has_value();
}

/// A request for several keys in progress.
struct KeyedServer::Round {
  KeyedServer& server;
  Packet& packet;
  const structures::List& keys;
  std::vector<Reply> replies;
  Parts parts;
  std::size_t unanswered = keys.size();
  bool has_early_reply = false;

  [[nodiscard]] Reply reply() const {
    return reply_for(server.host(), keys, replies, server.returns_lists());
  }
};

/// The request for one key, which needs no answer by message.
class KeyedServer::OwnPacket {
 public:
  OwnPacket(Round& round, std::size_t number, const Request& request)
      : round_(round), number_(number), packet_(*Packet::make(round.server.host(), request)) {
    round_.server.own_packets_.emplace(&packet_, this);
  }

  ~OwnPacket() {
    round_.server.own_packets_.erase(&packet_);
    packet_.drop();
  }

  OwnPacket(const OwnPacket&) = delete;
  OwnPacket& operator=(const OwnPacket&) = delete;

  [[nodiscard]] Packet& packet() { return packet_; }

  [[nodiscard]] const Packet& whole() const { return round_.packet; }

  /// Only the first answer counts. The caller need not wait for work that follows an early one.
  void answer(const Reply& reply, bool is_early) {
    if (std::exchange(is_answered_, true)) {
      return;
    }
    round_.replies[number_] = reply;
    round_.has_early_reply = round_.has_early_reply || is_early;
    if (--round_.unanswered == 0 && round_.has_early_reply) {
      round_.packet.reply_early(round_.reply());
    }
  }

 private:
  Round& round_;
  std::size_t number_;
  Packet& packet_;
  bool is_answered_ = false;
};

bool KeyedServer::is_abandoned(const Packet& packet) const {
  const auto own = own_packets_.empty() ? own_packets_.end() : own_packets_.find(&packet);
  return (own == own_packets_.end() ? packet : own->second->whole()).is_abandoned();
}

void KeyedServer::reply_early(Packet& packet, const Reply& reply) {
  const auto own = own_packets_.empty() ? own_packets_.end() : own_packets_.find(&packet);
  if (own == own_packets_.end()) [[likely]] {
    packet.reply_early(reply);
  } else {
    own->second->answer(reply, true);
  }
}

Task<Reply> KeyedServer::handle_each(const Request& request,
                                     Packet& packet,
                                     std::uint64_t Request::* place) {
  const Content content = request.content;
  const structures::List& keys = *content.as<structures::Arguments>().keys;
  const Time since = host().kernel().now();
  if (history() != nullptr) [[unlikely]] {
    history()->divide(request);
  }
  Round round{.server = *this,
              .packet = packet,
              .keys = keys,
              .replies = std::vector<Reply>(keys.size()),
              .parts = Parts(host().kernel(), keys.size())};
  for (std::size_t number = 0; number < keys.size(); ++number) {
    Request one = request;
    one.content = Content();
    one.bytes -= std::min(one.bytes, static_cast<std::uint32_t>(keys.size() * sizeof(keys[0])));
    one.*place = keys[number];
    round.parts.start(handle_one(std::move(one), number, round));
  }
  co_await round.parts;
  for (std::size_t further = 1; further < keys.size(); ++further) {  // results count keys
    count_background(
        request.operation, round.replies[further].status, host().kernel().now() - since);
  }
  co_return round.reply();
}

Task<void> KeyedServer::handle_one(Request request, std::size_t number, Round& round) {
  try {
    co_await host().sleep(Duration::zero());
    OwnPacket own(round, number, request);
    StoreHistory* const history = this->history();
    const std::size_t call =
        history == nullptr ? 0 : history->begin(host(), own.packet().request());
    const Reply reply = co_await handle(own.packet().request(), own.packet());
    own.answer(reply, false);
    if (history != nullptr) [[unlikely]] {
      history->end(call, reply, host().kernel().now());
    }
    round.parts.finish(number, Status::kOk);
  } catch (...) {
    host().kernel().fail(std::current_exception());
  }
}

}  // namespace napkin::components
