#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace napkin::cli {

/// The four steps of an interview, with their usual times.
inline constexpr std::string_view kInterviewHeadings[] = {"1. Scope and estimate (3 to 10 minutes)",
                                                          "2. High-level design (10 to 15 minutes)",
                                                          "3. Deep dive (10 to 25 minutes)",
                                                          "4. Wrap-up (3 to 5 minutes)"};

/// A question that the candidate should answer before reading on. Texts consist of paragraphs;
/// indented ones are drawings and commands.
struct InterviewStep {
  std::string heading;  ///< with the usual time; empty for a further question in the same step
  std::string question;
  std::string answer;
  /// The settings of each command in the answer that runs the scenario of the interview.
  std::vector<std::vector<std::string>> runs{};
};

/// An interview in four steps about a scenario in scenarios/applications. The follow-up questions
/// are its `questions`. The rest is the comment at its top:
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
struct Interview {
  std::string name;  ///< of the file: "shortener"
  std::string title;
  std::vector<InterviewStep> steps;
};

[[nodiscard]] Interview read_interview(std::string_view name, std::string_view scenario);

/// One for each shipped application, the usual ones in interviews first.
[[nodiscard]] std::vector<Interview> shipped_interviews();

}  // namespace napkin::cli
