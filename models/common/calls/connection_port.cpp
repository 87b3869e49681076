#include "models/common/calls/connection_port.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "models/common/calls/connection_table.h"
#include "sim/component/roster.h"
#include "sim/net/call.h"

namespace napkin::components {

std::optional<Reply> ConnectionPort::handle_at_once(const Request& request, const Packet&) {
  if (!std::exchange(is_listening_, true)) {
    host().add_listener(*this);
    table_ = ConnectionTable::of(host());
  }
  const auto& note = request.content.as<ConnectionNote>();
  if (note.type == ConnectionNote::Type::kOpen) {
    return std::nullopt;
  }
  if (note.type == ConnectionNote::Type::kClose) {
    close(note.number, note.abandoned);
  } else {
    compare(note);
  }
  return Reply{};
}

/// A refused connection costs the same work, as with PostgreSQL, which starts a process for it.
Task<Reply> ConnectionPort::handle(const Request& request, Packet&) {
  // The pool blames the server itself, if a request fails because of this reply.
  const Reply refusal{.status = Status::kOverloaded, .inherited = true};
  const std::uint64_t number = request.content.as<ConnectionNote>().number;
  if (pool_.open_work > Duration::zero()) {
    if (co_await host().work(pool_.open_work) != ServiceOutcome::kServed) {
      co_return refusal;
    }
  }
  set_expected(true);
  if (table_ != nullptr && !numbers_.contains(number) && !table_->open(pool_.inbox->host())) {
    co_return refusal;
  }
  numbers_.insert(number);
  co_return Reply{.content = Content::of(this)};
}

void ConnectionPort::close(std::uint64_t number, std::optional<Time> abandoned) {
  if (numbers_.erase(number) > 0 && table_ != nullptr) {
    table_->close(pool_.inbox->host(), abandoned);
  }
}

/// An instance that was removed ends its connections, as GOAWAY of HTTP/2 does.
void ConnectionPort::compare(const ConnectionNote& note) {
  std::set<std::uint64_t> known(note.open.begin(), note.open.end());
  known.insert(note.opening.begin(), note.opening.end());
  const bool is_leaving = !is_in_service(host());
  for (const std::uint64_t number : std::vector(numbers_.begin(), numbers_.end())) {
    if (is_leaving || (number <= note.number && !known.contains(number))) {
      close(number, std::nullopt);
    }
  }
  if (note.is_last) {
    set_expected(false);
  }
  std::vector<std::uint64_t> lost;
  std::ranges::copy_if(note.open, std::back_inserter(lost), [this](std::uint64_t number) {
    return !numbers_.contains(number);
  });
  if (!lost.empty()) {
    post(host(),
         *pool_.inbox,
         {.operation = pool_.operation, .content = Content::of(std::move(lost))});
  }
}

void ConnectionPort::set_expected(bool is_expected) {
  if (std::exchange(is_expected_, is_expected) != is_expected && table_ != nullptr) {
    table_->expect(is_expected ? pool_.kept : -pool_.kept);
  }
}

Request Dialler::first_of(const Request& opening) {
  Request first = opening;
  first.operation = static_cast<OperationId>(opening.value);
  first.content = Content();
  return first;
}

Endpoint* Dialler::route(const Request& request, Host& caller, const Endpoint* avoid) {
  Endpoint* const server = client_.route(first_of(request), caller, avoid);
  return server == nullptr ? nullptr : &port_of(*server);
}

Endpoint* Dialler::route_again(const Request& request,
                               Host& caller,
                               const Endpoint& refusing,
                               std::size_t refusals) {
  Endpoint* const server = client_.route_again(
      first_of(request), caller, static_cast<const ConnectionPort&>(refusing).server(), refusals);
  return server == nullptr ? nullptr : &port_of(*server);
}

void Dialler::on_news(Endpoint& chosen, const Reply& reply, Duration latency) {
  client_.on_news(static_cast<ConnectionPort&>(chosen).server(), reply, latency);
}

void Dialler::on_outcome(Host& caller, Endpoint& chosen, const Reply& reply, Duration latency) {
  // A connection to a server of a store does not show that this server has the key.
  Reply news{.status = reply.status};
  if (reply.ok() && callee_.places_requests()) {
    news.status = Status::kRejected;
    news.was_forwarded = true;
  }
  client_.on_outcome(caller, static_cast<ConnectionPort&>(chosen).server(), news, latency);
}

ConnectionPort& Dialler::port_of(Endpoint& server) {
  std::unique_ptr<ConnectionPort>& port = ports_[&server];
  if (!port) {
    port = std::make_unique<ConnectionPort>(server, pool_);
  }
  return *port;
}

bool is_in_service(const Host& host) {
  const auto* const owner = dynamic_cast<const Component*>(host.owner());
  if (dynamic_cast<const Roster*>(owner) == nullptr) {
    return true;
  }
  const auto own = std::ranges::find(owner->hosts(), &host);
  return is_member(*owner, static_cast<std::size_t>(own - owner->hosts().begin()));
}

}  // namespace napkin::components
