// The limits that end a healthy connection: its silence, and its age.
#include <algorithm>
#include <cmath>
#include <set>
#include <string>

#include "models/components/push_service/push_server.h"
#include "sim/random/math.h"

namespace napkin::components {

namespace {

/// The time resolution for finding idle connections.
constexpr Duration kTick = 1s;

/// The shortest time for which the proxies on the way of a handshake keep a quiet connection.
Duration quiet_timeout_of(const CallReference& call,
                          const Directory& directory,
                          std::set<std::string>& seen) {
  const Profile& profile = directory.profile(call.component);
  const Profile::Operation* const operation = profile.find_operation(call.operation);
  if (operation == nullptr || !seen.insert(call.text()).second) {
    return kNever;
  }
  if (profile.has_connections) {
    return kNever - 1ns;
  }
  Duration least = kNever;
  for (const Profile::Call& next : operation->calls) {
    least = std::min(least, quiet_timeout_of(next.to, directory.seen_by(call.component), seen));
  }
  // Only a way that ends at a push service carries the connection.
  return least == kNever ? kNever : std::min(least, profile.quiet_timeout.value_or(kNever));
}

}  // namespace

/// Heartbeats that come in time keep each connection open.
void PushService::find_idle_limit(const Directory& directory) {
  idle_limit_ = options_.idle_after;
  if (!options_.through) {
    return;
  }
  std::set<std::string> seen;
  const Duration quiet = quiet_timeout_of(*options_.through, directory, seen);
  constexpr Duration kLongest = std::chrono::days(2);  // it bounds the size of the timing wheel
  if (quiet <= std::min(device_keys_->check.value_or(CheckRules{}).every, kLongest) &&
      quiet < options_.idle_after.value_or(kNever)) {
    idle_limit_ = std::max(quiet, kTick);
    is_closed_by_proxy_ = true;
  }
}

ConnectionMap PushService::make_connections(std::uint64_t connected) const {
  return idle_limit_ ? ConnectionMap(connected,
                                     {.idle_limit_ticks =
                                          static_cast<ConnectionMap::Tick>(*idle_limit_ / kTick)})
                     : ConnectionMap(static_cast<std::uint64_t>(options_.users.count), connected);
}

ConnectionMap::Tick PushService::tick() const {
  return static_cast<ConnectionMap::Tick>(
      (idle_limit_.value_or(Duration::zero()) + kernel().now()) / kTick);
}

void PushService::start_limits() {
  if (idle_limit_) {
    idle_check_.set(kTick, [this] { close_idle(); });
  }
  if (options_.max_age) {
    const auto first_user = [this](std::uint64_t index) { return homes_->connected_user(index); };
    ages_.emplace(kernel(),
                  *options_.max_age,
                  random("ages"),
                  ConnectionAges::First{static_cast<std::uint64_t>(options_.connected), first_user},
                  [this](std::uint64_t user) { close_old(user); });
  }
}

/// A server that hangs closes nothing.
void PushService::close_old(std::uint64_t user) {
  const std::optional<std::uint32_t> entry = connections_.server_of(user);
  if (!entry || (*entry & kBroken) != 0 || !servers_[*entry]->host().up()) {
    return;
  }
  if (servers_[*entry]->host().paused()) {
    ages_->open(user);
  } else {
    close(user);
  }
}

void PushService::close(std::uint64_t user) {
  const std::optional<std::uint32_t> entry = connections_.server_of(user);
  NAPKIN_ASSERT(entry && (*entry & kBroken) == 0);
  connections_.disconnect(user, *entry);
  reconnect(user, *entry);
}

void PushService::reconnect(std::uint64_t user, std::uint32_t server) {
  servers_[server]->end_connection(user);
  if (!options_.long_polling) {
    returning_.insert(user);
    send_back({user});
  }
}

/// The silences of the first connections are spread evenly, as if no message came. With messages at
/// the rate r, those of a length a have a density in proportion to exp(-r a), so long ones are
/// rare.
bool PushService::was_really_quiet(const ConnectionMap::Connection& idle) {
  const double limit = to_seconds(*idle_limit_);
  const double before_run = limit - to_seconds(kTick) * idle.last_active;
  const double rate =
      static_cast<double>(written_) / to_seconds(kernel().now()) /
      std::max(static_cast<double>(options_.connected) / static_cast<double>(peers_.size()), 1.0);
  return before_run <= 0 || rate <= 0 ||
         waits_.uniform() <
             rate * limit * math::exp(-rate * before_run) / -math::expm1(-rate * limit);
}

void PushService::close_idle() {
  for (const ConnectionMap::Connection& idle : connections_.take_idle(tick())) {
    if ((idle.server & kBroken) != 0) {
      if (is_closed_by_proxy_) {
        returning_.insert(idle.user);
      }
    } else if (!is_closed_by_proxy_) {
      servers_[idle.server]->end_connection(idle.user);
    } else if (was_really_quiet(idle)) {
      ++closed_by_proxy_;
      reconnect(idle.user, idle.server);
    } else {
      connections_.connect(idle.user, idle.server, tick());
    }
  }
  idle_check_.set(kTick, [this] { close_idle(); });
}

void PushService::note_quiet_connections(Notices& notices) const {
  if (closed_by_proxy_ > 0 && !options_.long_polling) {
    notices.add(NoticeCode::kStaleConnections,
                name(),
                worded("A balancer closed {connections} connections to {service} after {limit} of "
                       "silence, and their devices had to connect again; write a shorter "
                       "{service}.client.check.every",
                       {{"connections", closed_by_proxy_},
                        {"service", name()},
                        {"limit", format_quantity(*idle_limit_)}}));
  }
}

/// After a fault, many connections have the same age, and end together once more.
void PushService::limit_jump(JumpLimit& limit) const {
  limit_jump_of_steps(name(), handshake_, {}, limit);
  if (options_.max_age && !options_.handshake.empty()) {  // A failing handshake drains them slowly.
    limit.refuse("the connections of " + name() + " reach their max_age only in simulated time",
                 "leave out max_age or handshake");
  }
  if (stalled_ > 0 || buffers_->full_at()) {
    limit.refuse("the send buffers of " + name() + " fill", "raise its send_buffer");
  }
  if (has_lost_many_ && (options_.max_age || is_closed_by_proxy_)) {
    limit.refuse("many connections of " + name() + " have the same age", "leave out max_age");
  }
}

}  // namespace napkin::components
