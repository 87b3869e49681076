#include "models/components/key_value/siblings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/components/key_value/checks/sibling_ledger.h"
#include "models/structures/arguments.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using algorithms::NodeId;
using structures::Items;
using structures::List;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;
using testing::UnorderedElementsAre;

/// A write by a client who has read this before.
Request write_after(const StoredVersion& stored) {
  const Reply read = reply_with(stored);
  const auto& items = read.content.as<Items>();
  return {
      .content = Content::of(structures::Arguments{
          .value = structures::PassedReply{.list = items.list.value(), .context = items.context}})};
}

/// Node, counter, next node ...
List clock_of(const StoredVersion& stored) {
  return reply_with(stored).content.as<Items>().context;
}

constexpr NodeId kX{1};
constexpr NodeId kY{2};
constexpr NodeId kZ{3};

StoredVersion written(const StoredVersion& read, NodeId coordinator) {
  return with_write(read, write_after(read), coordinator, false).stored;
}

// DeCandia et al., "Dynamo", SOSP 2007, figure 3.
TEST(Siblings, FollowTheExampleOfTheDynamoPaper) {
  const StoredVersion d1 = written({}, kX);
  const StoredVersion d2 = written(d1, kX);
  EXPECT_THAT(clock_of(d2), ElementsAre(1, 2));
  EXPECT_THAT(siblings_in(d2), SizeIs(1));
  const StoredVersion d3 = written(d2, kY);
  const StoredVersion d4 = written(d2, kZ);
  EXPECT_THAT(clock_of(d3), ElementsAre(1, 2, 2, 1));
  EXPECT_THAT(clock_of(d4), ElementsAre(1, 2, 3, 1));
  const StoredVersion both = MergedVersion()(d3, d4);
  EXPECT_THAT(siblings_in(both),
              UnorderedElementsAre(siblings_in(d3).front(), siblings_in(d4).front()));
  const StoredVersion d5 = written(both, kX);
  EXPECT_THAT(siblings_in(d5), SizeIs(1));
  EXPECT_THAT(clock_of(d5), ElementsAre(1, 3, 2, 1, 3, 1));
  EXPECT_EQ(MergedVersion()(d5, d3), d5);
  EXPECT_EQ(MergedVersion()(d4, d5), d5);
}

TEST(Siblings, AWriteWithoutAReadReplacesNothing) {
  const StoredVersion first = with_write({}, {}, kX, false).stored;
  EXPECT_THAT(siblings_in(with_write(first, {}, kX, false).stored), SizeIs(2));
  EXPECT_THAT(siblings_in(with_write(first_siblings(), {}, kX, false).stored), SizeIs(2));
}

TEST(Siblings, AreGoneIfAllOfThemAreDeletions) {
  const StoredVersion first = written({}, kX);
  const StoredVersion deleted = with_write(first, write_after(first), kX, true).stored;
  EXPECT_EQ(reply_with(first).status, Status::kOk);
  EXPECT_EQ(reply_with(deleted).status, Status::kNotFound);
  EXPECT_EQ(reply_with(with_write(deleted, {}, kY, false).stored).status, Status::kOk);
}

TEST(SiblingLedger, FindsWritesThatNobodyHasReadAndNoOwnerHolds) {
  SiblingLedger ledger;
  const auto write = [&ledger](std::uint64_t version, const List& replaced) {
    ledger.begin(7, version, &replaced);
    ledger.acknowledge(7, version);
  };
  const auto lost = [&ledger](const List& held) {
    return ledger.tally([&held](std::uint64_t) { return std::vector{held, List()}; }).lost;
  };
  write(10, {});
  write(11, {});
  EXPECT_EQ(lost({10, 11}), 0);
  EXPECT_EQ(lost({11}), 1);
  EXPECT_EQ(lost({}), 2);
  // A write in doubt replaces 10.
  const List ten{10};
  ledger.begin(7, 12, &ten);
  EXPECT_EQ(lost({11, 12}), 0);
  EXPECT_EQ(lost({12}), 1);
  write(13, {11, 12});
  EXPECT_THAT(ledger.newest(7), ElementsAre(13));
  EXPECT_EQ(lost({13}), 0);
  EXPECT_EQ(lost({11, 12}), 1);
  EXPECT_THAT(ledger.newest(8), IsEmpty());
}

/// Ten shopping carts. Each addition reads the cart, and writes it again.
Outcome carts(const std::string& keys, const std::string& timeline, std::uint64_t seed = 1) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: shop.add, users: 10, timeout: 300ms}
  shop:
    kind: service
    on: {add: [{call: carts.get, as: cart}, {wait: 5ms}, {call: carts.put, value: cart}]}
  carts: {kind: key_value, rows: 5, )" +
                 keys + R"(}
