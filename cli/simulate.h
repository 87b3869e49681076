#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/options.h"
#include "cli/scenario_arguments.h"
#include "planning/trials.h"
#include "sim/run/study.h"
#include "sim/stats/run_result.h"

namespace napkin::cli {

/// A finished run: its results and its cost.
struct FinishedRun {
  RunResult result;
  RunPerformance performance;
  std::string history{};  ///< the calls to stores, if they were wanted
};

/// Options for simulating: `-j THREADS --quiet`.
struct SimulateArguments {
  int threads = 0;  ///< 0: one per core
  bool quiet = false;
  bool verbose = false;  ///< the answer has its method, and a log each step of a search
  Study study{};
  Steering steering{};
  bool record = false;         ///< the calls to stores in the first replication
  bool all_traces = false;     ///< of the first replication, instead of some
  bool replay = true;          ///< false for a run that gets no page
  bool is_whole_work = false;  ///< of the command, so that its progress can have a bar
  bool advises_jumps = false;  ///< a long exact run names the option that skips quiet time
};

/// Adds `-j` and `--quiet`. `arguments` must outlive the command line.
void add_simulate_options(Command& command, SimulateArguments& arguments);

/// The same with `--verbose`, for a command that answers a question.
void add_answer_options(Command& command, SimulateArguments& arguments);

/// The chosen number of threads, or one for each core.
[[nodiscard]] int threads_of(const SimulateArguments& arguments);

/// True if the settings choose the number of replications.
[[nodiscard]] bool sets_replications(const std::vector<std::string>& settings);

/// Runs all replications of the scenario. Shows a progress line on the terminal unless `quiet` is
/// set. Ctrl-C ends the run with partial results. `file_name` is stored in the result.
[[nodiscard]] FinishedRun simulate(const LoadedScenario& scenario,
                                   const std::string& file_name,
                                   const SimulateArguments& arguments);

/// Loads and simulates the variants of a search, within the budgets and until a signal arrives.
[[nodiscard]] planning::Runner runner_of(const ScenarioArguments& scenario,
                                         const SimulateArguments& arguments,
                                         bool keeps_replays = false);

/// The variants of a scenario, with that runner. They are judged by the standard of planning.
[[nodiscard]] planning::Trials trials_of(const ScenarioArguments& scenario,
                                         const SimulateArguments& arguments);

}  // namespace napkin::cli
