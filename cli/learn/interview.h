#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace napkin::cli {

/// A question that the candidate should answer before reading on. Texts consist of paragraphs;
/// indented ones are drawings and commands.
struct InterviewStep {
  std::string heading;  ///< with the usual time; empty for a further question in the same step
  std::string question;
  std::string answer;
};

/// An interview in four steps about a scenario in scenarios/applications. Everything comes from the
/// comments of the scenario, which tests compare with its runs:
///
///     # The question that opens the interview?
///     #
///     #   client -> server         the design
///     #
///     # Estimate: ...
///     #
///     # At 10 s the server dies.
///     #
///     # Source: ...
///     napkin: 1
///     ...
///     # Questions:
///     #
///     # 1. A question? The answer.
///     #     napkin check ... --set ...
///     #     p99(get)  12ms
struct Interview {
  std::string name;  ///< of the file: "shortener"
  std::string title;
  std::vector<InterviewStep> steps;
};

/// Reads the comments of a scenario.
[[nodiscard]] Interview read_interview(std::string_view name, std::string_view scenario);

/// One for each shipped application, the usual ones in interviews first.
[[nodiscard]] std::vector<Interview> shipped_interviews();

}  // namespace napkin::cli
