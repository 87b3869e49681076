#include "models/components/push_service/push_server.h"

#include <optional>

#include "models/common/client/handshake_end.h"
#include "sim/net/call.h"

namespace napkin::components {

PushService::Server::Server(PushService& service, std::uint32_t number, Host& host)
    : KeyedServer(host, host.name()),
      service_(service),
      number_(number),
      costs_(host.region().seed(), host.name(), "cost") {
  host.add_listener(*this);
}

Task<Reply> PushService::Server::handle(const Request& request, Packet& packet) {
  if (request.operation == service_.connect_) {
    return accept(request, packet);
  }
  if (request.operation == service_.broadcast_ || request.operation == service_.broadcast_here_ ||
      request.operation == service_.hear_) [[unlikely]] {
    return broadcast(request);
  }
  if (has_keys(request)) {
    return handle_each(request, packet, &Request::user);
  }
  return request.operation == service_.disconnect_ ? disconnect(request)
                                                   : push(request, packet.awaited_until());
}

void PushService::Server::end_connection(std::uint64_t user) {
  --connections;
  if (!service_.options_.long_polling) {
    service_.announce(user, false);
  } else if (host().up()) {
    host().tasks().spawn(end_poll(user));
  } else {
    service_.send_back({user});
  }
}

/// If the reply does not reach the device, its request for messages times out.
Task<void> PushService::Server::end_poll(std::uint64_t user) {
  const Request request{.operation = service_.connect_, .key = user, .user = user};
  Call call(host(),
            *service_.devices_of(user).polling,
            request,
            add_checked(host().kernel().now(), service_.device_keys_->timeout.value_or(0s)));
  call.blame_no_one();
  const Reply reply = co_await call;
  if (!reply.ok()) {
    service_.send_back({user});
  }
}

/// The server that gets it passes it on to the other ones, and to the other regions.
Task<Reply> PushService::Server::broadcast(Request request) {
  const OperationId reach = std::exchange(request.operation, service_.broadcast_here_);
  const TraceRef trace = std::exchange(request.trace, {});
  request.deadline = kTimeMax;
  for (PushService* const peer : service_.peers_) {
    if (reach == service_.broadcast_ && peer != &service_) {
      post(host(), *peer, request);
    }
  }
  request.operation = service_.hear_;
  for (std::size_t index = 0; reach != service_.hear_ && index < service_.servers_.size();
       ++index) {
    if (index != number_ && service_.is_listed(index)) {
      post(host(), static_cast<Endpoint&>(*service_.servers_[index]), request);
    }
  }
  return work_then_reply(host(), service_.options_.hear.sample_duration(costs_), trace, Reply{});
}

Task<Reply> PushService::Server::push(const Request& request, Time awaited_until) {
  service_.connections_.prefetch(request.user);
  const Duration cost = service_.options_.push.sample_duration(costs_);
  const ServiceOutcome outcome = co_await host().work(cost, request.trace);
  if (outcome != ServiceOutcome::kServed) {
    co_return Reply::failed(Status::kOverloaded);
  }
  if (!holds(request.user)) {
    PushService* const home = service_.other_home(request.user);
    if (home != nullptr && request.operation != service_.relay_) {
      co_return co_await relay(request, *home, awaited_until);
    }
    ++wasted;
    if (!dead_sockets_.empty() && dead_sockets_.contains(request.user)) [[unlikely]] {
      service_.count_lost(host().region(),
                          {service_.deliver_.operation,
                           request.user,
                           request.intended,
                           Status::kUnavailable,
                           true,
                           true});
      co_return Reply{};
    }
    co_return Reply::failed(Status::kNotFound);
  }
  if (service_.buffers_->are_in_use()) [[unlikely]] {
    if (const Status status = co_await write(request); status != Status::kOk) {
      co_return Reply::failed(status);
    }
  } else {
    send(service_.deliver_, request);
  }
  ++service_.written_;
  if (service_.options_.long_polling) {
    service_.connections_.disconnect(request.user, number_);
    end_connection(request.user);
  } else if (service_.idle_limit_) {
    service_.connections_.touch(request.user, service_.tick());
  }
  co_return Reply{};
}

/// It waits as long as its caller. Without one, the end of the wait does not stop the message.
Task<Reply> PushService::Server::relay(Request request, PushService& home, Time awaited_until) {
  request.operation = service_.relay_;
  const Time usual = add_checked(host().kernel().now(), 1s + 2 * service_.news_delay_);
  co_return co_await Call(
      host(), home, request, awaited_until == kTimeMax ? usual : std::max(usual, awaited_until));
}

/// Messages to a user who has moved go astray until all regions know of it. So the device fetches
/// the missed ones only after that time.
Task<Reply> PushService::Server::accept(const Request& request, Packet& packet) {
  const Duration cost = service_.options_.connect.sample_duration(costs_);
  const ServiceOutcome outcome = co_await host().work(cost, request.trace);
  if (outcome != ServiceOutcome::kServed) {
    co_return Reply::failed(Status::kOverloaded);
  }
  if (handshake_.knows(request.operation)) {
    if (Reply reply = co_await handshake_.run(request, packet); !reply.ok()) {
      co_return reply;
    }
  }
  if (packet.is_abandoned() || is_given_up(request, host().kernel().now()) || !host().serves()) {
    co_return Reply::failed(host().serves() ? Status::kTimeout : Status::kRefused);
  }
  if (std::ssize(users_) > 2 * connections) {
    users_ = {};
  } else if (!users_.empty()) {
    users_.push_back(request.user);
  }
  if (const auto before = service_.connections_.connect(request.user, number_, service_.tick())) {
    service_.forget(*before);
    service_.servers_[*before & ~kBroken]->dead_sockets_.erase(request.user);
  }
  ++connections;
  if (!service_.pingers_.empty()) {
    last_handshakes_[service_.group_of(request.user)] = host().kernel().now();
  }
  service_.returning_.erase(request.user);
  if (service_.ages_) {
    service_.ages_->open(request.user);
  }
  service_.passages_.record(request.user, packet.caller());
  if (service_.announce(request.user, true)) {
    const Time since = host().kernel().now();
    co_await host().sleep(service_.news_delay_);
    host().note(request.trace, TimeCause::kWaiting, since);
  }
  if (service_.on_connect_) {
    Request news = request;
    news.value = has_handshake_end(request) ? 0 : request.value;
    send(*service_.on_connect_, news);
  }
  co_return Reply{};
}

Task<Reply> PushService::Server::disconnect(const Request& request) {
  if (service_.connections_.disconnect(request.user, number_)) {
    --connections;
    service_.announce(request.user, false);
  }
  return work_then_reply(host(), Duration::zero(), request.trace, Reply{});
}

void PushService::Server::send(const CallTarget& target, Request message) {
  message.operation = target.operation;
  message.deadline = kTimeMax;  // the sender of the push does not wait for the device
  post(host(), *target.component, message);
}

}  // namespace napkin::components
