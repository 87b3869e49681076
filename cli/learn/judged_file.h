// Judges one file, for `napkin judge` and for the interviews of `napkin learn`.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "cli/result_files.h"
#include "cli/simulate.h"
#include "reports/teaching/judge_findings.h"
#include "teaching/questions/question.h"

namespace napkin::cli {

struct JudgeOptions {
  ScenarioArguments answer;
  /// Instead of the question that the answer names; may be null.
  std::shared_ptr<const questions::Question> question{};
  std::string round{};  ///< the only round to judge; empty: all
  SimulateArguments how{};
  /// Gets a subfolder for each round that is not passed, and for a single round. Empty: no files.
  std::filesystem::path folder{};
  bool force = false;
  bool shows_progress = false;  ///< in one line of standard error
  std::size_t hints = 0;        ///< for the first round that is not passed
};

/// An answer with its verdict, and the exit status for it.
struct JudgedFile {
  reports::JudgedAnswer answer;
  int status = 0;
};

/// Throws ScenarioError if the file is no answer, or if the answer or its question has a mistake.
[[nodiscard]] std::shared_ptr<const questions::Question> question_for(const JudgeOptions& options);

/// Throws ScenarioError and FileError.
[[nodiscard]] JudgedFile judge_file(const JudgeOptions& options);

}  // namespace napkin::cli
