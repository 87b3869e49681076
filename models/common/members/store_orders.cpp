// How the operator of a store turns an order into jobs.

#include <algorithm>
#include <map>
#include <tuple>

#include "models/common/members/store_operator.h"
#include "sim/base/ranges.h"
#include "sim/net/world.h"

namespace napkin::components {

HasMembers::Acceptance StoreOperator::perform(const MemberOrder& order) {
  std::map<std::size_t, MemberList> groups;
  for (const std::size_t member : named_by(order.where)) {
    groups[steps_.group_of(member)].push_back(member);
  }
  std::erase_if(groups, [this](const auto& one) { return members_of(one.first).empty(); });

  HasMembers::Acceptance accepted{.count = order.count};
  if (groups.empty()) {
    accepted = {.limit = "it had no such member at that time"};
  }
  Jobs jobs;
  const auto open_jobs = std::make_shared<std::size_t>(0);
  for (auto& [group, named] : groups) {
    const auto job =
        std::make_shared<Job>(Job{.order = order, .group = group, .open_jobs = open_jobs});
    if (std::string limit = plan(*job, std::move(named)); !limit.empty()) {
      accepted.limit = std::move(limit);
      accepted.count = std::min<std::int64_t>(accepted.count,
                                              std::ssize(job->joining) + std::ssize(job->leaving));
    }
    if (!job->joining.empty() || !job->leaving.empty() || !job->left_to_do.empty()) {
      jobs.push_back(job);
      begin_or_queue(job);
      ++*open_jobs;
    }
  }
  if (jobs.empty() && accepted.limit.empty()) {
    accepted.limit = "no member was dead; to replace a live one, write its address";
  }
  accepted.progress = !accepted.limit.empty() ? refused_because(accepted.limit) : [jobs] {
    return std::ranges::max(jobs, {}, [](const auto& job) { return job->outcome.state; })->outcome;
  };
  look();
  return accepted;
}

/// Includes the members that were removed. A role, such as "primary", names hosts.
MemberList StoreOperator::named_by(const Address& address) const {
  const std::vector<Host*> hosts = address.empty() ? store_.hosts() : store_.find_hosts(address);
  MemberList by_name;
  MemberList by_role;
  for (const Endpoint* const member : store_.endpoints()) {
    if (address.empty() || matches(address, member->address())) {
      by_name.push_back(member->index());
    } else if (std::ranges::count(hosts, &member->host()) > 0 && address.steps().size() > 1 &&
               matches(Address({address.steps().begin(), address.steps().end() - 1}),
                       member->address())) {
      by_role.push_back(member->index());
    }
  }
  return by_name.empty() ? by_role : by_name;
}

Region* StoreOperator::region_named(const std::string& name) const {
  for (const auto& region : store_.region().world().regions()) {
    if (region->name() == name) {
      return region.get();
    }
  }
  return nullptr;
}

std::string StoreOperator::plan(Job& job, MemberList named) {
  using Kind = MemberOrder::Kind;
  const Kind kind = job.order.kind;
  std::erase_if(named, [this](std::size_t one) { return !store_.has_member(one); });
  if (named.empty() && kind != Kind::kAdd) {
    return "that member had been removed before";
  }
  if (kind == Kind::kReplace) {
    return plan_replacement(job, named);
  }
  if (kind == Kind::kSwitchOver || kind == Kind::kRoll) {
    job.left_to_do = std::move(named);
    return {};
  }
  std::string limit;
  for (std::int64_t count = 0; count < job.order.count && limit.empty(); ++count) {
    limit = kind == Kind::kAdd ? plan_join(job, region_named(job.order.region))
                               : plan_leave(job, named);
  }
  return limit;
}

std::string StoreOperator::plan_join(Job& job, Region* region) {
  const MemberList group = members_of(job.group);
  std::string limit = steps_.limit_of_growth(group);
  if (limit.empty()) {
    const std::size_t member = steps_.join(group, region);
    removed_.erase(member);
    job.joining.push_back(member);
  }
  return limit;
}

/// Dead members go first, then the newest ones, and a leader that would have to hand over last.
std::string StoreOperator::plan_leave(Job& job, MemberList named) {
  const bool is_by_name = named.size() == 1;
  const Region* const region = region_named(job.order.region);
  std::erase_if(named, [&](std::size_t one) {
    return !has_member(one) || (region != nullptr && &host(one).region() != region);
  });
  std::ranges::sort(named, std::greater(), [this](std::size_t one) {
    return std::tuple(is_dead(one), steps_.passes_on_when_leaving() || !steps_.leads(one), one);
  });
  std::string limit = "it had no further member there";
  for (const std::size_t member : named) {
    MemberList rest = members_of(job.group);
    std::erase(rest, member);
    limit = steps_.limit_of_shrinking(rest);
    if (limit.empty()) {
      removed_.insert(member);
      if (is_by_name) {
        given_up_.insert(member);
      }
      job.leaving.push_back(member);
      break;
    }
  }
  return limit;
}

std::string StoreOperator::plan_replacement(Job& job, const MemberList& named) {
  const bool is_by_name = named.size() == 1 && !matches(job.order.where, store_.name());
  std::string limit;
  for (const std::size_t member : named) {
    if (limit.empty() && (is_by_name || is_dead(member))) {
      removed_.insert(member);  // so its place is free
      given_up_.insert(member);
      MemberList group = members_of(job.group);
      group = group.empty() ? MemberList{member} : group;
      limit = steps_.limit_of_growth(group);
      if (limit.empty()) {
        job.joining.push_back(steps_.join(
            group,
            &region_in_turn(
                joined(std::vector{&host(member).region()}, store_.Component::regions()), 0)));
        job.leaving.push_back(member);
      }
      removed_.erase(limit.empty() ? job.joining.back() : member);
    }
  }
  return limit;
}

std::optional<std::size_t> StoreOperator::spare(const Region* region) const {
  for (const std::size_t member : removed_) {
    if (!given_up_.contains(member) && !is_dead(member) &&
        (region == nullptr || &host(member).region() == region)) {
      return member;
    }
  }
  return std::nullopt;
}

std::size_t StoreOperator::emptiest_zone(const MemberList& group,
                                         const Region& region,
                                         std::size_t turn) const {
  const auto members_in = [&](std::size_t zone) {
    return std::ranges::count_if(group, [&](std::size_t one) {
      return &host(one).region() == &region && host(one).zone() == zone_for(region, zone) &&
             !is_dead(one);
    });
  };
  std::size_t best = turn;
  for (std::size_t zone = turn + 1; zone < turn + region.options().zones; ++zone) {
    best = members_in(zone) < members_in(best) ? zone : best;
  }
  return best;
}

Region& StoreOperator::region_in_turn(const std::vector<Region*>& regions, std::size_t turn) const {
  for (std::size_t step = 0; step < regions.size(); ++step) {
    Region& region = *regions[(turn + step) % regions.size()];
    for (Host::Options place; place.zone < region.options().zones; ++place.zone) {
      if (!region.is_down(place)) {
        return region;
      }
    }
  }
  return store_.region();
}

}  // namespace napkin::components
