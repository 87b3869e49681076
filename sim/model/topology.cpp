#include "sim/model/topology.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/biconnected_components.hpp>
#include <boost/graph/strong_components.hpp>
#include <fmt/format.h>

#include "sim/model/durations.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

using Directed = boost::adjacency_list<boost::vecS, boost::vecS, boost::directedS>;
using Undirected = boost::adjacency_list<boost::vecS, boost::vecS, boost::undirectedS>;

using Calls = std::set<std::pair<std::size_t, std::size_t>>;

std::size_t number_of(const ScenarioPlan& plan, const ScenarioPlan::Part* part) {
  return static_cast<std::size_t>(part - plan.parts.data());
}

Calls calls_of(const Traffic& traffic) {
  const ScenarioPlan& plan = traffic.plan();
  Calls calls;
  const auto add = [&](const ScenarioPlan::Part* caller, std::size_t callee) {
    const std::size_t from = number_of(plan, caller);
    const std::size_t to = number_of(plan, traffic.operations()[callee].part);
    if (from != to) {
      calls.emplace(from, to);
    }
  };
  for (const Traffic::Source& source : traffic.sources()) {
    add(source.part, source.callee);
  }
  for (const Traffic::Operation& operation : traffic.operations()) {
    for (const Traffic::Callee& callee : operation.callees) {
      add(operation.part, callee.operation);
    }
  }
  return calls;
}

std::vector<std::vector<std::size_t>> cycles_of(const Calls& calls, std::size_t parts) {
  Directed graph(parts);
  for (const auto& [caller, called] : calls) {
    boost::add_edge(caller, called, graph);
  }
  std::vector<std::size_t> component(parts);
  std::vector<std::vector<std::size_t>> members(boost::strong_components(graph, component.data()));
  for (std::size_t part = 0; part < parts; ++part) {
    members[component[part]].push_back(part);
  }
  std::erase_if(members, [](const auto& cycle) { return cycle.size() < 2; });
  std::ranges::sort(members);
  return members;
}

/// The request of users that takes the longest.
void add_critical_path(const Traffic& traffic, Topology& topology) {
  const Durations durations(traffic, Durations::Unknown::kOnce);
  const auto time_of = [&durations](const Traffic::Source& source) {
    return is_in_system(*source.part) ? durations.round_trip(source.part->region, source.callee)
                                      : -1;
  };
  const auto source = std::ranges::max_element(traffic.sources(), {}, time_of);
  if (source == traffic.sources().end() || time_of(*source) < 0) {
    return;
  }
  const auto part_of = [&traffic](std::size_t operation) {
    return number_of(traffic.plan(), traffic.operations()[operation].part);
  };
  topology.critical_ns = time_of(*source);
  topology.critical_path = {{.part = number_of(traffic.plan(), source->part)}};
  topology.critical_calls = {{topology.critical_path.front().part, part_of(source->callee)}};
  for (const Durations::Visit& visit : durations.visits(source->part->region, source->callee)) {
    const std::string& name = traffic.operations()[visit.operation].profile->name;
    topology.critical_path.push_back(
        {part_of(visit.operation), name, visit.own_ns, visit.network_ns});
    for (const std::size_t caller : visit.callers) {
      topology.critical_calls.emplace(part_of(caller), part_of(visit.operation));
    }
  }
}

/// The addresses of all instances of a component, by the data that they hold: instances of one
/// group can replace each other, shards cannot.
std::map<std::string, std::vector<std::string>> groups_of(const ScenarioPlan::Part& part) {
  if (part.plan.profile.instance_steps.empty() || !has_own_servers(part)) {
    return {};
  }
  std::map<std::string, std::vector<std::string>> groups{{part.name, {part.name}}};
  for (const InstanceStep& step : part.plan.profile.instance_steps) {
    std::map<std::string, std::vector<std::string>> next;
    for (const auto& [group, addresses] : groups) {
      for (std::int64_t index = 0; index < step.count; ++index) {
        const std::string end =
            fmt::format("{}{}[{}]", step.name.empty() ? "" : ".", step.name, index);
        std::vector<std::string>& members = next[step.name == "shard" ? group + end : group];
        for (const std::string& address : addresses) {
          members.push_back(address + end);
        }
      }
    }
    groups = std::move(next);
  }
  return groups;
}

/// Finds the articulation points among instances. Each component has a vertex that its callers
/// lead to, and each group of instances one that stands for its data.
std::vector<Topology::Instances> instances_of(const ScenarioPlan& plan, const Calls& calls) {
  Undirected graph(plan.parts.size());
  std::vector<Topology::Instances> instances(plan.parts.size());
  std::vector<std::vector<std::size_t>> vertices(plan.parts.size());  // in the order of `all`
  for (std::size_t part = 0; part < plan.parts.size(); ++part) {
    for (const auto& [group, members] : groups_of(plan.parts[part])) {
      const std::size_t data = boost::add_vertex(graph);
      for (const std::string& address : members) {
        const std::size_t instance = boost::add_vertex(graph);
        boost::add_edge(part, instance, graph);
        boost::add_edge(instance, data, graph);
        vertices[part].push_back(instance);
        instances[part].all.push_back(address);
      }
    }
  }
  for (const auto& [caller, called] : calls) {
    if (vertices[caller].empty()) {
      boost::add_edge(caller, called, graph);
    }
    for (const std::size_t instance : vertices[caller]) {
      boost::add_edge(instance, called, graph);
    }
  }
  std::set<std::size_t> points;
  boost::articulation_points(graph, std::inserter(points, points.end()));
  for (std::size_t part = 0; part < plan.parts.size(); ++part) {
    for (std::size_t index = 0; index < vertices[part].size(); ++index) {
      if (points.contains(vertices[part][index])) {
        instances[part].lone.push_back(instances[part].all[index]);
      }
    }
  }
  return instances;
}

}  // namespace

Topology topology_of(const Traffic& traffic) {
  Topology topology{.calls = calls_of(traffic)};
  topology.cycles = cycles_of(topology.calls, traffic.plan().parts.size());
  add_critical_path(traffic, topology);
  topology.instances = instances_of(traffic.plan(), topology.calls);
  return topology;
}

}  // namespace napkin
