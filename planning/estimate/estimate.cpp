#include "planning/estimate/estimate.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"

namespace napkin::planning {

void add_simulated(const RunResult& result, std::vector<EstimateSection>& sections) {
  const auto add = [&](const std::string& subject, double value, const std::string& unit) {
    for (EstimateSection& section : sections) {
      const auto last = std::find_if(section.lines.rbegin(), section.lines.rend(), [&](auto& line) {
        return line.subject == subject;
      });
      if (last != section.lines.rend() && section.name != "Monthly cost") {
        section.lines.insert(last.base(), {subject, "simulated", value, unit, "in a run"});
      }
    }
  };
  for (const OperationResult& operation : result.operations) {
    add(operation.name, result.per_second(operation.tally.arrived), "1/s");
  }
  for (const ComponentResult& component : result.components) {
    if (const auto busiest = busiest_hardware(component)) {
      add(component.name, busiest->resource->utilisation, "ratio");
    }
  }
}

std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario) {
  return estimate_of(scenario, monthly_bill(scenario, {}));
}

std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario, const Bill& bill) {
  const Workload& workload = *scenario.tree.workload;
  const Traffic traffic(scenario.plan);
  std::vector<ForecastLoad> loads = joined(forecast_loads(traffic), forecast_logs(traffic));
  std::erase_if(loads, [](const ForecastLoad& one) {
    return one.requests_per_second >= Traffic::kEndless;  // a note names the reason
  });
  const ResourceForecasts others = forecast_resources(traffic);
  std::vector<EstimateSection> sections{
      {"Workload", workload_lines(workload)},
      {"Load", joined(load_lines(loads), resource_lines(others.known))},
      {"Monthly cost", bill.lines, notes_of(bill)}};
  if (std::ranges::find(sections[0].lines, "hot 20%", &EstimateLine::name) !=
      sections[0].lines.end()) {
    sections[0].notes = {"hot 20%: the memory of a cache for the data that most requests ask for."};
  }
  sections[1].notes = {first_limit(traffic, loads, others.known), missing_load(traffic)};
  if (!others.unknown.empty()) {
    sections[1].notes.push_back(
        fmt::format("Only a run shows the load of {}, which may be full earlier.",
                    fmt::join(others.unknown, ", ")));
  }
  for (EstimateSection& section : sections) {
    std::erase(section.notes, "");
  }
  std::erase_if(sections, [](const EstimateSection& section) {
    return section.lines.empty() && section.notes.empty();
  });
  return sections;
}

}  // namespace napkin::planning
