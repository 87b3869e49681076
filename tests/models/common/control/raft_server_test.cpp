// A server of a Raft group whose other members are played by the test.
#include <variant>

#include "models/common/replication/raft_member.h"
#include "tests/models/common/replication/lone_member.h"

namespace napkin::components {
namespace {

using algorithms::NodeId;
using GroupMessage = algorithms::BasicRaftMessage<Content, Content>;
using GroupEntries = algorithms::BasicRaftAppendRequest<Content>;

/// Stands for the other members: it notes when messages arrive, and grants only trial votes.
class PlayedMembers final : public Endpoint {
 public:
  explicit PlayedMembers(Host& host) : Endpoint(host, host.name()) {}

  Task<Reply> handle(const Request& request, Packet&) override {
    const auto& message = request.content.as<GroupMessage>();
    const auto* const vote = std::get_if<algorithms::RaftVoteRequest>(&message.body);
    if (vote == nullptr || !vote->is_trial) {
      arrivals.push_back(host().kernel().now());
    }
    if (vote != nullptr) {
      const algorithms::RaftVoteReply reply{.granted = vote->is_trial, .is_trial = vote->is_trial};
      send({message.to, message.from, message.term, reply});
    }
    co_return Reply{};
  }

  void send(GroupMessage message) {
    const OperationId raft = host().region().world().operations().id("raft");
    post(host(), *member, {.operation = raft, .content = Content::of(std::move(message))});
  }

  Endpoint* member = nullptr;
  std::vector<Time> arrivals;
};

class RaftServerAlone : public LoneMember {
 protected:
  void start(std::optional<DiskOptions> disk = {}) {
    rules_ = {.replication = {.replicas = 3, .replication = {}, .fail_over_after = 10s},
              .apply = Law::constant(1ms)};
    LoneMember::start<RaftMember>(others_, 1, disk);  // the first member would lead
    others_->member = &*node_;
  }

  std::optional<PlayedMembers> others_;
};

/// The others have voted for another candidate. A server that waited for its usual timeouts would
/// ask again after 625 ms.
TEST_F(RaftServerAlone, BeginsTheNextElectionSoonAfterADividedOne) {
  start();
  run_for(11s);
  const std::vector<Time>& requests = others_->arrivals;  // each to both others
  ASSERT_GE(requests.size(), 4);
  EXPECT_LT(requests[2] - requests[0], 10ms);
}

TEST_F(RaftServerAlone, AnswersAHeartbeatAtTheEndOfThePresentFlush) {
  start(DiskOptions::hard_disk());
  const auto send = [this](GroupEntries entries) {
    others_->send({NodeId{0}, NodeId{1}, 1, std::move(entries)});
  };
  send({.entries = {{.term = 1, .is_no_op = true}}, .stamp = {.number = 1}});
  run_for(5ms);  // a flush takes 10 ms
  send({.previous_index = 1, .previous_term = 1, .stamp = {.number = 2}});
  run_for(7ms);
  EXPECT_EQ(others_->arrivals.size(), 2);
}

}  // namespace
}  // namespace napkin::components
