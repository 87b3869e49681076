#include "sim/compile/slice.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/compile/region_spread.h"
#include "sim/compile/written_component.h"
#include "sim/model/autoscaling.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/random/math.h"
#include "sim/spec/evidence_keys.h"
#include "sim/spec/part_owner.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

/// From this number of instances on, a balancer finds an idle one about equally often.
constexpr std::int64_t kFleetMin = 64;

bool has_shards(const ComponentModel& component) {
  const std::vector<InstanceStep>& steps = component.profile().instance_steps;
  return !steps.empty() && steps.front().name == "shard";
}

/// The instances that a component needs for the copies of its data. A shard brings its own.
std::int64_t copies_among_instances(const ComponentModel& component) {
  return has_shards(component) || component.profile().are_instances_interchangeable
             ? 1
             : component.copies.value;
}

/// Collects the overrides for one component after the other.
class Slicer {
 public:
  Slicer(const ScenarioPlan& plan, std::int64_t parts) : plan_(plan), model_(plan), parts_(parts) {}

  void slice(const WrittenComponent& written) {
    const ComponentKind& kind = *ComponentKinds::find(written.node.at("kind").text());
    const KeyInfo* const count = kind.keys().find(count_key(kind));
    component_ = component_at(written.path);
    spread_key_ = count != nullptr && count->scaling == Scaling::kInstances &&
                          !written.node.at("regions").entries().empty()
                      ? count
                      : nullptr;
    if (spread_key_ != nullptr) {
      for (const NodeEntry& region : written.node.at("regions").entries()) {
        if (const auto own =
                number_at(written.node.at("regions"), region.key, QuantityKind::kCount)) {
          divide_instances(written.path + ".regions." + region.key, own->whole);
        }
      }
    }
    slice_map(kind.keys(), written.path, written.node);
  }

  /// All instances share the machines and the links between regions.
  void slice_shared() {
    const ScenarioKeys& keys = plan_.keys;
    for (const auto& [name, machines] : keys.machines) {
      component_ = component_at("machines." + name);
      divide_instances("machines." + name + ".count", machines.count);
    }
    for (std::size_t index = 0; index < keys.links.size(); ++index) {
      if (const std::optional<double> bandwidth = keys.links[index].line.bandwidth) {
        const double part = std::ceil(*bandwidth / static_cast<double>(parts_));
        settings_.push_back({fmt::format("links[{}].bandwidth", index),
                             format_quantity(QuantityKind::kBandwidth, part)});
      }
    }
  }

  [[nodiscard]] std::vector<Setting> take() && {
    for (const Division& one : divisions_) {
      settings_.push_back({one.path, std::to_string(is_even_ ? one.even : one.rounded)});
    }
    for (const ComponentModel& fleet : model_.components()) {
      if (const Control* const scaler = autoscaler_of(plan_, fleet.name())) {
        divide_bounds(*scaler, fleet);
      }
    }
    return std::move(settings_);
  }

 private:
  /// The value of a key if the slice divides all numbers of instances, and its value otherwise.
  struct Division {
    std::string path;
    std::int64_t even = 0;
    std::int64_t rounded = 0;
  };

  [[nodiscard]] const ComponentModel* component_at(const std::string& path) const {
    const auto found = std::ranges::find_if(
        model_.components(),
        [&path](const ComponentModel& one) { return one.part->path == path || one.key == path; });
    return found == model_.components().end() ? nullptr : &*found;
  }

  void divide_bounds(const Control& scaler, const ComponentModel& fleet) {
    const ScenarioPlan::Part* const part = plan_.find_part(scaler.name);
    for (const auto& [key, bound] : {std::pair("from", scaler.from), std::pair("to", scaler.to)}) {
      if (part != nullptr && part->node.at(key)) {
        const auto whole = static_cast<std::int64_t>(bound);
        settings_.push_back(
            {part->path + "." + key,
             std::to_string(is_even_ ? (whole + parts_ - 1) / parts_
                                     : instances_in_slice(plan_, fleet, whole, parts_))});
      }
    }
  }

  /// Scales each key of a map as it declares, also in nested maps and lists.
  void slice_map(const DeclarationInfo& keys, const std::string& path, const Node& map) {
    for (const KeyInfo& key : keys.keys) {
      const NodeEntry* const written = map.find(key.name);
      const std::string& name = written == nullptr ? key.name : written->key;
      const Node value = written == nullptr ? Node() : written->value;
      const std::string below = fmt::format("{}.{}", path, name);
      switch (key.scaling) {
        case Scaling::kInstances:
          if (&key != spread_key_) {
            divide_instances(
                below, number_at(map, name, QuantityKind::kCount).value_or(default_of(key)).whole);
          }
          break;
        case Scaling::kAmount:
          divide_amount(path, map, name);
          break;
        case Scaling::kLoad: {
          const double factor =
              number_at(map, name, QuantityKind::kNumber).value_or(default_of(key)).value;
          settings_.push_back(
              {below, fmt::format("{:.15g}", factor / static_cast<double>(parts_))});
          break;
        }
        case Scaling::kKeyRange:
          divide_amount(below + ".zipf", value.at("zipf"), "n");
          divide_amount(below + ".uniform", value.at("uniform"), "high");
          break;
        case Scaling::kFixed:
          slice_value(key.value, below, value);
          break;
      }
    }
  }

