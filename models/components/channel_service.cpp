#include "models/components/channel_service.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "models/algorithms/hash/mix.h"
#include "models/common/calls/caller_pool.h"
#include "sim/component/directory.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"

namespace napkin::components {

namespace {

const ComponentRegistration<ChannelService> registration;

/// Members of a crashed server subscribe again in this many steps.
constexpr std::uint64_t kResubscribeSteps = 100;

}  // namespace

void declare(Declaration<ChannelService::Options>& keys) {
  using Options = ChannelService::Options;
  keys.about("Knows which members of each channel are online, and sends messages to all of them");
  keys.count("replicas", &Options::replicas)
      .scales_as(Scaling::kInstances)
      .at_least(1)
      .at_most(1000)
      .otherwise("1")
      .help("servers; channels are distributed by consistent hashing")
      .capacity("busy fault");
  keys.count("channels", &Options::channels)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(100000000)
      .otherwise("10k")
      .help("number of channels")
      .given();
  keys.law("members", &Options::members, QuantityKind::kCount)
      .otherwise("10")
      .help("members of a channel who are online at the start")
      .given();
  keys.count("users", &Options::users)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(4000000000)
      .otherwise("1M")
      .help("number of users")
      .given();
  keys.count("users_online", &Options::users_online)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(4000000000)
      .otherwise("100k")
      .help("users who are online; members are drawn from them")
      .given();
  keys.key("push", &Options::push, values::call_reference())
      .required()
      .help("operation that sends a message to a member, such as push.push");
  keys.boolean("broadcast", &Options::broadcasts)
      .otherwise("false")
      .help("true: every push server gets each message, as with the Redis adapter of Socket.IO")
      .design();
  keys.law("lookup", &Options::lookup)
      .otherwise("50us")
      .role(KeyRole::kCpuTime)
      .help("CPU time to find the members of a channel")
      .given();
  keys.law("per_member", &Options::per_member)
      .otherwise("5us")
      .role(KeyRole::kCpuTime)
      .help("CPU time to send a message to one member")
      .given();
  keys.duration("resubscribe_within", &Options::resubscribe_within)
      .more_than("0s")
      .otherwise("10s")
      .help("time until all members have subscribed again after a server crash")
      .given();
  declare_client(keys, &Options::client);
  keys.include(&Options::host);
  keys.check([](const Options& options, const KeyPlaces& places) {
    check_client(options.client, {.of_next = false}, places);
  });
}

Profile ChannelService::profile(const Options& options) {
  constexpr double kChannelBytes = 96;
  constexpr double kMemberBytes = 24;
  const double members = std::max(options.members.mean(), 0.0);
  Profile profile = options.host.profile("replicas", options.replicas);
  profile.caller_pool = caller_pool_of(options.client);
  profile.operations = {
      {.name = "publish",
       .works = {{options.lookup}, {options.per_member, members}},
       .calls = {{.to = options.push, .times = members, .certain = false, .is_awaited = false}},
       .precision = Profile::Precision::kLowerBound},
      {.name = "subscribe", .works = {{options.lookup}}},
      {.name = "unsubscribe", .works = {{options.lookup}}}};
  if (options.broadcasts) {
    CallReference all = options.push;
    all.operation = "broadcast";
    profile.operations.front().calls.push_back(
        {.to = all, .is_awaited = false, .passes_bytes = true});
  }
  profile.memory_needs.push_back(
      {"channels",
       static_cast<double>(options.channels) * (kChannelBytes + kMemberBytes * members)});
  return profile;
}

class ChannelService::Server final : public Endpoint, private HostListener {
 public:
  Server(ChannelService& service, Host& host)
      : Endpoint(host, host.name()),
        service_(service),
        costs_(host.region().seed(), host.name(), "cost") {
    host.add_listener(*this);
  }

  Task<Reply> handle(const Request& request, Packet&) override {
    return request.operation == service_.publish_ ? publish(request) : change(request);
  }

  void subscribe_members(std::uint64_t channel) {
    for (const std::uint64_t member : service_.members_of(channel)) {
      table_.subscribe(channel, member);
    }
  }

  [[nodiscard]] std::size_t subscriptions() const { return table_.subscription_count(); }

