// Each end of a connection learns by itself that the other one has gone: a device by its
// heartbeats, and a server by its pings.
#include <algorithm>
#include <utility>

#include "models/components/push_service/push_server.h"

namespace napkin::components {

PushService::Pinger::Pinger(PushService& service, Server& server, const Pings& pings)
    : server_(server),
      last_wait_(std::min<Duration>(pings.timeout / 4, 2s)),
      checker_(server.host(),
               {.every = pings.every, .timeout = pings.timeout - last_wait_},
               std::nullopt) {
  for (const Devices& devices : service.devices_) {
    const std::size_t first = doors_.size() * service.views();
    Door& door = doors_.emplace_back(devices.way->phones());
    LivenessPort& port = ports_.emplace_back(door, LivenessPort::Needs::kProcess);
    for (std::size_t group = first; group < first + service.views(); ++group) {
      checker_.watch(door, [this, &port, group](bool is_up) {
        if (is_up) {
          server_.on_ping(group, true);
        } else {
          server_.host().tasks().spawn(ping_again(port, group));
        }
      });
    }
  }
}

/// TCP repeats a ping until its timeout, so a shorter outage closes no connection. One attempt at
/// the end of that time stands for all repeats.
Task<void> PushService::Pinger::ping_again(LivenessPort& port, std::size_t group) {
  const bool is_answered = co_await port.answers(server_.host(), last_wait_);
  server_.on_ping(group, is_answered);
}

std::size_t PushService::views() const {
  return static_cast<std::size_t>(device_keys_->views.value_or(1));
}

std::size_t PushService::group_of(std::uint64_t user) const {
  return homes_->place_of(user) * views() + user % views();
}

void PushService::start_pings() {
  while (options_.ping.every != kNever && pingers_.size() < servers_.size()) {
    pingers_.push_back(std::make_unique<Pinger>(*this, *servers_[pingers_.size()], options_.ping));
  }
}

/// A server that hangs or is down needs no ping to find that the devices have closed their ends.
void PushService::Server::on_failed_heartbeats(std::size_t group) {
  if (const auto unaware = unaware_devices_.extract(group)) {
    service_.send_back(unaware.mapped());
  }
  if (service_.homes_) {
    lose([&](std::uint64_t user) { return service_.group_of(user) == group; },
         host().up() && !host().paused());
  }
}

/// A device answers only on the connection that it still has. A ping says nothing about the
/// connections that came after it.
void PushService::Server::on_ping(std::size_t group, bool is_answered) {
  const auto is_in_group = [&](std::uint64_t user) { return service_.group_of(user) == group; };
  std::erase_if(dead_sockets_, is_in_group);
  if (is_answered) {  // the next heartbeat of a closed connection now gets a reset
    if (const auto unaware = unaware_devices_.extract(group)) {
      service_.send_back(unaware.mapped(),
                         service_.device_keys_->check.value_or(CheckRules{}).every);
    }
    return;
  }
  const auto handshake = last_handshakes_.find(group);
  const Time sent = host().kernel().now() - service_.options_.ping.timeout;
  if (handshake == last_handshakes_.end() || handshake->second < sent) {
    const std::vector<std::uint64_t> closed = break_connections(is_in_group);
    std::vector<std::uint64_t>& unaware = unaware_devices_[group];
    unaware.insert(unaware.end(), closed.begin(), closed.end());
  }
}

}  // namespace napkin::components