  void slice_value(const ValueInfo& info, const std::string& path, const Node& value) {
    if (!value || value.is_scalar()) {
      return;
    }
    if (info.type == ValueType::kObject) {
      slice_map(info.nested(), path, value);
    } else if (info.type == ValueType::kList && info.element) {
      for (std::size_t index = 0; index < value.items().size(); ++index) {
        slice_value(*info.element, fmt::format("{}[{}]", path, index), value.items()[index]);
      }
    } else if (info.type == ValueType::kMap && info.element) {
      for (const NodeEntry& entry : value.entries()) {
        slice_value(*info.element, path + "." + entry.key, entry.value);
      }
    }
  }

  [[nodiscard]] static Quantity default_of(const KeyInfo& key) {
    return *parse_quantity(key.default_text.value_or("1"), key.value.unit);
  }

  void divide_instances(const std::string& path, std::int64_t count) {
    const std::int64_t even = count / parts_;
    const bool has_room = component_ == nullptr || even >= copies_among_instances(*component_);
    is_even_ = is_even_ && count % parts_ == 0 && has_room;
    divisions_.push_back({path,
                          even,
                          component_ == nullptr
                              ? (count + parts_ - 1) / parts_
                              : instances_in_slice(plan_, *component_, count, parts_)});
  }

  /// At least 1, so that a limit stays a limit.
  void divide_amount(const std::string& path, const Node& map, std::string_view key) {
    if (const auto amount = number_at(map, key, QuantityKind::kCount)) {
      const std::int64_t part = std::max<std::int64_t>(1, amount->whole / parts_);
      divisions_.push_back({fmt::format("{}.{}", path, key),
                            part,
                            std::max(part, (amount->whole + parts_ - 1) / parts_)});
    }
  }

  const ScenarioPlan& plan_;
  SystemModel model_;
  std::int64_t parts_;
  const ComponentModel* component_ = nullptr;  // whose keys are read
  const KeyInfo* spread_key_ = nullptr;        // its count, if its regions have the numbers
  std::vector<Setting> settings_;
  std::vector<Division> divisions_;
  bool is_even_ = true;
};

bool contains(const Node& node, const Mark& mark) {
  const Mark& own = node.mark();
  bool found = own.source == mark.source && own.line == mark.line && own.column == mark.column;
  for_each_child(node, [&](const Node& child) { found = found || contains(child, mark); });
  return found;
}

/// The share of the requests that the most popular key gets; 0 if keys are even, or not known.
double top_share(const Node& key) {
  if (key.is_scalar()) {
    return parse_quantity(key.text(), QuantityKind::kCount) ? 1 : 0;
  }
  const Node zipf = key.at("zipf");
  const std::optional<Quantity> count = number_at(zipf, "n", QuantityKind::kCount);
  if (!count) {
    return 0;
  }
  // The sum of rank^-s: its first terms, and an integral for the others.
  constexpr std::int64_t kTerms = 100;
  const double s = number_at(zipf, "s", QuantityKind::kNumber).value_or(Quantity{.value = 1}).value;
  double sum = 0;
  for (std::int64_t rank = 1; rank <= std::min(count->whole, kTerms); ++rank) {
    sum += math::pow(static_cast<double>(rank), -s);
  }
  const double from = kTerms + 0.5;
  const double to = std::max(count->value + 0.5, from);
  sum += s == 1 ? math::log(to / from) : (math::pow(to, 1 - s) - math::pow(from, 1 - s)) / (1 - s);
  return 1 / sum;
}

/// The largest number of instances among which keys choose; 0 if no key chooses an instance.
std::int64_t most_shards(const ScenarioPlan& plan) {
  std::int64_t most = 0;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Profile& profile = part.plan.profile;
    const bool has_keys = std::ranges::any_of(profile.operations, [](const auto& operation) {
      return operation.shard_key == Profile::ShardKey::kKey;
    });
    if (has_keys && !profile.instance_steps.empty()) {
      most = std::max(most, profile.instance_steps.front().count);
    }
  }
  return most;
}

}  // namespace

