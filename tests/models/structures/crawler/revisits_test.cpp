#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

TEST(Revisits, ComeSoonerAfterAChangeAndLaterWithoutOne) {
  Tried frontier("frontier", "{delay: 0s, revisit_after: 8s}");
  Time now{0};
  for (const auto& [text, interval] :
       std::vector<std::pair<std::uint64_t, Duration>>{{1, 8s}, {1, 16s}, {2, 8s}, {3, 4s}}) {
    frontier.call("revisit", {.key = 7, .value = text, .now = now});
    frontier.call("revisit", {.key = 7, .value = text, .now = now});  // a retry
    now += interval;
    EXPECT_EQ(frontier.call("next", {.now = now - 1ms}).status, Status::kNotFound);
    EXPECT_EQ(frontier.call("next", {.now = now}).value, 7);
    frontier.call("done", {.key = 7, .now = now});
  }
}

TEST(Revisits, FindOneNewTextInEachIntervalOfAChangingPage) {
  Tried web("web", "{changing: 100%, change_every: 10s}");
  int changes = 0;
  for (Time now = 1s; now <= 50s; now += 1s) {
    const std::uint64_t before = web.call("fetch", {.key = 7, .now = now - 1s}).version;
    changes += web.call("fetch", {.key = 7, .now = now}).version == before ? 0 : 1;
  }
  EXPECT_EQ(changes, 5);
}

}  // namespace
}  // namespace napkin::structures
