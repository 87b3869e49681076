// Advice is untested, so each piece is given only under a condition that makes it likely to help:
// - More capacity, enough to be 70% busy: requests have not become slower, and no key is hot.
// - A retry budget, or no retries if no budget can help: the first attempts alone would fit.
// - A lease against a stampede: one key is most of the load.
// - A shorter queue against an overload that outlasts its trigger: most answers come too late.

#include "sim/run/causes/advice.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/autoscaling.h"
#include "sim/model/system_model.h"
#include "sim/run/causes/proven_advice.h"
#include "sim/run/causes/thresholds.h"
#include "sim/schema/value_info.h"
#include "sim/stats/cause_queries.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

/// The change that limits the retries with which `caller` loads `full`; nothing if they have a
/// limit. A budget always allows each instance some retries, so it does not protect a small server.
std::optional<KeyChange> retry_limit(const ComponentModel& caller,
                                     const RunResult& result,
                                     const Bottleneck& full) {
  constexpr double kBearableShare = 0.1;
  const double capacity =
      full.overload->capacity_per_second * static_cast<double>(full.overload->alike + 1);
  const bool is_too_small =
      kRetriesBeyondBudget * static_cast<double>(caller.instances) > kBearableShare * capacity;
  for (const CallModel& call : caller.calls) {
    std::set<std::string> reached(call.callees.begin(), call.callees.end());
    for (const std::string& callee : call.callees) {
      add_callees(result, callee, reached);
    }
    if (call.may_storm() && reached.contains(full.component)) {
      return call.budget.key.empty() || is_too_small ? KeyChange{call.retries.key, "0"}
                                                     : KeyChange{call.budget.key, "10%"};
    }
  }
  return std::nullopt;
}

/// True if the holders of `full` need a lock that cannot take `load` times as many of them.
bool ends_at_lock(const ScenarioPlan& plan,
                  const RunResult& result,
                  const LoadedResource& full,
                  double load) {
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      for (const ResourceResult& other : instance.resources) {
        if (other.role == ResourceRole::kHeld && other.key.path.empty() &&
            other.utilisation * load >= 1 &&
            waits_for(plan, result, full, {&component, &instance, &other})) {
          return true;
        }
      }
    }
  }
  return false;
}

/// The share of a caller's attempts that go towards the full component; 1 without a sample.
double share_towards(const RunResult& result, const std::string& caller, const std::string& full) {
  double all = 0;
  double towards = 0;
  for (const ComponentResult& callee : result.components) {
    for (const Sender& sender : callee.senders) {
      if (sender.component == caller) {
        std::set<std::string> reached{callee.name};
        add_callees(result, callee.name, reached);
        const auto count =
            static_cast<double>(sender.sample.total(result.warm_up, result.duration));
        all += count;
        towards += reached.contains(full) ? count : 0;
      }
    }
  }
  return towards > 0 ? towards / all : 1;
}

/// The share of first attempts among the calls to a component. Callers in a row multiply their
/// `factors`, and callers side by side share the load. Nothing without a sample of the senders.
std::optional<double> first_attempts_at(const RunResult& result,
                                        const std::string& name,
                                        Phase phase,
                                        const std::map<std::string, double>& factors,
                                        std::map<std::string, double>& known) {
  const auto* const component = find_in(result.components, name, &ComponentResult::name);
  const std::vector<Sender> senders =
      component == nullptr ? std::vector<Sender>() : senders_in(*component, phase);
  if (senders.empty()) {
    return std::nullopt;
  }
  if (known.emplace(name, 1).second) {
    double share = 0;
    for (const Sender& sender : senders) {
      const auto factor = factors.find(sender.component);
      share += sender.share *
               first_attempts_at(result, sender.component, phase, factors, known).value_or(1) /
               (factor == factors.end() ? 1 : factor->second);
    }
    known[name] = std::min(share, 1.0);
  }
  return known[name];
}

/// The repeated work that reaches a component during its overload.
struct Repetition {
  double factor = 1;                 ///< arrivals for each first attempt
  std::optional<KeyChange> limit{};  ///< for the caller that repeats most
};

