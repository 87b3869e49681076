#include "planning/remedies/remedies.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>

#include <fmt/format.h>

#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

namespace {

struct BusyResource {
  const ComponentResult* component = nullptr;
  const ResourceResult* resource = nullptr;
  double load = 0;  ///< of first attempts; above 1 in an overload
  bool is_bottleneck = false;
};

/// The bottleneck, then the busiest other resources that make requests wait.
std::vector<BusyResource> busy_resources(const RunResult& result) {
  constexpr std::size_t kResourcesMax = 3;
  constexpr double kBusyLeast = 0.3;
  std::vector<BusyResource> found;
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      for (const ResourceResult& resource : instance.resources) {
        BusyResource busy{
            &component, &resource, std::max(level_of(result, resource), resource.demand)};
        if (const auto& limit = result.bottleneck;
            limit && limit->address == instance.address && limit->resource == resource.name) {
          busy.is_bottleneck = true;
          busy.load =
              limit->overload ? limit->overload->load * (1 - limit->repeated_share) : busy.load;
        }
        if (busy.is_bottleneck || busy.load >= kBusyLeast || resource.refused > 0) {
          found.push_back(busy);
        }
      }
    }
  }
  std::ranges::sort(found, {}, [](const BusyResource& one) {
    return std::tuple(!one.is_bottleneck, -one.load, one.component->name, one.resource->name);
  });
  std::vector<BusyResource> chosen;
  for (const BusyResource& one : found) {
    const auto is_same = [&one](const BusyResource& other) {
      return other.component == one.component && other.resource->name == one.resource->name;
    };
    if (chosen.size() < kResourcesMax && std::ranges::none_of(chosen, is_same)) {
      chosen.push_back(one);
    }
  }
  return chosen;
}

/// Values of a key to which the capacity is proportional.
std::vector<std::string> larger_values(double value, double load, bool is_bandwidth) {
  std::vector<std::string> values;
  for (const double times : {1.12, 1.4, 2.0, 4.0}) {
    const double larger = value * times * std::clamp(load, 1.0, 100.0);
    add_once(values,
             is_bandwidth ? format_quantity(QuantityKind::kBandwidth, round_to_digits(larger, 2))
                          : fmt::format("{:.0f}", std::ceil(larger)));
  }
  return values;
}

/// The same in the unit and within the range of the key.
std::vector<std::string> larger_values(const CapacityKey& key, double load) {
  std::vector<std::string> values;
  for (const std::string& value : larger_values(key.value, load, key.is_bandwidth)) {
    const bool is_beyond = key.most > 0 && parse_number<double>(value).value_or(0) > key.most;
    add_once(values, (is_beyond ? fmt::format("{:.0f}", key.most) : value) + key.suffix);
  }
  return values;
}

/// The key of the resource, and the keys that add instances of its component.
void add_capacity(const SystemModel& model,
                  const BusyResource& busy,
                  std::vector<Remedy>& remedies) {
  const std::string name = busy.component->name + "." + busy.resource->name;
  const CapacityKey& own = busy.resource->key;
  if (!own.path.empty()) {
    remedies.push_back(
        {own.path, larger_values(own, busy.load), name, !own.is_bandwidth && own.suffix.empty()});
  }
  const ComponentModel* const component = model.find(busy.component->name);
  if (component == nullptr) {
    return;
  }
  std::vector<Fact<double>> counts = component->sizes;
  if (component->machines) {
    counts.push_back(*component->machines);
  }
  for (const Fact<double>& count : counts) {
    remedies.push_back({count.key, larger_values(count.value, busy.load, false), name});
  }
}

/// The signs of trouble among the failures of a run.
struct Symptoms {
  bool has_timeouts = false;
  bool may_retry = false;  // requests fail, and nothing is overloaded
};

/// Limits the retries of calls, and lengthens their timeouts. Users may also wait longer than by
/// default, or try again.
void add_call_remedies(const ComponentModel& component,
                       const Symptoms& symptoms,
                       std::vector<Remedy>& remedies) {
  for (const CallModel& call : component.calls) {
    const bool is_of_users = component.load && &call == &component.calls.front();
    if (call.may_storm() && !call.budget.key.empty()) {
      remedies.push_back({call.budget.key, {"10%"}, "retries"});
    } else if (call.may_storm()) {
      using Values = std::vector<std::string>;
      remedies.push_back(
          {call.retries.key, call.retries.value > 1 ? Values{"1", "0"} : Values{"0"}, "retries"});
    }
    if (symptoms.has_timeouts && call.timeout && (call.timeout->is_written || is_of_users)) {
      const auto times = [time = call.timeout->value](double factor) {
        return format_quantity(QuantityKind::kDuration, factor * static_cast<double>(time.count()));
      };
      remedies.push_back({call.timeout->key, {times(2), times(4), times(10)}, "timeouts"});
    }
    if (symptoms.may_retry && is_of_users && call.retries.key.empty()) {
      remedies.push_back({call.retry_key, {"{retries: 2, budget: 20%}"}, "failed requests"});
    }
  }
}

}  // namespace

std::vector<Remedy> remedies_for(const ScenarioPlan& plan, const RunResult& result) {
  const SystemModel model(plan);
  std::vector<Remedy> all;
  for (const Cause& cause : result.causes) {
    // Capacities get a range of values below.
    const bool is_capacity = cause.limit && cause.advice == cause.limit->advice;
    if (const std::size_t sign = cause.advice.find('=');
        sign != std::string::npos && !is_capacity && cause.kind != CauseKind::kTimeout) {
      const char* const relieves = cause.kind == CauseKind::kStaleView    ? "calls to a dead server"
                                   : cause.kind == CauseKind::kLostWrites ? "lost writes"
                                                                          : "wasted work";
      all.push_back({cause.advice.substr(0, sign), {cause.advice.substr(sign + 1)}, relieves});
    }
  }
  for (const BusyResource& busy : busy_resources(result)) {
    add_capacity(model, busy, all);
  }
  const bool has_timeouts = std::ranges::any_of(result.components,
                                                [](const ComponentResult& one) {
                                                  return one.caused.contains("time_out");
                                                }) ||
                            std::ranges::any_of(result.operations, [](const OperationResult& one) {
                              return one.tally.failed.contains("time_out");
                            });
  const bool has_failures = std::ranges::any_of(
      result.operations, [](const OperationResult& one) { return one.tally.failed_total() > 0; });
  for (const ComponentModel& component : model.components()) {
    add_call_remedies(component, {has_timeouts, has_failures && result.overloads.empty()}, all);
  }
  std::vector<Remedy> remedies;
  for (Remedy& remedy : all) {
    if (!remedy.path.empty() && find_in(remedies, remedy.path, &Remedy::path) == nullptr) {
      remedies.push_back(std::move(remedy));
    }
  }
  return remedies;
}

}  // namespace napkin::planning
