#include "models/algorithms/replication/log_shipping.h"

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/algorithms/replication/replica_log.h"
#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

using ::testing::ElementsAre;

LogPosition at(std::uint64_t records) {
  return {records};
}

LogShipping shipping_to_two(LogShippingOptions options, std::uint64_t end) {
  LogShipping shipping(options);
  shipping.add_replica(kB, at(0));
  shipping.add_replica(kC, at(0));
  shipping.on_appended(at(end));
  return shipping;
}

TEST(LogShipping, AsynchronousCommitsWhatIsDurableOnThePrimary) {
  LogShipping shipping = shipping_to_two({.mode = ReplicationMode::kAsynchronous}, 10);
  EXPECT_EQ(shipping.committed(at(7)), at(7));
}

TEST(LogShipping, SemiSynchronousWaitsForAsManyReplicasAsAsked) {
  LogShipping one = shipping_to_two({.mode = ReplicationMode::kSemiSynchronous}, 10);
  LogShipping two =
      shipping_to_two({.mode = ReplicationMode::kSemiSynchronous, .acknowledgements = 2}, 10);
  for (LogShipping* shipping : {&one, &two}) {
    shipping->on_received(kB, at(8));
    shipping->on_received(kC, at(5));
  }
  EXPECT_EQ(one.committed(at(10)), at(8));
  EXPECT_EQ(one.committed(at(6)), at(8)) << "never goes back";
  EXPECT_EQ(two.committed(at(10)), at(5));
}

TEST(LogShipping, SynchronousWaitsUntilEveryReplicaHasApplied) {
  LogShipping shipping = shipping_to_two({.mode = ReplicationMode::kSynchronous}, 10);
  shipping.on_received(kB, at(10));
  shipping.on_received(kC, at(10));
  EXPECT_EQ(shipping.committed(at(10)), at(0));
  shipping.on_applied(kB, at(9));
  shipping.on_applied(kC, at(4));
  EXPECT_EQ(shipping.committed(at(10)), at(4));
}

TEST(LogShipping, SemiSynchronousWithoutReplicasCommitsOnlyAfterTheTimeOut) {
  LogShipping shipping({.mode = ReplicationMode::kSemiSynchronous});
  shipping.on_appended(at(3));
  EXPECT_EQ(shipping.committed(at(3)), at(0));
  shipping.on_wait_timed_out();
  EXPECT_EQ(shipping.committed(at(3)), at(3));
}

TEST(LogShipping, ReturnsToWaitingOnceAReplicaHasCaughtUp) {
  LogShipping shipping = shipping_to_two({.mode = ReplicationMode::kSemiSynchronous}, 10);
  shipping.on_wait_timed_out();
  shipping.on_received(kB, at(9));
  EXPECT_TRUE(shipping.is_degraded());
  shipping.on_received(kB, at(10));
  EXPECT_FALSE(shipping.is_degraded());
  shipping.on_appended(at(12));
  EXPECT_EQ(shipping.committed(at(12)), at(10));
}

TEST(LogShipping, OnlySemiSynchronousGivesUpWaiting) {
  LogShipping shipping = shipping_to_two({.mode = ReplicationMode::kSynchronous}, 10);
  shipping.on_wait_timed_out();
  EXPECT_FALSE(shipping.is_degraded());
  EXPECT_EQ(shipping.committed(at(10)), at(0));
}

TEST(LogShipping, SendsAgainWhatWasUnderwayWhenTheConnectionBroke) {
  LogShipping shipping = shipping_to_two({}, 10);
  shipping.on_sent(kB, at(9));
  shipping.on_received(kB, at(4));
  shipping.on_disconnected(kB);
  EXPECT_EQ(shipping.progress(kB).sent, at(4));
}

TEST(LogShipping, BearsReportsThatComeLateOrFromTheRemoved) {
  LogShipping shipping = shipping_to_two({}, 10);
  shipping.on_received(kB, at(8));
  shipping.on_received(kB, at(3));
  EXPECT_EQ(shipping.progress(kB).received, at(8));
  shipping.remove_replica(kC);
  shipping.on_applied(kC, at(8));
  EXPECT_EQ(shipping.replicas_count(), 1U);
}

TEST(LogShipping, PromotesWhoHasReceivedTheMost) {
  LogShipping shipping = shipping_to_two({}, 10);
  shipping.add_replica(kD, at(0));
  shipping.on_received(kC, at(7));
  shipping.on_received(kD, at(7));
  EXPECT_EQ(shipping.failover_candidate(), kC);
  shipping.on_applied(kD, at(6));
  EXPECT_EQ(shipping.failover_candidate(), kD);
  EXPECT_EQ(shipping.committed(at(10)), at(10));
  EXPECT_EQ(shipping.lost_if_promoted(kD), 3U);
  EXPECT_EQ(shipping.lost_if_promoted(kB), 10U);
  EXPECT_EQ(shipping.lag(kD), 4U);
}

TEST(LogShipping, HasNobodyToPromoteWithoutReplicas) {
  const LogShipping shipping({});
  EXPECT_EQ(shipping.failover_candidate(), std::nullopt);
  EXPECT_EQ(shipping.received_by_all(), at(0));
}

using Replica = ReplicaLog<int>;

