// Push services in several regions that have the same users, and one name.
#include <algorithm>
#include <utility>

#include "models/components/push_service/push_server.h"
#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

/// If messages are delivered to a server, that only stands for the devices. They are in no zone,
/// and do not die with it.
Host& devices_host(const Component& users, const std::string& service) {
  Host& first = *users.hosts().front();
  if (!first.options().in_data_centre) {
    return first;
  }
  Host::Options options;
  options.name = users.name() + ".devices of " + service;
  options.bandwidth_bps = 0;
  options.in_data_centre = false;
  Host& own = first.region().add_host(options);
  own.set_owner(users);
  return own;
}

}  // namespace

void PushService::reach_by(const Name& name) {
  names_.push_back(name);
}

/// Only the first name counts.
void PushService::find_peers() {
  for (Component* const target :
       names_.empty() ? std::vector<Component*>() : names_.front().targets) {
    peers_.push_back(static_cast<PushService*>(target));
  }
  has_strangers_ = std::ranges::any_of(peers_, [this](const PushService* peer) {
    return peer->users_ != users_ || peer->options_.users.count != options_.users.count ||
           peer->options_.connected != options_.connected;
  });
  std::erase_if(names_, [this](const Name& name) {
    return has_strangers_ || name.targets != names_.front().targets;
  });
  if (names_.empty()) {
    peers_ = {this};
  }
  number_ = static_cast<std::size_t>(std::ranges::find(peers_, this) - peers_.begin());
  for (const PushService* const one : peers_) {
    for (const PushService* const other : peers_) {
      if (&one->region() != &other->region()) {
        const double latency = one->region().line_to(other->region().id()).options.latency.mean();
        news_delay_ = std::max(news_delay_, Law::to_duration(latency));
      }
    }
  }
}

/// Users without a copy of the name always connect to the first service.
void PushService::find_ways() {
  UserHomes::Start start{.users = static_cast<std::uint64_t>(options_.users.count),
                         .connected = static_cast<std::uint64_t>(options_.connected),
                         .population = users_.front()->population()};
  for (Component* const users : users_) {
    const auto name = std::ranges::find_if(
        names_, [users](const Name& one) { return &one.server->region() == &users->region(); });
    const bool has_name = name != names_.end();
    lacks_name_ = lacks_name_ || (!has_name && peers_.size() > 1);
    start.shares.push_back(has_name ? name->shares : std::vector{1.0});
    Host& phones = devices_host(*users, this->name());
    Devices& devices = devices_.emplace_back();
    devices.way = std::make_unique<PushConnect>(
        phones,
        through_.value_or(CallTarget{has_name ? name->server : peers_.front(), connect_}),
        *device_keys_,
        options_.reconnect_after,
        random("devices of " + users->name()));
    devices.returns = std::make_unique<UserReturns>(*devices.way);
    devices.client = &add_client(phones, device_keys_);
    if (options_.long_polling) {
      devices.polling = std::make_unique<PollingDevices>(*devices.way);
    }
  }
  homes_.emplace(std::move(start));
}

PushService* PushService::other_home(std::uint64_t user) const {
  const std::optional<std::size_t> home = peers_.size() > 1 ? homes_->home_of(user) : std::nullopt;
  return home && *home != number_ ? peers_[*home] : nullptr;
}

/// All regions get the news after the same time, so they see the moves of a user in one order.
bool PushService::announce(std::uint64_t user, bool is_here) {
  if (peers_.size() == 1 || (homes_->home_of(user) == number_) == is_here) {
    return false;
  }
  homes_->set_home(user, is_here ? std::optional(number_) : std::nullopt);
  for (PushService* const peer : peers_) {
    if (peer != this) {
      region().notify(peer->region(), news_delay_, [peer, user, is_here, from = number_] {
        peer->learn(user, from, is_here);
      });
    }
  }
  return true;
}

void PushService::learn(std::uint64_t user, std::size_t from, bool is_there) {
  if (!is_there) {
    if (homes_->home_of(user) == from) {
      homes_->set_home(user, std::nullopt);
    }
    return;
  }
  homes_->set_home(user, from);
  if (const std::optional<std::uint32_t> server = connections_.server_of(user)) {
    connections_.disconnect(user, *server);
    forget(*server);
  }
}

void PushService::report_notices(Notices& notices) const {
  note_missing_recipients(notices);
  note_quiet_connections(notices);
  if (has_strangers_) {
    notices.add(NoticeCode::kUnreachable,
                name(),
                "push services with one name have different users, so no user moves between them; "
                "give all the same deliver, users and connected");
  }
  if (lacks_name_) {
    notices.add(NoticeCode::kUnreachable,
                name(),
                "the users of push services have no name server, so they stay with the first one; "
                "add their region to regions of the dns");
  }
}

}  // namespace napkin::components
