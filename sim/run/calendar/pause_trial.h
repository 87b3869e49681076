#pragma once

#include <memory>
#include <vector>

#include "sim/component/component.h"
#include "sim/model/system_model.h"

namespace napkin {

/// A call with retries.
struct RetriedCall {
  double attempts = 1;        ///< The most for each request, within its budget.
  Duration timeout = kNever;  ///< The shortest one of the call, and of the calls behind it.
};

[[nodiscard]] std::vector<RetriedCall> retries_of(const SystemModel& model);

/// The factor by which retries can multiply the load after such a pause as below. A request that
/// usually takes at most `slowest` is repeated only if the pause lets a timeout expire.
[[nodiscard]] double attempts_after_pause(const std::vector<RetriedCall>& retries,
                                          Duration slowest);

/// Pauses all servers for a second, and runs on. Returns true if the users get their usual service
/// back. If they do not, a chance burst could start a lasting storm of retries in any skipped hour.
/// They get `avoidance` longer for that, because a breaker that is open for a while is no storm.
/// The world is of no further use afterwards.
[[nodiscard]] bool recovers_from_pause(World& world,
                                       const std::vector<std::unique_ptr<Component>>& components,
                                       Duration avoidance,
                                       World::Watch& guard);

}  // namespace napkin
