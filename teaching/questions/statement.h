// The texts that a candidate gets from a question.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "teaching/questions/question.h"

namespace napkin::cli {

/// A heading with its rows, each a name and a text that may be empty.
struct StatementList {
  std::string heading;
  questions::Named<std::string> rows;
};

/// The lists that follow the story: the operations, the components and the rounds.
[[nodiscard]] std::vector<StatementList> statement_lists(const questions::Question& question);

/// The story, the operations, the components that a design may use, the rounds and the budget.
/// Lines have at most 76 columns, and are safe for a terminal.
[[nodiscard]] std::string statement_of(const questions::Question& question);

/// An answer to start from, with the statement as its comment. `answers` names the question, and
/// `name` the answer. Throws ScenarioError.
[[nodiscard]] std::string starting_answer(const questions::Question& question,
                                          const std::string& answers,
                                          const std::string& name);

/// The text of a small file that a question names, without a line for the schema. Throws
/// ScenarioError.
[[nodiscard]] std::string text_of_answer(const std::filesystem::path& file);

}  // namespace napkin::cli
