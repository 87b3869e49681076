// The keys of a push service.
#include <algorithm>
#include <cmath>

#include "models/common/calls/call_timeout.h"
#include "models/components/push_service/push_service.h"

namespace napkin::components {

namespace {

void declare_push_users(Declaration<PushService::Options>& keys) {
  using Options = PushService::Options;
  keys.key("users", &Options::users, user_count_value())
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(4000000000)
      .otherwise("1M")
      .help("number of users; the connected ones are spread evenly over the user ids")
      .given()
      .lumps(Lumping::kSteady);
  keys.count("connected", &Options::connected)
      .scales_as(Scaling::kAmount)
      .at_most(4000000000)
      .otherwise("100k")
      .help("users who are connected at the start; with one name, in all regions together")
      .given()
      .lumps(Lumping::kSteady);
  keys.bytes("connection_bytes", &Options::connection_bytes)
      .at_most("1GB")
      .otherwise("10kB")
      .help("memory of an open connection, for the size and the price of the servers")
      .given()
      .lumps(Lumping::kSteady);
}

void declare_connecting(Declaration<PushService::Options>& keys) {
  using Options = PushService::Options;
  keys.law("connect", &Options::connect)
      .otherwise("200us")
      .role(KeyRole::kCpuTime)
      .help("CPU time of a new connection, including its encryption")
      .given()
      .lumps(Lumping::kOfEvent);
  keys.list_of("handshake", &Options::handshake, values::object<Step>())
      .help(
          "further steps of a new connection, such as [{call: auth.check}] or [{wait: 100ms}]; "
          "they "
          "go on if the device gives up, and a failure refuses it");
  keys.law("max_age", &Options::max_age)
      .help(
          "a server closes a connection at this age, and its device connects again; default: never")
      .setting()
      .more("busy failures", "new servers get their share of the users later")
      .lumps(Lumping::kTimer);
  keys.law("reconnect_after", &Options::reconnect_after)
      .otherwise("{uniform: {low: 1s, high: 10s}}")
      .help("time until a disconnected user connects again")
      .setting()
      .more("fault", "users are offline for longer")
      .less("fault", "users return in a burst")
      .lumps(Lumping::kOfEvent);
}

void declare_send_buffer(Declaration<PushService::Options>& keys) {
  using Options = PushService::Options;
  using WhenFull = PushService::WhenFull;
  keys.bytes("send_buffer", &Options::send_buffer)
      .at_least("1B")
      .help(
          "the most that a connection keeps for a device that reads slowly, or is one of the "
          "stalled_devices that a timeline sets; default: no limit")
      .setting()
      .more("failures", "slow devices take more memory, and get older messages")
      .lumps(Lumping::kSteady);
  keys.choice<WhenFull>(
          "when_full",
          &Options::when_full,
          {{"close", WhenFull::kClose}, {"drop", WhenFull::kDrop}, {"block", WhenFull::kBlock}})
      .acts_with("send_buffer")
      .help(
          "close: the device loses its connection; drop: it misses the message; block: the push "
          "waits for room, and so does its caller; default: close")
      .setting()
      .ranked("drop close", "messages are dropped")
      .to("close", "timeouts", "a slow device loses messages");
}

void check_handshake(const PushService::Options& options, const KeyPlaces& places) {
  const OnKeys steps = options.steps();
  check_operations(steps, {}, {}, {}, places);
  if (std::ranges::any_of(all_steps(steps),
                          [](const Step* one) { return one->respond.has_value(); })) {
    places.error("handshake",
                 "a device is connected only after the last step",
                 "remove respond, and move the later steps to on_connect");
  }
  if (options.max_age &&
      !(options.max_age->mean() >= 1e6 && std::isfinite(options.max_age->mean()))) {
    places.error("max_age", "expected a mean age of at least 1ms", "for example, write 1h");
  }
}

void declare_delivery(Declaration<PushService::Options>& keys) {
  using Options = PushService::Options;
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
          "message, and the user connects again at once")
      .setting();
  keys.duration("idle_after", &Options::idle_after)
      .role(KeyRole::kPeriod)
      .at_least("1s")
      .at_most("1d")
      .help(
          "close a connection that had no message for this time, to the second; with "
          "long_polling, the user connects again at once; default: never")
      .setting();
  keys.law("push", &Options::push)
      .otherwise("50us")
      .role(KeyRole::kCpuTime)
      .help("CPU time to push one message")
      .given()
      .lumps(Lumping::kTime);
  keys.law("hear", &Options::hear)
      .otherwise("50us")
      .role(KeyRole::kCpuTime)
      .help("CPU time of each server for a broadcast, even if none of its users is concerned")
      .given()
      .lumps(Lumping::kTime);
}

}  // namespace

void declare(Declaration<PushService::Pings>& keys) {
  keys.about("The pings with which a server finds dead connections");
  keys.key("every", &PushService::Pings::every, duration_or("never"))
      .role(KeyRole::kCheckPeriod)
      .at_least("1ms")
      .otherwise("25s")
      .help("time between two pings; never: a dead connection lasts until its device returns")
      .setting()
      .less("fault failures", "there are more pings")
      .usual("1s", "10min");
  keys.duration("timeout", &PushService::Pings::timeout)
      .role(KeyRole::kTimeout)
      .more_than("0s")
      .otherwise("20s")
      .acts_unless("every", {"never"})
      .help("the server closes a connection whose ping has no answer for this time")
      .setting()
      .less("fault failures", "a slow device may lose its connection")
      .usual("1s", "10min");
}

void declare(Declaration<PushService::Options>& keys) {
  using Options = PushService::Options;
  keys.about("Servers with a persistent connection to each online user");
  keys.count("replicas", &Options::replicas)
      .scales_as(Scaling::kInstances)
      .at_least(1)
      .at_most(1000)
      .otherwise("1")
      .help("servers")
      .capacity("busy fault");
  declare_push_users(keys);
  declare_delivery(keys);
  declare_connecting(keys);
  declare_send_buffer(keys);
  keys.law("start_up", &Options::start_up)
      .help("time until a new or restarted server accepts connections; default: 0s")
      .given()
      .lumps(Lumping::kOfEvent);
  keys.include(&Options::stop);
  keys.included("pre_stop")
      .help("a removed server closes its connections evenly over this time; default: 0s");
  keys.key("client", &Options::client, client_value())
      .help(
          "how devices connect; check: their heartbeats, by default every 5s with 3 failures; "
          "timeout of a handshake: 5s; retry: their back-off, by default 1s; views: 7");
  keys.object("ping", &Options::ping)
      .help("until a ping fails, a push to a device without a network succeeds, and is lost");
  keys.key("through", &Options::through, values::call_reference())
      .help(
          "the balancer through which devices connect, such as front.connect; default: an ideal "
          "one");
  keys.include(&Options::host);
  keys.check([](const Options& options, const KeyPlaces& places) {
    check_client(options.client, {}, places);
    check_handshake(options, places);
    for (const std::string key : {"linger", "connections", "within"}) {
      if (options.client && options.client->node.at(key)) {
        places.error_at(options.client->node.at(key),
                        key + " has no effect on the connections of devices",
                        "remove it");
      }
    }
    if (options.connected > options.users.count) {
      places.error("connected", "connected is more than users");
    }
  });
}

}  // namespace napkin::components
