// An interview about a question: napkin checks the estimates, and judges the design.
#pragma once

#include <filesystem>
#include <string>

#include "cli/budget_arguments.h"

namespace napkin::cli {

/// Holds the interview on standard input and output, and returns the exit status. `name` is that of
/// a shipped question, or a file. `estimates` has one for each that the question asks for,
/// separated by commas; without them, a terminal is asked. The design is a file in the working
/// folder.
int hold_judged_interview(const std::string& name,
                          const std::string& estimates,
                          const BudgetArguments& budget);

/// The `answers` of a new file in `folder`, for a question from the command line. Throws
/// ScenarioError if a file there cannot name the question.
[[nodiscard]] std::string question_seen_from(const std::filesystem::path& folder,
                                             const std::string& name);

}  // namespace napkin::cli
