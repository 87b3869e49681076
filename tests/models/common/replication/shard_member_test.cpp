#include <array>

#include <gmock/gmock.h>

#include "models/common/replication/caller_view.h"
#include "tests/models/common/replication/lone_member.h"

namespace napkin::components {
namespace {

/// Stands for the other members. It rejects all messages.
class Stranger final : public Endpoint {
 public:
  explicit Stranger(Host& host) : Endpoint(host, host.name()) {}

  Task<Reply> handle(const Request&, Packet&) override {
    co_return Reply::failed(Status::kUnavailable);
  }
};

class Replica : public LoneMember {
 protected:
  explicit Replica(std::optional<DiskOptions> disk = {}) {
    rules_ = {.replication = {.replicas = 3,
                              .replication = algorithms::ReplicationMode::kSemiSynchronous,
                              .fail_over_after = 1s},
              .apply = Law::constant(1ms)};
    start(others_, 1, disk);
  }

  Reply send(const LogPiece& piece) { return ask(piece.request(id("replicate"), 1)); }

 private:
  std::optional<Stranger> others_;
};

TEST_F(Replica, ReceivesAndAppliesTheLog) {
  EXPECT_EQ(send({.term = 1, .from = {0}, .to = {10}}).value, 10);
  EXPECT_EQ(ask_for_report(1).applied.records, 10);
}

TEST_F(Replica, RefusesAGap) {
  EXPECT_EQ(send({.term = 1, .from = {1}, .to = {2}}).status, Status::kConflict);
}

TEST_F(Replica, RefusesAnOldPrimaryFromTheElectionOn) {
  EXPECT_EQ(ask_for_report(2).term, 2);
  const Reply reply = send({.term = 1, .from = {0}, .to = {1}});
  EXPECT_EQ(reply.status, Status::kConflict);
  EXPECT_EQ(reply.version, 2);
  EXPECT_EQ(ask_for_report(2).received.records, 0);
}

TEST_F(Replica, RemovesRecordsThatANewPrimaryDoesNotHave) {
  send({.term = 1, .from = {0}, .to = {10}});
  LogHistory history{.term = 2, .end = {9}, .terms = {}};
  history.terms.assign(1, 0);
  history.terms.assign(2, 7);
  const Reply reply = ask({.operation = id("join"), .content = Content::of(history)});
  EXPECT_EQ(reply.value, 7);  // the rest was written in another term
  EXPECT_EQ(ask_for_report(2).received.records, 7);
  EXPECT_EQ(send({.term = 2, .from = {7}, .to = {9}}).value, 9);
}

TEST_F(Replica, KnowsTheTermOfItsLogAfterARestart) {
  node_->host().crash();
  node_->host().restart();
  send({.term = 1, .from = {0}, .to = {10}});
  EXPECT_EQ(ask_for_report(1).last_term, 1);
}

TEST_F(Replica, TakesRecordsOnlyAfterItHasComparedItsLogWithThatOfThePrimary) {
  send({.term = 1, .from = {0}, .to = {10}});
  ask_for_report(2);
  EXPECT_EQ(send({.term = 2, .from = {10}, .to = {11}}).status, Status::kConflict);
  EXPECT_EQ(ask_for_report(2).received.records, 10);
}

TEST_F(Replica, DoesNotCompareItsLogWithThatOfAnOldPrimary) {
  send({.term = 1, .from = {0}, .to = {10}});
  ask_for_report(2);
  const LogHistory history{.term = 1, .end = {}, .terms = {}};
  const Reply reply = ask({.operation = id("join"), .content = Content::of(history)});
  EXPECT_EQ(reply.status, Status::kConflict);
  EXPECT_EQ(reply.version, 2);
  EXPECT_EQ(ask_for_report(2).received.records, 10);
}

TEST_F(Replica, SendsClientsToThePrimaryThatItKnows) {
  rules_.add(id("write")).work = Law::constant(1ms);
  ask({.operation = id("lead"), .content = Content::of(Leadership{.term = 2, .primary = 2})});
  const Reply reply = ask({.operation = id("write")});
  EXPECT_EQ(reply.status, Status::kUnavailable);
  EXPECT_EQ(reply.value, CallerView::name_of(2));
  node_->host().crash();
  node_->host().restart();
  EXPECT_EQ(ask({.operation = id("write")}).value, 0) << "another one may lead meanwhile";
}

TEST_F(Replica, LearnsTheTermFromANewPrimary) {
  const LogHistory history{.term = 3, .end = {}, .terms = {}};
  ask({.operation = id("join"), .content = Content::of(history)});
  EXPECT_EQ(ask_for_report(1).term, 3);
}

TEST_F(Replica, AppliesTheRestOfItsLogAfterARestart) {
  rules_.apply = Law::constant(100ms);
  send({.term = 1, .from = {0}, .to = {30}});
  node_->host().crash();
  node_->host().restart();
  run_for(2s);
  EXPECT_EQ(ask_for_report(1).applied.records, 30);
}

/// Stands for a host of the control group.
class ControlPlayer final : public Endpoint {
 public:
  explicit ControlPlayer(Host& host) : Endpoint(host, host.name()) {}