Repetition repetition_at(const SystemModel& model,
                         const RunResult& result,
                         const Bottleneck& found,
                         Time until) {
  // Callers repeat requests mostly during the overload, but `attempts` covers the whole run.
  const double stretch =
      std::max(to_seconds(result.measured()) / to_seconds(until - found.overload->since), 1.0);
  Repetition repetition;
  double most = 1;
  std::map<std::string, double> factors;
  for (const ComponentModel& caller : model.components()) {
    const NamedValue* const attempts =
        find_in(result.values, "attempts(" + caller.name() + ")", &NamedValue::name);
    std::set<std::string> reached;
    if (attempts != nullptr && attempts->value > 1) {
      add_callees(result, caller.name(), reached);
    }
    if (reached.contains(found.component)) {
      // `attempts` is a mean over all its calls, but it repeats those to the full component. If
      // they are too few for that, it repeats others too.
      const double repeated = attempts->value - 1;
      const double first =
          share_towards(result, caller.name(), found.component) * attempts->value - repeated;
      const double factor = 1 + repeated * stretch / (first > kFirstAttemptsMin ? first : 1);
      repetition.factor *= factor;
      factors[caller.name()] = factor;
      const std::optional<KeyChange> limit = retry_limit(caller, result, found);
      if (limit && factor > most) {
        most = factor;
        repetition.limit = limit;
      }
    }
  }
  std::map<std::string, double> known;
  if (const auto first = first_attempts_at(
          result, found.component, {found.overload->since, until}, factors, known);
      first && !factors.empty()) {
    repetition.factor = 1 / *first;
  }
  return repetition;
}

/// The share of the requests of a component that one instance gets, if that is twice an even share
/// or more and the key of a request chooses the instance; otherwise 0.
double hot_share(const ScenarioPlan& plan, const LoadedResource& full) {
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

/// The setting that gives `times` the capacity; empty if there is none. More instances help where
/// the key of the resource has reached its end, and against pauses.
std::string setting_for(const SystemModel& model, const LoadedResource& full, double times) {
  constexpr double kPausesMax = 0.05;
  const auto pauses = [](const ResourceResult& one) {
    return one.exhaustion == Exhaustion::kPauses && one.utilisation > kPausesMax;
  };
  CapacityKey key = full.resource->key;
  if ((key.most > 0 && key.scaled(times) > key.most) ||
      (full.resource->role == ResourceRole::kHardware &&
       std::ranges::any_of(full.instance->resources, pauses))) {
    const ComponentModel* const component = model.find(full.component->name);
    if (component == nullptr || component->sizes.empty() ||
        (component->profile().instances.empty() &&
         find_in(component->fixed_keys, key.path) == nullptr)) {
      return "";
    }
    const Fact<double>& instances = component->sizes.front();
    key = {instances.key, instances.value};
    const auto bound = component->bounds.find(key.path);
    if (bound != component->bounds.end() && key.scaled(times) > bound->second) {
      return "";
    }
  }
  if (key.path.empty() || key.scaled(times) <= key.value || is_overridden(model, key.path)) {
    return "";
  }
  const double needed = key.scaled(times);
  return key.path + "=" +
         (key.is_bandwidth ? format_quantity(QuantityKind::kBandwidth, round_to_digits(needed, 2))
                           : fmt::format("{:.0f}{}", std::ceil(needed - 1e-9), key.suffix));
}

}  // namespace

void add_advice(const ScenarioPlan& plan,
                const RunResult& result,
                const LoadedResource& full,
                Time until,
                Bottleneck& found) {
  constexpr double kLoadMax = 100;
  constexpr double kRepeatedMin = 0.1;
  const SystemModel model(plan);
  const Repetition repetition = repetition_at(model, result, found, until);
  const double first_load = found.overload->load / repetition.factor;
  found.repeated_share = 1 - 1 / repetition.factor;
  found.instance_share = hot_share(plan, full);
  const CapacityKey& key = full.resource->key;
  if (!is_full(first_load) && found.repeated_share >= kRepeatedMin && key.needed <= key.value) {
    found.cause = Bottleneck::Cause::kRetries;
    found.advice = repetition.limit ? repetition.limit->text() : "";
    return;
  }
  found.hot_key = found.instance_share > 0 ? hottest_key(plan, full) : "";
  // An uneven load without a popular key comes from the placement.
  if (!found.hot_key.empty() || (found.instance_share > 0 && full.resource->share_of_work > 0)) {
    found.cause = Bottleneck::Cause::kHotKey;
    return;
  }
  if (found.instance_share > 0 && full.resource->name != "cores") {
    return;
  }
  if (key.is_duration) {  // a time limit, which more load does not fill
    const double time = round_to_digits(key.needed / kAdvisedUse, 2);
    found.advice = key.path.empty() || time <= key.value
                       ? ""
                       : key.path + "=" + format_quantity(Law::to_duration(time));
    return;
  }
  if (first_load < kLoadMax && !ends_at_lock(plan, result, full, first_load)) {
    const double load = key.value > 0 ? std::max(first_load, key.needed / key.value) : first_load;
    found.advice = setting_for(model, full, load / kAdvisedUse);
    found.is_proven = is_proven(model, result, full, found);
  }
}

std::string hottest_key(const ScenarioPlan& plan, const LoadedResource& full, double share_min) {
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
  return top != requests.end() && top->second > share_min * all ? std::to_string(top->first) : "";
}

}  // namespace napkin
