#include "sim/net/gather.h"

#include "tests/sim/net/net_fixture.h"

namespace napkin {
namespace {

using fixtures::NetTest;
using fixtures::Worker;

class GatherTest : public NetTest {
 protected:
  /// Three replicas that need 1, 2 and 10 ms.
  void add_replicas() {
    for (const int work_ms : {1, 2, 10}) {
      replicas_.push_back(&server("replica" + std::to_string(work_ms), work_ms * 1ms));
    }
  }

  /// Calls all three and waits for `needed` successes until `deadline`. Records when the wait
  /// ended.
  Task<void> ask(std::size_t needed, Time deadline) {
    Gather replies(*client_, 3);
    for (Worker* const replica : replicas_) {
      replies.send(*replica, Request{.value = 1});
    }
    co_await replies.until(needed, deadline);
    done_at_ = region_.kernel().now();
    successes_ = replies.successes();
    under_way_ = replies.under_way();
  }

  void start(Task<void> task) { client_->tasks().start(std::move(task)); }

  std::vector<Worker*> replicas_;
  Time done_at_{-1};
  std::size_t successes_ = 0;
  std::size_t under_way_ = 0;
};

TEST_F(GatherTest, GoesOnWhenTheQuorumIsReached) {
  add_replicas();
  start(ask(2, 1s));
  run_until(2s);
  EXPECT_EQ(done_at_, 2500us);
  EXPECT_EQ(successes_, 2U);
  EXPECT_EQ(under_way_, 1U);
}

TEST_F(GatherTest, GoesOnWhenTheQuorumHasBecomeImpossible) {
  add_replicas();
  replicas_[0]->status = Status::kConflict;
  replicas_[1]->status = Status::kConflict;
  start(ask(2, 1s));
  run_until(2s);
  EXPECT_EQ(done_at_, 2500us);
  EXPECT_EQ(successes_, 0U);
}

TEST_F(GatherTest, GoesOnAtItsDeadline) {
  add_replicas();
  start(ask(3, 5ms));
  run_until(2s);
  EXPECT_EQ(done_at_, 5ms);
  EXPECT_EQ(successes_, 2U);
  EXPECT_EQ(under_way_, 1U);
}

TEST_F(GatherTest, DoesNotWaitForNothingOrForWhatCannotBe) {
  add_replicas();
  start(ask(0, 1s));
  EXPECT_EQ(done_at_, 0s);
  done_at_ = Time{-1};
  start(ask(4, 1s));
  EXPECT_EQ(done_at_, 0s);
  done_at_ = Time{-1};
  start(ask(2, 0s));
  EXPECT_EQ(done_at_, 0s);
  run_until(1s);
}

TEST_F(GatherTest, CountsARefusalAsAFailure) {
  add_replicas();
  replicas_[1]->host().crash();
  start(ask(3, 1s));
  run_until(2s);
  EXPECT_EQ(done_at_, 500us);
}

TEST_F(GatherTest, MayBeAwaitedAgain) {
  add_replicas();
  std::vector<Time> times;
  std::vector<Status> last;
  const auto twice = [&]() -> Task<void> {
    Gather replies(*client_, 3);
    replies.send(*replicas_[0], Request{});
    replies.send(*replicas_[2], Request{});
    co_await replies.until(1, kTimeMax);
    times.push_back(region_.kernel().now());
    EXPECT_TRUE(replies.ended(0));
    EXPECT_FALSE(replies.ended(1));
    EXPECT_EQ(replies.reply(1).status, Status::kTimeout);
    replies.send(*replicas_[1], Request{});
    co_await replies.until_all_ended(5ms);
    times.push_back(region_.kernel().now());
    co_await replies.until_all_ended(kTimeMax);
    times.push_back(region_.kernel().now());
    EXPECT_EQ(replies.successes(), 3U);
  };
  start(twice());
  run_until(1s);
  EXPECT_THAT(times, ::testing::ElementsAre(1500us, 5ms, 10500us));
}

TEST_F(GatherTest, MayBeDestroyedWhileWaiting) {
  add_replicas();
  start(ask(3, 1s));
  at(1700us, [&] { client_->crash(); });
  run_until(2s);
  EXPECT_EQ(done_at_, Time{-1});
  EXPECT_EQ(region_.calls().open_calls(), 0U);
}

TEST_F(GatherTest, ItsDeadlineWaitsForAPausedHost) {
  add_replicas();
  start(ask(3, 5ms));
  at(3ms, [&] { client_->pause(); });
  at(8ms, [&] { client_->resume(); });
  run_until(1s);
  EXPECT_EQ(done_at_, 8ms);
  EXPECT_EQ(successes_, 2U);
}

TEST_F(GatherTest, AHeldDeadlineDoesNotEndTheNextWait) {
  add_replicas();
  std::vector<Time> times;
  const auto twice = [&]() -> Task<void> {
    Gather replies(*client_, 3);
    for (Worker* const replica : replicas_) {
      replies.send(*replica, Request{});
    }
    co_await replies.until(2, 5ms);  // its second reply is held before its deadline is
    times.push_back(region_.kernel().now());
    co_await replies.until(3, 1s);
    times.push_back(region_.kernel().now());
  };
  start(twice());
  at(2ms, [&] { client_->pause(); });
  at(8ms, [&] { client_->resume(); });
  run_until(1s);
  EXPECT_THAT(times, ::testing::ElementsAre(8ms, 10500us));
}

TEST_F(GatherTest, MayEndWhenAllRepliesAreKnown) {
  add_replicas();
  region_.leave_undisturbed_until(1s);
  std::vector<std::optional<Time>> times;
  const auto process = [&]() -> Task<void> {
    Gather replies(*client_, 3);
    for (Worker* const replica : replicas_) {
      replies.send(*replica, Request{});
    }
    co_await replies.until_all_known(5ms);
    times.insert(times.end(), {region_.kernel().now(), replies.success_at()});
    co_await replies.until_all_known(1s);
    times.insert(times.end(), {region_.kernel().now(), replies.success_at()});
    co_await replies.until_all_ended(1s);
    times.push_back(region_.kernel().now());
  };
  start(process());
  run_until(1s);
  EXPECT_THAT(times, ::testing::ElementsAre(5ms, std::nullopt, 10250us, 10500us, 10500us));
}

/// Replies that cannot be the last ones need no event if no fault is near. Nothing else changes.
TEST(Gather, NotesRepliesThatDoNotEndTheWait) {
  class Test final : public GatherTest {
   public:
    /// The observations of a process that waits for some successes, and then for all calls.
    std::vector<std::int64_t> seen(Duration busy, std::size_t needed, Time deadline, Time calm) {
      add_replicas();
      replicas_[1]->status = Status::kConflict;
      region_.leave_undisturbed_until(calm);
      std::vector<std::int64_t> seen;
      const auto note = [&](const Gather& replies) {
        seen.push_back(region_.kernel().now().count());
        for (std::size_t index = 0; index < replies.size(); ++index) {
          seen.push_back(static_cast<std::int64_t>(replies.reply(index).status));
        }
      };
      const auto process = [&]() -> Task<void> {
        Gather replies(*client_, 3);
        for (Worker* const replica : replicas_) {
          replies.send(*replica, Request{});
        }
        co_await client_->sleep(busy);
        co_await replies.until(needed, deadline);
        note(replies);
        co_await replies.until_all_ended(2 * deadline);
        note(replies);
      };
      start(process());
      run_until(1s);
      events = region_.kernel().events();
      return seen;
    }

    void TestBody() override {}

    std::uint64_t events = 0;
  };

  for (const Duration busy : {Duration(1us), Duration(2ms), Duration(3ms), Duration(20ms)}) {
    for (const std::size_t needed : {0U, 1U, 2U, 3U}) {
      for (const Time deadline : {1ms, 3ms, 6ms, 100ms}) {
        Test disturbed;
        Test calm;
        EXPECT_EQ(calm.seen(busy, needed, deadline, 1s), disturbed.seen(busy, needed, deadline, 0s))
            << busy.count() << " ns, " << needed << " needed until " << deadline.count() << " ns";
        EXPECT_LE(calm.events, disturbed.events);
        if (needed == 0 && deadline == 100ms) {
          EXPECT_EQ(calm.events + (busy > 10ms ? 3 : 2), disturbed.events);
        }
      }
    }
  }
}

}  // namespace
}  // namespace napkin
