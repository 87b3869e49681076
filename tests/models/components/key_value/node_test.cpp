#include "models/components/key_value/node.h"

#include <array>
#include <memory>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/algorithms/placement/hash_ring.h"
#include "sim/net/call.h"
#include "sim/net/world.h"

namespace napkin::components {
namespace {

using algorithms::NodeId;

/// Three nodes that each hold all keys, and a client that calls them directly.
class KeyValueNodeTest : public testing::Test {
 protected:
  static constexpr std::uint32_t kNodes = 3;

  explicit KeyValueNodeTest(Duration eject_for = 1s) {
    options_.r = options_.w = {.copies = 2};
    options_.timeout = 1s;
    options_.eject_for = eject_for;
    options_.hint_rate = 64;
    options_.hints_max = 100;
    for (std::uint32_t number = 0; number < kNodes; ++number) {
      Host& host = region_.add_host(
          {.name = "kv[" + std::to_string(number) + "]", .cores = {}, .access = {}});
      nodes_[number] = std::make_unique<KeyValueNode>(host,
                                                      KeyValueNode::Setup{.number = number,
                                                                          .options = options_,
                                                                          .operations = kOperations,
                                                                          .observer = observer_,
                                                                          .detection = detection_,
                                                                          .sample = sample_});
      members_.push_back(nodes_[number].get());
    }
    for (const auto& node : nodes_) {
      node->adopt(ring(1, {}));
    }
  }

  ~KeyValueNodeTest() override { world_.stop(); }

  [[nodiscard]] Content ring(std::uint64_t epoch, std::vector<NodeId> absent) const {
    algorithms::HashRing homes;
    homes.add_all(std::array{algorithms::Node{.id = NodeId{0}},
                             algorithms::Node{.id = NodeId{1}},
                             algorithms::Node{.id = NodeId{2}}});
    return Content::of(KeyValueRing{.epoch = epoch,
                                    .members = members_,
                                    .homes = HomesTable(homes, kNodes),
                                    .more = {},
                                    .nodes = {NodeId{0}, NodeId{1}, NodeId{2}},
                                    .absent = std::move(absent)});
  }

  /// Sends the request to a node now, and stores the reply when it comes.
  void send(std::uint32_t node, const Request& request, Reply& reply) {
    client_.tasks().start(call(*nodes_[node], request, reply));
  }

  /// The reply of a node.
  Reply ask(std::uint32_t node, const Request& request) {
    Reply reply = Reply::failed(Status::kRejected);
    send(node, request, reply);
    run_for(2s);
    return reply;
  }

  void run_for(Duration time) { world_.run_until(world_.horizon() + time); }

  [[nodiscard]] std::int64_t arrived(std::uint32_t node, OperationId operation) const {
    for (const OperationCounts& counts : nodes_[node]->counts()) {
      if (counts.operation == operation) {
        return counts.arrived;
      }
    }
    return 0;
  }

  static constexpr OperationId kPut{9};
  static constexpr KeyValueOperations kOperations{.get = OperationId{1},
                                                  .remove = OperationId{2},
                                                  .store = OperationId{3},
                                                  .fetch = OperationId{4},
                                                  .adopt = OperationId{5},
                                                  .move = OperationId{6}};

  World world_{1};
  Region& region_ = world_.add_region({.name = "here"});
  Host& client_ = region_.add_host({.name = "client", .cores = {}, .access = {}});
  KeyValueOptions options_;
  WriteObserver observer_{WriteObserver::Kind::kValues, kNodes};
  DetectionTimes detection_;
  QuorumSample sample_;
  std::array<std::unique_ptr<KeyValueNode>, kNodes> nodes_;
  std::vector<Endpoint*> members_;

