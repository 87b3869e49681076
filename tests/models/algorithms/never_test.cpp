// A span without end (kNever, or any span that reaches beyond the range of Time) must never count
// as elapsed. Times before the caller's origin are valid, too.

#include <limits>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/algorithms/balancing/least_loaded.h"
#include "models/algorithms/consensus/lease.h"
#include "models/algorithms/counters/write_merger.h"
#include "models/algorithms/crawler/frontier.h"
#include "models/algorithms/limiters/limiter_registry.h"
#include "models/algorithms/membership/heartbeat_gossip.h"
#include "models/algorithms/payments/idempotency_table.h"
#include "models/algorithms/payments/reconciliation.h"
#include "models/algorithms/queue/consumer_group.h"
#include "models/algorithms/queue/deduplication_window.h"
#include "models/algorithms/queue/delivery_queue.h"
#include "models/algorithms/queue/in_sync_replicas.h"
#include "models/algorithms/queue/priority_queue.h"
#include "models/algorithms/replication/hinted_handoff.h"
#include "models/algorithms/replication/hybrid_logical_clock.h"
#include "models/algorithms/resilience/circuit_breaker.h"
#include "models/algorithms/resilience/heartbeat_table.h"
#include "models/algorithms/resilience/phi_accrual_detector.h"
#include "models/algorithms/schedule/task_graph.h"
#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// Spans that never end: the constant, and one whose sum with any positive time leaves the range.
const std::vector<Duration> kEndless{kNever, kNever - 1ns};

