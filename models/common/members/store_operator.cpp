// What an order waits for:
// - A new replica, or the removal of a dead one, waits for nothing.
// - A switchover waits for the earlier switchovers and rolls of its group, and for a successor that
//   has caught up.
// - A roll waits in the same way. Before each restart, all members of its group must be up, and by
//   default have caught up.
// - The removal of a live replica waits for the members that join, restart or catch up.

#include "models/common/members/store_operator.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "sim/base/ranges.h"

namespace napkin::components {
namespace {

constexpr Duration kLookEvery = 100ms;
/// After a member has caught up or handed over, its callers get this time to notice it.
constexpr Duration kSettleFor = 1s;
/// A roll that does not wait for data gives a leader this long to hand over.
constexpr Duration kHandOverFor = 500ms;

/// True if the address names the member, its zone or its region.
bool is_at(const Endpoint& member, const Address& place) {
  const Host& host = member.host();
  return matches(place, member.address()) ||
         matches(place, Address({{host.region().name(), {}}, {"zone", host.zone()}}));
}

}  // namespace

StoreOperator::StoreOperator(Component& store, MemberSteps& steps)
    : store_(store),
      steps_(steps),
      start_ups_(store.region().seed(), store.name(), "rolls"),
      timer_(store.region().kernel()) {}

void StoreOperator::wake() {
  if (!timer_.is_set()) {
    next_look_ = add_saturating(now(), kLookEvery);
    timer_.set(kLookEvery, [this] {
      next_look_ = kTimeMax;
      look();
    });
  }
}

void StoreOperator::begin_or_queue(const std::shared_ptr<Job>& job) {
  if (!job->takes_turns() || waiting_.try_emplace(job->group).second) {
    jobs_.push_back(job);
    return;
  }
  job->outcome.reason = "it was still waiting for an earlier operation at the end of the run";
  waiting_[job->group].push_back(job);
}

void StoreOperator::pass_turn(std::size_t group) {
  auto& queue = waiting_.at(group);
  if (queue.empty()) {
    waiting_.erase(group);
  } else {
    jobs_.push_back(queue.front());
    queue.pop_front();
  }
}

void StoreOperator::look() {
  for (const auto& job : Jobs(jobs_)) {
    const bool has_ended = !job->takes_turns()                           ? change_members(*job)
                           : job->order.kind == MemberOrder::Kind::kRoll ? roll(*job)
                                                                         : switch_over(*job);
    if (has_ended) {
      finish(*job);
      std::erase(jobs_, job);
      if (job->takes_turns()) {
        pass_turn(job->group);
      }
    }
  }
  if (steps_.proceed() || !jobs_.empty()) {
    wake();
  }
}

void StoreOperator::finish(Job& job) {
  if (job.outcome.state != EventState::kRefused) {
    job.outcome = {};
  }
  if (--*job.open_jobs > 0 || job.order.kind != MemberOrder::Kind::kRoll) {
    return;
  }
  if (job.order.cores && matches(job.order.where, store_.name())) {  // for later members
    store_.set("cores", static_cast<double>(*job.order.cores));
  }
  store_.region().decisions().add_path(&store_, to_string(DecisionType::kRolledOut));
  store_.region().decisions().add({.time = now(),
                                   .type = DecisionType::kRolledOut,
                                   .component = store_.name(),
                                   .instance = store_.name(),
                                   .value = std::ssize(members())});
}

/// A later order may have undone this one.
bool StoreOperator::change_members(Job& job) {
  if (!job.joining.empty()) {
    job.outcome = {EventState::kUnderWay};
  }
  for (const std::size_t member : MemberList(job.joining)) {
    if (!store_.has_member(member)) {
      std::erase(job.joining, member);
    } else if (host(member).serves() && steps_.finish_join(member)) {
      std::erase(job.joining, member);
      record(DecisionType::kJoined, member);
    }
  }
  for (const std::size_t member : MemberList(job.leaving)) {
    if (has_member(member)) {
      std::erase(job.leaving, member);
    } else if (leave(job, member)) {
      std::erase(job.leaving, member);
      record(DecisionType::kLeft, member);
    }
  }
  return job.joining.empty() && job.leaving.empty();
}

/// A member in service stays while another one joins or restarts, and during a failover.
bool StoreOperator::leave(Job& job, std::size_t member) {
  if (!steps_.passes_on_when_leaving() && !is_dead(member)) {
    for (const std::size_t other : members_of(job.group)) {
      const bool is_expected = is_ready(member) && (!is_dead(other) || is_joining(other));
      if (!is_ready(other) && (is_expected || steps_.leads(other))) {
        return wait_for(job, other);
      }
    }
    if (!hand_over(job, member)) {
      return false;
    }
  }
  job.outcome = {EventState::kUnderWay};
  return steps_.leave(member);
}

/// A leader that is already where it should be stays.
bool StoreOperator::switch_over(Job& job) {
  const auto refuse = [&job](std::string reason) {
    job.outcome = {EventState::kRefused, std::move(reason)};
    return true;
  };
  if (job.stage == Job::Stage::kChoose) {
    MemberList leaders = named_by(job.order.where);
    std::erase_if(leaders, [&](std::size_t one) {
      return steps_.group_of(one) != job.group || !steps_.leads(one);
    });
    if (leaders.empty()) {
      return refuse(job.order.where.text() + " had no leading role to hand over");
    }
    std::erase_if(leaders, [&](std::size_t one) {
      return job.order.to && is_at(*store_.endpoints()[one], *job.order.to);
    });
    if (leaders.empty() || !is_ready(leaders.front())) {
      return leaders.empty() || wait_for(job, leaders.front());
    }
    job.current = leaders.front();
    job.stage = Job::Stage::kHandOver;
  }
  if (steps_.leads(job.current) && successors_of(job, job.current).empty()) {
    return refuse(fmt::format("no other member{} may take over from {}",
                              job.order.to ? " in " + job.order.to->text() : "",
                              host(job.current).name()));
  }
  return hand_over(job, job.current);
}

/// A leader without any possible successor has nothing to do.
bool StoreOperator::hand_over(Job& job, std::size_t member) {
  if (!steps_.leads(member)) {
    if (job.handing_over.erase(member) > 0 && !is_dead(member)) {
      record(DecisionType::kHandedOver, member);
      job.until = now() + kSettleFor;
    }
    return true;
  }
  const MemberList successors = successors_of(job, member);
  MemberList ready = successors;
  std::erase_if(ready, [this](std::size_t one) { return !is_ready(one); });
  if (ready.empty()) {
    return successors.empty() || wait_for(job, successors.front());
  }
  job.handing_over.insert(member);
  job.outcome = {EventState::kUnderWay};
  steps_.hand_over(member, ready);
  return false;
}

/// The best one is in the same region, and a roll is done with it.
MemberList StoreOperator::successors_of(const Job& job, std::size_t member) const {
  const std::optional<Address>& to = job.order.to;
  MemberList successors = members_of(steps_.group_of(member));
  std::erase_if(successors, [&](std::size_t one) {
    const bool is_wanted = !to || is_at(*store_.endpoints()[one], *to);
    return one == member || !is_wanted || !steps_.may_succeed(one);
  });
  std::ranges::sort(successors, {}, [&](std::size_t one) {
    return std::tuple(&host(one).region() != &host(member).region(),
                      std::ranges::count(job.left_to_do, one),
                      one);
  });
  return successors;
}

/// A fault that hits a stopped host decides when it starts again.
bool StoreOperator::roll(Job& job) {
  using Stage = Job::Stage;
  std::erase_if(job.left_to_do, [this](std::size_t one) { return !store_.has_member(one); });
  if (job.stage == Stage::kDown && now() >= job.until) {
    if (job.order.cores) {
      host(job.current).cores().set_servers(*job.order.cores);
    }
    if (host(job.current).is_stopped()) {
      host(job.current).restart();
    }
    job.stage = Stage::kCatchUp;
  } else if (job.stage != Stage::kDown && !store_.has_member(job.current)) {
    job.stage = Stage::kChoose;
  } else if (job.stage == Stage::kCatchUp &&
             (is_ready_for(job, job.current) || wait_for(job, job.current))) {
    record(DecisionType::kRolled, job.current);
    job.outcome.reason.clear();
    job.until = now() + (job.order.waits_for_data ? kSettleFor : 0s);
    job.stage = Stage::kChoose;
  }
  if (job.stage == Stage::kChoose && choose_for_roll(job)) {
    job.stage = Stage::kHandOver;
    job.stops_at = job.order.waits_for_data ? kTimeMax : now() + kHandOverFor;
  }
  if (job.stage == Stage::kHandOver && stop_for_roll(job)) {
    job.stage = Stage::kDown;
  }
  return job.stage == Stage::kChoose && job.left_to_do.empty();
}

/// The leader comes last, so that it hands over only once.
bool StoreOperator::choose_for_roll(Job& job) {
  if (job.left_to_do.empty() || now() < job.until) {
    return false;
  }
  job.current =
      std::ranges::min(job.left_to_do, {}, [this](std::size_t one) { return steps_.leads(one); });
  const std::optional<std::size_t> obstacle = obstacle_to_stop(job, job.current);
  return !obstacle || wait_for(job, *obstacle);
}

bool StoreOperator::stop_for_roll(Job& job) {
  const MemberList members = sharing_host(job.current);
  if (now() >= job.stops_at) {
    job.handing_over.clear();
  } else if (!std::ranges::all_of(members, [&](std::size_t one) { return hand_over(job, one); }) ||
             now() < job.until) {
    return false;
  }
  if (const std::optional<std::size_t> obstacle = obstacle_to_stop(job, job.current)) {
    return wait_for(job, *obstacle);
  }
  host(job.current).stop();
  for (const std::size_t member : members) {
    steps_.on_stopped(member);
    const auto tick_off = [&](const std::shared_ptr<Job>& other) {
      if (other->open_jobs == job.open_jobs) {
        std::erase(other->left_to_do, member);
      }
    };
    std::ranges::for_each(jobs_, tick_off);
    if (const auto queue = waiting_.find(steps_.group_of(member));
        queue != waiting_.end() && queue->first != job.group) {
      std::ranges::for_each(queue->second, tick_off);
    }
  }
  job.until = add_saturating(now(), job.order.start_up.sample_duration(start_ups_));
  job.outcome = {EventState::kUnderWay};
  return true;
}

std::optional<std::size_t> StoreOperator::obstacle_to_stop(const Job& job,
                                                           std::size_t member) const {
  for (const std::size_t own : sharing_host(member)) {
    const std::size_t group = steps_.group_of(own);
    for (const std::size_t other : members_of(group)) {
      if (!is_ready_for(job, other) || is_joining(other)) {
        return other;
      }
    }
    for (const auto& other : jobs_) {
      if (other.get() != &job && other->group == group &&
          (other->stage != Job::Stage::kChoose || !other->leaving.empty())) {
        return other->leaving.empty() ? other->current : other->leaving.front();
      }
    }
  }
  return std::nullopt;
}

bool StoreOperator::wait_for(Job& job, std::size_t member) const {
  job.outcome.reason = fmt::format("at the end of the run it was waiting for {}, which {}",
                                   store_.endpoints()[member]->address(),
                                   is_dead(member)       ? "was out of service"
                                   : !has_member(member) ? "was leaving"
                                                         : "had not caught up");
  return false;
}

MemberList StoreOperator::members() const {
  MemberList members;
  for (std::size_t member = 0; member < store_.endpoints().size(); ++member) {
    if (store_.has_member(member)) {
      members.push_back(member);
    }
  }
  return members;
}

MemberList StoreOperator::members_of(std::size_t group) const {
  MemberList all = steps_.all_of(group, store_.endpoints().size());
  std::erase_if(all, [this](std::size_t one) { return !store_.has_member(one); });
  return all;
}

MemberList StoreOperator::sharing_host(std::size_t member) const {
  MemberList all =
      store_.hosts().size() == store_.endpoints().size() ? MemberList{member} : members();
  std::erase_if(all, [&](std::size_t one) { return &host(one) != &host(member); });
  return all;
}

bool StoreOperator::is_ready(std::size_t member) const {
  return host(member).serves() && !host(member).paused() && steps_.is_ready(member);
}

bool StoreOperator::is_ready_for(const Job& job, std::size_t member) const {
  return job.order.waits_for_data
             ? is_ready(member)
             : host(member).serves() && !host(member).paused() && steps_.has_started(member);
}

bool StoreOperator::is_dead(std::size_t member) const {
  const Host& own = host(member);
  return (!own.up() && !own.is_stopped()) || (own.paused() && !own.pauses_itself());
}

bool StoreOperator::is_joining(std::size_t member) const {
  return std::ranges::any_of(
      jobs_, [member](const auto& job) { return std::ranges::count(job->joining, member) > 0; });
}

void StoreOperator::record(DecisionType type, std::size_t member) const {
  record_decision(store_.region(), type, host(member));
}

}  // namespace napkin::components
