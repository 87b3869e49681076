// Questions about a finished run that reports and searches share.
#pragma once

#include <optional>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin {

/// The used share of the limit: 0.5 means half of it, more than 1 means missed. If a percentile
/// falls among failed requests, their share is compared with the allowed one: 1% for p99. Infinite
/// if an objective is missed and has no such ratio; nothing without a value.
[[nodiscard]] std::optional<double> used_of_limit(const ExpectationResult& objective);

/// Whether the measured value alone meets the objective.
[[nodiscard]] bool holds(const ExpectationResult& objective);

/// All objectives by urgency: first missed ones, then inconclusive ones, then those closest to
/// their limits.
[[nodiscard]] std::vector<const ExpectationResult*> by_urgency(const RunResult& result);
[[nodiscard]] std::vector<const ExpectationResult*> by_urgency(
    const std::vector<ExpectationResult>& all);

/// An instance and its busiest resource. Points into the result.
struct BusiestInstance {
  const InstanceResult* instance = nullptr;
  const ResourceResult* resource = nullptr;
};

/// The instance with the most utilised resource; the first one of several equal ones. Nothing if no
/// instance has a resource.
[[nodiscard]] std::optional<BusiestInstance> busiest_instance(const ComponentResult& component);
[[nodiscard]] std::optional<BusiestInstance> busiest_instance(const RunResult& result);

/// The busy share in the busiest period: a second, a sixteenth of a longer run, or the time for
/// which an allowance saves. At least the average.
[[nodiscard]] double peak_of(const ResourceResult& resource);

/// True if only the timeline changes the system, and leaves it time to settle.
[[nodiscard]] bool has_states(const RunResult& result);

/// The busy share to show, 0 to 1: that of the worst state. If the load changes, or no state lasts,
/// it is the peak.
[[nodiscard]] double level_of(const RunResult& result, const ResourceResult& resource);

/// The share of a resource that further work cannot use: its utilisation, and for cores also the
/// pauses of their instance.
[[nodiscard]] double taken_share(const ResourceResult& resource);

/// Like `busiest_instance`, but only by cores and disks, as `utilisation(component)` counts.
[[nodiscard]] std::optional<BusiestInstance> busiest_hardware(const ComponentResult& component);

/// The name by which users know the instance at `address`: that of its component, if it is the only
/// one, or if all instances share the resource.
[[nodiscard]] std::string owner_of_resource(const RunResult& result,
                                            const std::string& address,
                                            const std::string& resource);

/// True for the verdict of a checker, or of a history.
[[nodiscard]] bool is_about_correctness(const ExpectationResult& objective);

}  // namespace napkin
