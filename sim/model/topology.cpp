#include "sim/model/topology.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/biconnected_components.hpp>
#include <boost/graph/dag_shortest_paths.hpp>
#include <boost/graph/strong_components.hpp>
#include <fmt/format.h>

#include "sim/spec/lines.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

using Directed = boost::adjacency_list<boost::vecS,
                                       boost::vecS,
                                       boost::directedS,
                                       boost::no_property,
                                       boost::property<boost::edge_weight_t, double>>;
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

/// The operations as a graph. The weight of an edge is the time of the called operation. Vertex 0
/// is the users; the others are operations, counted from one.
class RequestGraph {
 public:
  explicit RequestGraph(const Traffic& traffic)
      : traffic_(traffic), graph_(traffic.operations().size() + 1) {
    for (const Traffic::Source& source : traffic.sources()) {
      if (!is_in_system(*source.part)) {
        continue;
      }
      calls_.erase({0, source.callee + 1});  // one request, although several users may send it
      add(0, source.part->region, source.callee, 1);
    }
    for (std::size_t index = 0; index < traffic.operations().size(); ++index) {
      const Traffic::Operation& operation = traffic.operations()[index];
      for (const Traffic::Callee& callee : operation.callees) {
        const Profile::Call& call = operation.profile->calls[callee.call];
        if (call.is_awaited) {
          add(index + 1, callee.region, callee.operation, times(*operation.profile, call.times));
        }
      }
    }
    for (const auto& [ends, times] : calls_) {
      boost::add_edge(ends.first, ends.second, times.first + times.second, graph_);
    }
    remove_cycles();
  }

  [[nodiscard]] std::vector<Topology::Hop> longest_path() const {
    const std::size_t count = boost::num_vertices(graph_);
    constexpr double kUnreached = -std::numeric_limits<double>::infinity();
    std::vector<double> longest(count, kUnreached);
    std::vector<std::size_t> callers(count);
    boost::dag_shortest_paths(graph_,
                              0,
                              boost::distance_map(longest.data())
                                  .predecessor_map(callers.data())
                                  .distance_compare(std::greater<>())
                                  .distance_combine(std::plus<>())
                                  .distance_inf(kUnreached)
                                  .distance_zero(0.0));
    const auto end = std::ranges::max_element(longest);
    std::vector<Topology::Hop> path;
    for (auto vertex = static_cast<std::size_t>(end - longest.begin()); vertex != 0;
         vertex = callers[vertex]) {
      path.push_back(hop(callers[vertex], vertex));
    }
    if (!path.empty()) {
      path.push_back({.part = number_of(traffic_.plan(), source_of(path.back()))});
    }
    std::ranges::reverse(path);
    return path;
  }

 private:
  /// Unless the duration of a request is known, several calls or pieces of work may overlap.
  static double times(const Profile::Operation& operation, double times) {
    return operation.precision == Profile::Precision::kTimes ? times : 1;
  }

  [[nodiscard]] double work_ns(const Profile::Operation& operation) const {
    double sum = operation.delay_ns;
    for (const Profile::Work& work : operation.works) {
      sum += work.time.mean() * times(operation, work.times);
      if (operation.precision != Profile::Precision::kTimes) {
        break;  // the rest happens at the same time, or later
      }
    }
    return sum;
  }

  void add(std::size_t caller, std::size_t region, std::size_t callee, double times) {
    const Traffic::Operation& called = traffic_.operations()[callee];
    const bool is_local = std::ranges::count(called.part->spread, region) > 0;
    const LinkOptions line =
        line_between(traffic_.plan(), region, is_local ? region : called.part->region);
    auto& [work, network] = calls_[{caller, callee + 1}];
    work += times * work_ns(*called.profile);
    network += times * 2 * line.latency.mean();
  }

  /// Removes the calls that close a cycle.
  void remove_cycles() {
    struct Closing : boost::default_dfs_visitor {
      explicit Closing(std::vector<Directed::edge_descriptor>& edges) : edges(edges) {}

      void back_edge(Directed::edge_descriptor edge, const Directed&) { edges.push_back(edge); }

      std::vector<Directed::edge_descriptor>& edges;
    };

    std::vector<Directed::edge_descriptor> closing;
    boost::depth_first_search(graph_, boost::visitor(Closing(closing)));
    for (const auto& edge : closing) {
      boost::remove_edge(edge.m_source, edge.m_target, graph_);
    }
  }

  [[nodiscard]] Topology::Hop hop(std::size_t caller, std::size_t vertex) const {
    const Traffic::Operation& operation = traffic_.operations()[vertex - 1];
    const auto& [work, network] = calls_.at({caller, vertex});
    return {number_of(traffic_.plan(), operation.part), operation.profile->name, work, network};
  }

  [[nodiscard]] const ScenarioPlan::Part* source_of(const Topology::Hop& first) const {
    const auto found = std::ranges::find_if(traffic_.sources(), [&](const auto& source) {
      const Traffic::Operation& operation = traffic_.operations()[source.callee];
      return is_in_system(*source.part) &&
             number_of(traffic_.plan(), operation.part) == first.part &&
             operation.profile->name == first.operation;
    });
    return found->part;
  }

  const Traffic& traffic_;
  Directed graph_;
  /// Caller and called vertex with the time at work and on the network, of all calls together.
  std::map<std::pair<std::size_t, std::size_t>, std::pair<double, double>> calls_;
};

/// The addresses of all instances of a component, by the data that they hold: instances of one
/// group can replace each other, shards cannot.
std::map<std::string, std::vector<std::string>> groups_of(const ScenarioPlan::Part& part) {
  if (part.plan.profile.instance_steps.empty() || !is_in_system(part)) {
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
  topology.critical_path = RequestGraph(traffic).longest_path();
  topology.instances = instances_of(traffic.plan(), topology.calls);
  return topology;
}

}  // namespace napkin
