#include "models/components/push_service/push_service.h"

#include <algorithm>

#include <fmt/format.h>

#include "models/common/servers/keyed_server.h"
#include "sim/component/directory.h"
#include "sim/net/call.h"

namespace napkin::components {

namespace {

const ComponentRegistration<PushService> registration;

/// The time resolution for finding idle connections.
constexpr Duration kTick = 1s;

ConnectionMap connections_of(const PushService::Options& options) {
  const auto connected = static_cast<std::uint64_t>(options.connected);
  return options.idle_after
             ? ConnectionMap(connected,
                             {.idle_limit_ticks =
                                  static_cast<ConnectionMap::Tick>(*options.idle_after / kTick)})
             : ConnectionMap(static_cast<std::uint64_t>(options.users), connected);
}

}  // namespace

void declare(Declaration<PushService::Options>& keys) {
  using Options = PushService::Options;
  keys.about("Servers with a persistent connection to each online user");
  keys.count("replicas", &Options::replicas)
      .scales_as(Scaling::kInstances)
      .at_least(1)
      .at_most(1000)
      .otherwise("1")
      .help("servers");
  keys.count("users", &Options::users)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(4000000000)
      .otherwise("1M")
      .help("number of users; the connected ones are spread evenly over the user ids");
  keys.count("connected", &Options::connected)
      .scales_as(Scaling::kAmount)
      .at_most(4000000000)
      .otherwise("100k")
      .help("users who are connected at the start");
  keys.key("deliver", &Options::deliver, values::call_reference())
      .required()
      .help("operation that receives the messages, such as phones.deliver; in the same region");
  keys.key("on_connect", &Options::on_connect, values::call_reference())
      .help(
          "operation that runs when a user has connected, such as phones.fetch, to get the "
          "messages that were missed");
  keys.choice<bool>(
          "protocol", &Options::long_polling, {{"long_polling", true}, {"websocket", false}})
      .otherwise("websocket")
      .help(
          "websocket: a connection lasts until it is idle; long_polling: it ends with each "
          "message, and the user connects again at once");
  keys.duration("idle_after", &Options::idle_after)
      .at_least("1s")
      .at_most("1d")
      .help(
          "close a connection that had no message for this time, to the second; with "
          "long_polling, the user connects again at once; default: never");
  keys.law("push", &Options::push).otherwise("50us").help("CPU time to push one message");
  keys.law("connect", &Options::connect)
      .otherwise("200us")
      .help("CPU time of a new connection, including its encryption");
  keys.law("reconnect_after", &Options::reconnect_after)
      .otherwise("{uniform: {low: 1s, high: 10s}}")
      .help("time until a disconnected user connects again");
  keys.include(&Options::host);
  keys.check([](const Options& options, const KeyPlaces& places) {
    if (options.connected > options.users) {
      places.error("connected", "connected is more than users");
    }
  });
}

/// A push server, with the connections of its users.
class PushService::Server final : public KeyedServer, private HostListener {
 public:
  Server(PushService& service, std::uint32_t number, Host& host)
      : KeyedServer(host, host.name()),
        service_(service),
        number_(number),
        costs_(host.region().seed(), host.name(), "cost") {
    host.add_listener(*this);
  }

  Task<Reply> handle(const Request& request, Packet& packet) override {
    if (request.operation == service_.push_) {
      return has_keys(request) ? handle_each(request, packet, &Request::user) : push(request);
    }
    return request.operation == service_.connect_ ? accept(request) : disconnect(request);
  }

  [[nodiscard]] std::uint32_t number() const { return number_; }

  /// The user is no longer in the map. With long polling, the user gets a reply and asks again.
  void end_connection(std::uint64_t user) {
    --connections;
    if (service_.polling_ && host().up()) {
      post(host(), *service_.polling_, {.operation = service_.connect_, .key = user, .user = user});
    }
  }

  std::int64_t connections = 0;
  std::int64_t wasted = 0;  // pushes to users who were offline