 private:
  /// Receives one message and sends one to each online member.
  Task<Reply> publish(const Request& request) {
    Duration cost = service_.options_.lookup.sample_duration(costs_);
    std::vector<std::uint64_t> members;
    table_.for_each_member(request.key,
                           [&members](std::uint64_t member) { members.push_back(member); });
    const bool was_forgotten =
        request.key >= first_forgotten_ && std::cmp_less(request.key, service_.options_.channels);
    ++service_.messages_;
    service_.messages_to_nobody_ +=
        members.empty() && std::cmp_greater_equal(request.key, service_.options_.channels) ? 1 : 0;
    for (std::size_t index = 0; index < members.size(); ++index) {
      cost = add_saturating(cost, service_.options_.per_member.sample_duration(costs_));
    }
    const ServiceOutcome outcome = co_await host().work(cost, request.trace);
    if (outcome != ServiceOutcome::kServed) {
      co_return Reply::failed(Status::kOverloaded);
    }
    Request message = request;
    message.operation = service_.push_operation_;
    message.deadline = kTimeMax;
    for (const std::uint64_t member : members) {
      message.user = member;
      service_.push_->prefetch_route(message);
    }
    if (push_ == nullptr) {
      push_ = CallClient(host(), *service_.push_, std::nullopt).target;
    }
    if (service_.options_.broadcasts) {
      Request to_all = message;
      to_all.operation = service_.broadcast_;
      to_all.user = algorithms::mix64(static_cast<std::uint64_t>(service_.messages_));
      post(host(), *push_, to_all);
    }
    for (const std::uint64_t member : members) {
      message.user = member;
      post(host(), *push_, message);
    }
    if (was_forgotten) [[unlikely]] {
      count_missed(message, members);
    }
    co_return Reply{.value = members.size()};
  }

  /// Members who have not subscribed again never get the message. This decides nothing.
  void count_missed(const Request& message, const std::vector<std::uint64_t>& reached) {
    for (const std::uint64_t member : service_.members_of(message.key)) {
      if (std::ranges::count(reached, member) == 0) {
        service_.push_->on_failed(
            host().region(),
            {message.operation, member, message.intended, Status::kUnavailable, true});
      }
    }
  }

  Task<Reply> change(const Request& request) {
    if (request.operation == service_.subscribe_) {
      table_.subscribe(request.key, request.user);
    } else {
      table_.unsubscribe(request.key, request.user);
    }
    const Duration cost = service_.options_.lookup.sample_duration(costs_);
    return work_then_reply(host(), cost, request.trace, Reply{});
  }

  void host_crashed(DiskFate) override {
    table_ = algorithms::ChannelTable();
    first_forgotten_ = 0;
  }

  void host_restarted() override { host().tasks().spawn(refill()); }

  /// The members' clients notice the crash and subscribe again, spread evenly over the given time.
  Task<void> refill() {
    const auto channels = static_cast<std::uint64_t>(service_.options_.channels);
    const Duration pause = service_.options_.resubscribe_within / kResubscribeSteps;
    for (std::uint64_t step = 0; step < kResubscribeSteps; ++step) {
      co_await host().sleep(pause);
      const std::uint64_t end = (step + 1) * channels / kResubscribeSteps;
      first_forgotten_ = end;
      for (std::uint64_t channel = step * channels / kResubscribeSteps; channel < end; ++channel) {
        if (&service_.server_of(channel) == this) {
          subscribe_members(channel);
        }
      }
    }
  }

  ChannelService& service_;
  Target* push_ = nullptr;
  RandomStream costs_;
  algorithms::ChannelTable table_;
  std::uint64_t first_forgotten_ = UINT64_MAX;  // the channel from which on members are missing
};

ChannelService::ChannelService(const ComponentContext& context, const Options& options)
    : WithClients(context,
                  options.client.value_or(ClientKeys{}).over({.eject_for = 1s}),
                  {.of_next = false}),
      options_(options) {
  std::vector<algorithms::Node> members;
  for (std::int64_t index = 0; index < options_.replicas; ++index) {
    Host& host = add_host(options_.host.host(
        fmt::format("{}[{}]", name(), index), region(), static_cast<std::size_t>(index)));
    const auto number = static_cast<std::uint32_t>(index);
    servers_.push_back(std::make_unique<Server>(*this, host));
    options_.host.limit(*servers_.back());
    add_endpoint(*servers_.back());
    members.push_back({.id = static_cast<algorithms::NodeId>(number), .zone = host.zone()});
  }
  ring_.add_all(members);
  for (std::int64_t channel = 0; channel < options_.channels; ++channel) {
    const auto id = static_cast<std::uint64_t>(channel);
    server_of(id).subscribe_members(id);
  }
}

ChannelService::~ChannelService() = default;

void ChannelService::connect(const Directory& directory) {
  publish_ = directory.operations().id("publish");
  subscribe_ = directory.operations().id("subscribe");
  if (options_.broadcasts) {
    broadcast_ = directory.operations().id("broadcast");
  }
  const CallTarget push = directory.resolve(options_.push);
  push_ = push.component;
  push_operation_ = push.operation;
}

/// Only one server has a channel. While the client takes it for silent, calls fail at once.
class ChannelService::OwnerClient final : public Client {
 public:
  OwnerClient(const Setup& setup, const ChannelService& service)
      : Client(setup), service_(service) {
    record_no_decisions();
  }

