#include "sim/run/bottleneck.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/system_model.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

/// With more failed requests, the utilisation says too little about the capacity.
constexpr double kFailedMax = 0.05;

struct Candidate {
  const ComponentResult* component = nullptr;
  const InstanceResult* instance = nullptr;
  const ResourceResult* resource = nullptr;
  double level = 0;
  const Overload* overload = nullptr;
};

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

std::vector<Candidate> candidates_of(const RunResult& result) {
  Time since{0};
  for (const Overload& overload : result.overloads) {
    since = std::max(since, overload.since);
  }
  std::vector<Candidate> candidates;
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

/// Adds the components that `name` calls, directly or through others.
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

/// True if the holders of `held` may wait for `other`.
bool waits_for(const ScenarioPlan& plan,
               const RunResult& result,
               const Candidate& held,
               const Candidate& other) {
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
    const bool holds_all_steps = resource.waits_for.empty() && is_own;
    return holds_all_steps &&
           (other.resource->role == ResourceRole::kHardware || !other.resource->waits_for.empty());
  }
  std::set<std::string> reached;
  add_callees(result, held.component->name, reached);
  if (reached.contains(resource.waits_for)) {
    reached = {resource.waits_for};
    add_callees(result, resource.waits_for, reached);
  }
  const bool is_link = plan.find_part(other.component->name) == nullptr;
  return reached.contains(other.component->name) || (is_link && !reached.empty());
}

