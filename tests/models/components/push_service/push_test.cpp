#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// A push a hundred times a second, to one of 1,000 users, of which `connected` are online.
Outcome push(const std::string& connected,
             const std::string& timeline = "[]",
             const std::string& keys = "") {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.send, users: 1000}
  api: {kind: service, on: {send: [{call: push.push, not_found: [{publish: mobile.notify}],
                                    otherwise: [{publish: mobile.notify}]}]}}
  push: {kind: push_service, replicas: 4, users: 1000, deliver: users.deliver, connected: )" +
             connected + keys + R"(}
  mobile: {kind: mobile_push, latency: 10ms}
run: {duration: 20.005s}
timeline: )" +
             timeline + "\n");
}

double connections(const Outcome& outcome) {
  double sum = 0;
  for (const char* const address : {"push[0]", "push[1]", "push[2]", "push[3]"}) {
    sum += outcome.value(address, "connections");
  }
  return sum;
}

TEST(PushService, DeliversToUsersWhoAreConnected) {
  const Outcome outcome = push("1000");
  EXPECT_EQ(outcome.completed("send"), 2000);
  EXPECT_EQ(outcome.completed("deliver"), 2000);
  // To the service, to the push server, down to the phone: three hops and 50 us of work.
  EXPECT_NEAR(outcome.mean_ms("deliver"), 3 * 0.25 + 0.05, 0.01);
  EXPECT_EQ(outcome.value("push[0]", "connections"), 250);
}

/// The sender waits for the push server at most for its timeout, and never for the phone.
TEST(PushService, LeavesThePhoneAsMuchTimeAsItNeeds) {
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {constant: 10/s}
    calls: push.push
    users: 10
    timeout: 100ms
    on: {fetch: [{call: server.read, timeout: 2s}]}
  push: {kind: push_service, users: 10, connected: 10, deliver: users.fetch}
  server: {kind: service, on: {read: [{wait: 1s}]}}
run: {duration: 5.05s}
)");
  EXPECT_EQ(outcome.completed("push"), 50);
  EXPECT_EQ(outcome.completed("fetch"), 40);
}

TEST(PushService, AnswersNotFoundForUsersWhoAreNot) {
  const Outcome outcome = push("500");
  const std::int64_t notified = outcome.arrived_at("mobile", "notify");
  EXPECT_EQ(outcome.completed("deliver") + notified, 2000);
  EXPECT_NEAR(static_cast<double>(notified), 1000, 74);  // 3.3 sigma of 22.4
  const double wasted = outcome.value("push[0]", "wasted") + outcome.value("push[1]", "wasted") +
                        outcome.value("push[2]", "wasted") + outcome.value("push[3]", "wasted");
  EXPECT_EQ(wasted, static_cast<double>(notified));
}

/// The doubt about 2,000 pushes to users that are drawn from `senders`; nothing without one.
std::optional<Notice> doubt_about_recipients(const std::string& keys,
                                             const std::string& senders = "1M") {
  const Outcome outcome = run(R"(
components:
  phones: {kind: clients, arrivals: {constant: 200/s}, calls: sockets.push, users: )" +
                              senders + R"(}
  sockets: {kind: push_service, deliver: phones.deliver, )" +
                              keys + R"(}
run: {duration: 10s}
)");
  const Notice* const doubt = outcome.result.notices.find(NoticeCode::kMissingRecipients);
  return doubt == nullptr ? std::nullopt : std::optional(*doubt);
}

TEST(PushService, DoubtsARunWhosePushesFindNobodyBecauseOfTheDefaultUsers) {
  // 10k of 1M users are connected. The share of 99% has a sigma of 0.22%, so 0.5% is 2.2 sigma.
  EXPECT_EQ(
      doubt_about_recipients("connected: 10k").value_or(Notice()).text,
      "99% of the pushes reach no connected user, because sockets has 1000000 users by default, "
      "and "
      "10000 of them are connected; write sockets.users, and give the senders the same users");
  EXPECT_TRUE(doubt_about_recipients("connected: 10k", "10k"));
  EXPECT_TRUE(doubt_about_recipients("replicas: 2"));  // 100k are connected by default
}

TEST(PushService, OfflineUsersAreNoDoubtIfTheScenarioStatesItsUsers) {
  EXPECT_FALSE(doubt_about_recipients("users: 1M, connected: 10k"));
  EXPECT_FALSE(doubt_about_recipients("users: 10k, connected: 10k", "10k"));
}

TEST(PushService, TheDefaultUsersAreNoDoubtIfTheyDoNotHideNearlyAllRecipients) {
  EXPECT_FALSE(doubt_about_recipients("connected: 500k"));
  EXPECT_FALSE(doubt_about_recipients("connected: 0"));
}

TEST(PushService, UsersOfADeadServerConnectToTheOthers) {
  const Outcome outcome = push("1000",
                               "[{at: 5s, kill: \"push[1]\", for: 14s}]",
                               ", reconnect_after: {uniform: {low: 1s, high: 5s}}");
  EXPECT_EQ(connections(outcome), 1000);
  EXPECT_EQ(outcome.value("push[1]", "connections"), 0);
  std::int64_t connects = 0;
  for (const char* const address : {"push[0]", "push[2]", "push[3]"}) {
    connects += outcome.arrived_at(address, "connect");
  }
  EXPECT_EQ(connects, 250);
  EXPECT_GT(outcome.arrived_at("mobile", "notify"), 40);
  EXPECT_LT(outcome.arrived_at("mobile", "notify"), 140);
  EXPECT_EQ(outcome.completed("deliver") + outcome.arrived_at("mobile", "notify"), 2000);
}