  Task<Reply> handle(const Request&, Packet&) override {
    ++heartbeats;
    if (delay > Duration::zero()) {
      co_await host().sleep(delay);
    }
    co_return leads ? Reply{.content = Content::of(Leadership{})}
                    : Reply::failed(Status::kConflict);
  }

  bool leads = false;
  Duration delay{0};
  int heartbeats = 0;
};

class ReplicaWithControl : public Replica {
 protected:
  ReplicaWithControl() {
    for (auto& player : players_) {
      player.emplace(stranger_->host());
      control_.push_back(&*player);
    }
    players_[1]->leads = true;
  }

  ~ReplicaWithControl() override { world_.stop(); }  // before the players are destroyed

  /// The heartbeats that each of them gets within a second, at 20 a second.
  std::array<int, 3> heartbeats_in_a_second() {
    std::array<int, 3> before{};
    std::ranges::transform(players_, before.begin(), [](auto& one) { return one->heartbeats; });
    run_for(1s);
    std::array<int, 3> count{};
    for (std::size_t number = 0; number < 3; ++number) {
      count[number] = players_[number]->heartbeats - before[number];
    }
    return count;
  }

  std::array<std::optional<ControlPlayer>, 3> players_;
};

TEST_F(ReplicaWithControl, SendsHeartbeatsToTheLeaderOnly) {
  run_for(100ms);
  EXPECT_THAT(heartbeats_in_a_second(), testing::ElementsAre(0, 20, 0));
}

TEST_F(ReplicaWithControl, LooksForTheNextLeader) {
  run_for(100ms);
  players_[1]->leads = false;
  players_[2]->leads = true;
  run_for(100ms);
  EXPECT_THAT(heartbeats_in_a_second(), testing::ElementsAre(0, 0, 20));
  players_[2]->delay = 100s;  // it is silent
  players_[0]->leads = true;
  run_for(300ms);
  EXPECT_THAT(heartbeats_in_a_second(), testing::ElementsAre(20, 0, 0));
}

/// Its answers are slower than the next heartbeats.
MemberLog log_of_ten() {
  MemberLog log;
  log.applied = {10};
  return log;
}

TEST_F(ReplicaWithControl, KeepsASlowLeader) {
  run_for(100ms);
  players_[1]->delay = 120ms;
  run_for(500ms);
  EXPECT_THAT(heartbeats_in_a_second(), testing::ElementsAre(0, 20, 0));
}

struct EmptyStructure final : structures::Structure {
  Reply apply(const structures::Command&) override { return {}; }

  [[nodiscard]] std::uint64_t digest() const override { return 0; }

  [[nodiscard]] std::unique_ptr<Structure> copy() const override {
    return std::make_unique<EmptyStructure>();
  }
};

class ReplicaWithData : public Replica {
 protected:
  ReplicaWithData() {
    node_->hold([] { return std::make_unique<EmptyStructure>(); });
  }

