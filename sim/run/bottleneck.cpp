#include "sim/run/bottleneck.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>

#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/run/causes/advice.h"
#include "sim/run/full_at.h"
#include "sim/stats/fullness.h"
#include "sim/stats/phases.h"

namespace napkin {

namespace {

/// With more failed requests, the utilisation says too little about the capacity.
constexpr double kFailedMax = 0.05;

/// The mean utilisation from `since` to the end of the run.
double level_since(const ResourceResult& resource, Time since) {
  double sum = 0;
  double windows = 0;
  for (std::size_t index = 0; index < resource.busy.size(); ++index) {
    if (resource.busy.windows().begin_of(index + 1) > since) {
      sum += resource.busy.average(index);
      windows += 1;
    }
  }
  return windows > 0 ? sum / windows / static_cast<double>(resource.capacity)
                     : resource.utilisation;
}

/// When the last overload began; 0 without one.
Time latest_onset(const RunResult& result) {
  Time since{0};
  for (const Overload& overload : result.overloads) {
    since = std::max(since, overload.since);
  }
  return since;
}

std::vector<LoadedResource> candidates_of(const RunResult& result) {
  const Time since = latest_onset(result);
  std::vector<LoadedResource> candidates;
  for (const ComponentResult& component : result.components) {
    const Overload* const overload =
        find_in(result.overloads, component.name, &Overload::component);
    for (const InstanceResult& instance : component.instances) {
      for (const ResourceResult& resource : instance.resources) {
        const bool is_overloaded =
            overload != nullptr && overload->resource == resource.name &&
            (component.instances.size() == 1 || overload->address == instance.address ||
             overload->address == instance.address + "." + resource.name);
        const double level =
            result.overloads.empty() ? level_of(result, resource) : level_since(resource, since);
        candidates.push_back({&component,
                              &instance,
                              &resource,
                              std::min(level, 1.0),
                              is_overloaded ? overload : nullptr});
      }
    }
  }
  return candidates;
}

/// Follows full resources from a symptom to its cause.
const LoadedResource* root_of(const ScenarioPlan& plan,
                              const RunResult& result,
                              const std::vector<LoadedResource>& candidates,
                              const LoadedResource* symptom) {
  std::set<const LoadedResource*> visited{symptom};
  while (true) {
    const std::set<std::string> awaited = components_awaited(
        result, *symptom, {std::max(latest_onset(result), result.warm_up), result.duration});
    const LoadedResource* cause = nullptr;
    for (const LoadedResource& other : candidates) {
      if ((is_full(other.level) || other.overload != nullptr) && !visited.contains(&other) &&
          (cause == nullptr || other.level > cause->level) &&
          has_waited_for(plan, result, *symptom, other, awaited)) {
        cause = &other;
      }
    }
    if (cause == nullptr) {
      return symptom;
    }
    visited.insert(cause);
    symptom = cause;
  }
}

/// A cache hits more often at a higher load. If another part fills first then, this one says
/// nothing about the spare capacity.
void add_headroom(const ScenarioPlan& plan,
                  const RunResult& result,
                  const std::vector<LoadedResource>& candidates,
                  const ResourceResult& resource,
                  Bottleneck& found) {
  double load = 0;
  bool has_failures = false;
  bool is_measurable = result.steady && result.overloads.empty() && !hidden_phase(resource);
  for (const OperationResult& operation : result.operations) {
    load += operation.time_spent.empty() || operation.in_background
                ? 0
                : result.per_second(operation.tally.finished());
    is_measurable = is_measurable && !operation.closed_loop;
    has_failures = has_failures || operation.tally.error_ratio() > kFailedMax;
  }
  found.is_unsure = is_measurable && has_failures;
  const double demand = std::max(resource.lasting().demand, resource.lasting().utilisation);
  const bool grows_with_load = resource.key.needed == 0;
  if (!is_measurable || has_failures || !grows_with_load || load <= 0 || demand <= 0 ||
      demand >= 1) {
    return;
  }
  constexpr double kLinear = 1.01;
  const std::optional<double> times = times_to_fill(
      Traffic(plan), found.component, resource, taken_in_worst_state(plan, result, resource).busy);
  const auto fills_earlier = [&](const LoadedResource& one) {
    return one.component->name != found.component && one.level * *times > 1;
  };
  if (times && (*times * demand < kLinear || std::ranges::none_of(candidates, fills_earlier))) {
    found.full_at = load * *times;
    found.times_the_load = *times;
  }
}

}  // namespace

std::optional<Bottleneck> find_bottleneck(const ScenarioPlan& plan, const RunResult& result) {
  const std::vector<LoadedResource> candidates = candidates_of(result);
  const auto first = std::ranges::max_element(candidates, {}, [](const LoadedResource& one) {
    return std::tuple(one.overload == nullptr ? 0 : one.overload->load + 1,
                      one.level,
                      one.resource->pool ? one.resource->utilisation : 0);
  });
  if (first == candidates.end() || (first->level <= 0 && first->overload == nullptr)) {
    return std::nullopt;
  }
  const LoadedResource& full = *root_of(plan, result, candidates, &*first);
  Bottleneck found{.component = full.component->name,
                   .address = full.instance->address,
                   .resource = full.resource->name,
                   .level = full.level};
  if (&full != &*first) {
    found.symptom = first->component->name + "." + first->resource->name;
  }
  add_headroom(plan, result, candidates, *full.resource, found);
  // Behind a full pool, a resource shows no queue of its own.
  if (const Overload* const overload = full.overload != nullptr ? full.overload : first->overload) {
    found.overload = *overload;
    add_advice(plan, result, full, result.duration, found);
  }
  return found;
}

}  // namespace napkin