TEST(PushService, AServerComesBackEmpty) {
  // No user reconnects for 10 s. The server is back after 1 s, without connections.
  const Outcome outcome =
      push("1000", "[{at: 5s, kill: \"push[1]\", for: 1s}]", ", reconnect_after: 10s");
  EXPECT_NEAR(outcome.sum("push", "wasted"), 9 * 25, 50);  // any server answers for offline users
  EXPECT_EQ(connections(outcome), 1000);
  EXPECT_GT(outcome.value("push[1]", "connections"), 200);  // it had the fewest
}

/// Messages to ten users for 100 s. A user also runs `greet` after each new connection.
Outcome push_to_ten(const std::string& rate, const std::string& keys) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: )" +
             rate + R"(}, users: 10, calls: push.push, on: {fetch: [], greet: []}}
  push: {kind: push_service, users: 10, connected: 10, deliver: users.fetch,
         on_connect: users.greet, )" +
             keys + R"(}
run: {duration: 100.5s}
)");
}

TEST(PushService, ClosesIdleConnections) {
  EXPECT_EQ(push_to_ten("0.5/s", "idle_after: 1h").value("push[0]", "connections"), 10);
  // Each user gets a message every 20 s on average.
  const Outcome outcome = push_to_ten("0.5/s", "idle_after: 4s");
  EXPECT_EQ(outcome.value("push[0]", "connections"), 0);
  EXPECT_LT(outcome.arrived_at("users", "fetch"), 10);
  EXPECT_EQ(outcome.arrived_at("users", "greet"), 0);
}

TEST(PushService, UsersOfLongPollingAskAgainAfterEachMessage) {
  const Outcome outcome = push_to_ten("0.5/s", "protocol: long_polling");
  EXPECT_EQ(outcome.arrived_at("users", "fetch"), 50);
  EXPECT_EQ(outcome.arrived_at("push[0]", "connect"), 50);
  EXPECT_EQ(outcome.arrived_at("users", "greet"), 50);
  EXPECT_EQ(outcome.value("push[0]", "connections"), 10);
}

TEST(PushService, UsersOfLongPollingAskAgainWithoutMessages) {
  const Outcome outcome = push_to_ten("0.001/s", "protocol: long_polling, idle_after: 20s");
  EXPECT_EQ(outcome.arrived_at("push[0]", "connect"), 10 * 5);
  EXPECT_EQ(outcome.value("push[0]", "connections"), 10);
}

TEST(PushService, ReconnectsThePhonesOfAnotherRegion) {
  const Outcome outcome = run(R"(regions: {east: {}, west: {}}
components:
  phones: {kind: clients, region: west, users: 100, arrivals: {constant: 10/s}, calls: push.push}
  push: {kind: push_service, region: east, replicas: 2, users: 100, connected: 100,
         deliver: phones.deliver}
run: {duration: 15s}
timeline: [{at: 1s, kill: "push[0]"}]
)");
  EXPECT_NEAR(outcome.mean_ms("deliver"), 100, 0.2);
  EXPECT_EQ(outcome.value("push[1]", "connections"), 100);
}

/// A message to a group ten times a second.
Outcome publish(const std::string& timeline = "[]") {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: channels.publish,
          key: {uniform: {low: 0, high: 99}}}
  push: {kind: push_service, users: 1000, connected: 1000, deliver: users.deliver}
  channels: {kind: channel_service, replicas: 2, channels: 100, members: 5, users: 1000,
             users_online: 1000, push: push.push, resubscribe_within: 2s}
run: {duration: 20.05s}
timeline: )" +
             timeline + "\n");
}

TEST(ChannelService, SendsOneMessageToEachMember) {
  const Outcome outcome = publish();
  EXPECT_EQ(outcome.completed("publish"), 200);
  // Five users drawn from a thousand are all different in 99 of 100 cases.
  EXPECT_NEAR(static_cast<double>(outcome.completed("deliver")), 1000, 15);
  EXPECT_NEAR(
      outcome.value("channels[0]", "subscriptions") + outcome.value("channels[1]", "subscriptions"),
      500,
      8);
}

TEST(ChannelService, ACrashedServerIsFilledAgain) {
  const double before = publish().value("channels[0]", "subscriptions");
  const Outcome empty = publish("[{at: 5s, kill: \"channels[0]\"}]");
  EXPECT_EQ(empty.value("channels[0]", "subscriptions"), 0);
  const Outcome filled = publish("[{at: 5s, kill: \"channels[0]\", for: 5s}]");
  EXPECT_EQ(filled.value("channels[0]", "subscriptions"), before);
  EXPECT_EQ(
      publish("[{at: 17s, kill: \"channels[0]\", for: 2s}]").value("channels[0]", "subscriptions") <
          before,
      true);  // half full after a second
}

TEST(MobilePush, FailsAsOftenAsItIsSaid) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: mobile.notify}
  mobile: {kind: mobile_push, latency: 20ms, failures: 10%}
run: {duration: 20.005s}
timeline: [{at: 10s, set: mobile.failures, to: 0%}]
)");
  EXPECT_NEAR(static_cast<double>(outcome.failed("notify")), 100, 31);  // 3.3 sigma of 9.5
  EXPECT_NEAR(outcome.mean_ms("notify"), 20.5, 0.01);
  EXPECT_EQ(outcome.operation("notify").failures.total(11s, 20s), 0);
}

}  // namespace
}  // namespace napkin::components
