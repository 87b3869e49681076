#include "models/components/push_service/push_service.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "models/components/push_service/push_server.h"
#include "sim/component/directory.h"

namespace napkin::components {

namespace {

const ComponentRegistration<PushService> registration;

/// The time resolution for finding idle connections.
constexpr Duration kTick = 1s;

ConnectionMap connections_of(const PushService::Options& options, std::uint64_t connected) {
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
      .help("users who are connected at the start; with one name, in all regions together");
  keys.key("deliver", &Options::deliver, values::call_reference())
      .required()
      .help("operation that receives the messages, such as phones.deliver");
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
      {.name = "disconnect", .shard_key = Profile::ShardKey::kUser}};
  if (options.on_connect) {
    profile.operations[1].calls = {{*options.on_connect, 1, false}};
  }
  profile.memory_needs.push_back({"connected", connected * kConnectionBytes});
  return profile;
}

PushService::PushService(const ComponentContext& context, const Options& options)
    : Component(context), options_(options) {
  for (std::int64_t index = 0; index < options_.replicas; ++index) {
    Host& host = add_host(options_.host.host(
        fmt::format("{}[{}]", name(), index), region(), static_cast<std::size_t>(index)));
    servers_.push_back(std::make_unique<Server>(*this, static_cast<std::uint32_t>(index), host));
    options_.host.limit(*servers_.back());
    add_endpoint(*servers_.back());
  }
}

PushService::~PushService() = default;

void PushService::connect(const Directory& directory) {
  push_ = directory.operations().id("push");
  connect_ = directory.operations().id("connect");
  disconnect_ = directory.operations().id("disconnect");
  relay_ = directory.operations().id("relay");
  deliver_ = directory.resolve(options_.deliver);
  if (options_.on_connect) {
    on_connect_ = directory.resolve(*options_.on_connect);
  }
  const Population* const population = deliver_.component->population();
  users_ = population == nullptr ? std::vector{deliver_.component}
                                 : directory.seen_from({}).find_all(population->name);
}

void PushService::start() {
  find_peers();
  find_ways();
  add_first_connections();
  if (options_.idle_after) {
    idle_check_ = std::make_unique<IdleCheck>(*this);
  }
}

void PushService::add_first_connections() {
  const auto connected = static_cast<std::uint64_t>(options_.connected);
  connections_ = connections_of(options_, connected / peers_.size());
  std::size_t own = 0;
  for (std::uint64_t index = 0; index < connected; ++index) {
    const std::uint64_t user = homes_->connected_user(index);
    if (peers_.size() > 1 && homes_->first_home(user) != number_) {
      continue;
    }
    Server& server = *servers_[own++ % servers_.size()];
    // Their last messages are spread over the time until they are idle.
    const double age = static_cast<double>(index + 1) / static_cast<double>(connected);
    connections_.connect(
        user, server.number(), static_cast<ConnectionMap::Tick>(age * static_cast<double>(tick())));
    ++server.connections;
  }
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
  if (server) {
    return servers_[*server].get();
  }
  // Any server that is up can pass a push on to a peer.
  std::size_t index = request.user % servers_.size();
  for (std::size_t left = peers_.size() > 1 ? servers_.size() : 0;
       left > 0 && !servers_[index]->host().up();
       --left) {
    index = (index + 1) % servers_.size();
  }
  return servers_[index].get();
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
  RandomStream waits(region().seed(), server.address(), fmt::format("reconnect {}", crashes_++));
  std::vector<std::vector<UserReturns::Return>> by_place(devices_.size());
  connections_.for_each_on(server.number(), [&](std::uint64_t user) {
    const Duration wait = options_.reconnect_after.sample_duration(waits);
    by_place[homes_->place_of(user)].push_back({add_checked(kernel().now(), wait), user});
  });
  for (std::size_t place = 0; place < devices_.size(); ++place) {
    Devices& devices = devices_[place];
    auto begin = [&devices, returns = std::move(by_place[place])]() mutable {
      devices.returns.push_back(std::make_unique<UserReturns>(devices.way, std::move(returns)));
    };
    if (Region& there = devices.way.phones.region(); &there == &region()) {
      begin();
    } else {
      region().notify(there, Duration::zero(), std::move(begin));
    }
  }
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
      .rule(LevelRule::kSupply)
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
