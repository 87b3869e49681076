#include "planning/remedies/candidates.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/system_model.h"
#include "sim/spec/part_owner.h"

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

/// The resources that arithmetic has found too busy. `calm` is a run at a lower load.
std::vector<BusyResource> calculated_resources(const Shortfall& shortfall, const RunResult& calm) {
  std::vector<BusyResource> found;
  for (const CalculatedLoad& one : shortfall.calculated) {
    const auto* const component = find_in(calm.components, one.component, &ComponentResult::name);
    for (std::size_t index = 0; component != nullptr && index < component->instances.size();
         ++index) {
      const std::vector<ResourceResult>& own = component->instances[index].resources;
      const auto* resource = find_in(own, one.resource, &ResourceResult::name);
      resource = resource == nullptr && one.resource == "cores"
                     ? find_in(own, "vcpus", &ResourceResult::name)
                     : resource;
      if (resource != nullptr) {
        found.push_back({component, resource, one.load, true});
        break;
      }
    }
  }
  return found;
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
    if (key.is_duration) {
      values.push_back(format_quantity(Law::to_duration(parse_number<double>(value).value_or(0))));
      continue;
    }
    const bool is_beyond = key.most > 0 && parse_number<double>(value).value_or(0) > key.most;
    add_once(values, (is_beyond ? fmt::format("{:.0f}", key.most) : value) + key.suffix);
  }
  return values;
}

/// Each whole number up to four times the need; for a large fleet, steps of 2%.
Candidate more_hardware(const std::string& path, double value, double load, double most = 0) {
  Candidate candidate{.path = path, .values = {}, .relieves = "", .is_hardware = true};
  const double end = std::min(4 * value * std::clamp(load, 1.0, 100.0), most > 0 ? most : HUGE_VAL);
  while ((value = std::floor(std::max(value + 1, 1.02 * value))) <= end) {
    candidate.values.push_back(fmt::format("{:.0f}", value));
  }
  return candidate;
}

/// A new machine is of no use without instances on it.
Candidate more_machines(const SystemModel& model, const Fact<double>& count, double load) {
  Candidate candidate = more_hardware(count.key, count.value, load);
  for (const ComponentModel& guest : model.components()) {
    if (!guest.machines || guest.machines->key != count.key || guest.sizes.empty() ||
        !guest.profile().are_instances_interchangeable) {
      continue;
    }
    const double each = std::floor(guest.sizes.front().value / count.value);
    for (const std::string& value : each > 0 ? candidate.values : std::vector<std::string>()) {
      add_once(candidate.companions[count.key + "=" + value],
               fmt::format("{}={:.0f}",
                           guest.sizes.front().key,
                           std::max(guest.sizes.front().value,
                                    each * parse_number<double>(value).value_or(0))));
    }
  }
  return candidate;
}

