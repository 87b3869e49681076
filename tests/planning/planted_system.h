// A seeded generator builds a chain of services with spare capacity, and plants one limit of known
// size at a random place.
#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/compile/load_request.h"
#include "sim/random/random.h"
#include "sim/run/study.h"
#include "tests/planning/planted_containers.h"

namespace napkin::planning {

struct Planted {
  std::string components;  // YAML; one of them is called by `call`
  std::string call;
  std::string component;
  std::string resource;
  double capacity = 0;     // calls per second
  std::string estimated;   // its name in an estimate
  std::string sections{};  // further YAML
};

inline constexpr int kPlantedKinds = 11;
// The seeds from this one on have the further kinds of `plant_in_calls`.
inline constexpr int kFirstCallSeed = 50'000;
inline constexpr int kPlantedCallKinds = 4;
// A round trip within a zone, in milliseconds.
inline constexpr double kRoundTrip = 0.5;

inline std::string service(const std::string& keys, const std::string& steps) {
  return fmt::format("  x: {{kind: service, {}on: {{get: [{}]}}}}\n", keys, steps);
}

// The limits that connections, calls to all shards and batches bring; see `plant`.
inline Planted plant_in_calls(int kind, int units, double time) {
  const double working = 1000 * units / time;
  switch (kind) {
    case 11:
      return {fmt::format("  x: {{kind: sql, cores: 1000, max_connections: {}, read: {}ms}}\n",
                          10 * units,
                          10 * time),
              "x.read",
              "x",
              "connections",
              working,
              "x.connections"};
    case 12:
      // Each of the shards gets every call.
      return {
          service("", "{call: y.read, shards: all}") +
              fmt::format("  y: {{kind: sql, shards: 3, cores: {}, read: {}ms}}\n", units, time),
          "x.get",
          "y",
          "cores",
          working,
          "y"};
    case 13:
      // One shared connection limits nothing, and the primary is in another region.
      return {service("", "{call: y.read, connections: {max: 1, multiplex: true, max_age: 5s}}") +
                  fmt::format(
                      "  y: {{kind: sql, regions: {{far: 1, near: 1}}, cores: {}, read: {}ms}}\n",
                      units,
                      time),
              "x.get",
              "y",
              "cores",
              working,
              "y",
              "regions: {near: {}, far: {}}\nlinks: [{between: [near, far], latency: 2ms}]\n"};
    default:
      return {fmt::format("  x: {{kind: queue, partitions: 1, consumers: [{{call: y.get, workers: "
                          "{}, in_order: false, batch: 5}}]}}\n"
                          "  y: {{kind: service, on: {{get: [{{wait: {}ms}}]}}}}\n",
                          units,
                          time),
              "x.publish",
              "x",
              "workers",
              1000 * units / (time + kRoundTrip),
              "x.workers"};
  }
}

// The limits of queues and databases; see `plant`.
inline Planted plant_in_store(int kind, int units, double time) {
  const std::string slow =
      fmt::format("  y: {{kind: service, on: {{get: [{{wait: {}ms}}]}}}}\n", time);
  const double working = 1000 * units / time;
  const double holding = 1000 * units / (time + kRoundTrip);
  switch (kind) {
    case 7:
      return {
          fmt::format(
              "  x: {{kind: queue, partitions: 64, consumers: [{{call: y.get, workers: {}}}]}}\n",
              units) +
              slow,
          "x.publish",
          "x",
          "workers",
          holding,
          "x.workers"};
    case 8:
      return {
          fmt::format(
              "  x: {{kind: queue, partitions: {}, consumers: [{{call: y.get, workers: 100}}]}}\n",
              units) +
              slow,
          "x.publish",
          "x",
          "partition",
          holding,
          "x.partition"};
    case 9:
      return {
          fmt::format("  x: {{kind: sql, replicas: 2, cores: 8, write: 100us, apply: {:.3f}ms}}\n",
                      time / units),
          "x.write",
          "x",
          "log",
          working,
          "the log of x"};
    default:
      // A large pool in front of the database fills too, as soon as the database is full.
      return {service("", "{call: y.read, connections: {max: 40}}") +
                  fmt::format("  y: {{kind: sql, cores: {}, read: {}ms}}\n", units, time),
              "x.get",
              "y",
              "cores",
              working,
              "y"};
  }
}

// `units` of the resource are each used for `time` milliseconds by a call.
inline Planted plant(int kind, int units, double time) {
  const std::string slow =
      fmt::format("  y: {{kind: service, on: {{get: [{{wait: {}ms}}]}}}}\n", time);
  const double working = 1000 * units / time;
  const double holding = 1000 * units / (time + kRoundTrip);
  const std::string reply =
      fmt::format("{{return: ok, bytes: {:.0f}B}}", 12500 * time / units);  // at 100 Mbps
  switch (kind) {
    case 0:
      return {service(fmt::format("cores: {}, ", units), fmt::format("{{work: {}ms}}", time)),
              "x.get",
              "x",
              "cores",
              working,
              "x"};
    case 1:
      return {service("", fmt::format("{{call: y.get, connections: {{max: {}}}}}", units)) + slow,
              "x.get",
              "x",
              "connections_y",
              holding,
              "x.connections_y"};
    case 2:
      return {service(fmt::format("requests: {}, ", 10 * units),
                      fmt::format("{{wait: {}ms}}", 10 * time)),
              "x.get",
              "x",
              "requests",
              working,
              "x.requests"};
    case 3:
      return {service("", fmt::format("{{call: y.get, limit: {}}}", 10 * units)) +
                  fmt::format("  y: {{kind: service, on: {{get: [{{wait: {}ms}}]}}}}\n", 10 * time),
              "x.get",
              "x",
              "limit_y",
              10000 * units / (10 * time + kRoundTrip),
              "x.limit_y"};
    case 4:
      return {fmt::format("  x: {{kind: limiter, limit: {:.0f}}}\n", working),
              "x.pass",
              "x",
              "limit",
              working,
              "x.limit"};
    case 5:
      return {
          service("bandwidth: 100Mbps, ", reply), "x.get", "x", "network", working, "x.network"};
    case 6:
      return {service("region: far, ", reply),
              "x.get",
              "links",
              "network",
              working,
              "links.far_to_near.network",
              "regions: {near: {}, far: {}}\nlinks: [{between: [near, far], latency: 2ms, "
              "bandwidth: 100Mbps}]\n"};
    default:
      return kind < kPlantedKinds ? plant_in_store(kind, units, time)
                                  : plant_in_calls(kind, units, time);
  }
}

inline Planted as_planted(const PlantedContainer& one) {
  return {service(one.keys, one.step),
          "x.get",
          one.component,
          one.resource,
          one.capacity,
          one.resource == "cores" ? one.component : one.component + "." + one.resource,
          one.sections};
}

inline int kind_of(int seed) {
  return seed < kFirstCallSeed ? seed % kPlantedKinds : kPlantedKinds + seed % kPlantedCallKinds;
}

class PlantedSystem {
 public:
  explicit PlantedSystem(int seed) : seed_(seed) {
    RandomStream random(static_cast<std::uint64_t>(seed), "planted", "system");
    const auto below = [&random](std::uint64_t end) { return static_cast<int>(random.below(end)); };
    const int units = 2 + below(5);
    const int time = 20 + below(30);
    const PlantedContainer container =
        plant_in_container(seed % kPlantedContainerKinds, units, time);
    const bool is_container = seed >= kFirstContainerSeed;
    planted = is_container ? as_planted(container) : plant(kind_of(seed), units, time);
    const int services = 1 + below(7);
    const int caller = below(static_cast<std::uint64_t>(services));
    const int calls = 1 + below(2);
    limit = planted.capacity / calls;
    share = 0.3 + 0.5 * random.uniform();
    share = is_container ? std::min(share, container.share_max) : share;
    text_ =
        "napkin: 1\nname: planted\nparams: {load: 1/s}\n" + planted.sections +
        "components:\n  users: {kind: clients, arrivals: {poisson: \"{load}\"}, calls: s0.page}\n" +
        planted.components;
    for (int index = 0; index < services; ++index) {
      // At the limit, its eight cores are at most 25% busy.
      std::string steps =
          fmt::format("{{work: {{exponential: {:.0f}us}}}}",
                      1e6 * (0.2 + 1.8 * random.uniform()) / std::max(limit, 200.0));
      steps += index == caller
                   ? fmt::format(", {{repeat: {}, steps: [{{call: {}}}]}}", calls, planted.call)
                   : "";
      steps += index + 1 < services ? fmt::format(", {{call: s{}.page}}", index + 1) : "";
      text_ +=
          fmt::format("  s{}: {{kind: service, replicas: 2, on: {{page: [{}]}}}}\n", index, steps);
    }
  }

  // `requests` is the expected number of requests of users.
  [[nodiscard]] LoadRequest request(double load,
                                    double requests,
                                    std::vector<std::string> settings = {}) const {
    settings.push_back(fmt::format("params.load={:.3f}/s", load));
    settings.push_back(fmt::format("run.duration={:.0f}s", std::max(requests / load, 12.0)));
    return {.source = std::make_shared<Source>(Source{.name = "planted.yaml", .text = text_}),
            .settings = std::move(settings)};
  }

  [[nodiscard]] RunResult run(const LoadRequest& request) const {
    return run_study(compile_scenario(request).plan, {.seed = static_cast<std::uint64_t>(seed_)});
  }

  [[nodiscard]] const std::string& text() const { return text_; }

  Planted planted;
  double limit = 0;  // requests of users per second
  double share = 0;  // of the limit, for the headroom

 private:
  int seed_;
  std::string text_;
};

}  // namespace napkin::planning
