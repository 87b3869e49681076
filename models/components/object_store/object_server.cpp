#include "models/components/object_store/object_server.h"

#include <algorithm>
#include <utility>

#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"
#include "sim/net/model_path.h"
#include "sim/net/world.h"

namespace napkin::components {

namespace {

constexpr Duration kPeerTimeout = 5s;  // besides the time for the object

}  // namespace

ObjectServer::ObjectServer(Host& host, Bucket& bucket, const ObjectStore::Options& options)
    : Endpoint(host, host.name()),
      bucket_(bucket),
      options_(options),
      random_(host.region().seed(), host.name(), "latency"),
      get_(host.region().world().operations().id("get")),
      delete_(host.region().world().operations().id("delete")),
      copy_(host.region().world().operations().id("copy")),
      ask_(host.region().world().operations().id("ask")) {
  for (Bucket::Peer& peer : bucket.peers) {
    host.run_in_background([this, &peer] { return repeat_copies(peer); });
  }
}

Task<Reply> ObjectServer::handle(const Request& request, Packet& packet) {
  return request.operation == get_ || request.operation == ask_ ? get(request, packet)
                                                                : write(request, packet);
}

Duration ObjectServer::time_for(std::uint32_t bytes, Packet& packet) {
  const Duration transfer = Law::to_duration(8e9 * bytes / options_.bandwidth);
  packet.note_transfer(host().region(), transfer);
  return add_saturating(options_.latency.sample_duration(random_), transfer);
}

/// A key that is unknown here may be on its way from another region. If that one does not answer,
/// the object may still exist, so the read fails.
Task<Reply> ObjectServer::get(const Request& request, Packet& packet) {
  const std::optional<StoredObject> object = bucket_.find(request.key);
  const bool exists = object && !object->is_deleted;
  if (exists && object->is_cut) {
    report_limit(host(), kMessageBytesLimit);
  }
  const Time since = now();
  co_await host().sleep(time_for(exists ? object->bytes : 0, packet));
  host().note(request.trace, TimeCause::kWork, since);
  if (exists) {
    co_return Reply{.bytes = object->bytes, .value = object->value};
  }
  Status status = Status::kNotFound;
  for (Bucket::Peer& peer : bucket_.peers) {
    if (object || options_.copy_takes || request.operation == ask_) {
      break;
    }
    Request question{.operation = ask_,
                     .key = request.key,
                     .deadline = request.deadline,
                     .trace = request.trace};
    const Reply reply = co_await ask(peer, std::move(question), packet.awaited_until());
    if (reply.ok()) {
      co_return reply;
    }
    status = is_answer(reply.status) ? status : Status::kUnavailable;
  }
  co_return Reply::failed(status);
}

Task<Reply> ObjectServer::write(const Request& request, Packet& packet) {
  const bool is_delete = request.operation == delete_;
  const Time since = now();
  co_await host().sleep(time_for(is_delete ? 0 : request.bytes, packet));
  host().note(request.trace, TimeCause::kWork, since);
  if (request.operation == copy_) {
    bucket_.store(request.key, request.content.as<StoredObject>());
    co_return Reply{};
  }
  bucket_.store(request.key,
                {.value = request.value,
                 .bytes = is_delete ? 0 : request.bytes,
                 .is_deleted = is_delete,
                 .written = now(),
                 .writer = bucket_.number()});
  for (Bucket::Peer& peer : bucket_.peers) {
    const Duration delay = options_.copy_takes ? options_.copy_takes->sample_duration(random_) : 0s;
    peer.unsent[request.key] = add_checked(now(), delay);
    host().tasks().spawn(start_copy(peer, request.key, delay));
    note_path(host(), "copied");
  }
  co_return Reply{};
}

/// Calls another region, and after a failure another one of its entrances. The size of a reply is
/// unknown, so it waits at least as long as its own caller.
Task<Reply> ObjectServer::ask(Bucket::Peer& peer, Request request, Time awaited_until) {
  const Duration wait = add_saturating(
      kPeerTimeout,
      Law::to_duration(2 * options_.latency.mean() + 8e9 * request.bytes / options_.bandwidth));
  const Time at_least = awaited_until == kTimeMax ? Time{0} : awaited_until;
  Reply reply;
  const Endpoint* tried = nullptr;
  for (std::size_t turn = 0; turn < peer.entrances; ++turn) {
    Call call(host(),
              *peer.clients[host().zone()],
              request,
              std::max(add_saturating(now(), wait), at_least),
              tried);
    reply = co_await call;
    tried = call.server();
    if (reply.status != Status::kTimeout && reply.status != Status::kReset) {
      break;
    }
  }
  co_return reply;
}

Task<bool> ObjectServer::copy(Bucket::Peer& peer, std::uint64_t key) {
  const StoredObject object = *bucket_.find(key);
  Request request{.operation = copy_, .bytes = object.bytes, .key = key};
  request.content = Content::of(object);
  const Reply reply = co_await ask(peer, std::move(request));
  if (reply.ok() && object.replaces(*bucket_.find(key))) {
    peer.unsent.erase(key);
  }
  co_return reply.ok();
}

Task<void> ObjectServer::start_copy(Bucket::Peer& peer, std::uint64_t key, Duration delay) {
  if (delay > 0s) {
    co_await host().sleep(delay);
  }
  static_cast<void>(co_await copy(peer, key));
}

/// Tries one late copy from time to time, and all others when the region answers again.
Task<void> ObjectServer::repeat_copies(Bucket::Peer& peer) {
  while (true) {
    co_await host().sleep(kPeerTimeout);
    const Time late = now() - kPeerTimeout;
    const auto first =
        std::ranges::find_if(peer.unsent, [late](const auto& one) { return one.second < late; });
    if (first == peer.unsent.end()) {
      continue;
    }
    first->second = now();
    const bool has_answered = co_await copy(peer, first->first);
    for (auto& [key, attempt] : peer.unsent) {
      if (has_answered && attempt < late) {
        attempt = now();
        host().tasks().spawn(start_copy(peer, key));
      }
    }
  }
}

}  // namespace napkin::components