  /// The last part of the data of a primary, which has ten records.
  Reply send_copy(std::uint64_t term) {
    const EmptyStructure rows;
    return ask({.operation = id("copy"),
                .content = Content::of(DataCopy(term, log_of_ten(), 0, &rows, placement_))});
  }
};

TEST_F(ReplicaWithData, ContinuesWithTheDataOfThePrimaryWhenItHasAllParts) {
  EXPECT_EQ(ask({.operation = id("copy")}).value, 0);
  EXPECT_EQ(send_copy(1).value, 10);
}

TEST_F(ReplicaWithData, NeedsNoComparisonOfTheLogsAfterACopy) {
  ask_for_report(2);
  send_copy(2);
  EXPECT_EQ(send({.term = 2, .from = {10}, .to = {10}}).value, 10);
}

TEST_F(ReplicaWithData, RefusesTheDataOfAnOldPrimary) {
  ask_for_report(2);
  const Reply reply = send_copy(1);
  EXPECT_EQ(reply.status, Status::kConflict);
  EXPECT_EQ(reply.version, 2);
  EXPECT_EQ(ask_for_report(2).received.records, 0);
}

TEST_F(ReplicaWithData, TakesNoPartInItsShardWhileItRestoresABackup) {
  rules_.replicas_answer = true;
  rules_.add(id("read")) = {.work = Law::constant(1ms), .changes = false};
  EXPECT_TRUE(ask({.operation = id("read")}).ok());
  ask({.operation = id("load_backup"), .user = 1});
  EXPECT_EQ(ask({.operation = id("read")}).status, Status::kUnavailable);
  EXPECT_EQ(send_copy(1).status, Status::kConflict);
  const LogHistory history{.term = 2, .end = {}, .terms = {}};
  const Reply reply = ask({.operation = id("join"), .content = Content::of(history)});
  EXPECT_EQ(reply.status, Status::kConflict);
}

TEST_F(Replica, ASynchronousOneRefusesRecordsAsSoonAsThePrimaryIsReplaced) {
  rules_.replication.replication = algorithms::ReplicationMode::kSynchronous;
  rules_.apply = Law::constant(1s);
  std::optional<Reply> reply;
  call(LogPiece{.term = 1, .from = {0}, .to = {1}}.request(id("replicate"), 1), reply);
  run_for(5ms);
  EXPECT_FALSE(reply);
  decide({.term = 2});
  run_for(5ms);
  EXPECT_EQ(reply.value_or(Reply{}).status, Status::kConflict);
}

class ReplicaWithDisk : public Replica {
 protected:
  ReplicaWithDisk() : Replica(DiskOptions::hard_disk()) {}
};

TEST_F(ReplicaWithDisk, LosesWhatItHasNotFlushedInACrash) {
  send({.term = 1, .from = {0}, .to = {10}});
  post(stranger_->host(),
       *node_,
       LogPiece{.term = 1, .from = {10}, .to = {20}}.request(id("replicate"), 1));
  run_for(5ms);  // a flush takes 10 ms
  node_->host().crash(CrashManner::kPowerFails);
  node_->host().restart();
  EXPECT_EQ(ask_for_report(1).received.records, 10);
  EXPECT_EQ(send({.term = 1, .from = {20}, .to = {21}}).status, Status::kConflict);
  EXPECT_EQ(send({.term = 1, .from = {10}, .to = {21}}).value, 21);
}

TEST_F(ReplicaWithDisk, ConfirmsNothingIfThePrimaryIsReplacedDuringTheFlush) {
  std::optional<Reply> reply;
  call(LogPiece{.term = 1, .from = {0}, .to = {10}}.request(id("replicate"), 1), reply);
  run_for(5ms);  // a flush takes 10 ms
  decide({.term = 2});
  run_for(1s);
  ASSERT_TRUE(reply);
  EXPECT_EQ(reply->status, Status::kConflict);
  EXPECT_EQ(reply->version, 2);
}

/// A flush takes 10 ms.
TEST_F(ReplicaWithDisk, WritesEachPartOfACopyBeforeItConfirmsIt) {
  std::optional<Reply> reply;
  call({.operation = id("copy"), .bytes = 1'000'000}, reply);
  run_for(9ms);
  EXPECT_FALSE(reply);
  run_for(20ms);
  EXPECT_TRUE(reply);
}

}  // namespace
}  // namespace napkin::components
