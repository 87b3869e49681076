#include "models/components/clients/devices.h"

#include <string>

#include "sim/net/world.h"

namespace napkin::components {

void Clients::Devices::connect(const Directory& directory) {
  if (!clients_.options_.holds.empty()) {
    held_ = std::make_unique<HeldOnDevices>(clients_.options_.holds, host(), directory);
  }
  steps_.connect(host(), held_.get(), clients_.programs_, directory);
}

void Clients::Devices::restart_counts() {
  if (held_) {
    held_->restart_statistics();
  }
}

void Clients::Devices::add_watcher(const std::string& operation, OperationWatcher& watcher) {
  watchers_[host().region().world().operations().id(operation)].push_back(&watcher);
}

/// A message without steps is only counted. Watchers need the time of its arrival, so it waits.
std::optional<Status> Clients::Devices::absorb(const Request& request, Time arrival) {
  if (steps_.knows(request.operation) || watchers_.contains(request.operation)) {
    return std::nullopt;
  }
  recorder_of(request.operation).deliver(request.intended, arrival);
  return Status::kOk;
}

std::optional<Reply> Clients::Devices::handle_at_once(const Request& request, const Packet&) {
  return absorb(request, host().kernel().now()) ? std::optional(Reply{}) : std::nullopt;
}

/// Runs steps. If a message caused them, they are measured from the request that caused it.
Task<Reply> Clients::Devices::handle(const Request& request, Packet& packet) {
  if (!steps_.knows(request.operation)) {
    recorder_of(request.operation).deliver(request.intended, host().kernel().now());
    WatchedCall(watchers_.at(request.operation), request, host().kernel())
        .end({.value = request.value}, false);
    co_return Reply{};
  }
  if (packet.expects_reply()) {
    co_return co_await run(request, packet);
  }
  Asking asking(recorder_of(request.operation), request.intended);
  const Reply reply = co_await run(request, packet);
  asking.end(reply.status);
  co_return reply;
}

Task<Reply> Clients::Devices::run(const Request& request, Packet& packet) {
  return watchers_.contains(request.operation) ? run_watched(request, packet)
                                               : steps_.run(request, packet);
}

Task<Reply> Clients::Devices::run_watched(const Request& request, Packet& packet) {
  WatchedCall watched(watchers_.at(request.operation), request, host().kernel());
  const Reply reply = co_await steps_.run(request, packet);
  watched.end(reply, false);
  co_return reply;
}

/// The measurement of an operation that messages cause. The first message creates it.
OperationRecorder& Clients::Devices::recorder_of(OperationId operation) {
  OperationRecorder*& recorder = recorders_[operation];
  if (recorder == nullptr) {
    const OperationTable& operations = host().region().world().operations();
    recorder = &clients_.add_recorder(std::string(operations.name(operation)));
  }
  return *recorder;
}

void Clients::Devices::count_lost(const FailedRequest& message) {
  recorder_of(message.operation).drop(message.intended, message.is_undelivered);
}

/// A message that has arrived is counted by its steps, and a call by its caller.
void Clients::on_failed(Region& here, const FailedRequest& request) const {
  if (request.is_lost && &here == &region()) {
    devices_->count_lost(request);
  } else if (request.is_lost) {
    here.notify(region(), Duration::zero(), [this, request] { devices_->count_lost(request); });
  }
}

}  // namespace napkin::components
