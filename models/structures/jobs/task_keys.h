#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint32_t
#include <string>   // string
#include <utility>  // pair
#include <vector>   // vector

#include "models/algorithms/schedule/task_graph.h"
#include "sim/kernel/time.h"
#include "sim/schema/declaration.h"

namespace napkin::structures {

/// A stage of a job: equal tasks that can run at the same time.
struct TaskStageKeys {
  Duration takes{0};
  std::size_t count = 1;
  std::vector<std::string> after;
};

/// The keys of the kind `tasks`.
struct TaskKeys {
  std::vector<std::pair<std::string, TaskStageKeys>> stages;
  Duration timeout{0};
  std::uint32_t attempts = 1;
};

void declare(Declaration<TaskStageKeys>& keys);
void declare(Declaration<TaskKeys>& keys);

/// The tasks of one job.
struct JobGraph {
  algorithms::TaskGraph graph;
  std::vector<std::size_t> stage_of;  ///< by task
};

/// A job without stages has one task. Requires: the keys were read without a mistake.
[[nodiscard]] JobGraph job_graph_of(const TaskKeys& keys);

}  // namespace napkin::structures
