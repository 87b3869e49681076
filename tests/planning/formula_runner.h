#pragma once

#include <algorithm>
#include <memory>
#include <string>

#include "planning/trials.h"
#include "sim/model/forecast.h"

namespace napkin::planning {

/// Users who call `web`, whose servers have one core each and need 10 ms for a request.
inline constexpr const char* kWebScenario = R"(
napkin: 1
name: web
params: {load: 50/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.get}
  web: {kind: service, replicas: 1, cores: 1, on: {get: [{work: {exponential: 10ms}}]}}
run: {duration: 30s}
expect: [mean(get) < 50ms]
)";

/// The result of such a scenario by a formula: each living server is an M/M/1 queue with an equal
/// share of the load, so the mean time is 10 ms / (1 - utilisation). A fault kills one server.
inline RunResult result_by_formula(const CompiledScenario& variant,
                                   const Study& /*study*/,
                                   const Steering& /*steering*/) {
  const Traffic traffic(variant.plan);
  const ForecastLoad load = forecast_loads(traffic).at(0);
  const double living = static_cast<double>(load.servers->instances) -
                        static_cast<double>(variant.plan.keys.timeline.size());
  const double busy = living > 0 ? std::min(load.work_seconds_per_second / living, 1.0) : 1;
  const double mean_ns = 10e6 / std::max(1 - busy, 1e-6);
  const double limit = 50e6;
  RunResult result{.duration = variant.plan.keys.run.duration, .events = 1000};
  result.components = {
      {.name = "web",
       .instances = {{.address = "web[0]",
                      .resources = {{.name = "cores", .capacity = 1, .utilisation = busy}}}}}};
  result.expectations = {{.text = "mean(get) < 50ms",
                          .value = mean_ns,
                          .comparison = "<",
                          .limit = limit,
                          .verdict = mean_ns < limit ? Verdict::kMet : Verdict::kMissed}};
  return result;
}

inline LoadRequest web_request(std::vector<std::string> settings = {}) {
  return {.source = std::make_shared<Source>(Source{.name = "web.yaml", .text = kWebScenario}),
          .settings = std::move(settings)};
}

inline Trials formula_trials(std::vector<std::string> settings = {}) {
  return Trials(
      {.scenario = web_request(std::move(settings)), .runner = {.run = result_by_formula}});
}

}  // namespace napkin::planning
