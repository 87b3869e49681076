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

/// A request of one process, which needs no answer by message.
class OwnPacket {
 public:
  OwnPacket(Host& host, const Request& request) : packet_(*Packet::make(host, request)) {}

  ~OwnPacket() { packet_.drop(); }

  OwnPacket(const OwnPacket&) = delete;
  OwnPacket& operator=(const OwnPacket&) = delete;

  [[nodiscard]] Packet& packet() { return packet_; }

 private:
  Packet& packet_;
};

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

Task<Reply> KeyedServer::handle_each(const Request& request, std::uint64_t Request::* place) {
  const Content content = request.content;
  const structures::List& keys = *content.as<structures::Arguments>().keys;
  const Time since = host().kernel().now();
  if (history() != nullptr) [[unlikely]] {
    history()->divide(request);
  }
  std::vector<Reply> replies(keys.size());
  Parts parts(host().kernel(), keys.size());
  for (std::size_t number = 0; number < keys.size(); ++number) {
    Request one = request;
    one.content = Content();
    one.*place = keys[number];
    parts.start(handle_one(std::move(one), number, replies[number], parts));
  }
  co_await parts;
  for (std::size_t further = 1; further < keys.size(); ++further) {  // results count keys
    count_background(request.operation, replies[further].status, host().kernel().now() - since);
  }
  co_return reply_for(host(), keys, replies, returns_lists());
}

Task<void> KeyedServer::handle_one(Request request,
                                   std::size_t number,
                                   Reply& reply,
                                   Parts& parts) {
  try {
    co_await host().sleep(Duration::zero());
    OwnPacket own(host(), request);
    StoreHistory* const history = this->history();
    const std::size_t call =
        history == nullptr ? 0 : history->begin(host(), own.packet().request());
    reply = co_await handle(own.packet().request(), own.packet());
    if (history != nullptr) [[unlikely]] {
      history->end(call, reply, host().kernel().now());
    }
    parts.finish(number, Status::kOk);
  } catch (...) {
    host().kernel().fail(std::current_exception());
  }
}

}  // namespace napkin::components
