#include "sim/net/content.h"

#include "tests/sim/net/net_fixture.h"

namespace napkin {
namespace {

using Numbers = std::vector<int>;
using ContentTest = fixtures::NetTest;

/// Returns the list of a request with one more number, and keeps the request's content.
class Appender final : public Endpoint {
 public:
  using Endpoint::Endpoint;

  Task<Reply> handle(const Request& request, Packet&) override {
    received = request.content;
    Numbers numbers = request.content.as<Numbers>();
    numbers.push_back(3);
    co_return Reply{.content = Content::of(std::move(numbers))};
  }

  Content received;
};

Task<void> ask(Host& client, Appender& server, const Content& sent, Reply& reply) {
  reply = co_await Call(client, server, Request{.content = sent});
}

TEST_F(ContentTest, TravelsWithTheRequestAndTheReply) {
  Appender server(region_.add_host({.name = "api", .cores = {}, .access = {}}), "api");
  const Content sent = Content::of(Numbers{1, 2});
  Reply reply;
  client_->tasks().start(ask(*client_, server, sent, reply));
  run_until(1s);
  EXPECT_EQ(reply.content.as<Numbers>(), (Numbers{1, 2, 3}));
  EXPECT_EQ(&server.received.as<Numbers>(), &sent.as<Numbers>()) << "shared within a region";
}

TEST_F(ContentTest, IsSharedWithAnotherRegion) {
  Region& there = world_.add_region({.name = "there"});
  world_.connect(region_, there, LinkOptions::national());
  Appender server(there.add_host({.name = "api", .cores = {}, .access = {}}), "api");
  const Content sent = Content::of(Numbers{1, 2});
  Reply reply;
  client_->tasks().start(ask(*client_, server, sent, reply));
  run_until(1s);
  EXPECT_EQ(reply.content.as<Numbers>(), (Numbers{1, 2, 3}));
  EXPECT_EQ(&server.received.as<Numbers>(), &sent.as<Numbers>());
}

TEST(Content, OfAnotherTypeIsADefect) {
  EXPECT_DEATH(static_cast<void>(Content::of(Numbers{1}).as<int>()), "holds");
}

}  // namespace
}  // namespace napkin
