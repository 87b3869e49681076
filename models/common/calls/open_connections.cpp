#include "models/common/calls/open_connections.h"

#include <algorithm>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/net/call.h"

namespace napkin::components {

namespace {

/// The period in which a pool closes idle connections, and compares its list with the servers.
constexpr Duration kMaintainEvery = 1s;

/// Each connection varies `max_age` by this share in both directions, as grpc-java does.
constexpr double kAgeJitter = 0.1;

constexpr std::uint32_t kConnectionNoteBytes = 100;

ShardedCallee* counting_store(Component& callee) {
  auto* const store = dynamic_cast<ShardedCallee*>(&callee);
  return store != nullptr && store->counts_connections() ? store : nullptr;
}

}  // namespace

bool OpenConnections::are_needed(const ConnectionKeys& keys, const Component& callee) {
  const auto* const store = dynamic_cast<const ShardedCallee*>(&callee);
  return keys.are_real() || (store != nullptr && store->counts_connections());
}

OpenConnections::OpenConnections(Host& host,
                                 CallTarget first_call,
                                 const ConnectionKeys& keys,
                                 const Pool* slots,
                                 Duration opens_in)
    : Endpoint(host, host.name()),
      callee_(*first_call.component),
      first_operation_(first_call.operation),
      store_(counting_store(callee_)),
      binds_calls_(!callee_.places_requests()),
      keys_(keys),
      slots_(slots),
      opens_in_(opens_in),
      connect_(host.region().world().operations().id("connect")),
      dialler_(callee_,
               {.inbox = this,
                .operation = connect_,
                .open_work = keys.open_work.value_or(Duration::zero()),
                .kept = keys.idle_timeout ? keys.maximum : kept()}),
      random_(host.region().seed(),
              host.name(),
              "connections",
              static_cast<std::uint32_t>(host.resources().size())) {
  if (store_ != nullptr) {
    store_->share_map_with(host);
  }
  host.add_listener(*this);
  host.run_in_background([this] { return maintain(); });
}

/// Sends no message, because the process may end with its host or with the run.
OpenConnections::Use::~Use() {
  if (connection_ != nullptr) {
    group_->connections.change(*connection_, [this](Connection& connection) {
      --connection.calls;
      if (!connection.is_open || !owner_.keys_.is_multiplexed()) {
        connection.is_ending = true;
        connection.abandoned = connection.is_open ? std::optional(intended_) : std::nullopt;
      }
    });
    owner_.changed_.notify();
  }
}

/// A caller that gives up closes its connection, unless other calls share it.
void OpenConnections::Use::give_back(Status status) {
  if (connection_ == nullptr) {
    return;
  }
  const Connection& given = *std::exchange(connection_, nullptr);
  group_->connections.change(given, [this, status](Connection& connection) {
    --connection.calls;
    connection.idle_since = owner_.now();
    if (!connection.is_open) {
      connection.is_ending = true;
    } else if (status == Status::kTimeout && !owner_.keys_.is_multiplexed()) {
      connection.is_ending = true;
      connection.abandoned = intended_;
    }
  });
  if (given.is_open && (status == Status::kRefused || status == Status::kReset)) {
    group_->connections.end_all_to(given.port);  // the server has died
  }
  owner_.tidy(*group_);
  owner_.changed_.notify();
}

Task<Reply> OpenConnections::call(Request request, Time end, const Endpoint*& tried) {
  if (store_ != nullptr) {
    co_return co_await call_store(request, end, tried);
  }
  while (true) {
    Use use(*this, request);
    const std::uint64_t newest = last_number_;
    const Status status = co_await take(use, group_of(nullptr), request, end, tried);
    if (status != Status::kOk) {
      co_return Reply{.status = status, .inherited = true};
    }
    const bool was_open = use.connection_->number <= newest;
    Reply reply;
    if (binds_calls_) {
      tried = &use.connection_->port->server();
      reply = co_await Call(host(), use.connection_->port->server(), request, end);
    } else {
      Call call(host(), callee_, request, end, tried);
      reply = co_await call;
      tried = call.server();
    }
    const bool has_reply = reply.status != Status::kTimeout || now() < end;
    use.give_back(has_reply && reply.status == Status::kTimeout ? Status::kOk : reply.status);
    // A real caller has seen the end of this connection, and would not have used it.
    if (!binds_calls_ || !was_open || reply.status != Status::kRefused) {
      co_return reply;
    }
    host().region().failures().add(&callee_, Status::kRefused, -1);
  }
}

Task<Reply> OpenConnections::call_store(Request request, Time end, const Endpoint*& tried) {
  Endpoint& server = *callee_.route(request, host(), tried);
  tried = &server;
  const Time since = now();
  Use use(*this, request);
  const Status status = co_await take(use, group_of(&server), request, end, nullptr);
  if (status != Status::kOk) {
    callee_.on_outcome(host(), server, Reply::failed(status), now() - since);
    co_return Reply{.status = status, .inherited = true};
  }
  const Reply reply = co_await Call(host(), callee_, server, request, end);
  use.give_back(reply.status == Status::kTimeout && now() < end ? Status::kOk : reply.status);
  co_return reply;
}

Task<bool> OpenConnections::hold(Use& use, Request request, Time end) {
  Endpoint* const server =
      store_ == nullptr ? nullptr : &store_->known_primary(request.key, host());
  request.operation = first_operation_;
  co_return co_await take(use, group_of(server), request, end, nullptr) != Status::kOverloaded;
}

OpenConnections::Group& OpenConnections::group_of(Endpoint* server) {
  ConnectionPort* const port = server == nullptr ? nullptr : &dialler_.port_of(*server);
  const auto known = std::ranges::find(groups_, port, &Group::port);
  return known != groups_.end()
             ? *known
             : groups_.emplace_back(Group{port, ConnectionList(keys_.is_multiplexed())});
}

/// Connections take turns. While there are spare ones, the first are used, so that the rest can
/// close.
const OpenConnections::Connection* OpenConnections::find_free(Group& group) {
  const Connection* const found = group.connections.first_free();
  if (found != nullptr && (keys_.is_multiplexed() || group.connections.size() <= kept())) {
    group.connections.move_to_end(*found);
  }
  return found;
}

void OpenConnections::attach(Use& use, Group& group, const Connection& connection) {
  use.group_ = &group;
  use.connection_ = &connection;
  group.connections.change(connection, [](Connection& one) { ++one.calls; });
}

/// Counts a failure against the callee.
Task<Status> OpenConnections::take(
    Use& use, Group& group, Request request, Time end, const Endpoint* avoid) {
  const Time since = now();
  Status status = Status::kTimeout;
  while (now() < end) {
    tidy(group);
    if (const Connection* const free = find_free(group)) {
      attach(use, group, *free);
      status = Status::kOk;
      break;
    }
    if (group.connections.lasting() < keys_.maximum) {
      attach(use, group, group.connections.add(++last_number_));
      status = co_await open(use, request, end, avoid);
      if (status == Status::kOk) {
        fill(group);
      } else {
        use.give_back(status);
      }
      break;
    }
    co_await changed_.wait(host().tasks(), end);
  }
  if (status == Status::kOverloaded || status == Status::kUnavailable) {  // a Call counts others
    host().blame(&callee_, status);
  }
  if (now() > since) {
    host().note(request.trace, TimeCause::kWaiting, since);
  }
  co_return status;
}

/// Opens the connection of `use` for the first `request`.
Task<Status> OpenConnections::open(Use& use, Request request, Time end, const Endpoint* avoid) {
  const Connection& connection = *use.connection_;
  ConnectionList& connections = use.group_->connections;
  const auto set_port = [&connections, &connection](ConnectionPort* port) {
    connections.change(connection, [port](Connection& one) { one.port = port; });
  };
  const Request opening{.operation = connect_,
                        .bytes = kConnectionNoteBytes,
                        .key = request.key,
                        .user = request.user,
                        .value = static_cast<std::uint64_t>(request.operation),
                        .content = Content::of(ConnectionNote{.number = connection.number})};
  Reply reply;
  if (ConnectionPort* const port = use.group_->port) {
    set_port(port);
    reply = co_await Call(host(), *port, opening, end);
  } else {
    reply = co_await Call(host(), dialler_, opening, end, avoid);
  }
  if (!reply.ok()) {
    set_port(reply.status == Status::kTimeout ? connection.port : nullptr);
    co_return reply.status;
  }
  set_port(reply.content.as<ConnectionPort*>());
  if (opens_in_ > Duration::zero()) {
    const bool is_in_time = opens_in_ < end - now();
    co_await host().sleep(is_in_time ? opens_in_ : std::max(end - now(), Duration::zero()));
    if (!is_in_time) {
      co_return host().failure_of(callee_, Status::kTimeout).status;
    }
  }
  connections.change(connection, [this](Connection& one) {
    one.is_open = true;
    if (keys_.max_age) {
      const double factor = 1 + kAgeJitter * (2 * random_.uniform() - 1);
      one.retires_at = add_saturating(
          now(), Law::to_duration(factor * static_cast<double>(keys_.max_age->count())));
    }
  });
  changed_.notify();
  co_return Status::kOk;
}

/// Opens the connections that the pool keeps. After a failure, the next call that opens a
/// connection tries again.
void OpenConnections::fill(Group& group) {
  for (std::int64_t size = group.connections.lasting(); is_running_ && size < kept(); ++size) {
    const Connection& connection = group.connections.add(++last_number_);
    group.connections.change(connection, [](Connection& one) { ++one.calls; });
    host().tasks().spawn(open_spare(group, connection));
  }
}

/// Requires: `connection` counts this process as a call.
Task<void> OpenConnections::open_spare(Group& group, const Connection& connection) {
  const Request request{
      .operation = first_operation_, .key = connection.number, .user = random_.next()};
  Use use(*this, request);
  attach(use, group, connection);
  group.connections.change(connection, [](Connection& one) { --one.calls; });
  const Time end = add_saturating(now(), add_saturating(kMaintainEvery + keys_.timeout, opens_in_));
  use.give_back(co_await open(use, request, end, nullptr));
}

void OpenConnections::tidy(Group& group) {
  std::int64_t spare = group.connections.lasting() - (is_running_ ? kept() : 0);
  const bool is_wanted = slots_ != nullptr && slots_->waiting() > 0;
  const Duration idle_max =
      is_running_ ? keys_.idle_timeout.value_or(Duration::zero()) : Duration::zero();
  bool has_retired = false;
  const auto idle_since = spare > 0 && !is_wanted ? std::optional(now() - idle_max) : std::nullopt;
  for (const Connection* const due : group.connections.due(now(), idle_since)) {
    const Connection& connection = *due;
    if (!connection.is_ending && now() >= connection.retires_at) {
      record_decision(host().region(), DecisionType::kRetiredConnection, connection.port->host());
      group.connections.change(connection, [](Connection& one) { one.is_ending = true; });
      has_retired = true;
      --spare;
    }
    const bool is_spare = !connection.is_ending && spare > 0 && !is_wanted &&
                          now() - connection.idle_since >= idle_max;
    if (connection.calls == 0 && (connection.is_ending || is_spare)) {
      spare -= is_spare ? 1 : 0;
      if (connection.port != nullptr) {
        send(*connection.port,
             {.type = ConnectionNote::Type::kClose,
              .number = connection.number,
              .abandoned = connection.abandoned});
      }
      group.connections.erase(connection);
    }
  }
  if (has_retired) {
    fill(group);
  }
}

/// Runs from each start of the host until its next crash.
Task<void> OpenConnections::maintain() {
  while (true) {
    const bool was_running = std::exchange(is_running_, is_in_service(host()));
    if (is_running_ && !was_running && store_ == nullptr) {
      fill(group_of(nullptr));
    } else if (is_running_ && !was_running) {
      for (const std::uint64_t key : store_->key_of_each_shard(0)) {
        fill(group_of(callee_.route({.operation = first_operation_, .key = key}, host(), nullptr)));
      }
    }
    co_await host().sleep(kMaintainEvery);
    is_running_ = is_running_ && is_in_service(host());
    for (Group& group : groups_) {
      tidy(group);
      compare(group, !is_running_);
    }
  }
}

/// Repairs the effects of lost messages and of restarts.
void OpenConnections::compare(const Group& group, bool is_last) {
  std::vector<ConnectionPort*> ports;
  if (group.port != nullptr) {
    ports.push_back(group.port);
  }
  for (const auto& [place, connection] : group.connections.all()) {
    if (connection.is_open) {
      add_once(ports, connection.port);
    }
  }
  for (ConnectionPort* const port : ports) {
    ConnectionNote note{
        .type = ConnectionNote::Type::kCompare, .number = last_number_, .is_last = is_last};
    for (const auto& [place, connection] : group.connections.all()) {
      if (!connection.is_open) {
        note.opening.push_back(connection.number);
      } else if (connection.port == port) {
        note.open.push_back(connection.number);
      }
    }
    send(*port, std::move(note));
  }
}

void OpenConnections::send(ConnectionPort& port, ConnectionNote note) {
  post(host(),
       port,
       {.operation = connect_,
        .bytes = kConnectionNoteBytes,
        .content = Content::of(std::move(note))});
}

Task<Reply> OpenConnections::handle(const Request& request, Packet&) {
  std::vector<std::uint64_t> lost = request.content.as<std::vector<std::uint64_t>>();
  std::ranges::sort(lost);
  for (Group& group : groups_) {
    const std::int64_t before = group.connections.lasting();
    for (const auto& [place, connection] : group.connections.all()) {
      if (std::ranges::binary_search(lost, connection.number)) {
        group.connections.change(connection, [](Connection& one) { one.is_ending = true; });
      }
    }
    if (group.connections.lasting() < before) {
      tidy(group);
      fill(group);
      changed_.notify();
    }
  }
  co_return Reply{};
}

/// The operating system closes the connections of a dead process. After a loss of power, the
/// servers keep them until the host is back.
void OpenConnections::host_crashed(DiskFate) {
  is_running_ = false;
  for (Group& group : groups_) {
    group.connections = ConnectionList(keys_.is_multiplexed());
    if (host().crash_manner() == CrashManner::kProcessDies) {
      compare(group, true);
    }
  }
}

bool OpenConnections::reaches(const Endpoint& instance) const {
  return std::ranges::any_of(groups_, [&instance](const Group& group) {
    return std::ranges::any_of(group.connections.all(), [&instance](const auto& entry) {
      return entry.second.is_open && &entry.second.port->server() == &instance;
    });
  });
}

}  // namespace napkin::components