 private:
  Task<Reply> push(const Request& request) {
    service_.connections_.prefetch(request.user);
    const Duration cost = service_.options_.push.sample_duration(costs_);
    const ServiceOutcome outcome = co_await host().work(cost, request.trace);
    if (outcome != ServiceOutcome::kServed) {
      co_return Reply::failed(Status::kOverloaded);
    }
    if (service_.connections_.server_of(request.user) != number_) {
      ++wasted;
      co_return Reply::failed(Status::kNotFound);
    }
    send(service_.deliver_, request);
    if (service_.polling_) {
      service_.connections_.disconnect(request.user, number_);
      end_connection(request.user);
    } else if (service_.options_.idle_after) {
      service_.connections_.touch(request.user, service_.tick());
    }
    co_return Reply{};
  }

  Task<Reply> accept(const Request& request) {
    const Duration cost = service_.options_.connect.sample_duration(costs_);
    const ServiceOutcome outcome = co_await host().work(cost, request.trace);
    if (outcome != ServiceOutcome::kServed) {
      co_return Reply::failed(Status::kOverloaded);
    }
    const auto before = service_.connections_.connect(request.user, number_, service_.tick());
    if (before) {
      --service_.servers_[*before]->connections;
    }
    ++connections;
    if (service_.on_connect_) {
      send(*service_.on_connect_, request);
    }
    co_return Reply{};
  }

  void send(const CallTarget& target, Request message) {
    message.operation = target.operation;
    message.deadline = kTimeMax;  // the sender of the push does not wait for the device
    post(host(), *target.component, message);
  }

  Task<Reply> disconnect(const Request& request) {
    if (service_.connections_.disconnect(request.user, number_)) {
      --connections;
    }
    return work_then_reply(host(), Duration::zero(), request.trace, Reply{});
  }

  void host_crashed(DiskFate) override { service_.on_server_crash(*this); }

  /// Restarts empty; users who have not reconnected elsewhere are offline.
  void host_restarted() override {
    service_.connections_.disconnect_all(number_);
    connections = 0;
  }

  PushService& service_;
  std::uint32_t number_;
  RandomStream costs_;
};

/// Closes idle connections once per tick.
class PushService::IdleCheck final : public Event {
 public:
  explicit IdleCheck(PushService& service) : service_(service) { schedule(); }

  ~IdleCheck() { service_.kernel().cancel(*this); }

  void run() override {
    service_.close_idle();
    schedule();
  }

  [[nodiscard]] std::string describe() const override {
    return "idle connections of " + service_.name();
  }

 private:
  void schedule() { service_.kernel().schedule_in(kTick, *this); }