run: {duration: 20s}
expect: [violations(carts) == 0]
timeline: [{at: 15s, set: users.rate_factor, to: 0}, )" +
                 timeline + "]\n",
             seed);
}

const std::string kWrongClock = R"({at: 2s, step_clock: "carts[0]", by: 10s, for: 5s})";

TEST(KeyValueSiblings, KeepAllWritesAlsoIfTheClocksDiffer) {
  EXPECT_GT(carts("versions: last_writer", kWrongClock).value("lost(carts)"), 0);
  const Outcome outcome = carts("versions: vector_clock", kWrongClock);
  EXPECT_EQ(outcome.value("lost(carts)"), 0);
  EXPECT_EQ(outcome.value("at_risk(carts)"), 0);
  EXPECT_EQ(outcome.value("violations(carts)"), 0);
  EXPECT_FALSE(outcome.has_value("current(carts)"));  // all reads
  EXPECT_GT(outcome.value("siblings(carts)"), 1.05);
  EXPECT_LT(outcome.value("siblings(carts)"), 1.5);
}

TEST(KeyValueSiblings, SurviveCrashesPartitionsLostDisksAndNewNodes) {
  const std::string faults = kWrongClock + R"(,
    {at: 1s, kill: "carts[0]", for: 2s},
    {at: 4s, isolate: "carts[1]", for: 2s},
    {at: 7s, kill: "carts[2]", for: 1s, disk_lost: true},
    {at: 11s, add: {to: carts, nodes: 2}})";
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    const Outcome outcome =
        carts("versions: vector_clock, nodes: 5, compare_every: 200ms", faults, seed);
    EXPECT_EQ(outcome.value("lost(carts)"), 0) << seed;
    EXPECT_EQ(outcome.value("at_risk(carts)"), 0) << seed;
    EXPECT_EQ(outcome.value("violations(carts)"), 0) << seed;
  }
}

TEST(KeyValueSiblings, PileUpIfClientsWriteWithoutReadingAndTheRunSaysSo) {
  const auto warnings = [](const std::string& value) {
    return run(R"(
components:
  users: {kind: clients, users: 10, arrivals: {constant: 100/s}, calls: shop.add}
  shop: {kind: service, on: {add: [{call: kv.get, as: old}, {call: kv.put, value: )" +
               value + R"(}]}}
  kv: {kind: key_value, rows: 0, versions: vector_clock}
run: {duration: 10s}
)")
        .result.warnings();
  };
  EXPECT_THAT(warnings("old"), IsEmpty());
  EXPECT_THAT(warnings("0"),
              ElementsAre(testing::AllOf(testing::HasSubstr("100% of the writes do not say"),
                                         testing::HasSubstr("{call: kv.put, value: old}"))));
}

TEST(KeyValueSiblings, TakeLongerToTravelThanOneVersion) {
  const Outcome outcome = run(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 20ms, bandwidth: 1Mbps}]
components:
  writers: {kind: clients, region: east, arrivals: {constant: 1/s}, calls: kv.put, users: 1}
  readers: {kind: clients, region: west, arrivals: {constant: 1/s}, calls: kv.get, users: 1}
  kv: {kind: key_value, region: east, versions: vector_clock, rows: 1}
run: {duration: 8s}
)");
  EXPECT_GT(outcome.max_ms("get"), outcome.min_ms("get") + 8);  // 1 KiB takes 8 ms
}

TEST(KeyValueSiblings, AreNotWrittenIfACoordinatorHasNoRoomForTheRequest) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: kv.put}
  kv: {kind: key_value, versions: vector_clock, nodes: 3, cores: 1, queue: 5, write: 2ms}
run: {duration: 3s}
)");
  EXPECT_GT(outcome.failed("put"), 1000);  // three nodes can do half of the work
  EXPECT_EQ(outcome.value("lost(kv)"), 0);
}

TEST(KeyValueSiblings, ASmallQuorumMissesThem) {
  const std::string cut = R"({at: 2s, isolate: "carts[0]", for: 5s})";
  const std::string small =
      "versions: vector_clock, r: 1, w: 1, read_repair: never, hint_rate: 1/s";
  EXPECT_GT(carts(small + ", promise: regular", cut).value("violations(carts)"), 0);
  EXPECT_LT(carts(small, cut).value("current(carts)"), 1);
}

}  // namespace
}  // namespace napkin::components
