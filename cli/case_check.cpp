#include "cli/case_check.h"

#include <algorithm>
#include <string>

#include "planning/capacity/capacity.h"

namespace napkin::cli {

ScenarioArguments arguments_of(const ScenarioArguments& scenario, const Case& row) {
  ScenarioArguments arguments = scenario;
  arguments.settings.insert(arguments.settings.begin(), row.settings.begin(), row.settings.end());
  for (const std::string& setting : row.settings) {
    arguments.places.push_back({setting, Node::scalar("", row.mark)});
  }
  return arguments;
}

void check_capacity(const ScenarioArguments& scenario,
                    SimulateArguments how,
                    const Case& row,
                    RunResult& result) {
  how.study.effort = std::min(how.study.effort, kVariantEffort);
  planning::Trials trials = trials_of(scenario, how);
  const Capacity found = planning::load_test_capacity(trials, row.capacity->parameter);
  const bool is_stopped = !trials.stop_reason().empty();
  if (is_stopped && result.complete) {
    result.complete = false;
    result.incomplete_reason = trials.stop_reason();
  }
  const bool has_ended = trials.go_on() && !is_stopped;
  result.claims.push_back(
      planning::capacity_claim(row.name, *row.capacity, has_ended ? found : Capacity{}));
}

}  // namespace napkin::cli
