// The part of `Traffic` that finds the steady state of caches and autoscaled fleets.
#include <algorithm>
#include <cmath>

#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"
#include "sim/model/key_flows.h"
#include "sim/model/request_mix.h"
#include "sim/model/steady_caches.h"
#include "sim/model/traffic.h"

namespace napkin {

std::string Traffic::Cache::name() const {
  return profile->name.empty() ? part->name : part->name + "." + profile->name;
}

std::string Traffic::Cache::common_name(const ScenarioPlan& plan) const {
  return plan.common_name(*part) + name().substr(part->name.size());
}

void Traffic::Cache::miss_evenly(double share, std::size_t bands) {
  miss_share = fetch_share = share;
  fetches.assign(bands + 1, share);
  bound = {};
  stay_seconds = 0;
}

const KeySpace& Traffic::key_space() const {
  if (!key_space_) {
    key_space_ = std::make_shared<KeySpace>(plan_);
  }
  return *key_space_;
}

const Traffic::Cache* Traffic::find_cache(const ScenarioPlan::Part& part,
                                          const std::string& held) const {
  for (auto cache = std::ranges::lower_bound(caches_, &part, {}, &Cache::part);
       cache != caches_.end() && cache->part == &part;
       ++cache) {
    if (cache->profile->name == held) {
      return &*cache;
    }
  }
  return nullptr;
}

Frequency Traffic::instances(const ScenarioPlan::Part& part, std::size_t group) const {
  if (const auto fleet = fleets_.find(&part); fleet != fleets_.end() && group == 0) {
    return fleet->second;
  }
  const std::vector<Profile::Servers>& servers = part.plan.profile.servers;
  if (const FleetSize* const size = given_size(part)) {
    if (part.plan.profile.instance_steps.empty() ||
        part.plan.profile.instance_steps.front().name != "shard") {
      // Users stay connected to their servers, so a new one takes none of their work.
      const bool keeps_users = part.plan.profile.connection_bytes > 0 && !servers.empty();
      return {static_cast<double>(keeps_users ? std::min(size->instances, servers.front().instances)
                                              : size->instances)};
    }
    // Without a replica, its reads go to the primary, which has further work. A first replica may
    // take reads from it.
    const std::int64_t shards = size->instances / size->copies;
    return {static_cast<double>(group == 0 ? shards : std::max(size->instances - shards, shards)),
            {.may_be_more = size->copies > 1 && servers.size() == 1,
             .may_be_less = size->copies == 1 && servers.size() > 1}};
  }
  return {servers.empty() ? 1 : static_cast<double>(servers[group].instances)};
}

void Traffic::repeat_for_each_kb() {
  constexpr double kKb = 1000;
  std::optional<RequestMix> mix;
  for (Operation& operation : operations_) {
    for (std::size_t index = 0; index < operation.works.size(); ++index) {
      if (operation.profile->works[index].is_per_kb) {
        operation.works[index].times *=
            (mix ? *mix : mix.emplace(*this)).request_bytes(operation) / kKb;
      }
    }
  }
}

void Traffic::follow(const KeyFlows& flows) {
  for (Operation& operation : operations_) {
    const auto frequency_of = [&](const Profile::Work& work) {
      return flows.flow(operation, {.to = {}, .times = work.times, .chance = work.chance})
          .frequency;
    };
    operation.requests = 0;
    operation.bound = flows.bound(operation);
    operation.works = collected(operation.profile->works, frequency_of);
    if (const FleetSize* const size = given_size(*operation.part)) {
      for (std::size_t index = 0; index < operation.works.size(); ++index) {
        if (const Profile::Work& work = operation.profile->works[index];
            work.servers > 0 && work.in_order) {
          operation.works[index].times =
              static_cast<double>(size->copies - 1);  // each replica applies it
        }
      }
    }
    operation.delays = collected(operation.profile->delays, frequency_of);
    for (Callee& callee : operation.callees) {
      callee.frequency = flows.flow(operation, operation.profile->calls[callee.call]).frequency;
      callee.calls = callee.share * callee.frequency.times;
    }
  }
  solve();
  repeat_for_each_kb();
  fleets_ = settled_fleets(*this);
}

/// Begins with caches that miss each read. Each round settles at least one more layer of them.
void Traffic::settle() {
  constexpr int kRoundsMax = 12;
  constexpr double kPrecision = 0.002;
  if (caches_.empty()) {
    const KeySpace unknown;
    follow(KeyFlows(*this, unknown));
    return;
  }
  const std::size_t bands = key_space().bands().size();
  for (Cache& cache : caches_) {
    cache.miss_evenly(1, bands);
  }
  const auto is_near = [](const Cache& one, const Cache& other) {
    return std::abs(one.fetch_share - other.fetch_share) <= kPrecision * one.fetch_share &&
           one.bound == other.bound;
  };
  bool is_settled = false;
  for (int round = 0;; ++round) {
    const KeyFlows flows(*this, key_space());
    follow(flows);
    if (is_settled || round == kRoundsMax) {
      break;
    }
    std::vector<Cache> next = balanced_caches(*this, flows);
    for (Cache& cache : next) {
      if (const auto given = given_misses_.find(cache.name()); given != given_misses_.end()) {
        cache.miss_evenly(given->second, bands);
      }
    }
    is_settled = std::ranges::equal(next, caches_, is_near);
    for (Cache& cache : next) {
      cache.bound |= !is_settled && round + 1 == kRoundsMax ? Leeway{true, true} : Leeway{};
    }
    caches_ = std::move(next);
  }
}

Traffic Traffic::with_misses(const std::map<std::string, double>& shares) const {
  Traffic other = *this;
  other.given_misses_ = shares;
  other.settle();
  return other;
}

Traffic Traffic::with_sizes(const FleetSizes& sizes) const {
  Traffic other = *this;
  other.given_sizes_ = sizes;
  if (sizes != given_sizes_) {
    other.settle();
  }
  return other;
}

const FleetSize* Traffic::given_size(const ScenarioPlan::Part& part) const {
  const auto size = given_sizes_.find(part.name);
  return size == given_sizes_.end() ? nullptr : &size->second;
}

Traffic Traffic::scaled(double times) const {
  Traffic other = *this;
  for (Operation& operation : other.operations_) {
    operation.from_sources = 0;
  }
  for (Source& source : other.sources_) {  // checks and handshakes do not follow the users' load
    source.per_second *= source.part->plan.profile.load ? times : 1;
    other.operations_[source.callee].from_sources += source.per_second;
  }
  other.settle();
  return other;
}

}  // namespace napkin