std::vector<Diagnostic> popular_keys(const ScenarioPlan& whole) {
  constexpr double kExtraLoadMax = 0.1;  // of the instance that has the key
  const auto shards = static_cast<double>(most_shards(whole));
  std::vector<Diagnostic> found;
  for (const WrittenComponent& component : written_components(whole)) {
    const Node requests = component.node.at("requests");
    for (const Node& owner : joined(requests.items(), std::vector{component.node})) {
      const Node key = owner.at("key");
      const double share = key ? top_share(key) : 0;
      if (share * shards > kExtraLoadMax) {
        found.push_back({key.mark(),
                         key.length(),
                         fmt::format("one key gets {:.3g}% of these requests; a slice divides its "
                                     "load, and the whole system cannot",
                                     100 * share),
                         "remove --slice",
                         NoticeCode::kUnjudged,
                         "the most popular key"});
      }
    }
  }
  return found;
}

std::optional<std::int64_t> read_slice(std::string_view text) {
  const bool has_one = take_until(text, "/") == "1";
  const auto parts = parse_number<std::int64_t>(text);
  return has_one && parts.value_or(0) >= 2 ? parts : std::nullopt;
}

std::int64_t instances_in_slice(const ScenarioPlan& plan,
                                const ComponentModel& component,
                                std::int64_t instances,
                                std::int64_t parts) {
  constexpr std::int64_t kFewest = 3;
  const std::int64_t share = (instances + parts - 1) / parts;
  if (has_shards(component)) {
    return share;
  }
  const std::int64_t zones = plan.regions[component.part->region].keys.zones;
  const std::int64_t least = std::max({share, kFewest, copies_among_instances(component)});
  return std::min(instances, (least + zones - 1) / zones * zones);
}

std::vector<Setting> slice_settings(const ScenarioPlan& plan, std::int64_t parts) {
  Slicer slicer(plan, parts);
  for (const WrittenComponent& component : written_components(plan)) {
    slicer.slice(component);
  }
  slicer.slice_shared();
  return std::move(slicer).take();
}

std::vector<ForecastLoad> idler_in_slice(const ScenarioPlan& whole, const ScenarioPlan& slice) {
  constexpr double kClearlyLess = 0.9;
  const std::vector<ForecastLoad> own = forecast_loads(Traffic(slice));
  std::vector<ForecastLoad> loads = forecast_loads(Traffic(whole));
  std::erase_if(loads, [&own](const ForecastLoad& load) {
    const auto same = std::ranges::find(own, load.name(), &ForecastLoad::name);
    return same == own.end() || same->load >= kClearlyLess * load.load;
  });
  return loads;
}

std::string slice_text(const ScenarioPlan& whole, const ScenarioPlan& slice, std::int64_t parts) {
  const auto rate = [](double load) { return reports::with_unit(load, "1/s"); };
  const Traffic traffic(whole);
  std::string text = fmt::format("This is a slice: 1/{} of the system", parts);
  if (const double load = requests_of_users(whole); load > 0) {
    text += ". The whole system gets " + rate(load);
    for (const auto& [resource, times] : first_full(traffic, 1)) {
      text += fmt::format(", and by arithmetic {} is full at {}",
                          resource.name,
                          rate(reports::two_digits(times * load)));
    }
  }
  std::vector<std::string> idler;
  for (const ForecastLoad& load : idler_in_slice(whole, slice)) {
    add_once(idler, load.part->name);
  }
  return idler.empty()
             ? text
             : fmt::format("{}. The slice has spare servers in {}", text, fmt::join(idler, ", "));
}

std::vector<Setting> settings_without(const ScenarioPlan& slice,
                                      const Diagnostics& mistakes,
                                      std::vector<std::string>& left_out) {
  std::vector<Setting> settings;
  for (const std::string key : {"timeline", "expect", "claims"}) {
    std::vector<std::string> kept;
    const std::vector<Node>& items = slice.root.at(key).items();
    for (const Node& item : items) {
      const bool is_outside = std::ranges::any_of(
          mistakes.sorted(),
          [&item](const Diagnostic& mistake) { return contains(item, mistake.mark); });
      (is_outside ? left_out : kept).push_back(yaml_text(item));
    }
    if (kept.size() < items.size()) {
      settings.push_back({key, fmt::format("[{}]", fmt::join(kept, ", "))});
    }
  }
  return settings;
}

std::vector<std::string> small_fleets(const ScenarioPlan& slice) {
  std::vector<std::string> small;
  for (const ScenarioPlan::Part& part : slice.parts) {
    const Profile& profile = part.plan.profile;
    if (profile.are_instances_interchangeable && !profile.servers.empty() &&
        profile.servers.front().instances < kFleetMin) {
      small.push_back(
          fmt::format("{} has {} instances in this slice: with fewer than {} to choose "
                      "from, requests wait longer than in the whole system",
                      part.name,
                      profile.servers.front().instances,
                      kFleetMin));
    }
  }
  return small;
}

}  // namespace napkin
