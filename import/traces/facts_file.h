// The facts file: the questions that `init` writes, and the answers that the user enters.
#pragma once

#include <string>
#include <vector>

#include "import/traces/facts.h"
#include "sim/yaml/node.h"

namespace napkin::traced {

/// The missing facts that a capacity depends on, such as "api: cpu_seconds, threads".
[[nodiscard]] std::vector<std::string> open_questions(const Facts& facts, const Requests& requests);

/// A facts file with the open questions, and where a user finds each answer.
[[nodiscard]] std::string facts_file_text(const Facts& facts, const Requests& requests);

/// Adds the answers of a facts file. Throws ScenarioError with all mistakes.
void read_facts_file(const Node& document, const Requests& requests, Facts& facts);

/// For a terminal: each value with its origin, and the candidates of the open ones.
[[nodiscard]] std::string facts_table_text(const Facts& facts, const Requests& requests);

}  // namespace napkin::traced
