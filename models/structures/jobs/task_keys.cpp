#include "models/structures/jobs/task_keys.h"

#include <algorithm>
#include <map>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"

namespace napkin::structures {

namespace {

/// A stage names only earlier stages, so the graph has no cycle.
void check_stages(const TaskKeys& keys, const KeyPlaces& places) {
  constexpr std::size_t kSizeMax = 100'000;
  std::vector<std::string> earlier;
  std::size_t size = 0;  // tasks and dependencies
  for (const auto& [name, stage] : keys.stages) {
    size += stage.count;
    for (const std::string& before : stage.after) {
      const auto found = std::ranges::find(earlier, before);
      if (found == earlier.end()) {
        places.error(
            "stages",
            quote(name) + " comes after " + quote(before) + ", which is no earlier stage",
            earlier.empty() ? "remove after from the first stage" : suggestion(before, earlier));
        return;
      }
      size +=
          stage.count * keys.stages[static_cast<std::size_t>(found - earlier.begin())].second.count;
    }
    earlier.push_back(name);
  }
  if (size > kSizeMax) {
    places.error("stages",
                 "expected at most 100000 tasks and dependencies, found " + std::to_string(size),
                 "put a stage with one task between two large stages");
  }
}

}  // namespace

void declare(Declaration<TaskStageKeys>& keys) {
  keys.about("Equal tasks of a job that can run at the same time");
  keys.duration("takes", &TaskStageKeys::takes)
      .at_most("1d")
      .required()
      .help("expected time of a task; it decides the order, and the worker's steps take the time")
      .design();
  keys.count("count", &TaskStageKeys::count)
      .at_least(1)
      .at_most("10k")
      .otherwise("1")
      .help("number of tasks")
      .design();
  keys.list_of("after", &TaskStageKeys::after, values::text())
      .at_most(100)
      .help("earlier stages whose tasks must all be done first");
}

void declare(Declaration<TaskKeys>& keys) {
  keys.about("Jobs that are graphs of tasks, and a scheduler that gives the tasks to workers");
  keys.map_of("stages", &TaskKeys::stages, values::object<TaskStageKeys>())
      .at_least(1)
      .at_most(100)
      .help("the tasks of each job; stages count from 0; default: a single task");
  keys.duration("timeout", &TaskKeys::timeout)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .otherwise("1min")
      .help("a task that is not finished after this time goes to another worker")
      .setting()
      .less("", "slow work is done twice")
      .more("", "lost work is repeated later");
  keys.count("attempts", &TaskKeys::attempts)
      .at_least(1)
      .at_most(1000)
      .otherwise("3")
      .help("a job fails when one of its tasks has failed so often; a timeout is no failure")
      .setting()
      .more("failures", "a bad task is repeated more often")
      .less("failures", "more jobs fail")
      .weakens();
  keys.check(check_stages);
}

JobGraph job_graph_of(const TaskKeys& keys) {
  using Task = algorithms::TaskGraph::Task;
  JobGraph job;
  std::map<std::string, std::vector<Task>> tasks_of;
  for (std::size_t number = 0; number < keys.stages.size(); ++number) {
    const auto& [name, stage] = keys.stages[number];
    for (std::size_t copy = 0; copy < stage.count; ++copy) {
      const Task task = job.graph.add_task(stage.takes);
      job.stage_of.push_back(number);
      for (const std::string& earlier : stage.after) {
        for (const Task before : tasks_of[earlier]) {
          job.graph.add_dependency(before, task);
        }
      }
      tasks_of[name].push_back(task);
    }
  }
  if (keys.stages.empty()) {
    job.graph.add_task(Duration::zero());
    job.stage_of.push_back(0);
  }
  return job;
}

}  // namespace napkin::structures