 private:
  Task<void> call(Endpoint& server, Request request, Reply& reply) {
    reply = co_await Call(client_, server, request);
  }
};

TEST_F(KeyValueNodeTest, AReadReturnsTheNewestVersionWhereverItIs) {
  options_.r = {.copies = 3};
  for (std::uint32_t newest = 0; newest < kNodes; ++newest) {
    const std::uint64_t key = 100 + newest;
    for (std::uint32_t node = 0; node < kNodes; ++node) {
      const std::uint64_t version = node == newest ? 8000 : 4000 + 8 * node;
      ask(node, {.operation = kOperations.store, .key = key, .value = version});
    }
    EXPECT_EQ(ask(0, {.operation = kOperations.get, .key = key}).version, 8000U) << newest;
    // The read has repaired the others.
    EXPECT_EQ(nodes_[(newest + 1) % kNodes]->copies().version_of(key), 8000U);
    EXPECT_EQ(nodes_[(newest + 2) % kNodes]->copies().version_of(key), 8000U);
  }
}

TEST_F(KeyValueNodeTest, TwoCoordinatorsNeverGiveTheSameVersion) {
  std::array<Reply, kNodes> replies;
  for (std::uint32_t node = 0; node < kNodes; ++node) {
    send(node, {.operation = kPut, .key = 7}, replies[node]);
  }
  run_for(2s);
  EXPECT_NE(replies[0].version, replies[1].version);
  EXPECT_NE(replies[1].version, replies[2].version);
  // All copies agree on the winner.
  for (const auto& node : nodes_) {
    EXPECT_EQ(node->copies().version_of(7), std::max(replies[1].version, replies[2].version));
  }
}

class KeyValueNodeAvoiding : public KeyValueNodeTest {
 protected:
  KeyValueNodeAvoiding() : KeyValueNodeTest(10s) {}
};

TEST_F(KeyValueNodeAvoiding, EachNodeLearnsFromItsOwnMessagesWhichOthersAreDown) {
  nodes_[2]->host().crash();
  EXPECT_EQ(ask(0, {.operation = kPut, .key = 7}).status, Status::kOk);
  nodes_[2]->host().restart();
  ask(0, {.operation = kPut, .key = 8});
  EXPECT_EQ(arrived(2, kOperations.store), 0);  // node 0 avoids it
  ask(1, {.operation = kPut, .key = 9});
  EXPECT_EQ(arrived(2, kOperations.store), 1);  // node 1 has no reason to
  run_for(10s);
  EXPECT_EQ(nodes_[2]->copies().version_of(7), nodes_[0]->copies().version_of(7));
  EXPECT_EQ(nodes_[2]->copies().version_of(8), nodes_[0]->copies().version_of(8));
}

TEST_F(KeyValueNodeAvoiding, ANodeThatDoesNotAnswerSeveralTimesIsAvoidedToo) {
  nodes_[2]->host().crash(CrashManner::kPowerFails);
  for (std::uint64_t key = 1; key <= PeerView::kUnansweredMax; ++key) {
    ask(0, {.operation = kPut, .key = key});
  }
  EXPECT_EQ(nodes_[0]->hints(), PeerView::kUnansweredMax);
  nodes_[2]->host().restart();
  ask(0, {.operation = kPut, .key = 8});
  EXPECT_EQ(arrived(2, kOperations.store), 0);
  EXPECT_EQ(nodes_[0]->hints(), PeerView::kUnansweredMax + 1);
}

TEST_F(KeyValueNodeAvoiding, ANodeThatMissedOneMessageStillGetsTheNextOne) {
  nodes_[2]->host().crash(CrashManner::kPowerFails);
  ask(0, {.operation = kPut, .key = 7});
  nodes_[2]->host().restart();
  ask(0, {.operation = kPut, .key = 8});
  EXPECT_NE(nodes_[2]->copies().version_of(8), 0U);
}

TEST_F(KeyValueNodeTest, HintsAreHandedOverAlsoAfterARestartOfTheirKeeper) {
  nodes_[2]->host().crash();
  ask(0, {.operation = kPut, .key = 7});
  nodes_[0]->host().crash();
  nodes_[2]->host().restart();
  run_for(5s);
  EXPECT_EQ(nodes_[2]->copies().version_of(7), 0U);
  nodes_[0]->host().restart();
  run_for(5s);
  EXPECT_EQ(nodes_[2]->copies().version_of(7), nodes_[0]->copies().version_of(7));
  EXPECT_EQ(nodes_[0]->hints(), 0U);
}

TEST_F(KeyValueNodeTest, ALostDiskHadTheHintsToo) {
  nodes_[2]->host().crash();
  ask(0, {.operation = kPut, .key = 7});
  EXPECT_EQ(nodes_[0]->hints(), 1U);
  nodes_[0]->host().crash(CrashManner::kProcessDies, DiskFate::kLost);
  EXPECT_EQ(nodes_[0]->hints(), 0U);
  EXPECT_EQ(nodes_[0]->copies().version_of(7), 0U);
}

TEST_F(KeyValueNodeTest, AnOldRingDoesNotReplaceANewerOne) {
  algorithms::HashRing two;
  two.add_all(std::array{algorithms::Node{.id = NodeId{0}}, algorithms::Node{.id = NodeId{1}}});
  const auto order = [&](std::uint64_t epoch, std::size_t copies) {
    return Request{
        .operation = kOperations.adopt,
        .content = Content::of(KeyValueRing{
            .epoch = epoch, .members = members_, .homes = HomesTable(two, copies), .more = {}})};
  };
  options_.r = options_.w = {.copies = 1};
  ask(2, order(5, 2));
  ask(2, order(4, 1));
  EXPECT_EQ(ask(2, {.operation = kPut, .key = 7}).content.as<KeyValueRing>().epoch, 5U);
  EXPECT_NE(nodes_[0]->copies().version_of(7), 0U);
  EXPECT_NE(nodes_[1]->copies().version_of(7), 0U);
  EXPECT_EQ(nodes_[2]->copies().version_of(7),
            0U);  // it does not own the key any more, and reports that
  const Reply reply = ask(2, {.operation = kOperations.get, .key = 7});
  EXPECT_EQ(reply.content.as<KeyValueRing>().epoch, 5U);
}

/// A node was removed from the ring, and does not know it.
TEST_F(KeyValueNodeTest, ANodeThatWasLeftOutHasNoQuorum) {
  nodes_[0]->adopt(ring(2, {NodeId{2}}));
  nodes_[1]->adopt(ring(2, {NodeId{2}}));
  EXPECT_EQ(ask(0, {.operation = kPut, .key = 7}).status, Status::kOk);
  EXPECT_EQ(arrived(2, kOperations.store), 0);
  EXPECT_EQ(ask(2, {.operation = kOperations.get, .key = 7}).status, Status::kUnavailable);
  EXPECT_EQ(ask(2, {.operation = kPut, .key = 8}).status, Status::kUnavailable);
  EXPECT_EQ(nodes_[0]->copies().version_of(8), 0U);
  nodes_[0]->adopt(ring(3, {}));
  nodes_[1]->adopt(ring(3, {}));
  run_for(2s);
  EXPECT_EQ(nodes_[2]->copies().version_of(7), nodes_[0]->copies().version_of(7));
  EXPECT_EQ(nodes_[0]->copies().version_of(8), nodes_[2]->copies().version_of(8));
}

}  // namespace
}  // namespace napkin::components
