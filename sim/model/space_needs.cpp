#include "sim/model/space_needs.h"

#include <algorithm>
#include <cmath>
#include <cstddef>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/component/cache_profile.h"
#include "sim/component/machines.h"
#include "sim/component/price_list.h"
#include "sim/model/managed_price.h"
#include "sim/model/part_product.h"
#include "sim/model/traffic.h"
#include "sim/spec/part_owner.h"
#include "sim/spec/planning_keys.h"

namespace napkin {

namespace {

/// That of a general-purpose machine. A larger need, and not the cores, decides the machine.
constexpr double kUsualMemoryPerCore = 4.0 * 1024 * 1024 * 1024;

/// A new copy of more data needs about an hour even at 10 Gbps.
constexpr double kLargeDisk = 4e12;

/// Services behind one name share their connections, wherever they are.
std::vector<const ComponentModel*> sharers_of_connections(const SystemModel& model,
                                                          const ComponentModel& component) {
  const auto spreads_them = [&component](const ComponentModel& one) {
    return one.profile().spreads_users &&
           std::ranges::any_of(one.profile().references(), [&component](const CallReference* to) {
             return names_part(to->component, *component.part);
           });
  };
  const bool are_spread = std::ranges::any_of(model.components(), spreads_them);
  std::vector<const ComponentModel*> sharers;
  for (const ComponentModel& other : model.components()) {
    const bool is_copy = other.key == component.key && other.part->group == component.part->group;
    if (are_spread ? is_copy : other.part == component.part) {
      sharers.push_back(&other);
    }
  }
  return sharers;
}

double instances_with_connections(const SystemModel& model, const ComponentModel& component) {
  double instances = 0;
  for (const ComponentModel* const sharer : sharers_of_connections(model, component)) {
    instances += static_cast<double>(sharer->instances);
  }
  return instances;
}

/// The share of the connections that the busiest instance has at the end of a run. Users who are
/// still without a connection count in the whole.
double busiest_connection_share(const SystemModel& model,
                                const ComponentModel& component,
                                const RunResult& result) {
  double most = 0;
  double all = 0;
  double at_start = 0;
  for (const ComponentModel* const sharer : sharers_of_connections(model, component)) {
    const auto* const own = find_in(result.components, sharer->part->name, &ComponentResult::name);
    if (own == nullptr) {
      continue;
    }
    const NamedSeries* const series = find_in(own->series, "connections", &NamedSeries::name);
    at_start += series == nullptr ? 0 : series->values.front();
    for (const InstanceResult& instance : own->instances) {
      if (const auto* const open = find_in(instance.values, "connections", &NamedValue::name)) {
        all += open->value;
        most = sharer->part == component.part ? std::max(most, open->value) : most;
      }
    }
  }
  return all > 0 ? most / std::max(all, at_start) : 0;
}

SpaceNeed space_need(const SystemModel& model,
                     const ComponentModel& component,
                     const PlanningKeys& planning) {
  const Product* const product = product_of(*component.part);
  const bool is_given = std::ranges::any_of(
      component.profile().data_keys,
      [&](const std::string& key) { return find_in(component.written_keys, key) != nullptr; });
  SpaceNeed need{.data = is_given ? component.profile().data_bytes : 0,
                 .is_in_memory = product != nullptr && product->is_in_memory,
                 .buffers = component.memory_bytes()};
  for (const auto& [name, keys] : planning.data) {
    if (names_part(name, *component.part) && !component.profile().instance_steps.empty()) {
      need.data = std::max(need.data, static_cast<double>(keys.size));
      // A store that has its data on a disk keeps only the hot part in its buffers.
      need.evicts = keys.is_in_memory && !need.is_in_memory && !keys.room && need.buffers > 0 &&
                    component.profile().caches.empty();
      need.is_in_memory = need.is_in_memory || keys.is_in_memory;
      need.room = keys.room ? std::optional(static_cast<double>(*keys.room))
                  : keys.is_in_memory && need.buffers > 0 ? std::optional(need.buffers)
                                                          : std::nullopt;
    }
  }
  const auto is_evicting = [](const auto& cache) { return cache->name.empty() && cache->evicts; };
  need.evicts = need.evicts || std::ranges::any_of(component.profile().caches, is_evicting);
  need.data *= static_cast<double>(component.copies.value) /
               static_cast<double>(std::max<std::int64_t>(component.instances, 1));
  if (const double bytes = component.profile().connection_bytes; bytes > 0) {
    need.connections = bytes / instances_with_connections(model, component);
  }
  return need;
}

double largest_listed_memory(const ScenarioPlan& plan, const ScenarioPlan::Part& part) {
  const std::string family = price_of(plan, part).machines + "r7g.";
  double most = 0;
  for (const PriceItem& item : price_list()) {
    most = std::max(most,
                    item.machine && item.item.starts_with(family) ? item.machine->memory_bytes : 0);
  }
  return most;
}

/// The components without machines whose need exceeds each machine of the price list.
std::vector<MemoryLack> lacks_of_listed_machines(const ScenarioPlan& plan,
                                                 const std::vector<SpaceNeed>& needs) {
  std::vector<MemoryLack> lacks;
  for (std::size_t own = 0; own < plan.parts.size(); ++own) {
    const ScenarioPlan::Part& part = plan.parts[own];
    const double memory = needs[own].memory();
    if (part.machines.empty() && is_in_system(part) && memory > needs[own].buffers &&
        memory > largest_listed_memory(plan, part)) {
      lacks.push_back({part.name, memory, largest_listed_memory(plan, part)});
    }
  }
  return lacks;
}

/// These, and then the machines of the scenario that cannot hold their instances.
std::vector<MemoryLack> memory_lacks_of(const ScenarioPlan& plan,
                                        const SystemModel& model,
                                        const std::vector<SpaceNeed>& needs) {
  std::vector<double> needed(plan.parts.size());  // by the first machine of each entry
  for (std::size_t own = 0; own < plan.parts.size(); ++own) {
    const ScenarioPlan::Part& part = plan.parts[own];
    const auto running =
        static_cast<double>(part.plan.profile.starts_on_demand ? 0 : model.of(part).instances);
    for (const std::size_t index : part.machines) {
      const ScenarioPlan::Part& machines = plan.parts[index];
      const auto count = static_cast<double>(keys_of_machines(plan, machines).count);
      needed[index] +=
          std::ceil(running * share_in(part, machines.region) / count - 1e-9) * needs[own].memory();
    }
  }
  std::vector<MemoryLack> lacks = lacks_of_listed_machines(plan, needs);
  for (std::size_t index = 0; index < needed.size(); ++index) {
    const double available =
        needed[index] > 0 ? keys_of_machines(plan, plan.parts[index]).hardware().memory_bytes : 0;
    if (available > 0 && needed[index] > available) {
      lacks.push_back({plan.parts[index].name, needed[index], available});
    }
  }
  return lacks;
}

std::string space_text(double bytes) {
  return reports::with_prefix(bytes) + "B";
}

/// Nothing for a need that is neither large nor above its room.
std::optional<SpaceWarning> warning_of_need(const ScenarioPlan::Part& part, const SpaceNeed& need) {
  const std::vector<Profile::Servers>& servers = part.plan.profile.servers;
  const bool is_of_data = need.data > need.connections;
  const bool is_on_disk = is_of_data && !need.is_in_memory;
  const double bytes = std::max(need.data, need.connections);
  const double usual = is_on_disk || servers.empty()
                           ? kLargeDisk
                           : kUsualMemoryPerCore * static_cast<double>(servers.front().each);
  const bool is_stated = need.room || (!is_on_disk && !part.machines.empty());
  if (need.room ? need.data <= *need.room : is_stated || bytes <= usual) {
    return std::nullopt;
  }
  return SpaceWarning{part.name,
                      fmt::format("Each server of {} needs {} of {} for its {}{}",
                                  part.path.substr(part.path.rfind('.') + 1),
                                  space_text(bytes),
                                  is_on_disk ? "disk space" : "memory",
                                  is_of_data ? "data" : "open connections",
                                  need.room ? ", and has " + space_text(*need.room) : ""),
                      need.room && !need.evicts};
}

}  // namespace

double SpaceNeed::memory() const {
  return connections + std::max(buffers, is_in_memory ? std::min(data, room.value_or(data)) : 0);
}

std::vector<SpaceNeed> space_needs(const ScenarioPlan& plan, const SystemModel& model) {
  const PlanningKeys planning = planning_keys(plan);
  return collected(plan.parts, [&](const ScenarioPlan::Part& part) {
    return space_need(model, model.of(part), planning);
  });
}

std::optional<MemoryLack> find_memory_lack(const ScenarioPlan& plan) {
  const SystemModel model(plan);
  const std::vector<MemoryLack> lacks = memory_lacks_of(plan, model, space_needs(plan, model));
  return lacks.empty() ? std::nullopt : std::optional(lacks.front());
}

std::vector<SpaceWarning> space_warnings(const ScenarioPlan& plan, const RunResult& result) {
  const SystemModel model(plan);
  std::vector<SpaceNeed> needs = space_needs(plan, model);
  const bool has_fault = std::ranges::any_of(result.timeline, &TimelineEvent::is_fault);
  for (std::size_t index = 0; has_fault && index < needs.size(); ++index) {
    if (double& bytes = needs[index].connections; bytes > 0) {
      const ComponentModel& own = model.of(plan.parts[index]);
      bytes = std::max(
          bytes, own.profile().connection_bytes * busiest_connection_share(model, own, result));
    }
  }
  std::vector<SpaceWarning> warnings;
  std::vector<SpaceNeed> after_evictions = needs;
  for (SpaceNeed& need : after_evictions) {
    need.data = need.evicts ? 0 : need.data;
  }
  const std::vector<MemoryLack> lacks = memory_lacks_of(plan, model, after_evictions);
  for (std::size_t index = 0; index < needs.size(); ++index) {
    const ScenarioPlan::Part& part = plan.parts[index];
    if (const MemoryLack* const lack = find_in(lacks, part.name, &MemoryLack::machine)) {
      const bool is_machine = part.kind == Machines::kKind;
      warnings.push_back({part.name,
                          fmt::format("Each {} of {} needs {} of memory, and {} {}",
                                      is_machine ? "machine" : "server",
                                      part.name,
                                      space_text(lack->needed),
                                      is_machine ? "has" : "the largest machine with a price has",
                                      space_text(lack->available)),
                          is_machine});  // a provider has larger machines than the price list
    } else if (const auto warning = warning_of_need(part, needs[index]);
               warning && is_in_system(part)) {
      warnings.push_back(*warning);
    }
  }
  return warnings;
}

}  // namespace napkin
