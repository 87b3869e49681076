#include "sim/run/causes/resource_chain.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/run/causes/thresholds.h"

namespace napkin {

namespace {

/// Empty if its holders wait for any callee of its owner.
const std::string& callee_of(const ResourceResult& held) {
  return held.holders.callee.empty() ? held.waits_for : held.holders.callee;
}

/// True if the queue of `inner` can consist of the holders of `outer`, and has many of them.
bool is_inside(const LoadedResource& inner, const LoadedResource& outer) {
  const auto sum_of = [](const LoadedResource& one, auto part) {
    double sum = 0;
    for (const InstanceResult& instance : one.component->instances) {
      const auto* const same =
          find_in(instance.resources, one.resource->name, &ResourceResult::name);
      sum += same == nullptr ? 0 : part(*same);
    }
    return sum;
  };
  const double waiting = sum_of(inner, [](const ResourceResult& one) { return one.queue_mean; });
  const double holders = sum_of(outer, [](const ResourceResult& one) {
    return one.utilisation * static_cast<double>(one.capacity);
  });
  return inner.resource->role == ResourceRole::kHeld && waiting < kSampledQueueMost * holders &&
         waiting > kSampledQueueLeast * holders;
}

/// The number of requests that wait at a time. Requires: `milliseconds` has no time after `end`.
double waiting_in(const CounterSeries& milliseconds, Phase phase, Time end) {
  const Duration width = milliseconds.windows().width();
  const Time since = phase.since / width * width;
  const Time until =
      add_saturating(std::max(since, (phase.until - Duration{1}) / width * width), width);
  return end <= since ? 0
                      : 1e-3 * static_cast<double>(milliseconds.total(since, until)) /
                            to_seconds(std::min(until, end) - since);
}

/// The units of some resources are bytes or open connections. Their holders are at most the
/// requests in the component.
double holders_of(const RunResult& result, const LoadedResource& held, Phase phase) {
  double inward = 0;
  double outward = 0;
  for (const ComponentResult& caller : result.components) {
    for (const auto& [callee, time] : caller.awaited) {
      inward += callee == held.component->name ? waiting_in(time, phase, result.duration) : 0;
      outward += &caller == held.component ? waiting_in(time, phase, result.duration) : 0;
    }
  }
  return std::min(users_of(held, phase).holding, std::max(inward, outward));
}

/// As a worker is while its broker prepares the delivery.
bool is_held_outside_calls(const RunResult& result, const LoadedResource& held) {
  const Phase run{result.warm_up, result.duration};
  double calling = 0;
  for (const auto& [callee, time] : held.component->awaited) {
    calling += waiting_in(time, run, result.duration);
  }
  return calling < kMostOfAll * users_of(held, run).holding;
}

}  // namespace

ResourceUsers users_of(const LoadedResource& one, Phase phase) {
  ResourceUsers sum;
  for (const InstanceResult& instance : one.component->instances) {
    if (const auto* const same =
            find_in(instance.resources, one.resource->name, &ResourceResult::name)) {
      const PhaseLoad load = load_in(*same, phase);
      sum.holding += load.use * static_cast<double>(same->capacity);
      sum.waiting += load.queue;
    }
  }
  return sum;
}

std::set<std::string> components_awaited(const RunResult& result,
                                         const LoadedResource& held,
                                         Phase phase) {
  if (held.resource->role != ResourceRole::kHeld) {
    return {};
  }
  std::map<std::string, std::size_t> indices;
  for (const ComponentResult& component : result.components) {
    indices.emplace(component.name, indices.size());
  }
  std::vector<std::tuple<std::size_t, std::size_t, double>> calls;
  for (const ComponentResult& caller : result.components) {
    for (const auto& [callee, time] : caller.awaited) {
      if (indices.contains(callee)) {
        calls.emplace_back(
            indices[caller.name], indices[callee], waiting_in(time, phase, result.duration));
      }
    }
  }
  const double holders = holders_of(result, held, phase);
  const std::string& callee = callee_of(*held.resource);
  const std::size_t first = indices.at(indices.contains(callee) ? callee : held.component->name);
  // No more holders can be behind a call than wait in it. Each round follows them one call further.
  std::vector<double> there(indices.size());
  for (std::size_t round = 0; round < indices.size(); ++round) {
    std::vector<double> next(indices.size());
    next[first] = holders;
    for (const auto& [from, to, waiting] : calls) {
      next[to] = std::min(holders, next[to] + std::min(there[from], waiting));
    }
    if (next == there) {
      break;
    }
    there = std::move(next);
  }
  std::set<std::string> awaited;
  for (const auto& [name, index] : indices) {
    if (index == first || there[index] > kMostOfAll * holders) {
      awaited.insert(name);
    }
  }
  return awaited;
}

void add_callees(const RunResult& result, const std::string& name, std::set<std::string>& reached) {
  const ComponentResult* const component = find_in(result.components, name, &ComponentResult::name);
  if (component == nullptr) {
    return;
  }
  for (const auto& [callee, operation] : component->calls) {
    if (reached.insert(callee).second) {
      add_callees(result, callee, reached);
    }
  }
}

std::set<std::string> components_behind(const RunResult& result, const LoadedResource& held) {
  const std::string& callee = held.resource->waits_for;
  std::set<std::string> reached;
  add_callees(result, held.component->name, reached);
  if (reached.contains(callee)) {
    reached = {callee};
    add_callees(result, callee, reached);
  }
  return reached;
}

bool waits_for(const ScenarioPlan& plan,
               const RunResult& result,
               const LoadedResource& held,
               const LoadedResource& other) {
  const ResourceResult& resource = *held.resource;
  const ScenarioPlan::Part* const part = plan.find_part(held.component->name);
  const bool is_own = held.instance == other.instance;
  if (resource.role != ResourceRole::kHeld) {
    // Cores are busy while their threads wait for a lock or for the vCPUs of a machine. Cores and
    // disks also wait for a quota, and for credits that have ended.
    const auto is_other = [&](std::size_t machine) {
      return plan.parts[machine].name == other.component->name;
    };
    const bool is_below = part != nullptr && std::ranges::any_of(part->machines, is_other);
    const std::string& name = other.resource->name;
    const bool has_ended = other.resource->credits_end.value_or(kTimeMax) < result.duration;
    if (resource.name == "disk") {
      return is_own && name == "disk_credits" && has_ended;
    }
    const bool is_quota = other.resource->throttled > 0 && other.level > held.level;
    return resource.name == "cores" &&
           ((is_own && (name == "lock" || is_quota)) ||
            (is_below && (name == "vcpus" || (name == "credits" && has_ended))));
  }
  if (held.component == other.component) {
    if (!resource.waits_for.empty() && other.resource->name == "cores") {
      return is_held_outside_calls(result, held);
    }
    const bool is_near = is_own || resource.spans_instances;
    const bool is_of_a_step =
        other.resource->role == ResourceRole::kHardware || !other.resource->waits_for.empty();
    return resource.waits_for.empty() &&
           (is_of_a_step ? is_near
                         : (is_near || other.resource->spans_instances) && is_inside(other, held));
  }
  const std::set<std::string> reached = components_behind(result, held);
  const bool is_link = plan.find_part(other.component->name) == nullptr;
  return reached.contains(other.component->name) || (is_link && !reached.empty());
}

bool has_waited_for(const ScenarioPlan& plan,
                    const RunResult& result,
                    const LoadedResource& held,
                    const LoadedResource& other,
                    const std::set<std::string>& awaited) {
  const bool is_of_callee = held.resource->role == ResourceRole::kHeld &&
                            held.component != other.component &&
                            plan.find_part(other.component->name) != nullptr;
  return (!is_of_callee || awaited.contains(other.component->name)) &&
         waits_for(plan, result, held, other);
}

}  // namespace napkin