/// The keys that add instances of a component, or that let its controller do so.
std::vector<Candidate> more_instances(const SystemModel& model,
                                      const ComponentModel& component,
                                      double load) {
  std::vector<Candidate> candidates;
  if (const Control* const scaler = autoscaler_of(model.plan(), component.name())) {
    const std::string& key = model.find(scaler->name)->key;
    Candidate least = more_hardware(key + ".from", scaler->from, 100, 4 * scaler->to);
    for (const std::string& value : least.values) {
      const double size = parse_number<double>(value).value_or(0);
      const std::string setting = least.path + "=" + value;
      if (size > scaler->to) {
        least.companions[setting].push_back(fmt::format("{}.to={}", key, value));
      }
      // `check` begins with the written size, which the autoscaler may raise too late.
      if (!component.sizes.empty() && size > component.sizes.front().value) {
        least.companions[setting].push_back(KeyChange{component.sizes.front().key, value}.text());
      }
    }
    candidates = {more_hardware(key + ".to", scaler->to, load, 10'000), std::move(least)};
  } else {
    for (const Fact<double>& count : component.sizes) {
      const bool is_paid = &count == &component.sizes.front() && !component.machines;
      candidates.push_back(is_paid
                               ? more_hardware(count.key, count.value, load)
                               : Candidate{count.key, larger_values(count.value, load, false), ""});
    }
  }
  for (const ComponentModel& guest : model.components()) {
    if (guest.machines &&
        (&guest == &component || guest.machines->key == component.part->path + ".count")) {
      candidates.push_back(more_machines(model, *guest.machines, load));
    }
  }
  return candidates;
}

/// The key of the resource, and the keys that add instances of its component.
void add_capacity(const SystemModel& model,
                  const BusyResource& busy,
                  std::vector<Candidate>& candidates) {
  const CapacityKey& own = busy.resource->key;
  const ComponentModel* const component = model.find(busy.component->name);
  std::vector<Candidate> found;
  if (component != nullptr) {
    found = more_instances(model, *component, busy.load);
  }
  const bool has_price = !own.is_bandwidth && own.suffix.empty();
  if (own.most == 0 || own.most > own.value) {
    found.insert(found.begin(),
                 has_price && busy.resource->role == ResourceRole::kHardware
                     ? more_hardware(own.path, own.value, busy.load, own.most)
                     : Candidate{own.path, larger_values(own, busy.load), "", has_price});
  }
  for (Candidate& candidate : found) {
    candidate.relieves = busy.component->name + "." + busy.resource->name;
    candidate.is_of_cause = busy.is_bottleneck;
    candidates.push_back(std::move(candidate));
  }
}

/// Further copies of the parts whose loss hurts.
void add_redundancy(const SystemModel& model,
                    const Shortfall& shortfall,
                    std::vector<Candidate>& candidates) {
  for (const ComponentModel& component : model.components()) {
    const Fact<std::int64_t> own = copies_of(component);
    const bool is_named = find_in(shortfall.confined_to, component.name()) != nullptr;
    const bool is_lone = shortfall.confined_to.empty() && own.value == 1 &&
                         (shortfall.availability || shortfall.stays_out);
    if ((is_named || is_lone) && !shortfall.overload && is_in_system(*component.part)) {
      const auto copies = static_cast<double>(own.value);
      const Control* const scaler = autoscaler_of(model.plan(), component.name());
      const std::string key = scaler != nullptr && is_overridden(model, own.key)
                                  ? model.find(scaler->name)->key + ".from"
                                  : own.key;
      Candidate& candidate = candidates.emplace_back(more_hardware(key, copies, 1, copies + 2));
      add_servers_for_copies(component, candidate);
      candidate.relieves = "the loss of an instance";
      candidate.is_of_cause = true;
    }
  }
}

}  // namespace

std::vector<std::string> Candidate::settings(const std::string& value) const {
  const std::string setting = KeyChange{path, value}.text();
  const auto others = companions.find(setting);
  return others == companions.end() ? std::vector{setting} : joined({setting}, others->second);
}

Fact<std::int64_t> copies_of(const ComponentModel& component) {
  // The keys of a cache need no copies, because its store has them.
  const bool counts_instances =
      component.profile().caches.empty() ? component.copies.key.empty() : component.instances == 1;
  return counts_instances && !component.is_database && component.sizes.size() == 1
             ? Fact<std::int64_t>{component.instances, component.sizes.front().key}
             : component.copies;
}

void add_servers_for_copies(const ComponentModel& component, Candidate& copies) {
  if (component.profile().instance_steps.size() != 1 || component.sizes.empty() ||
      component.sizes.front().key == copies_of(component).key) {
    return;
  }
  for (const std::string& value : copies.values) {
    if (parse_number<std::int64_t>(value) > component.instances) {
      copies.companions[KeyChange{copies.path, value}.text()] = {
          KeyChange{component.sizes.front().key, value}.text()};
    }
  }
}

Candidate hardware_for(const SystemModel& model, const std::string& setting) {
  const std::string key = setting.substr(0, setting.find('='));
  const std::string value = setting.substr(key.size() + 1);
  const double wanted = parse_number<double>(value).value_or(1);
  const std::string present = model.value_text(key);
  Candidate candidate =
      more_hardware(key, parse_number<double>(present).value_or(wanted - 1), 100, wanted - 1);
  candidate.values.push_back(value);
  candidate.relieves = key.substr(0, key.rfind('.')) + ".cores";
  candidate.key = key;
  candidate.present = present;
  return candidate;
}

std::vector<Candidate> capacities_for(const ScenarioPlan& plan,
                                      const Shortfall& shortfall,
                                      const RunResult& calm) {
  const RunResult& result = shortfall.run ? *shortfall.run : calm;
  const SystemModel model(plan);
  std::vector<Candidate> all;
  for (const BusyResource& busy :
       joined(calculated_resources(shortfall, result), busy_resources(result))) {
    add_capacity(model, busy, all);
  }
  add_redundancy(model, shortfall, all);
  std::vector<Candidate> candidates;
  for (Candidate& candidate : all) {
    if (!candidate.path.empty() && !candidate.values.empty() &&
        find_in(candidates, candidate.path, &Candidate::path) == nullptr) {
      candidates.push_back(std::move(candidate));
    }
  }
  return candidates;
}

}  // namespace napkin::planning
