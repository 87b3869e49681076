// The copies of an object on several servers. See server.h.
#include "models/components/cache/server.h"
#include "sim/net/call.h"

namespace napkin::components {

/// An object on its way to another server.
struct CacheServer::Copy {
  std::optional<CachedObject> object;  ///< nothing: it was deleted
  Time expires_at{0};                  ///< in the past: it is an answer that must not be kept
};

/// Sends the present state of an object to the other servers that keep it.
void CacheServer::send_copies(std::uint64_t key) {
  if (map_.copies == 1) [[likely]] {
    return;
  }
  Request message{.operation = copy_, .bytes = kMessageBytes, .key = key};
  Copy copy;
  if (const CachedObject* const object = memory_.get(key, now())) {
    copy = {.object = *object, .expires_at = memory_.expires_at(key)};
    message.bytes += object->reply.bytes;
  }
  message.content = Content::of(copy);
  const CacheMap::Keepers keepers(map_, key);
  for (std::size_t place = 0; place < keepers.size(); ++place) {
    if (&keepers[place] != this) {
      post(host(), keepers[place], message);
    }
  }
}

Task<Reply> CacheServer::take_copy(const Request& request) {
  const Duration cost = options_.put.sample_duration(costs_);
  if (co_await host().work(cost, request.trace) != ServiceOutcome::kServed) {
    co_return Reply::failed(Status::kOverloaded);
  }
  const Copy& copy = request.content.as<Copy>();
  if (copy.object) {
    memory_.put(request.key, *copy.object, copy.expires_at);
  } else {
    memory_.erase(request.key);
  }
  waiting_.notify(request.key);
  co_return Reply{};
}

/// The server to ask after a miss, before the store: the first of those that keep the object. After
/// a restart, the first one itself asks the second. Null if there is no server to ask.
Endpoint* CacheServer::other_keeper(std::uint64_t key) const {
  if (map_.copies == 1) [[likely]] {
    return nullptr;
  }
  const CacheMap::Keepers keepers(map_, key);
  if (&keepers[0] != this) {
    return &keepers[0];
  }
  return has_restarted_ && keepers.size() > 1 ? &keepers[1] : nullptr;
}

/// Asks another server that keeps the object. Returns nothing if this server, or its caller, must
/// read the store.
Task<std::optional<Reply>> CacheServer::ask(Endpoint& keeper, Request request) {
  const bool is_first = &CacheMap::Keepers(map_, request.key)[0] == &keeper;
  Client& client = cache_.client_of(host());
  if (client.avoids(keeper)) {
    co_return std::nullopt;
  }
  const Time since = now();
  request.operation = ask_;
  request.bytes = kMessageBytes;

  Call call(host(), keeper, request, add_checked(now(), kAskTimeout));
  call.blame_no_one();
  const Reply reply = co_await call;
  client.report(keeper, reply, now() - since);
  counts_.unanswered += now() - since >= kAskTimeout ? 1 : 0;
  if (reply.content.empty()) {
    co_return is_first&& is_answer(reply.status) ? std::optional(reply) : std::nullopt;
  }
  const Copy copy = reply.content.as<Copy>();
  if (now() < copy.expires_at) {
    memory_.put(request.key, *copy.object, copy.expires_at);
  }
  co_return copy.object->reply;
}

/// Answers another server. Only the first of those that keep the object reads the store for it.
Task<Reply> CacheServer::answer(const Request& request) {
  const CacheMap::Keepers keepers(map_, request.key);
  const bool is_first = &keepers[0] == this;
  Reply reply = Reply::failed(Status::kNotFound);
  if (is_first) {
    reply = co_await get(request);
    counts_.sent -= reply.bytes;  // it does not go to a caller
  } else {
    const Duration cost = options_.get.sample_duration(costs_);
    static_cast<void>(co_await host().work(cost, request.trace));
  }
  Copy copy;
  if (const CachedObject* const object =
          stated_ && !is_first ? find_stated(request.key) : find_in_memory(request.key)) {
    counts_.hits += is_first ? 0 : 1;
    reply = object->reply;
    copy = {.object = *object, .expires_at = memory_.expires_at(request.key)};
  } else if (!reply.content.empty()) {
    copy.object = CachedObject{.reply = reply};
  }
  reply.content = copy.object ? Content::of(copy) : Content();
  co_return reply;
}

}  // namespace napkin::components
