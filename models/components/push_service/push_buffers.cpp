// What a push server does with a device that reads too slowly.
#include <algorithm>
#include <cmath>
#include <utility>

#include "models/components/push_service/push_server.h"
#include "sim/net/model_path.h"

namespace napkin::components {

/// A blocked message takes its place in the buffer at once, so that later ones stay behind it.
Task<Status> PushService::Server::wait_for_room(const Request& message) {
  static constexpr Holdup kByBuffer{Holdup::Kind::kResource, "send_buffer"};
  SendBuffers& buffers = *service_.buffers_;
  const Time since = host().kernel().now();
  Time room = buffers.room_at(message, since);
  if (room > since) {
    host().mark(message.trace, kByBuffer);
    const WhenFull rule = service_.options_.when_full.value_or(WhenFull::kClose);
    if (rule == WhenFull::kDrop) {
      co_return Status::kOverloaded;
    }
    if (rule == WhenFull::kClose) {
      service_.close(message.user);
      service_.note_undelivered();
      co_return Status::kNotFound;
    }
  }
  while (room == kTimeMax && holds(message.user)) {
    co_await service_.devices_read_.wait(host().tasks());
    room = buffers.room_at(message, host().kernel().now());
  }
  if (buffers.stall_of(message.user) == nullptr && holds(message.user)) {
    buffers.fill(message, host().kernel().now());
    if (room > host().kernel().now()) {
      co_await host().sleep(room - host().kernel().now());
    }
  }
  if (host().kernel().now() > since) {
    host().note(message.trace, kByBuffer, since);
  }
  co_return holds(message.user) ? Status::kOk : Status::kNotFound;
}

void PushService::Server::write(const Request& message) {
  if (SendBuffers::Stall* const stall = service_.buffers_->stall_of(message.user)) [[unlikely]] {
    stall->bytes += message.bytes;
    note_path(host(), "slow_device");
    stall->held.push_back(message);
    stall->held.back().trace = {};
  } else {
    send(service_.deliver_, message);
  }
}

std::optional<double> PushService::set(std::string_view key, double value) {
  if (key != kStalledDevices) {
    return ReplicaSet::set(key, value);
  }
  if (value > static_cast<double>(options_.connected)) {
    return std::nullopt;
  }
  const std::uint64_t wanted = static_cast<std::uint64_t>(std::llround(value));
  const std::uint64_t before = std::exchange(stalled_, wanted);
  for (std::uint64_t index = before; index < wanted; ++index) {
    buffers_->stall(homes_->connected_user(index));
  }
  for (std::uint64_t index = wanted; index < before; ++index) {
    end_stall(homes_->connected_user(index));
  }
  devices_read_.notify();
  return static_cast<double>(before);
}

void PushService::end_stall(std::uint64_t user) {
  const SendBuffers::Stall stall = buffers_->end_stall(user);
  if (stall.is_disconnected) {
    send_back({user});
  }
  const std::optional<std::uint32_t> entry = connections_.server_of(user);
  for (const Request& message : stall.held) {
    if (entry && (*entry & kBroken) == 0 && servers_[*entry]->host().up()) {
      buffers_->fill(message, kernel().now());
      servers_[*entry]->write(message);
    } else {
      lose_held(message);
    }
  }
}

bool PushService::waits_for_stall(std::uint64_t user) {
  SendBuffers::Stall* const stall = buffers_->stall_of(user);
  if (stall == nullptr) {
    return false;
  }
  stall->is_disconnected = true;
  stall->bytes = 0;
  for (const Request& message : std::exchange(stall->held, {})) {
    lose_held(message);
  }
  devices_read_.notify();
  return true;
}

void PushService::lose_held(const Request& message) {
  note_undelivered();
  count_lost(
      region(),
      {deliver_.operation, message.user, message.intended, Status::kUnavailable, true, true});
}

}  // namespace napkin::components
