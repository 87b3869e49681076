#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/common/members/member_steps.h"
#include "sim/component/component.h"
#include "sim/component/members.h"
#include "sim/component/part_actions.h"
#include "sim/kernel/timer.h"

namespace napkin::components {

/// Turns the orders of a timeline into the steps of MemberSteps, and reports their progress.
///
/// It stands for the people or the program that operate a store. Like the timeline, it is outside
/// the system: no fault hits it, and it sees the state of each member. It costs no event while it
/// has nothing to do.
///
/// Members join at once, and dead ones leave at once. Switchovers and rolling restarts of a group
/// take turns, so that at most one of its members is out of service by plan.
class StoreOperator {
 public:
  /// Both must outlive it.
  StoreOperator(Component& store, MemberSteps& steps);

  HasMembers::Acceptance perform(const MemberOrder& order);
  /// `MemberSteps::proceed` has work. Requires: no other thread is running a region.
  void wake();

  /// False from the order that removes the member.
  [[nodiscard]] bool has_member(std::size_t member) const { return !removed_.contains(member); }

  [[nodiscard]] MemberList members() const;
  /// A removed member that could join again; a null `region` stands for any.
  [[nodiscard]] std::optional<std::size_t> spare(const Region* region) const;
  /// The zone with the fewest live members of the group, from the zone of `turn` on.
  [[nodiscard]] std::size_t emptiest_zone(const MemberList& group,
                                          const Region& region,
                                          std::size_t turn) const;
  /// The region whose turn it is, or the next one that is up; without `regions` that of the store.
  [[nodiscard]] Region& region_in_turn(const std::vector<Region*>& regions, std::size_t turn) const;
  /// True if a fault has stopped it.
  [[nodiscard]] bool is_dead(std::size_t member) const;

  [[nodiscard]] Time next_look() const { return next_look_; }

 private:
  /// The part of an order that concerns one group.
  struct Job {
    enum class Stage : std::uint8_t { kChoose, kHandOver, kDown, kCatchUp };

    MemberOrder order;
    std::size_t group = 0;
    MemberList joining{};
    MemberList leaving{};
    MemberList left_to_do{};  // of a roll, or those that may hand over
    Stage stage = Stage::kChoose;
    std::size_t current = 0;   // after kChoose
    Time until{0};             // the next stage begins no earlier
    Time stops_at = kTimeMax;  // A roll that does not wait for data stops a leader then.
    std::set<std::size_t> handing_over{};
    EventOutcome outcome{EventState::kWaiting};
    std::shared_ptr<std::size_t> open_jobs{};  // of its order

    [[nodiscard]] bool takes_turns() const {
      return order.kind == MemberOrder::Kind::kRoll || order.kind == MemberOrder::Kind::kSwitchOver;
    }
  };

  using Jobs = std::vector<std::shared_ptr<Job>>;

  // Orders, see store_orders.cpp. Each `plan` returns why it cannot do all, or an empty text.
  [[nodiscard]] MemberList named_by(const Address& address) const;
  [[nodiscard]] Region* region_named(const std::string& name) const;
  [[nodiscard]] std::string plan(Job& job, MemberList named);
  [[nodiscard]] std::string plan_join(Job& job, Region* region);
  [[nodiscard]] std::string plan_leave(Job& job, MemberList named);
  [[nodiscard]] std::string plan_replacement(Job& job, const MemberList& named);

  void begin_or_queue(const std::shared_ptr<Job>& job);
  void pass_turn(std::size_t group);

  // Steps. Each returns true when it has ended.
  void look();
  [[nodiscard]] bool change_members(Job& job);
  [[nodiscard]] bool leave(Job& job, std::size_t member);
  [[nodiscard]] bool switch_over(Job& job);
  [[nodiscard]] bool roll(Job& job);
  [[nodiscard]] bool choose_for_roll(Job& job);
  [[nodiscard]] bool stop_for_roll(Job& job);
  [[nodiscard]] bool hand_over(Job& job, std::size_t member);
  /// Notes what the job waits for, and returns false.
  bool wait_for(Job& job, std::size_t member) const;
  void finish(Job& job);

  [[nodiscard]] MemberList members_of(std::size_t group) const;
  /// The members on the host of this one: several after a split of shards.
  [[nodiscard]] MemberList sharing_host(std::size_t member) const;
  [[nodiscard]] MemberList successors_of(const Job& job, std::size_t member) const;
  /// A member whose state forbids to stop the host of this one.
  [[nodiscard]] std::optional<std::size_t> obstacle_to_stop(const Job& job,
                                                            std::size_t member) const;
  [[nodiscard]] bool is_ready(std::size_t member) const;
  /// A roll that does not wait for data asks less of a member.
  [[nodiscard]] bool is_ready_for(const Job& job, std::size_t member) const;
  [[nodiscard]] bool is_joining(std::size_t member) const;

  [[nodiscard]] Host& host(std::size_t member) const { return store_.endpoints()[member]->host(); }

  [[nodiscard]] Time now() const { return store_.region().kernel().now(); }

  void record(DecisionType type, std::size_t member) const;

  Component& store_;
  MemberSteps& steps_;
  Jobs jobs_;  // that have not ended, the oldest first
  /// By group that has a switchover or a roll in `jobs_`: the further ones, which wait their turn.
  std::map<std::size_t, std::deque<std::shared_ptr<Job>>> waiting_;
  std::set<std::size_t> removed_;
  std::set<std::size_t> given_up_;  // of these: by name, so they never return
  RandomStream start_ups_;
  Timer timer_;
  Time next_look_ = kTimeMax;
};

/// A component whose members a StoreOperator changes.
template <class Base>
class WithMembers : public Base, public HasMembers, protected MemberSteps {
 public:
  using Base::Base;

  HasMembers::Acceptance perform(const MemberOrder& order) final {
    return operator_.perform(order);
  }

  std::int64_t resize(std::int64_t by) final {
    return by > 0 ? perform({.kind = MemberOrder::Kind::kAdd, .count = by}).count
                  : -perform({.kind = MemberOrder::Kind::kRemove, .count = -by}).count;
  }

  [[nodiscard]] bool has_member(std::size_t index) const override {
    return index < this->endpoints().size() && operator_.has_member(index);
  }

  [[nodiscard]] Time next_joint_step() const final { return operator_.next_look(); }

 protected:
  StoreOperator operator_{*this, *this};
};

/// The actions for these kinds of orders, as far as `add` and `remove` do not give them.
[[nodiscard]] std::vector<PartAction> member_actions(const std::vector<MemberOrder::Kind>& kinds = {
                                                         MemberOrder::Kind::kSwitchOver,
                                                         MemberOrder::Kind::kRoll,
                                                         MemberOrder::Kind::kReplace});

}  // namespace napkin::components
