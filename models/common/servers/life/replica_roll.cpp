// The rolling deployment of replicas, with the limits of a Kubernetes Deployment.
#include <algorithm>
#include <cmath>

#include "models/common/servers/life/replica_set.h"
#include "sim/base/numbers.h"

namespace napkin::components {

namespace {

/// The number of replicas that a key means, before rounding.
double replicas_meant(const Quantity& limit, std::int64_t replicas) {
  const bool is_share = limit.kind == QuantityKind::kRatio;
  return round_to_digits(limit.value * (is_share ? static_cast<double>(replicas) : 1), 9);
}

}  // namespace

/// A deployment that begins during another one replaces the new replicas of that one too.
void ReplicaSet::begin_roll(const RollKeys& keys) {
  const LifeKeys& life = setup_.life;
  start_up_ = keys.start_up ? keys.start_up : life.start_up;

  is_supervised_ = true;
  for (Member& replica : members_) {
    replica.is_old = true;
    replica.is_retired = replica.is_retired || replica.endpoint->index() >= in_use_;
  }
  rollout_ = Rollout{.keys = keys, .surplus = rollout_ ? rollout_->surplus : 0};
  StopKeys& stop = rollout_->keys.stop;
  stop.pre_stop = stop.pre_stop ? stop.pre_stop : life.stop.pre_stop;
  stop.grace = stop.grace ? stop.grace : life.stop.grace;
  advance_roll();
}

void ReplicaSet::advance_roll() {
  if (!rollout_) {
    return;
  }
  Rollout& rollout = *rollout_;
  const std::int64_t wanted = std::max<std::int64_t>(std::ssize(members()) - rollout.surplus, 1);
  const auto surge =
      static_cast<std::int64_t>(std::ceil(replicas_meant(rollout.keys.surge, wanted)));
  const std::int64_t unavailable = std::max<std::int64_t>(
      static_cast<std::int64_t>(replicas_meant(rollout.keys.unavailable, wanted)),
      surge == 0 ? 1 : 0);
  retire_old(rollout, wanted - unavailable);
  std::vector<Member*> present = members();
  const std::int64_t old = std::ranges::count_if(present, &Member::is_old);
  const std::int64_t missing =
      std::min(wanted - (std::ssize(present) - old), wanted + surge - std::ssize(present));
  if (missing > 0) {
    rollout.surplus += resize(missing);
  }
  publish();
  roll_step_.clear();
  present = members();
  if (old == 0 && std::ranges::all_of(
                      present, [&](const Member* one) { return is_available(rollout, *one); })) {
    rollout_.reset();
    record_roll();
    return;
  }
  Duration wait = kNever;  // until the callers learn of the next new replica
  for (const Member* const replica : present) {
    if (replica->listed && *replica->listed + learned_after_ > kernel().now()) {
      wait = std::min(wait, *replica->listed + learned_after_ - kernel().now());
    }
  }
  if (wait != kNever) {
    roll_step_.set(wait, [this] { advance_roll(); });
  }
}

/// Old replicas that are not available go first, as far as the new ones that are not available
/// leave room.
void ReplicaSet::retire_old(Rollout& rollout, std::int64_t available_min) {
  const std::vector<Member*> present = members();
  std::int64_t available = 0;
  std::int64_t spare = -available_min;
  for (const Member* const replica : present) {
    available += is_available(rollout, *replica) ? 1 : 0;
    spare += replica->is_old || is_available(rollout, *replica) ? 1 : 0;
  }
  for (const bool takes_available : {false, true}) {
    for (Member* const replica : present) {
      const bool is_due = replica->is_old && !replica->is_retired &&
                          is_available(rollout, *replica) == takes_available;
      if (is_due && spare > 0 && (!takes_available || available > available_min)) {
        --spare;
        available -= takes_available ? 1 : 0;
        --rollout.surplus;
        replica->is_retired = true;
        stop(*replica, rollout.keys.stop);
      }
    }
  }
}

bool ReplicaSet::is_available(const Rollout& rollout, const Member& replica) const {
  const bool must_be_known = rollout.keys.waits_for_callers && !replica.is_old;
  return replica.listed && replica.endpoint->host().serves() &&
         (!must_be_known || kernel().now() - *replica.listed >= learned_after_);
}

void ReplicaSet::record_roll() {
  region().decisions().add_path(this, to_string(DecisionType::kRolledOut));
  region().decisions().add({.time = kernel().now(),
                            .type = DecisionType::kRolledOut,
                            .component = name(),
                            .instance = name(),
                            .value = std::ssize(members())});
}

}  // namespace napkin::components
