#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "models/common/replication/shard_member.h"
#include "sim/net/call.h"
#include "sim/net/world.h"

namespace napkin::components {

/// Has no history.
struct Unrecorded final : RecordedStore {
  [[nodiscard]] bool writes(OperationId) const override { return false; }

  void report_to(StoreHistory&) override {}
};

/// One member of a shard. The test stands for the other members, the control group and the clients.
class LoneMember : public testing::Test {
 protected:
  /// `others` is an endpoint on `stranger()`, which receives the member's messages.
  template <class Member = ShardMember, class Others>
  void start(std::optional<Others>& others, std::uint32_t number, std::optional<DiskOptions> disk) {
    Host::Options machine;
    machine.name = "stranger";
    others.emplace(region_.add_host(machine));
    stranger_ = &*others;
    machine.name = "db";
    machine.disk = disk;
    Host& host = region_.add_host(machine);
    addresses_.members.assign(static_cast<std::size_t>(rules_.replication.replicas), stranger_);
    addresses_.indexes.resize(addresses_.members.size());
    addresses_.founders = static_cast<std::uint32_t>(addresses_.members.size());
    addresses_.listed = addresses_.present();
    addresses_.placement = &placement_;
    addresses_.control = &control_;
    node_ = std::make_unique<Member>(host, rules_, addresses_, number, observer_);
    addresses_.members[number] = &*node_;
  }

  ~LoneMember() override { world_.stop(); }

  void run_for(Duration duration) { world_.run_until(world_.horizon() + duration); }

  OperationId id(std::string_view operation) { return world_.operations().id(operation); }

  /// Calls the member. The reply appears in `reply` when it arrives.
  void call(Request request, std::optional<Reply>& reply) {
    request.deadline = world_.horizon() + 5s;
    stranger_->host().tasks().spawn(await_reply(request, reply));
  }

  Reply ask(const Request& request) {
    std::optional<Reply> reply;
    call(request, reply);
    run_for(2s);
    return reply.value();
  }

  /// A decision of the control group. It arrives after 0.25 ms.
  void decide(const Leadership& decision) {
    post(stranger_->host(), *node_, {.operation = id("lead"), .content = Content::of(decision)});
  }

  MemberReport ask_for_report(std::uint64_t term) {
    return ask({.operation = id("lead"), .content = Content::of(Leadership{.term = term})})
        .content.as<MemberReport>();
  }

  World world_{1};
  Region& region_ = world_.add_region({});
  MemberRules rules_;
  KeyPlacement placement_{{.method = "modulo"}, 1};
  ShardAddresses addresses_;
  Unrecorded store_;
  StoreObserver observer_{store_};
  Endpoint* stranger_ = nullptr;
  std::vector<Endpoint*> control_;  // none, so heartbeats have no answer
  std::unique_ptr<StoreMember> node_;

 private:
  Task<void> await_reply(Request request, std::optional<Reply>& reply) {
    reply = co_await Call(stranger_->host(), *node_, request);
  }
};

}  // namespace napkin::components
