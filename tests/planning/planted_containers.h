// The limits of containers, functions and burstable machines, for the generator of planted limits.
#pragma once

#include <string>

#include <fmt/format.h>

namespace napkin::planning {

inline constexpr int kPlantedContainerKinds = 5;
// Systems with these limits have the seeds from this one on.
inline constexpr int kFirstContainerSeed = 100'000;

// A service `x` with the operation `get`.
struct PlantedContainer {
  std::string keys;
  std::string step;
  std::string resource;
  double capacity = 0;  // calls per second
  std::string component = "x";
  std::string sections{};
  double share_max = 1;  // of the capacity, up to which chance does not fill it
};

// `units` and `time`, in milliseconds, give each kind a capacity of the same order.
inline PlantedContainer plant_in_container(int kind, int units, double time) {
  const double working = 1000 * units / time;
  const std::string work = fmt::format("{{work: {}ms}}", time / 10);
  const std::string wait = fmt::format("{{wait: {}ms}}", 10 * time);
  switch (kind) {
    case 0:
      return {fmt::format("cpu_limit: {}m, ", 100 * units), work, "cpu_limit", working};
    case 1:
      return {.keys = fmt::format("memory: {{limit: {}MiB, base: 64MiB, per_request: 1MiB}}, ",
                                  64 + 50 * units),
              .step = wait,
              .resource = "memory",
              .capacity = 5 * working,
              .share_max = 0.55};
    case 2:
      // Without a queue, 20 instances refuse 3% at a load of 0.7, and 6% at 0.8 (Erlang B).
      return {.keys = fmt::format("replicas: {}, on_demand: {{}}, ", 10 * units),
              .step = wait,
              .resource = "replicas",
              .capacity = working,
              .share_max = 0.7};
    case 3:
      return {"machine: box, ",
              work,
              "credits",
              working,
              "box",
              fmt::format("machines: {{box: {{vcpus: 4, vcpu_is: core, credits: {{baseline: {}%, "
                          "balance: 100ms}}}}}}\n",
                          2.5 * units)};
    default:
      // Four cores spend two thirds of their time on the work, and one third in pauses.
      return {fmt::format("gc: {{per_request: 1MB, every: 4MB, pause: {:.3f}ms}}, ",
                          4 * time / units / 3),
              fmt::format("{{work: {:.3f}ms}}", 8 * time / units / 3),
              "cores",
              working};
  }
}

}  // namespace napkin::planning
