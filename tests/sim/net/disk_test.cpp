#include "sim/net/disk.h"

#include "tests/sim/net/net_fixture.h"

namespace napkin {
namespace {

using ::testing::ElementsAre;
using DiskTest = fixtures::NetTest;

class DiskOfAHost : public DiskTest {
 protected:
  Host& host_ = region_.add_host({.name = "db",
                                  .cores = {},
                                  .bandwidth_bps = 0,
                                  .access = {},
                                  .disk = DiskOptions::hard_disk()});
  std::vector<Time> ended_;

  Task<void> write(Time when) {
    co_await host_.sleep(when);
    co_await host_.write_durably(1000);
    ended_.push_back(host_.kernel().now());
  }

  Task<void> read(std::uint64_t bytes) {
    co_await host_.disk()->access(bytes);
    ended_.push_back(host_.kernel().now());
  }
};

TEST_F(DiskOfAHost, ServesOneAccessAfterTheOther) {
  host_.tasks().start(read(1'000'000));
  host_.tasks().start(read(0));
  run_until(1s);
  EXPECT_THAT(ended_, ElementsAre(20ms, 30ms));
}

// 1,000 bytes take 10 us of transfer.
TEST_F(DiskOfAHost, AFlushServesAllWritesThatWaitForIt) {
  for (const Time when : {0ms, 1ms, 2ms, 3ms, 11ms}) {
    host_.tasks().start(write(when));
  }
  run_until(1s);
  const Time second = 2 * 10ms + 4 * 10us;
  EXPECT_THAT(ended_, ElementsAre(10010us, second, second, second, 3 * 10ms + 5 * 10us));
  EXPECT_EQ(host_.cores().counts().served, 0);
}

TEST_F(DiskOfAHost, WorksAgainAfterACrash) {
  host_.tasks().start(write(0ms));
  at(5ms, [&] { host_.crash(); });
  at(50ms, [&] {
    host_.restart();
    host_.tasks().start(write(0ms));
  });
  run_until(1s);
  EXPECT_THAT(ended_, ElementsAre(60010us));
}

TEST_F(DiskOfAHost, StandsStillWithItsHost) {
  host_.tasks().start(read(0));
  at(4ms, [&] { host_.pause(); });
  at(50ms, [&] { host_.resume(); });
  run_until(1s);
  EXPECT_THAT(ended_, ElementsAre(56ms));
}

TEST_F(DiskTest, BackgroundProcessesRestartWithTheirHost) {
  std::vector<Time> ticks;
  client_->run_in_background([&]() -> Task<void> {
    while (true) {
      co_await client_->sleep(10ms);
      ticks.push_back(client_->kernel().now());
    }
  });
  at(25ms, [&] { client_->crash(); });
  at(100ms, [&] { client_->restart(); });
  run_until(115ms);
  EXPECT_THAT(ticks, ElementsAre(10ms, 20ms, 110ms));
}

}  // namespace
}  // namespace napkin
