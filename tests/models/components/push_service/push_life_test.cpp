// Push servers are deployed as services are, and devices find out about them by messages.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {

namespace {

Outcome with_devices(const std::string& keys, const std::string& event) {
  return run(fmt::format(R"(
components:
  phones:
    {{kind: clients, users: 600, arrivals: {{constant: 20/s}}, calls: sockets.push,
     on: {{hello: [{{wait: 1ms}}]}}}}
  sockets:
    {{kind: push_service, replicas: 4, cores: 1, users: 600, connected: 600, connect: 2ms,
     reconnect_after: 3s, deliver: phones.deliver, on_connect: phones.hello, {}}}
run: {{duration: 3min}}
timeline: [{{at: 10s, {}}}]
expect: ["connections(sockets[1], end) > 0"]
)",
                         keys,
                         event));
}

TEST(PushLife, DevicesSpreadOverRestartedServers) {
  const Outcome outcome = with_devices("", "kill: sockets, for: 1s");
  EXPECT_EQ(outcome.completed("hello"), 600);
  EXPECT_NEAR(outcome.result.expectations[0].value.value_or(0), 150, 7);
}

TEST(PushLife, HeartbeatsFindASilentServer) {
  for (const char* const fault :
       {"pause: 'sockets[0]'", "isolate: 'sockets[0]'", "kill: 'sockets[0]', power_fails: true"}) {
    const Outcome outcome = with_devices("", fault);
    // The third heartbeat is missed after 11 s at the earliest.
    EXPECT_EQ(outcome.operation("hello").completions.total(0s, 20s), 0) << fault;
    EXPECT_EQ(outcome.completed("hello"), 150) << fault;
  }
}

TEST(PushLife, ADrainSpreadsTheReconnections) {
  const char* const roll = "do: sockets.roll, with: {surge: 4, unavailable: 0}";
  const Outcome sudden = with_devices("", roll);
  const Outcome drained = with_devices("pre_stop: 60s, grace: 90s", roll);
  EXPECT_EQ(sudden.operation("hello").completions.total(0s, 44s), 600);
  EXPECT_NEAR(static_cast<double>(drained.operation("hello").completions.total(0s, 44s)), 310, 30);
  EXPECT_EQ(drained.completed("hello"), 600);
}

}  // namespace

}  // namespace napkin::components
