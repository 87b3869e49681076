// What a push server does with a device that reads too slowly.
#include <cmath>
#include <utility>

#include "models/components/push_service/push_server.h"
#include "sim/net/model_path.h"

namespace napkin::components {

void PushService::make_buffers() {
  const std::optional<LinkOptions>& access = users_.front()->hosts().front()->options().access;
  buffers_.emplace(
      kernel(),
      SendBuffers::Options{.size = options_.send_buffer,
                           .bandwidth_bps = access ? access->bandwidth_bps : 0,
                           .send = [this](const Request& one) { send_buffered(one); },
                           .lose = [this](const Request& one) { lose_buffered(one); }});
}

Task<Status> PushService::Server::write(const Request& message) {
  static constexpr Holdup kByBuffer{Holdup::Kind::kResource, "send_buffer"};
  SendBuffers& buffers = *service_.buffers_;
  if (!buffers.has_room(message)) {
    const Time since = host().kernel().now();
    host().mark(message.trace, kByBuffer);
    const WhenFull rule = service_.options_.when_full.value_or(WhenFull::kClose);
    if (rule == WhenFull::kDrop) {
      co_return Status::kOverloaded;
    }
    if (rule == WhenFull::kClose) {
      service_.close(message.user);
      service_.note_undelivered();
    }
    while (holds(message.user) && !buffers.has_room(message)) {
      co_await buffers.wait(message.user, host());
    }
    host().note(message.trace, kByBuffer, since);
    if (!holds(message.user)) {
      co_return Status::kNotFound;
    }
  }
  buffers.write(message);
  co_return Status::kOk;
}

void PushService::send_buffered(const Request& message) {
  const std::optional<std::uint32_t> entry = connections_.server_of(message.user);
  if (entry && (*entry & kBroken) == 0 && servers_[*entry]->host().up()) {
    servers_[*entry]->send(deliver_, message);
  } else {
    lose_buffered(message);
  }
}

void PushService::lose_buffered(const Request& message) {
  note_undelivered();
  count_lost(
      region(),
      {deliver_.operation, message.user, message.intended, Status::kUnavailable, true, true});
}

std::optional<double> PushService::set(std::string_view key, double value) {
  if (key != kStalledDevices) {
    return ReplicaSet::set(key, value);
  }
  if (value > static_cast<double>(options_.connected)) {
    return std::nullopt;
  }
  const auto wanted = static_cast<std::uint64_t>(std::llround(value));
  const std::uint64_t before = std::exchange(stalled_, wanted);
  for (std::uint64_t index = before; index < wanted; ++index) {
    buffers_->stall(homes_->connected_user(index));
    note_path(*hosts().front(), "slow_device");
  }
  for (std::uint64_t index = wanted; index < before; ++index) {
    if (const std::uint64_t user = homes_->connected_user(index); buffers_->end_stall(user)) {
      send_back({user});
    }
  }
  return static_cast<double>(before);
}

void PushService::report_slow_processes(SlowProcesses& processes) const {
  if (const std::optional<Time> full = buffers_->full_at()) {
    processes.add({.type = PhaseType::kTimer,
                   .next_phase = *full,
                   .detail = "the limit of " + name() + ".send_buffer"});
  }
}

}  // namespace napkin::components
