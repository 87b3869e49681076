// Input from another machine must never abort the process. A return value reports invalid input.

#include <cstdint>
#include <limits>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/algorithms/counters/compact_counter_table.h"
#include "models/algorithms/counters/sharded_counter.h"
#include "models/algorithms/counters/unread_notices.h"
#include "models/algorithms/crawler/frontier.h"
#include "models/algorithms/identifiers/ticket_server.h"
#include "models/algorithms/identifiers/uuid.h"
#include "models/algorithms/limiters/limiter_registry.h"
#include "models/algorithms/payments/ledger.h"
#include "models/algorithms/queue/inbox_table.h"
#include "models/algorithms/queue/leader_epochs.h"
#include "models/algorithms/queue/producer_sequences.h"
#include "models/algorithms/replication/hinted_handoff.h"
#include "models/algorithms/replication/log_shipping.h"
#include "models/algorithms/replication/merkle_tree.h"
#include "models/algorithms/replication/quorum.h"
#include "models/algorithms/sketches/bloom_filter.h"
#include "models/algorithms/sketches/count_min_sketch.h"
#include "models/algorithms/sketches/hyper_log_log.h"
#include "models/algorithms/storage/wide_column_table.h"

namespace napkin::algorithms {
namespace {

TEST(ForeignInput, ALimiterRefusesACostBelowOne) {
  for (const auto name : limiter_names()) {
    const auto limiter = make_limiter(name, {.rate = {10, 1s}});
    const std::int64_t before = limiter->remaining(0s);
    for (const std::int64_t cost : {std::int64_t{0}, std::numeric_limits<std::int64_t>::min()}) {
      EXPECT_FALSE(limiter->take(0s, cost).admitted) << name;
      EXPECT_EQ(limiter->take(0s, cost).retry_after, kNever) << name;
    }
    EXPECT_EQ(limiter->remaining(0s), before) << name;
  }
}

TEST(ForeignInput, NoticesOutOfOrderAreRefused) {
  UnreadNotices notices;
  EXPECT_FALSE(notices.publish(0));
  EXPECT_TRUE(notices.publish(17));
  notices.open(1);
  EXPECT_FALSE(notices.publish(17));
  EXPECT_FALSE(notices.publish(16));
  EXPECT_EQ(notices.unread_count(1), 0U);
}

TEST(ForeignInput, AMessageWithTheIdZeroIsNotFiled) {
  InboxTable inboxes({});
  EXPECT_EQ(inboxes.append(1, 0), InboxTable::Append::kTooOld);
  EXPECT_EQ(inboxes.message_count(1), 0U);
}

TEST(ForeignInput, ALedgerRefusesWhatItDoesNotKnow) {
  Ledger ledger;
  EXPECT_FALSE(ledger.open({.account = 1, .balance_min = 5}));
  EXPECT_EQ(ledger.reverse(2, 1), Ledger::Result::kUnknownTransaction);
  EXPECT_TRUE(ledger.journal().empty());
}

TEST(ForeignInput, ABatchThatMakesNoSenseIsOutOfOrder) {
  ProducerSequences sequences;
  using Verdict = ProducerSequences::Verdict;
  EXPECT_EQ(sequences.check({.producer = 1, .record_count = 0}).verdict, Verdict::kOutOfOrder);
  EXPECT_EQ(sequences.check({.producer = 1, .first_sequence = 1U << 31}).verdict,
            Verdict::kOutOfOrder);
}

TEST(ForeignInput, ALeaderFromThePastGetsNoEpoch) {
  LeaderEpochs epochs;
  EXPECT_TRUE(epochs.assign(5, 100));
  EXPECT_FALSE(epochs.assign(4, 200));
  EXPECT_FALSE(epochs.assign(6, 99));
  EXPECT_EQ(epochs.starts().size(), 1U);
}

TEST(ForeignInput, MoreAcknowledgementsThanHintsCountAsAll) {
  HintLog<int> hints({});
  hints.on_delivered(NodeId{1}, 5);
  hints.store(NodeId{1}, 0s, 7);
  hints.on_delivered(NodeId{1}, 5);
  EXPECT_EQ(hints.size(), 0U);
}

TEST(ForeignInput, NewsOfAReplicaThatWasRemovedIsIgnored) {
  LogShipping shipping({});
  shipping.on_sent(NodeId{1}, LogPosition{0});
  shipping.on_received(NodeId{1}, LogPosition{9});
  EXPECT_EQ(shipping.replicas_count(), 0U);
}

TEST(ForeignInput, CountersOfDifferentWidthsDoNotMerge) {
  ReplicatedCounter here(0, 3);
  here.add(1);
  EXPECT_FALSE(here.merge(ReplicatedCounter(0, 2)));
  EXPECT_TRUE(here.merge(ReplicatedCounter(1, 3)));
  EXPECT_EQ(here.total(), 1);
}

TEST(ForeignInput, SketchesOfDifferentSizesDoNotMerge) {
  BloomFilter bloom(BloomSize::for_items(100, 0.01));
  EXPECT_FALSE(bloom.merge(BloomFilter(BloomSize::for_items(200, 0.01))));
  EXPECT_TRUE(bloom.merge(bloom));
  HyperLogLog distinct(10);
  EXPECT_FALSE(distinct.merge(HyperLogLog(11)));
  EXPECT_TRUE(distinct.merge(HyperLogLog(10)));
  CountMinSketch counts({.error = 0.01});
  EXPECT_FALSE(counts.merge(CountMinSketch({.error = 0.02})));
}

TEST(ForeignInput, TreesOfDifferentDepthsDifferEverywhere) {
  const MerkleTree left(2);
  EXPECT_EQ(MerkleTree::diff(left, MerkleTree(3)).buckets.size(), 4U);
  EXPECT_EQ(left.node(0), 0U);
  EXPECT_EQ(left.node(8), 0U);
}

TEST(ForeignInput, AnAnswerOfAnUnknownReplicaDoesNotCount) {
  QuorumTally tally(3, 2);
  EXPECT_FALSE(tally.on_success(3));
  EXPECT_FALSE(tally.on_failure(-1));
  EXPECT_EQ(tally.outcome(), QuorumOutcome::kPending);
}

TEST(ForeignInput, TheReservedKeyCountsNothing) {
  CompactCounterTable counts;
  constexpr std::uint64_t kReserved = ~std::uint64_t{0};
  EXPECT_EQ(counts.add(kReserved, 0, 5), 0U);
  EXPECT_EQ(counts.get(kReserved, 0), 0U);
  EXPECT_FALSE(counts.erase(kReserved));
  EXPECT_EQ(counts.size(), 0U);
}

TEST(ForeignInput, ATicketServerGivesNoFewerThanOneNumber) {
  TicketServer tickets({});
  EXPECT_FALSE(tickets.take(0).has_value());
  EXPECT_FALSE(tickets.take(-1).has_value());
  EXPECT_EQ(tickets.take()->first, 1);
}

TEST(ForeignInput, APageThatIsNotBeingFetchedIsNotDone) {
  Frontier frontier({});
  EXPECT_FALSE(frontier.done({.url = 1, .host = 1}, 1s, 0s));
  frontier.add({.url = 1, .host = 1}, 0);
  const auto page = frontier.next(0s);
  EXPECT_FALSE(frontier.done({.url = 2, .host = 1}, 1s, 0s));
  EXPECT_TRUE(frontier.done(*page, 1s, 0s));
  EXPECT_FALSE(frontier.done(*page, 1s, 0s)) << "told twice";
}

TEST(ForeignInput, AValueWithoutAColumnIsRefused) {
  WideColumnTable table;
  EXPECT_FALSE(table.apply({.row = "r", .column = {}, .value = "v", .stamp = {}}));
  EXPECT_EQ(table.rows_count(), 0U);
}

TEST(ForeignInput, AClockBefore1970GivesIdsOf1970) {
  UuidV7Generator ids;
  const Uuid first = ids.next(-5s, 0, 0);
  EXPECT_EQ(first.unix_ms(), 0U);
  EXPECT_LT(first, ids.next(-6s, 0, 0));
}

}  // namespace
}  // namespace napkin::algorithms
