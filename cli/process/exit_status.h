#pragma once

#include <string>

#include "sim/stats/run_result.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::cli {

inline constexpr const char* kOutOfMemory =
    "napkin: stopped, out of memory; lower the load or the number of instances, or limit the "
    "queues.\n";

/// Exit statuses of the program. They are documented and never change their meaning.
enum ExitStatus : int {
  kMet = 0,            ///< the run is complete, and all objectives were met
  kMissed = 1,         ///< an objective or claim was missed
  kBadInput = 2,       ///< a mistake in the scenario or on the command line
  kInconclusive = 3,   ///< an objective or claim could not be judged
  kStopped = 4,        ///< a budget ended the run; the results are partial
  kDefect = 5,         ///< the audit failed, or napkin has a defect
  kInterrupted = 130,  ///< by Ctrl-C; the results are partial
  kTerminated = 143,   ///< by SIGTERM; the results are partial
};

/// Prints a mistake on the command line, with a hint if there is one. Returns kBadInput.
int refuse(const std::string& message, const std::string& hint = "");

/// Exit status for one result. In this order: interrupted, defect, stopped by a budget (with a
/// message on standard error), then the verdict under its standard. Claims do not count: a refuted
/// claim is a finding, not a failure.
[[nodiscard]] int exit_status_of(const RunResult& result);

/// The same without the objectives: kMet for any complete run that passes its audit.
[[nodiscard]] int trouble_status_of(const RunResult& result);

/// Exit status for the answer of a search, unless a signal has ended it.
[[nodiscard]] int status_of(Verdict verdict);

/// Like `exit_status_of`, but a claim with an unexpected result counts as a missed objective.
[[nodiscard]] int check_status_of(const RunResult& result);

/// The more severe of two statuses. From worst to best: interrupted, defect, bad input, missed,
/// stopped, inconclusive, met.
[[nodiscard]] int worse_of(int one, int other);

/// Writes the mistakes of a scenario to standard error.
void print_mistakes(const ScenarioError& error);

}  // namespace napkin::cli
