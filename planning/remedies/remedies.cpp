#include "planning/remedies/remedies.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>

#include <fmt/format.h>

#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/compile/written_component.h"
#include "sim/measure/result_queries.h"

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

/// The written value of a key of a component, or its default.
std::optional<Quantity> value_of_key(const ScenarioPlan::Part& part, const KeyInfo& key) {
  if (part.node.at(key.name) || !key.default_text) {
    return number_at(part.node, key.name, key.value.unit);
  }
  const Parsed<Quantity> parsed = parse_quantity(*key.default_text, key.value.unit);
  if (!parsed) {
    return std::nullopt;
  }
  Quantity value = *parsed;
  return value;
}

const std::vector<KeyInfo>& keys_of_part(const ScenarioPlan::Part& part) {
  static const std::vector<KeyInfo> kNone;
  const ComponentKind* const kind = ComponentKinds::find(part.kind);
  return kind == nullptr ? kNone : kind->keys().keys;
}

/// The key of the resource, and the keys that add instances of its component.
void add_capacity(const ScenarioPlan& plan,
                  const BusyResource& busy,
                  std::vector<Remedy>& remedies) {
  const std::string name = busy.component->name + "." + busy.resource->name;
  const CapacityKey& own = busy.resource->key;
  if (!own.path.empty()) {
    remedies.push_back(
        {own.path, larger_values(own, busy.load), name, !own.is_bandwidth && own.suffix.empty()});
  }
  const ScenarioPlan::Part* const part = plan.find_part(busy.component->name);
  if (part == nullptr) {
    return;
  }
  for (const KeyInfo& key : keys_of_part(*part)) {
    if (const auto count =
            key.scaling == Scaling::kInstances ? value_of_key(*part, key) : std::nullopt) {
      remedies.push_back({path_in_components(plan, part->node) + "." + key.name,
                          larger_values(count->value, busy.load, false),
                          name});
    }
  }
  if (const Node machine = part->node.at("machine")) {
    for (const auto& [entry, keys] : plan.keys.machines) {
      if (entry == machine.text()) {
        remedies.push_back({"machines." + entry + ".count",
                            larger_values(static_cast<double>(keys.count), busy.load, false),
                            name});
      }
    }
  }
}

Remedy other_timeouts(const std::string& path, double written_ns) {
  const auto times = [written_ns](double factor) {
    return format_quantity(QuantityKind::kDuration, factor * written_ns);
  };
  return {path + ".timeout", {times(2), times(4), times(10)}, "timeouts"};
}

/// The retries and the timeouts of all calls below `node`.
void add_call_remedies(const std::string& path,
                       const Node& node,
                       bool has_timeouts,
                       std::vector<Remedy>& remedies) {
  if (const Node retry = node.at("retry"); retry && !retry.at("budget")) {
    remedies.push_back({path + ".retry.budget", {"10%"}, "retries"});
  }
  if (const auto timeout = number_at(node, "timeout", QuantityKind::kDuration);
      timeout && has_timeouts) {
    remedies.push_back(other_timeouts(path, timeout->value));
  }
  for (const NodeEntry& entry : node.entries()) {
    add_call_remedies(path + "." + entry.key, entry.value, has_timeouts, remedies);
  }
  for (std::size_t index = 0; index < node.items().size(); ++index) {
    add_call_remedies(
        fmt::format("{}[{}]", path, index), node.items()[index], has_timeouts, remedies);
  }
}

/// Users may wait longer than by default, or try again.
void add_user_remedies(const std::string& path,
                       const ScenarioPlan::Part& part,
                       bool has_timeouts,
                       bool has_failures,
                       std::vector<Remedy>& remedies) {
  for (const KeyInfo& key : keys_of_part(part)) {
    if (part.node.at(key.name)) {
      continue;
    }
    if (const auto timeout =
            key.name == "timeout" && has_timeouts ? value_of_key(part, key) : std::nullopt) {
      remedies.push_back(other_timeouts(path, timeout->value));
    }
    if (key.name == "retry" && has_failures) {
      remedies.push_back({path + ".retry", {"{retries: 2, budget: 20%}"}, "failed requests"});
    }
  }
}

}  // namespace

std::vector<Remedy> remedies_for(const ScenarioPlan& plan, const RunResult& result) {
  std::vector<Remedy> all;
  for (const BusyResource& busy : busy_resources(result)) {
    add_capacity(plan, busy, all);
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
  for (const ScenarioPlan::Part& part : plan.parts) {
    const std::string path = path_in_components(plan, part.node);
    if (path.empty()) {
      continue;
    }
    add_call_remedies(path, part.node, has_timeouts, all);
    if (!part.plan.profile.sources.empty()) {
      add_user_remedies(path, part, has_timeouts, has_failures && result.overloads.empty(), all);
    }
  }
  std::vector<Remedy> remedies;
  for (Remedy& remedy : all) {
    if (find_in(remedies, remedy.path, &Remedy::path) == nullptr) {
      remedies.push_back(std::move(remedy));
    }
  }
  return remedies;
}

}  // namespace napkin::planning