TEST(Never, ARequestWithAnEndlessRetentionRunsOnce) {
  using Outcome = IdempotencyTable<int>::Outcome;
  for (const Duration endless : kEndless) {
    IdempotencyTable<int> table({.lease = 30s, .retention = endless});
    const auto begun = table.begin("k", 1, 1s);
    ASSERT_TRUE(table.complete("k", begun.token, 5, 2s));
    EXPECT_EQ(table.begin("k", 1, 3s).outcome, Outcome::kReplay);
    EXPECT_EQ(table.begin("k", 1, 100'000h).outcome, Outcome::kReplay);
  }
  IdempotencyTable<int> table({.lease = kNever, .retention = 24h});
  (void)table.begin("k", 1, 1s);
  EXPECT_EQ(table.begin("k", 1, 100'000h).outcome, Outcome::kInProgress);
}

TEST(Never, AnEndlessLeaseHasOneHolder) {
  for (const Duration endless : kEndless) {
    LeaseGrantor grantor(endless);
    ASSERT_TRUE(grantor.acquire(kA, 1s).has_value());
    EXPECT_FALSE(grantor.acquire(kB, 2s).has_value());
    EXPECT_FALSE(grantor.acquire(kB, 100'000h).has_value());
  }
  LeaseHolder holder(1.0);
  holder.on_granted(1, kNever, 1s);
  EXPECT_TRUE(holder.may_act(100'000h));
}

TEST(Never, AMessageUnderAnEndlessLeaseIsDeliveredOnce) {
  for (const Duration endless : kEndless) {
    DeliveryQueue queue({.lease = endless});
    queue.publish(7, 1s);
    ASSERT_TRUE(queue.receive(1s).has_value());
    EXPECT_FALSE(queue.receive(2s).has_value());
  }
  DeliveryQueue queue({.lease = 1s, .retry_delays = {kNever}});
  queue.publish(7, 1s);
  queue.publish(8, 1s, kNever);
  const auto delivery = queue.receive(1s);
  ASSERT_TRUE(queue.extend(delivery->receipt, 1s, kNever));
  EXPECT_FALSE(queue.receive(100h).has_value());
  ASSERT_TRUE(queue.fail(delivery->receipt, 100h));
  EXPECT_FALSE(queue.receive(200h).has_value());
}

TEST(Never, AHostWithAnEndlessDelayIsAskedOnce) {
  Frontier frontier({.back_queue_count = 1});
  frontier.set_delay(/*host=*/1, kNever);
  frontier.add({.url = 1, .host = 1}, 0);
  frontier.add({.url = 2, .host = 1}, 0);
  const auto page = frontier.next(1s);
  frontier.done(*page, 1s, 2s);
  EXPECT_FALSE(frontier.next(3s).has_value());

  Frontier slow({.back_queue_count = 1, .delay_per_fetch_time = 10});
  slow.add({.url = 1, .host = 1}, 0);
  slow.add({.url = 2, .host = 1}, 0);
  slow.done(*slow.next(1s), kNever / 2, 2s);
  EXPECT_FALSE(slow.next(3s).has_value());
}

TEST(Never, NodesWithAnEndlessTimeoutStay) {
  for (const Duration endless : kEndless) {
    HeartbeatTable table({.timeout = endless});
    table.beat(7, 1s);
    EXPECT_EQ(table.next_expiry(), kNever);
    EXPECT_THAT(table.expire(100'000h), IsEmpty());
    HeartbeatGossip gossip(kA, endless);
    gossip.receive({{kB, 5}}, -1s);
    EXPECT_TRUE(gossip.is_up(kB, 100'000h));
    EXPECT_THAT(gossip.table(100'000h), ElementsAre(Heartbeat{kB, 5}));
    ConsumerGroup group({.session_timeout = endless}, {{0, 1}});
    group.join({.id = 1, .topics = {0}}, -1s);
    EXPECT_THAT(group.expire_members(100'000h), IsEmpty());
    InSyncReplicas replicas(1, {2}, {.lag_max = endless}, {.log_end = 5, .in_sync = {2}}, -1s);
    EXPECT_THAT(replicas.shrink(100'000h), IsEmpty());
  }
}

TEST(Never, IncrementsHeldWithoutEndAreNotDue) {
  WriteMerger merger({.keys_max = 10, .hold = kNever});
  merger.add(1, 1, 1s);
  EXPECT_FALSE(merger.is_due(100'000h));
  EXPECT_EQ(merger.due_at(), kNever);
}

TEST(Never, AnEndlessWindowRemembersEveryId) {
  DeduplicationWindow seen({.window = kNever});
  EXPECT_TRUE(seen.first_sight(1, -5s));
  EXPECT_FALSE(seen.first_sight(1, 100'000h));
}

TEST(Never, AWindowEndsBeforeTheOriginOfTimeToo) {
  DeduplicationWindow seen({.window = 10s});
  EXPECT_TRUE(seen.first_sight(1, -100s));
  EXPECT_FALSE(seen.first_sight(1, -91s));
  EXPECT_TRUE(seen.first_sight(1, -90s));
}

TEST(Never, AStrictLevelWaitsHoweverLongAgoItsValueCame) {
  PriorityQueue<int> queue({.level_count = 2});
  queue.push(1, Time::min(), 10);
  queue.push(0, Time::max(), 20);
  EXPECT_EQ(queue.pop(), 20);
}

TEST(Never, HintsWithoutAWindowAreKept) {
  HintLog<int> hints({.window = kNever});
  hints.on_down(kA, -1s);
  EXPECT_EQ(hints.store(kA, 100'000h, 1), HintOutcome::kStored);
}

TEST(Never, AClockWithoutABoundTakesEveryStamp) {
  HybridLogicalClock clock;
  EXPECT_TRUE(clock.receive({.physical = Time::max()}, -5s).has_value());
  EXPECT_GT(clock.now(0s), (HybridTime{.physical = Time::max()}));
}

TEST(Never, ABreakerThatOpensForEverStaysOpen) {
  CircuitBreaker breaker({.failures_max = 1, .open_for = kNever});
  breaker.on_failure(*breaker.admit(-1s), -1s);
  EXPECT_EQ(breaker.state(100'000h), CircuitBreaker::State::kOpen);
  EXPECT_EQ(breaker.retry_after(100'000h), kNever);
}

TEST(Never, ADetectorTakesAnyTimes) {
  PhiAccrualDetector detector({.first_interval = kNever});
  detector.beat(Time::min());
  EXPECT_GT(detector.phi(Time::max()), 8);
}

TEST(Never, AnAllowanceForAllTimeIsGivenOnce) {
  for (const auto name : limiter_names()) {
    const auto limiter = make_limiter(name, {.rate = {1, kNever}, .burst = 1});
    ASSERT_TRUE(limiter->take(0s).admitted) << name;
    if (name != "leaking_bucket") {  // it has room for one waiting call
      const Decision second = limiter->take(100'000h);
      EXPECT_FALSE(second.admitted) << name;
      EXPECT_GT(second.retry_after, 1'000'000h) << name;
    }
  }
}

TEST(Never, APaymentMayBePendingWithoutEnd) {
  const BookedPayment payment{.reference = 1, .amount = 5, .booked_at = -1s};
  const auto report = reconcile({payment}, {}, {.grace = kNever}, 100'000h);
  ASSERT_EQ(report.items.size(), 1U);
  EXPECT_EQ(report.items[0].discrepancy, Discrepancy::kPending);
}

TEST(Never, APlanWithAnEndlessTaskHasNoEnd) {
  TaskGraph graph;
  const auto first = graph.add_task(1s);
  const auto endless = graph.add_task(kNever);
  const auto last = graph.add_task(1s);
  graph.add_dependency(first, endless);
  graph.add_dependency(endless, last);
  const TaskPlan plan = plan_tasks(graph);
  EXPECT_EQ(plan.makespan_min, kNever);
  EXPECT_EQ(plan.earliest_start[last], kNever);
  EXPECT_EQ(graph.total_duration(), kNever);
}

TEST(Never, AnAverageFadesBeforeTheOriginOfTimeToo) {
  const PeakLatency latency(10s);
  Backend backend;
  latency.learn(backend, -1000s, 100ms);
  EXPECT_NEAR(latency.load(backend, -1000s) / latency.load(backend, -990s), 2.718, 0.001);
}

}  // namespace
}  // namespace napkin::algorithms
