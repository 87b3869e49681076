// A change is harmless if no more requests failed than usual, and at most 1% took 1.5 times the
// usual p99. A change that has once done harm is always simulated in full. Routines need a system
// with over 5,000 events a second, random arrivals, no cache with a TTL, and instances without
// state.

#include "sim/run/calendar/routines.h"

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/component/cache_profile.h"
#include "sim/stats/decision.h"

namespace napkin {

namespace {

/// The missing requests must be a tiny part of each window.
constexpr Duration kRestFromEdges = 1h;

/// The objects of a cache would expire while nobody renews them.
bool has_expiring_cache(const ComponentModel& component) {
  return std::ranges::any_of(component.profile().caches, [](const auto& cache) {
    return cache->rules.ttl_seconds > 0 && !cache->hit_ratio;
  });
}

/// A new instance of such a component serves as the old one did.
bool is_stateless(const ComponentModel* component) {
  return component != nullptr && component->profile().are_instances_interchangeable &&
         component->profile().caches.empty() && !component->profile().has_connections;
}

}  // namespace

Routines::Routines(const SystemModel& model,
                   const std::vector<std::unique_ptr<Component>>& components)
    : model_(model),
      components_(components),
      can_rest_(std::ranges::all_of(components, [](const auto& one) { return one->can_rest(); }) &&
                std::ranges::none_of(model.components(), has_expiring_cache)),
      requests_(components) {}

void Routines::restart() {
  NAPKIN_ASSERT(!users_rest_);
  has_begun_ = false;
  owed_ = 0;
}

void Routines::note(const std::set<Cause>& causes) {
  for (const Cause& cause : causes) {
    // Without users only a check ejects a replica, when it happens to meet one that is stopping.
    if (!users_rest_ || cause.what != to_string(DecisionType::kEjected)) {
      causes_.insert(is_stateless(model_.find(cause.component)) ? cause : Cause{});
    }
  }
}

bool Routines::may_become_proven() const {
  return can_rest_ && is_costly_ && !proven_.empty() && !causes_.contains({});
}

bool Routines::are_proven(Time now, Time end, double busiest) const {
  constexpr double kSame = 0.05;
  const auto is_proven = [&](const Cause& cause) {
    const auto known = proven_.find(cause);
    return known != proven_.end() && known->second >= 0 && busiest <= known->second + kSame;
  };
  const auto is_near = [now](const Measure* measure) {
    const auto is_near_edge = [now](const std::optional<Time>& edge) {
      return edge && std::chrono::abs(*edge - now) < kRestFromEdges;
    };
    return is_near_edge(measure->window.start) || is_near_edge(measure->window.end);
  };
  return may_become_proven() && !causes_.empty() && end - now > kRestFromEdges &&
         std::ranges::all_of(causes_, is_proven) &&
         std::ranges::none_of(model_.plan().measures(), is_near);
}

void Routines::jump(const StretchRequests& usual, double busiest, double events_per_second) {
  constexpr double kCostlyEvents = 5000;  // a second; less is cheap enough to simulate each time
  is_costly_ = is_costly_ || events_per_second > kCostlyEvents;
  if (!can_rest_ || !is_costly_) {
    causes_.clear();
    return;
  }
  if (causes_.contains({})) {  // the system may be another one now
    std::erase_if(proven_, [](const auto& one) { return one.second >= 0; });
  } else if (has_begun_ && !has_rested_ && !causes_.empty()) {
    requests_.end();
    const bool is_harmless = usual.is_usual(requests_);
    for (const Cause& cause : causes_) {
      double& most = proven_[cause];
      most = is_harmless && most >= 0 ? std::max(most, busiest_) : -1;
    }
  }
  causes_.clear();
  has_rested_ = false;
  has_begun_ = true;
  busiest_ = busiest;
  requests_.begin();
}

void Routines::let_users_rest(bool begins) {
  users_rest_ = begins;
  has_rested_ = true;
  for (const auto& component : components_) {
    component->rest(begins);
  }
}

double Routines::repay(double load, Duration skipped) {
  constexpr double kMoreMax = 0.05;  // as much as the load may change within a jump
  const double more = skipped > 0s ? std::min(owed_ / to_seconds(skipped), kMoreMax * load) : 0;
  owed_ -= more * to_seconds(skipped);
  return more;
}

}  // namespace napkin