/// Follows full resources from a symptom to its cause.
const Candidate* root_of(const ScenarioPlan& plan,
                         const RunResult& result,
                         const std::vector<Candidate>& candidates,
                         const Candidate* symptom) {
  std::set<const Candidate*> visited{symptom};
  while (true) {
    const Candidate* cause = nullptr;
    for (const Candidate& other : candidates) {
      if ((is_full(other.level) || other.overload != nullptr) && !visited.contains(&other) &&
          (cause == nullptr || other.level > cause->level) &&
          waits_for(plan, result, *symptom, other)) {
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

void add_headroom(const RunResult& result, const ResourceResult& resource, Bottleneck& found) {
  double load = 0;
  bool has_failures = false;
  bool is_measurable = result.steady && result.overloads.empty();
  for (const OperationResult& operation : result.operations) {
    load += operation.time_spent.empty() ? 0 : result.per_second(operation.tally.arrived);
    is_measurable = is_measurable && !operation.closed_loop;
    has_failures = has_failures || operation.tally.error_ratio() > kFailedMax;
  }
  found.is_unsure = is_measurable && has_failures;
  const double demand = std::max(resource.demand, resource.utilisation);
  const bool grows_with_load = resource.key.needed == 0;
  if (is_measurable && !has_failures && grows_with_load && load > 0 && demand > 0 && demand < 1) {
    found.full_at = load / demand;
    found.times_the_load = 1 / demand;
  }
}

/// The change that limits the retries with which `caller` loads `full`; nothing if they have a
/// limit.
std::optional<KeyChange> retry_limit(const ComponentModel& caller,
                                     const RunResult& result,
                                     const std::string& full) {
  for (const CallModel& call : caller.calls) {
    std::set<std::string> reached(call.callees.begin(), call.callees.end());
    for (const std::string& callee : call.callees) {
      add_callees(result, callee, reached);
    }
    if (call.may_storm() && reached.contains(full)) {
      return call.budget.key.empty() ? KeyChange{call.retries.key, "0"}
                                     : KeyChange{call.budget.key, "10%"};
    }
  }
  return std::nullopt;
}

/// The repeated work that reaches a component during its overload.
struct Repetition {
  double factor = 1;                 ///< arrivals for each first attempt
  std::optional<KeyChange> limit{};  ///< for the caller that repeats most
};

Repetition repetition_at(const SystemModel& model,
                         const RunResult& result,
                         const Bottleneck& found) {
  // Callers repeat requests mostly during the overload, but `attempts` covers the whole run.
  const double stretch = std::max(
      to_seconds(result.measured()) / to_seconds(result.duration - found.overload->since), 1.0);
  Repetition repetition;
  double most = 1;
  for (const ComponentModel& caller : model.components()) {
    const NamedValue* const attempts =
        find_in(result.values, "attempts(" + caller.name() + ")", &NamedValue::name);
    std::set<std::string> reached;
    if (attempts != nullptr && attempts->value > 1) {
      add_callees(result, caller.name(), reached);
    }
    if (reached.contains(found.component)) {
      const double factor = 1 + (attempts->value - 1) * stretch;
      repetition.factor *= factor;
      const std::optional<KeyChange> limit = retry_limit(caller, result, found.component);
      if (limit && factor > most) {
        most = factor;
        repetition.limit = limit;
      }
    }
  }
  return repetition;
}

/// The share of the requests of a component that one instance gets, if that is twice an even share
/// or more and the key of a request chooses the instance; otherwise 0.
double hot_share(const ScenarioPlan& plan, const Candidate& full) {
  const ScenarioPlan::Part* const part = plan.find_part(full.component->name);
  if (full.resource->share_of_work > 0) {
    return full.resource->share_of_work * full.resource->key.value >= 2
               ? full.resource->share_of_work
               : 0;
  }
  if (part == nullptr || part->plan.profile.servers.empty() ||
      full.resource->role != ResourceRole::kHardware ||
      std::ranges::all_of(part->plan.profile.operations, [](const Profile::Operation& one) {
        return one.shard_key == Profile::ShardKey::kNone;
      })) {
    return 0;
  }
  double all = 0;
  for (const InstanceResult& instance : full.component->instances) {
    all += static_cast<double>(instance.tally().arrived);
  }
  const double share = static_cast<double>(full.instance->tally().arrived) / std::max(all, 1.0);
  return share * static_cast<double>(part->plan.profile.servers.front().instances) >= 2 ? share : 0;
}

/// The key with most requests at the full instance; empty if it has less than a tenth of them.
std::string hottest_key(const ScenarioPlan& plan, const Candidate& full) {
  constexpr double kShareMin = 0.1;
  const ScenarioPlan::Part* const part = plan.find_part(full.component->name);
  std::map<std::uint64_t, double> requests;  // by key
  double all = 0;
  for (const InstanceResult& instance : full.component->instances) {
    for (const InstanceOperation& operation : instance.operations) {
      // Operations between the servers of a component have keys of another meaning.
      if (part != nullptr && (&instance == full.instance || full.resource->share_of_work > 0) &&
          find_in(part->plan.profile.operations, operation.name, &Profile::Operation::name) !=
              nullptr) {
        all += static_cast<double>(operation.tally.arrived);
        requests[operation.top_key] +=
            operation.top_key_share * static_cast<double>(operation.tally.arrived);
      }
    }
  }
  const auto top =
      std::ranges::max_element(requests, {}, [](const auto& one) { return one.second; });
  return top != requests.end() && top->second > kShareMin * all ? std::to_string(top->first) : "";
}

/// The setting that gives `times` the capacity; empty if there is none. More instances help where
/// the key of the resource has reached its end, and against pauses.
std::string setting_for(const SystemModel& model, const Candidate& full, double times) {
  constexpr double kPausesMax = 0.05;
  const auto pauses = [](const ResourceResult& one) {
    return one.exhaustion == Exhaustion::kPauses && one.utilisation > kPausesMax;
  };
  CapacityKey key = full.resource->key;
  if ((key.most > 0 && key.scaled(times) > key.most) ||
      (full.resource->role == ResourceRole::kHardware &&
       std::ranges::any_of(full.instance->resources, pauses))) {
    const ComponentModel* const component = model.find(full.component->name);
    if (component == nullptr || component->profile().instances.empty() ||
        component->sizes.empty()) {
      return "";
    }
    const Fact<double>& instances = component->sizes.front();
    key = {instances.key, instances.value};
    const auto bound = component->bounds.find(key.path);
    if (bound != component->bounds.end() && key.scaled(times) > bound->second) {
      return "";
    }
  }
  if (key.path.empty() || key.scaled(times) <= key.value) {
    return "";
  }
  const double needed = key.scaled(times);
  return key.path + "=" +
         (key.is_bandwidth ? format_quantity(QuantityKind::kBandwidth, round_to_digits(needed, 2))
                           : fmt::format("{:.0f}{}", std::ceil(needed - 1e-9), key.suffix));
}

void add_advice(const ScenarioPlan& plan,
                const RunResult& result,
                const Candidate& full,
                Bottleneck& found) {
  constexpr double kLoadMax = 100;
  constexpr double kRepeatedMin = 0.1;
  const SystemModel model(plan);
  const Repetition repetition = repetition_at(model, result, found);
  const double first_load = found.overload->load / repetition.factor;
  found.repeated_share = 1 - 1 / repetition.factor;
  found.instance_share = hot_share(plan, full);
  const CapacityKey& key = full.resource->key;
  if (!is_full(first_load) && found.repeated_share >= kRepeatedMin && key.needed <= key.value) {
    found.cause = Bottleneck::Cause::kRetries;
    found.advice = repetition.limit ? repetition.limit->text() : "";
    return;
  }
  if (found.instance_share > 0) {
    found.cause = Bottleneck::Cause::kHotKey;
    found.hot_key = hottest_key(plan, full);
    return;
  }
  if (key.is_duration) {  // a time limit, which more load does not fill
    const double time = round_to_digits(key.needed / kAdvisedUse, 2);
    found.advice = key.path.empty() || time <= key.value
                       ? ""
                       : key.path + "=" + format_quantity(Law::to_duration(time));
    return;
  }
  if (first_load < kLoadMax) {
    const double load = key.value > 0 ? std::max(first_load, key.needed / key.value) : first_load;
    found.advice = setting_for(model, full, load / kAdvisedUse);
  }
}

}  // namespace

std::optional<Bottleneck> find_bottleneck(const ScenarioPlan& plan, const RunResult& result) {
  const std::vector<Candidate> candidates = candidates_of(result);
  const auto first = std::ranges::max_element(candidates, {}, [](const Candidate& one) {
    return std::tuple(one.overload == nullptr ? 0 : one.overload->load + 1, one.level);
  });
  if (first == candidates.end() || (first->level <= 0 && first->overload == nullptr)) {
    return std::nullopt;
  }
  const Candidate& full = *root_of(plan, result, candidates, &*first);
  Bottleneck found{.component = full.component->name,
                   .address = full.instance->address,
                   .resource = full.resource->name,
                   .level = full.level};
  if (&full != &*first) {
    found.symptom = first->component->name + "." + first->resource->name;
  }
  add_headroom(result, *full.resource, found);
  // Behind a full pool, a resource shows no queue of its own.
  if (const Overload* const overload = full.overload != nullptr ? full.overload : first->overload) {
    found.overload = *overload;
    add_advice(plan, result, full, found);
  }
  return found;
}

}  // namespace napkin
