#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/structures/crawler/host_ranks.h"
#include "models/structures/crawler/web_pages.h"
#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

using testing::Each;
using testing::ResultOf;
using testing::SizeIs;

constexpr std::uint64_t page_of(std::uint64_t host, std::uint64_t page) {
  return WebPage{.host = host, .page = page}.url();
}

TEST(Frontier, GivesOutEachPageOnce) {
  Tried frontier("frontier");
  EXPECT_EQ(frontier.call("add", {.key = page_of(1, 5)}).value, 1);
  EXPECT_EQ(frontier.call("add", {.key = page_of(1, 5)}).value, 0);
  EXPECT_EQ(frontier.call("next", {}).value, page_of(1, 5));
  EXPECT_EQ(frontier.call("next", {}).status, Status::kNotFound);
}

TEST(Frontier, LetsAHostRest) {
  Tried frontier("frontier", "{delay: 1s}");
  frontier.call("add", {.key = page_of(1, 5)});
  frontier.call("add", {.key = page_of(1, 6)});
  frontier.call("next", {.now = Time(0)});
  EXPECT_EQ(frontier.call("next", {.now = 5s}).status, Status::kNotFound);
  frontier.call("done", {.key = page_of(1, 5), .now = 5s});
  EXPECT_EQ(frontier.call("next", {.now = 5999ms}).status, Status::kNotFound);
  EXPECT_EQ(frontier.call("next", {.now = 6s}).value, page_of(1, 6));
}

TEST(Frontier, GivesOutAPageAgainIfItsCrawlerDied) {
  Tried frontier("frontier", "{timeout: 30s, delay: 1s}");
  frontier.call("add", {.key = page_of(1, 5)});
  frontier.call("next", {.now = Time(0)});
  EXPECT_EQ(frontier.call("next", {.now = 29s}).status, Status::kNotFound);
  frontier.call("next", {.now = 30s});  // the delay of its host begins
  EXPECT_EQ(frontier.call("next", {.now = 31s}).value, page_of(1, 5));
}

TEST(Frontier, IgnoresWhatATrapInvents) {
  Tried frontier("frontier", "{longest_url: 100B}");
  EXPECT_EQ(frontier.call("add", {.key = page_of(1, WebPage::kFirstInvented + 8)}).value, 1);
  EXPECT_EQ(frontier.call("add", {.key = page_of(1, WebPage::kFirstInvented + 9)}).value, 0);
}

TEST(Frontier, GivesOutPagesOfImportantHostsFirst) {
  constexpr std::uint64_t kHosts = 2000;
  const HostRanks ranks(kHosts);
  const auto first_of = [&ranks](const std::string& priority) {
    Tried frontier("frontier", "{of: web, hosts: 1, priority: " + priority + "}", {.rows = kHosts});
    for (std::uint64_t host = kHosts; host > 0; --host) {
      frontier.call("add", {.key = page_of(host - 1, 5)});
    }
    return ranks.place_of(host_of(frontier.call("next", {}).value));
  };
  EXPECT_LT(first_of("page_rank"), 0.001);
  EXPECT_GT(first_of("none"), 0.1);
}

TEST(HostRanks, AreHighForHostsWithManyLinks) {
  const HostRanks ranks(5'000'000);
  double first = 0;
  for (std::uint64_t host = 0; host < 100; ++host) {
    first += ranks.place_of(host) / 100;
    EXPECT_LT(ranks.place_of(host * 50'000), 1);
  }
  EXPECT_LT(first, 0.001);
  EXPECT_EQ(ranks.place_of(5'000'000), 1);
}

TEST(Robots, ExcludeThePrivatePagesOfAKnownHost) {
  Tried robots("robots", "{ttl: 1h}");
  EXPECT_EQ(robots.call("check", {.key = page_of(1, 5)}).status, Status::kNotFound);
  robots.call("learn", {.key = page_of(1, 5)});
  std::uint64_t allowed = 0;
  for (std::uint64_t page = 0; page < 1000; ++page) {
    allowed += robots.call("check", {.key = page_of(1, page)}).value;
  }
  EXPECT_NEAR(static_cast<double>(allowed), 950, 25);
  EXPECT_EQ(robots.call("check", {.key = page_of(1, 5), .now = 1h}).status, Status::kNotFound);
}

TEST(Web, HasTheSameLinksEachTime) {
  Tried web("web", "{hosts: 10, links: 8}");
  const List links = web.list("fetch", {.key = page_of(3, 1)});
  EXPECT_THAT(links, SizeIs(8));
  EXPECT_THAT(links, Each(ResultOf(host_of, testing::Lt(10))));
  EXPECT_EQ(web.list("fetch", {.key = page_of(3, 1)}), links);
  EXPECT_NE(web.list("fetch", {.key = page_of(3, 2)}), links);
}

TEST(Web, InventsLinksWithoutEndInATrap) {
  Tried web("web", "{links: 0, traps: 100%}");
  EXPECT_EQ(web.list("fetch", {.key = page_of(3, 1)}).at(0), page_of(3, WebPage::kFirstInvented));
  EXPECT_EQ(web.list("fetch", {.key = page_of(3, WebPage::kFirstInvented)}).at(0),
            page_of(3, WebPage::kFirstInvented + 1));
}

}  // namespace
}  // namespace napkin::structures
