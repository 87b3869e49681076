#include "sim/run/collect.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/version.h"
#include "sim/component/resource.h"
#include "sim/model/assumptions.h"
#include "sim/run/abandoned.h"
#include "sim/run/causes/causes.h"
#include "sim/run/counters.h"
#include "sim/run/lasting_draws.h"
#include "sim/run/one_way_messages.h"
#include "sim/run/operation_results.h"
#include "sim/run/outsiders.h"
#include "sim/stats/script_log.h"

namespace napkin {

namespace {

Tally tally_of(const OperationCounts& counts) {
  Tally tally = napkin::tally_of(counts.by_status);
  tally.arrived = counts.arrived;
  tally.dropped = counts.killed;
  tally.in_flight = counts.in_flight;
  return tally;
}

InstanceResult instance_of(Endpoint& endpoint, World& world) {
  const Time now = endpoint.host().kernel().now();  // regions of a run that was stopped differ
  InstanceResult instance;
  instance.address = endpoint.address();
  if (endpoint.host().cores().servers() != Station::kUnbounded) {
    instance.resources.push_back(resource_of(endpoint.host().cores(), "cores", now));
    if (Disk* const disk = endpoint.host().own_disk()) {
      instance.resources.push_back(resource_of(disk->station(), "disk", now));
    }
  }
  for (const OperationCounts& counts : endpoint.counts()) {
    InstanceOperation operation;
    operation.name = world.operations().name(counts.operation);
    operation.tally = tally_of(counts);
    operation.volume = counts.volume;
    operation.latency = counts.latency.histogram();
    operation.latency.compact();
    const auto top =
        std::ranges::max_element(counts.keys.counts(), {}, &FrequentKeys::Count::times);
    if (constexpr std::int64_t kSampleMin = 20;
        top != counts.keys.counts().end() && counts.keys.total() >= kSampleMin) {
      operation.top_key = top->key;
      operation.top_key_share =
          static_cast<double>(top->times) / static_cast<double>(counts.keys.total());
    }
    instance.operations.push_back(std::move(operation));
  }
  return instance;
}

NamedValue named_value(const PartMeasure& measure, const Reading& reading, std::string name) {
  const bool is_ratio = measure.info.pooling == Pooling::kRatio;
  const double value = is_ratio ? Fraction{reading.amount, reading.size}.value() : reading.amount;
  return {std::move(name), value, unit_of(measure.info), measure.info.pooling, reading.size};
}

/// The measures that kinds declare, of each instance.
void add_values(const Component& component, ComponentResult& result) {
  for (const PartMeasure& measure : component.measures()) {
    const bool is_known = measure.of_instance || result.instances.size() == 1;
    for (std::size_t index = 0; is_known && index < result.instances.size(); ++index) {
      const Reading reading = measure.of_instance ? measure.of_instance(component, index)
                                                  : measure.of_component(component);
      if (reading.size > 0) {
        result.instances[index].values.push_back(named_value(measure, reading, measure.info.name));
      }
    }
  }
}

/// "lost(orders)", or "hit_ratio(web.near)" for `near.hit_ratio` of a component that holds `near`.
std::string name_in_run(const std::string& measure, const std::string& component) {
  const std::size_t dot = measure.find('.');
  return dot == std::string::npos
             ? fmt::format("{}({})", measure, component)
             : fmt::format("{}({}.{})", measure.substr(dot + 1), component, measure.substr(0, dot));
}

/// Those of the component as a whole.
void add_values(const Component& component,
                std::vector<NamedValue>& values,
                bool keeps_usual = false) {
  for (const PartMeasure& measure : component.measures()) {
    const std::optional<Reading> reading = read_component(component, measure);
    if (!measure.of_run || !reading || reading->size <= 0) {
      continue;
    }
    NamedValue value =
        named_value(measure, *reading, name_in_run(measure.info.name, component.name()));
    value.direction = measure.info.direction;
    if (keeps_usual || value.value != measure.usual) {
      values.push_back(std::move(value));
    }
  }
}

/// Left out if all answers have reached their callers.
void add_abandoned(const Component& component,
                   World& world,
                   std::vector<NamedValue>& values,
                   bool keeps_usual) {
  const Fraction share = abandoned_share(component, world);
  if (keeps_usual || share.amount > 0) {
    const PartMeasure measure{.info = *find_measure("abandoned")};
    values.push_back(named_value(
        measure, {share.amount, share.size}, name_in_run(measure.info.name, component.name())));
  }
}

/// Left out if no message was dropped.
void add_dropped(const ComponentResult& component, std::vector<NamedValue>& values) {
  if (const std::int64_t dropped = component.one_way.failed_total(); dropped > 0) {
    const PartMeasure measure{.info = *find_measure("dropped")};
    values.push_back(named_value(measure, dropped, name_in_run(measure.info.name, component.name)));
  }
}

/// The utilisation of the resources of a component over time. `instances` are those of its
/// endpoints.
void add_levels(const Component& component,
                const LoadWatch& load,
                std::vector<InstanceResult>& instances) {
  for (std::size_t index = 0; index < component.endpoints().size(); ++index) {
    Host& host = component.endpoints()[index]->host();
    for (ResourceResult& resource : instances[index].resources) {
      std::vector<const Station*> stations{&host.cores()};
      if (resource.name == "disk") {
        stations.assign({&host.own_disk()->station()});
      } else if (host.cores().servers() == Station::kUnbounded) {
        const std::vector<Station*> all = component.stations();
        stations.assign(all.begin(), all.end());
      }
      LoadWatch::Levels levels = load.levels_of(stations);
      resource.busy = std::move(levels.busy);
      resource.queue = std::move(levels.queue);
      resource.windows = std::move(levels.windows);
    }
  }
}

FailureCounts failures_caused_by(const Component& component, World& world) {
  FailureCounts caused;
  for (int code = 0; code < kStatusCount; ++code) {
    std::int64_t calls = 0;
    for (const auto& region : world.regions()) {
      calls += region->failures().of(component)[static_cast<std::size_t>(code)];
    }
    if (calls > 0 && !is_answer(static_cast<Status>(code))) {
      caused.emplace(to_string(static_cast<Status>(code)), calls);
    }
  }
  return caused;
}

Transfers transfers_of(const Component& component, World& world) {
  Transfers sum;
  for (const auto& region : world.regions()) {
    for (const auto& host : region->hosts()) {
      if (host->owner() == &component) {
        sum.merge(host->transfers());
      }
    }
  }
  return sum;
}

/// Adds the operations that each component calls, from the description of its kind.
void add_calls(const ScenarioPlan& plan, std::vector<ComponentResult>& components) {
  const PartIndex parts = plan.part_index();
  for (std::size_t index = 0; index < components.size(); ++index) {
    const ScenarioPlan::Part& caller = plan.parts[index];
    components[index].common_name = plan.common_name(caller);
    components[index].region = caller.spread.empty() ? plan.regions[caller.region].name : "";
    std::set<std::size_t> regions(caller.spread.begin(), caller.spread.end());
    regions.insert(caller.region);
    for (const CallReference* const reference : caller.plan.profile.references()) {
      for (const std::size_t region : regions) {
        const auto called =
            parts.resolve(reference->component, {caller.group, plan.regions[region].name});
        if (!called || *called == index) {
          continue;
        }
        for (const ScenarioPlan::Receiver& receiver : plan.receivers(*called, region)) {
          components[index].calls.emplace(plan.parts[receiver.part].name, reference->operation);
        }
      }
    }
  }
}

void add_decisions(World& world, RunResult& result) {
  std::multimap<Time, const ComponentDecision*> by_time;  // keeps the order of equal times
  for (const auto& region : world.regions()) {
    for (const ComponentDecision& decision : region->decisions().decisions()) {
      by_time.emplace(decision.time, &decision);
    }
    result.decisions_left_out += region->decisions().left_out();
  }
  for (const auto& [time, decision] : by_time) {
    result.decisions.push_back(*decision);
  }
}

void collect_traces(const std::vector<std::unique_ptr<Component>>& components, RunResult& result) {
  for (const auto& component : components) {
    for (const auto& recorder : component->recorders()) {
      for (Trace& trace : recorder->traces().traces()) {
        result.traces.push_back(std::move(trace));
      }
    }
  }
  std::ranges::sort(result.traces, [](const Trace& a, const Trace& b) {
    return std::tie(a.start, a.operation, a.trace_id) < std::tie(b.start, b.operation, b.trace_id);
  });
}

void add_notices(const Component& component, Notices& notices) {
  component.report_notices(notices);
  for (Host* const host : component.hosts()) {
    for (const auto& resource : host->resources()) {
      resource->report_notices(notices);
    }
  }
}

ComponentResult& add_counts(const Component& component,
                            World& world,
                            bool keeps_usual,
                            RunResult& result) {
  ComponentResult& collected = result.components.emplace_back(collect_component(component, world));
  for (const auto& recorder : component.recorders()) {
    collected.sent[recorder->name()] += recorder->evidence().arrived;
  }
  collected.transfers = transfers_of(component, world);
  collected.caused = failures_caused_by(component, world);
  collected.one_way = one_way_messages_to(component, world);
  add_values(component, result.values, keeps_usual);
  add_dropped(collected, result.values);
  add_abandoned(component, world, result.values, keeps_usual);
  return collected;
}

/// The simplifications of every run, and those of this scenario.
std::vector<std::string> assumptions_of(const ScenarioPlan& plan,
                                        const std::vector<std::unique_ptr<Component>>& components) {
  std::vector<std::string> assumptions{
      "latency runs from the intended start of a request to its end; in an objective, a failed "
      "request counts as the slowest",
      "cores have a constant speed; CPU caches, scheduling and garbage collection are only "
      "modelled where the scenario has them",
      "a message takes latency + bytes / bandwidth; connections are already open unless the "
      "scenario opens them; TCP has no slow start, and slows down only for packet_loss",
      "service times and arrivals are independent random numbers"};
  if (plan.keys.run.warm_up.length == Duration::zero() && !plan.keys.run.warm_up.automatic) {
    assumptions.emplace_back(
        "there is no warm-up: the measurements include the start of the empty system");
  }
  for (const auto& component : components) {
    component->report_assumptions(assumptions);
  }
  return assumptions;
}

}  // namespace

ComponentResult collect_component(const Component& component, World& world) {
  ComponentResult result;
  result.name = component.name();
  result.kind = component.kind();
  result.layout = component.layout();
  for (Endpoint* const endpoint : component.endpoints()) {
    result.instances.push_back(instance_of(*endpoint, world));
  }
  add_values(component, result);
  component.report(result);
  return result;
}

RunResult collect_counts(World& world, const std::vector<std::unique_ptr<Component>>& components) {
  RunResult result;
  for (const auto& component : components) {
    add_counts(*component, world, true, result);
  }
  return result;
}

RunResult collect_calls(const ScenarioPlan& plan) {
  RunResult result;
  for (const ScenarioPlan::Part& part : plan.parts) {
    result.components.push_back({.name = part.name});
  }
  add_calls(plan, result.components);
  return result;
}

void collect_after(const std::function<void()>& action,
                   const std::vector<const Component*>& components,
                   RunResult& result) {
  const auto add_to = [&components](RunResult& into) {
    for (const Component* const component : components) {
      add_values(*component, into.values);
      add_notices(*component, into.notices);
    }
  };
  RunResult before;
  add_to(before);
  for (const NamedValue& value : before.values) {
    std::erase(result.values, value);
  }
  for (const Notice& notice : before.notices.all) {
    std::erase(result.notices.all, notice);
  }
  action();
  add_to(result);
}

RunResult collect(const ScenarioPlan& plan,
                  World& world,
                  const std::vector<std::unique_ptr<Component>>& components,
                  const LoadWatch& load) {
  RunResult result;
  result.tool_version = kNapkinVersion;
  result.scenario.name = plan.keys.name;
  result.scenario.about = plan.keys.about;
  result.seed = world.seed();
  result.duration = world.date() - Duration{1};
  result.fingerprint = fmt::format("{:016x}", world.fingerprint());
  result.events = world.events();
  result.defaults = defaults_of(plan);
  if (std::ranges::any_of(plan.regions, [](const ScenarioPlan::Region& one) {
        return one.keys.zones > 1 && !one.keys.between_zones.latency;
      })) {
    result.default_zone_latency_ns = LinkOptions::same_city().latency.mean();
  }
  result.operations = collect_operations(plan, components);
  for (const auto& component : components) {
    ComponentResult& collected = add_counts(*component, world, false, result);
    add_levels(*component, load, collected.instances);
    collected.series = load.series_of(*component);
    add_notices(*component, result.notices);
    if (const std::string draw = component->lasting_draw(); !draw.empty()) {
      result.notices.add(NoticeCode::kLastingDraw, component->name(), draw);
    }
    if (std::ranges::any_of(world.regions(), [&component](const auto& region) {
          return region->decisions().has_path(component.get(), "bound_connections");
        })) {
      result.notices.add(
          NoticeCode::kLastingDraw,
          component->name(),
          "which instances of " + component->name() + " the open connections stay with");
    }
  }
  note_drawn_phases(plan, result.notices);
  add_calls(plan, result.components);
  collect_clues(plan, components, world, result);
  load.add_resources(result);
  remove_outsiders(plan, result);
  add_decisions(world, result);
  ScriptLog::collect(
      collected(world.regions(),
                [](const auto& region) -> const ScriptLog* { return &region->script_log(); }),
      result);
  for (std::string& text : assumptions_of(plan, components)) {
    result.notices.add(NoticeCode::kAssumption, "", std::move(text));
  }
  collect_traces(components, result);
  return result;
}

}  // namespace napkin
