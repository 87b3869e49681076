#include "planning/estimate/estimate.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "planning/estimate/moves_section.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/space_needs.h"

namespace napkin::planning {

namespace {

EstimateSection peak_section(const ScenarioPlan& plan) {
  const Traffic peak = Traffic::at_peak(plan);
  EstimateSection section = load_section(peak);
  std::vector<std::string> curves;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (part.plan.profile.load && !part.plan.profile.load->curve.empty()) {
      add_once(curves, plan.common_name(part));
    }
  }
  if (!curves.empty()) {
    const bool saves = std::ranges::any_of(
        peak.operations(), [](const Traffic::Operation& one) { return one.saved_share < 0.99; });
    section.notes.insert(section.notes.begin(),
                         fmt::format("This is the peak of the load of {}.{}",
                                     fmt::join(curves, ", "),
                                     saves ? " A quota counts the mean over its interval." : ""));
    section.caveats.push_back(section.notes.front());
  }
  if (const double factor = highest_load_factor(plan); factor > 1) {
    section.notes.push_back(
        fmt::format("These figures leave out that a spike multiplies a load by {:g}; only a run "
                    "shows whether the system carries that.",
                    factor));
    section.caveats.push_back(section.notes.back());
  }
  for (const SpaceWarning& lack : space_warnings(plan, RunResult{})) {
    if (lack.is_exceeded) {
      section.notes.push_back(lack.text + ".");
      section.caveats.insert(section.caveats.begin(), section.notes.back());
    }
  }
  return section;
}

}  // namespace

void add_simulated(const RunResult& result, std::vector<EstimateSection>& sections) {
  const auto add =
      [&](const std::string& subject, double value, const std::string& unit, bool is_load = false) {
        for (EstimateSection& section : sections) {
          const auto last =
              std::find_if(section.lines.rbegin(), section.lines.rend(), [&](auto& line) {
                return line.subject == subject && line.resource.empty() != is_load;
              });
          if (last != section.lines.rend() && section.is_simulated) {
            section.lines.insert(last.base(),
                                 {subject, "simulated", value, unit, "in a run", last->component});
          }
        }
      };
  for (const OperationResult& operation : result.operations) {
    add(operation.name, result.per_second(operation.tally.arrived), "1/s");
  }
  for (const ComponentResult& component : result.components) {
    for (const CacheFill& cache : component.caches) {
      add(cache.name, 1 - cache.miss_share, "ratio");
    }
    if (const auto busiest = busiest_hardware(component)) {
      add(component.name, busiest->resource->lasting().utilisation, "ratio", true);
    }
  }
}

std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario) {
  return estimate_of(scenario, monthly_bill(scenario, {}));
}

std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario, const Bill& bill) {
  const auto stored_line = [](const auto& one) {
    return EstimateLine{one.first, "stored", one.second, "B", "all copies", one.first};
  };
  std::vector<EstimateSection> sections{{"Workload", workload_lines(*scenario.tree.workload)},
                                        peak_section(scenario.plan),
                                        {"Storage", collected(bill.stored, stored_line), {}, false},
                                        moves_section(scenario.plan),
                                        {"Monthly cost", bill.lines, notes_of(bill), false}};
  if (std::ranges::find(sections[0].lines, "hot 20%", &EstimateLine::name) !=
      sections[0].lines.end()) {
    sections[0].notes = {"hot 20%: the memory of a cache for the data that most requests ask for."};
  }
  std::erase_if(sections, [](const EstimateSection& section) {
    return section.lines.empty() && section.notes.empty();
  });
  return sections;
}

}  // namespace napkin::planning