  PushService& service_;
};

Profile PushService::profile(const Options& options) {
  constexpr double kConnectionBytes = 48;
  const auto connected = static_cast<double>(options.connected);
  const double online = connected / static_cast<double>(std::max<std::int64_t>(options.users, 1));
  Profile profile = options.host.profile("replicas", options.replicas);
  profile.operations = {
      {.name = "push",
       .works = {{options.push}},
       .calls = {{.to = options.deliver, .times = online, .certain = false, .is_awaited = false}},
       .precision = Profile::Precision::kLowerBound,
       .shard_key = Profile::ShardKey::kUser},
      {.name = "connect", .works = {{options.connect}}},
      {.name = "disconnect"}};
  if (options.on_connect) {
    profile.operations[1].calls = {{*options.on_connect, 1, false}};
  }
  // Disconnected users reconnect from the region of the phones, directly and not by message.
  profile.local_callees = {options.deliver};
  profile.memory_needs.push_back({"connected", connected * kConnectionBytes});
  return profile;
}

PushService::PushService(const ComponentContext& context, const Options& options)
    : Component(context), options_(options), connections_(connections_of(options)) {
  for (std::int64_t index = 0; index < options_.replicas; ++index) {
    Host& host = add_host(options_.host.host(
        fmt::format("{}[{}]", name(), index), region(), static_cast<std::size_t>(index)));
    servers_.push_back(std::make_unique<Server>(*this, static_cast<std::uint32_t>(index), host));
    options_.host.limit(*servers_.back());
    add_endpoint(*servers_.back());
  }
  for (std::int64_t index = 0; index < options_.connected; ++index) {
    const std::uint64_t user = static_cast<std::uint64_t>(index) *
                               static_cast<std::uint64_t>(options_.users) /
                               static_cast<std::uint64_t>(options_.connected);
    Server& server = *servers_[static_cast<std::size_t>(index) % servers_.size()];
    // Their last messages are spread over the time until they are idle.
    const double age = static_cast<double>(index + 1) / static_cast<double>(options_.connected);
    connections_.connect(
        user, server.number(), static_cast<ConnectionMap::Tick>(age * static_cast<double>(tick())));
    ++server.connections;
  }
}

PushService::~PushService() = default;

void PushService::connect(const Directory& directory) {
  push_ = directory.operations().id("push");
  connect_ = directory.operations().id("connect");
  deliver_ = directory.resolve(options_.deliver);
  if (options_.on_connect) {
    on_connect_ = directory.resolve(*options_.on_connect);
  }
  if (options_.long_polling) {
    polling_ = std::make_unique<PollingDevices>(way_to_connect());
  }
}

void PushService::start() {
  if (options_.idle_after) {
    idle_check_ = std::make_unique<IdleCheck>(*this);
  }
}

PushConnect PushService::way_to_connect() {
  return {.phones = *deliver_.component->hosts().front(), .service = *this, .operation = connect_};
}

ConnectionMap::Tick PushService::tick() const {
  return static_cast<ConnectionMap::Tick>(
      (options_.idle_after.value_or(Duration::zero()) + kernel().now()) / kTick);
}

void PushService::close_idle() {
  for (const ConnectionMap::Connection& idle : connections_.take_idle(tick())) {
    servers_[idle.server]->end_connection(idle.user);
  }
}

/// Pushes go to the server that holds the user, new connections to the server with the fewest.
Endpoint* PushService::route(const Request& request, Host&, const Endpoint*) {
  if (request.operation == connect_) {
    return &server_for_new_connection();
  }
  const std::optional<std::uint32_t> server = connections_.server_of(request.user);
  return server ? servers_[*server].get() : servers_[request.user % servers_.size()].get();
}

void PushService::prefetch_route(const Request& request) const {
  connections_.prefetch(request.user);
}

PushService::Server& PushService::server_for_new_connection() {
  Server* chosen = nullptr;
  for (const auto& server : servers_) {
    const bool better = chosen == nullptr || server->connections + server->in_flight() <
                                                 chosen->connections + chosen->in_flight();
    if (server->host().up() && better) {
      chosen = server.get();
    }
  }
  return chosen == nullptr ? *servers_.front() : *chosen;
}

void PushService::on_server_crash(Server& server) {
  RandomStream waits(
      region().seed(), server.address(), fmt::format("reconnect {}", returns_.size()));
  std::vector<UserReturns::Return> returns;
  returns.reserve(static_cast<std::size_t>(server.connections));
  connections_.for_each_on(server.number(), [&](std::uint64_t user) {
    const Duration wait = options_.reconnect_after.sample_duration(waits);
    returns.push_back({add_checked(kernel().now(), wait), user});
  });
  returns_.push_back(std::make_unique<UserReturns>(way_to_connect(), std::move(returns)));
}

void PushService::restart_statistics() {
  Component::restart_statistics();
  for (const auto& server : servers_) {
    server->wasted = 0;
  }
}

std::string PushService::layout() const {
  return fmt::format("{} servers", options_.replicas);
}

void declare(Measures<PushService>& measures) {
  measures
      .level("connections",
             "users",
             [](const PushService& push, std::size_t server) {
               return Reading(push.servers_[server]->connections);
             })
      .over_time()
      .help("users with an open connection");
  measures
      .total("wasted",
             "messages",
             [](const PushService& push, std::size_t server) {
               return Reading(push.servers_[server]->wasted);
             })
      .help("messages to users without a connection");
}

}  // namespace napkin::components