 private:
  Endpoint* choose(const Request& request, const Endpoint*, Time now) override {
    Endpoint& owner = service_.server_of(request.key);
    const bool watches = keys().check || keys().timeouts.value_or(0) > 0 || keys().connect_timeout;
    return watches && health().avoids(owner.index(), now) ? nullptr : &owner;
  }

  [[nodiscard]] std::size_t choices(const Request&) const override { return 1; }

  const ChannelService& service_;
};

std::unique_ptr<Client> ChannelService::make_client(const Client::Setup& setup) {
  return std::make_unique<OwnerClient>(setup, *this);
}

ChannelService::Server& ChannelService::server_of(std::uint64_t channel) const {
  return *servers_[algorithms::number_of(ring_.owner(algorithms::mix64(channel)))];
}

/// Group membership is drawn from a stream of its own, so it depends neither on the caller nor on
/// the time.
std::vector<std::uint64_t> ChannelService::members_of(std::uint64_t channel) const {
  RandomStream draw(region().seed(), name(), fmt::format("members {}", channel));
  constexpr double kMembersMax = 1e7;
  const auto online = static_cast<std::uint64_t>(std::min(options_.users_online, options_.users));
  const double wanted = std::min(options_.members.sample(draw), static_cast<double>(online));
  const double drawn = within_limit(server_of(channel).host(),
                                    std::floor(std::max(wanted + 0.5, 0.0)),
                                    kMembersMax,
                                    "a channel starts with at most 10M members; write fewer");
  const auto count = static_cast<std::size_t>(drawn);
  const auto users = static_cast<std::uint64_t>(options_.users);
  std::vector<std::uint64_t> members;
  members.reserve(count);
  constexpr std::size_t kSearchedMax = 200;
  std::set<std::uint64_t> many;
  while (members.size() < count) {
    const std::uint64_t user = draw.below(online) * users / online;
    if (count > kSearchedMax ? many.insert(user).second : std::ranges::count(members, user) == 0) {
      members.push_back(user);
    }
  }
  return members;
}

void ChannelService::report_notices(Notices& notices) const {
  constexpr double kStrayShare = 0.05;
  const double share =
      static_cast<double>(messages_to_nobody_) / std::max(static_cast<double>(messages_), 1.0);
  if (share > kStrayShare) {
    notices.add(share > 0.5 ? NoticeCode::kMissingChannels : NoticeCode::kMissingRecipients,
                name(),
                worded("{missing_percent:.1f}% of the messages to {service} are for channels that "
                       "do not exist; give the senders a key below {channels}",
                       {{"missing_percent", 100 * share},
                        {"service", name()},
                        {"channels", options_.channels}}));
  }
  if (const std::int64_t online = std::min(options_.users_online, options_.users);
      options_.members.mean() > static_cast<double>(online)) {
    notices.add(NoticeCode::kMissingRecipients,
                name(),
                worded("the channels of {service} have at most {members} members; raise users and "
                       "users_online",
                       {{"service", name()}, {"members", online}}));
  }
}

std::string ChannelService::lasting_draw() const {
  return options_.members.variance() > 0 ? "the sizes of the channels of " + name() : "";
}

std::string ChannelService::layout() const {
  return fmt::format("{} servers", options_.replicas);
}

void declare(Measures<ChannelService>& measures) {
  measures
      .level(
          "subscriptions",
          "members",
          [](const ChannelService& channels, std::size_t server) {
            return Reading(static_cast<std::int64_t>(channels.servers_[server]->subscriptions()));
          })
      .rule(LevelRule::kSupply)
      .help("members of the channels of a server");
}

}  // namespace napkin::components