TEST(ReplicaLog, AppliesInOrderWhatIsDurable) {
  Replica replica;
  const std::vector<int> batch{1, 2};
  EXPECT_EQ(replica.receive(at(0), batch), ReceiveOutcome::kAccepted);
  EXPECT_EQ(replica.apply_next(), std::nullopt);
  replica.flush();
  EXPECT_EQ(replica.apply_next(), 1);
  EXPECT_EQ(replica.apply_next(), 2);
  EXPECT_EQ(replica.apply_next(), std::nullopt);
}

TEST(ReplicaLog, TakesOnlyTheNewPartOfABatchThatOverlaps) {
  Replica replica;
  replica.receive(at(0), std::vector{1, 2});
  EXPECT_EQ(replica.receive(at(1), std::vector{2, 3}), ReceiveOutcome::kAccepted);
  EXPECT_EQ(replica.receive(at(0), std::vector{1, 2}), ReceiveOutcome::kKnown);
  EXPECT_EQ(replica.received(), at(3));
}

TEST(ReplicaLog, RefusesABatchWithAHoleBeforeIt) {
  Replica replica;
  EXPECT_EQ(replica.receive(at(1), std::vector{2}), ReceiveOutcome::kGap);
  EXPECT_EQ(replica.received(), at(0));
}

TEST(ReplicaLog, ForgetsInACrashWhatWasNotFlushed) {
  Replica replica;
  replica.receive(at(0), std::vector{1, 2});
  replica.flush();
  replica.receive(at(2), std::vector{3});
  EXPECT_EQ(replica.crash(), 1U);
  EXPECT_EQ(replica.received(), at(2));
}

TEST(ReplicaLog, RewindsToTheHistoryOfANewPrimary) {
  Replica replica;
  replica.receive(at(0), std::vector{1, 2, 3});
  replica.flush();
  replica.apply_next();
  EXPECT_THAT(replica.rewind_to(at(2)), ElementsAre(3));
  EXPECT_EQ(replica.applied(), at(1));
}

TEST(ReplicaLog, BecomesThePrimarysLogWhenPromoted) {
  Replica replica(at(10));
  replica.receive(at(10), std::vector{11});
  replica.flush();
  replica.apply_next();
  replica.purge_applied();
  auto log = std::move(replica).promote();
  EXPECT_EQ(log.append(12), at(12));
}

// A primary and three replicas on a network that delays, repeats and loses messages. Then the
// primary dies and the candidate takes over. With one acknowledgement, no write that was confirmed
// to a client is lost.
class Cluster {
 public:
  Cluster(ReplicationMode mode, std::uint64_t seed)
      : shipping_({.mode = mode}), random_(seed), replicas_{{kB, {}}, {kC, {}}, {kD, {}}} {
    for (const auto& [node, replica] : replicas_) {
      shipping_.add_replica(node, {});
    }
  }

  void step() {
    const NodeId node{static_cast<std::uint32_t>(random_() % 3 + 2)};
    Replica& replica = replicas_.at(node);
    switch (random_() % 6) {
      case 0:
        shipping_.on_appended(log_.append(static_cast<int>(log_.end().records) + 1));
        break;
      case 1:
        log_.mark_durable(log_.end());
        acknowledged_ = shipping_.committed(log_.durable());
        break;
      case 2: {  // a batch from an assumed position of the replica, which may be outdated
        const LogPosition from{random_() % (shipping_.progress(node).received.records + 1)};
        const auto batch = log_.read_after(from, random_() % 4);
        shipping_.on_sent(node, std::max(shipping_.progress(node).sent, from + batch.size()));
        EXPECT_NE(replica.receive(from, batch), ReceiveOutcome::kGap);
        break;
      }
      case 3:
        replica.flush();
        shipping_.on_received(node, replica.durable());
        break;
      case 4:
        if (const auto record = replica.apply_next()) {
          EXPECT_EQ(*record, static_cast<int>(replica.applied().records));
          shipping_.on_applied(node, replica.applied());
        }
        break;
      default:
        if (random_() % 10 == 0) {
          replica.crash();
          shipping_.on_disconnected(node);
        }
    }
    acknowledged_ = std::max(acknowledged_, shipping_.committed(log_.durable()));
  }

  std::uint64_t lost_in_failover() {
    const auto candidate = shipping_.failover_candidate();
    Replica& replica = replicas_.at(*candidate);
    replica.crash();  // worst case: the candidate restarts as well
    const std::uint64_t lost = acknowledged_ - replica.received();
    EXPECT_LE(lost, shipping_.lost_if_promoted(*candidate));
    return lost;
  }

 private:
  WriteAheadLog<int> log_;
  LogShipping shipping_;
  std::mt19937_64 random_;
  std::map<NodeId, Replica> replicas_;
  LogPosition acknowledged_;
};

std::uint64_t lost_over_many_failovers(ReplicationMode mode) {
  std::uint64_t lost = 0;
  for (std::uint64_t seed = 0; seed < 400; ++seed) {
    Cluster cluster(mode, seed);
    for (int step = 0; step < 300; ++step) {
      cluster.step();
    }
    lost += cluster.lost_in_failover();
  }
  return lost;
}

TEST(LogShipping, SemiSynchronousLosesNoAcknowledgedWriteInAFailover) {
  EXPECT_EQ(lost_over_many_failovers(ReplicationMode::kSemiSynchronous), 0U);
  EXPECT_EQ(lost_over_many_failovers(ReplicationMode::kSynchronous), 0U);
}

TEST(LogShipping, AsynchronousLosesAcknowledgedWritesInAFailover) {
  EXPECT_GT(lost_over_many_failovers(ReplicationMode::kAsynchronous), 0U);
}

}  // namespace
}  // namespace napkin::algorithms
