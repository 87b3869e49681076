#include "sim/run/causes/resource_chain.h"

#include <algorithm>

#include "sim/base/ranges.h"
#include "sim/run/causes/thresholds.h"

namespace napkin {

namespace {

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

}  // namespace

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

}  // namespace napkin
