#include "cli/learn/interview.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "cli/learn/paragraphs.h"
#include "cli/shipped_scenarios.h"
#include "sim/base/text.h"

namespace napkin::cli {

namespace {

/// The usual systems of interviews, from the simple to the difficult ones.
constexpr std::array<std::string_view, 16> kOrder{"rate_limiter",
                                                  "hot_key",
                                                  "ids",
                                                  "shortener",
                                                  "notifications",
                                                  "feed",
                                                  "chat_devices",
                                                  "group_messages",
                                                  "presence",
                                                  "video",
                                                  "cdn",
                                                  "payments",
                                                  "payment_transaction",
                                                  "flash_sale",
                                                  "like_counter",
                                                  "broker"};

/// The comment lines at the front of `text` without their marks.
std::string comment_at(std::string_view text) {
  std::string comment;
  while (text.starts_with('#')) {
    std::string_view line = take_until(text, "\n").substr(1);
    comment.append(line.substr(line.starts_with(' ') ? 1 : 0)).append("\n");
  }
  // The reader has a copy of the scenario in the current folder.
  constexpr std::string_view kFolder = "scenarios/applications/";
  for (std::size_t at = comment.find(kFolder); at != comment.npos; at = comment.find(kFolder, at)) {
    comment.erase(at, kFolder.size());
  }
  return comment;
}

/// Appends a paragraph. Drawings keep their lines.
void append(std::string& text, std::string_view paragraph) {
  text += text.empty() ? "" : "\n\n";
  text += unwrapped(paragraph);
}

/// "1. A question? The answer." and the commands below it, each with the measures that it prints.
InterviewStep read_follow_up(std::string_view text) {
  const std::size_t runs = std::min(text.find("\n    napkin "), text.size());
  std::string words(trimmed(text.substr(0, runs)));
  std::ranges::replace(words, '\n', ' ');
  const std::size_t end = std::min(words.find('?'), words.size() - 1) + 1;
  InterviewStep step{.heading = {}, .question = words.substr(0, end), .answer = {}};
  append(step.answer, trimmed(std::string_view(words).substr(end)));
  append(step.answer, text.substr(std::min(runs + 1, text.size())));
  return step;
}

std::vector<InterviewStep> follow_ups_in(std::string_view scenario) {
  std::vector<InterviewStep> follow_ups;
  const std::size_t begin = scenario.find("\n# Questions");
  const std::string comment = begin == scenario.npos ? "" : comment_at(scenario.substr(begin + 1));
  std::string_view rest = comment;
  take_until(rest, "\n1. ");
  for (int number = 2; !rest.empty(); ++number) {
    follow_ups.push_back(read_follow_up(take_until(rest, "\n" + std::to_string(number) + ". ")));
  }
  return follow_ups;
}

/// The paragraphs of the comment at the front of a scenario.
struct Description {
  std::string opening;
  std::string design;
  std::string estimate;
  std::string faults;  ///< the events during the run; may be empty
};

Description read_description(std::string_view comment) {
  Description description;
  append(description.opening, trimmed(take_until(comment, "\n\n")));
  while (!comment.empty()) {
    const std::string_view paragraph = take_until(comment, "\n\n");
    if (paragraph.starts_with("Estimate")) {
      append(description.estimate, paragraph);
    } else if (!paragraph.starts_with("Source")) {
      append(description.estimate.empty() ? description.design : description.faults, paragraph);
    }
  }
  return description;
}

}  // namespace

Interview read_interview(std::string_view name, std::string_view scenario) {
  std::string_view rest = scenario;
  take_until(rest, "\n");  // the schema for editors
  Description description = read_description(comment_at(rest));
  const std::string file(name);
  append(description.estimate,
         "    napkin init " + file + " --from applications/" + file + "\n    napkin estimate " +
             file + ".yaml");
  append(description.design, "    napkin graph " + file + ".yaml");
  append(description.faults, "    napkin run " + file + ".yaml");
  Interview interview{.name = file, .title = {}, .steps = {}};
  take_until(rest, "\nname: ");
  interview.title = take_until(rest, "\n");
  interview.steps = {
      {"1. Scope and estimate (3 to 10 minutes)",
       description.opening +
           "\n\nAsk what the system must do, and for how many users. Then estimate "
           "the requests per second and the storage.",
       description.estimate},
      {"2. High-level design (10 to 15 minutes)",
       "Draw the clients, the servers and the stores. Follow one request through them.",
       description.design},
      {"3. Deep dive (10 to 25 minutes)",
       "Which part is the most difficult one? What happens when it fails?",
       description.faults}};
  for (InterviewStep& follow_up : follow_ups_in(scenario)) {
    interview.steps.push_back(std::move(follow_up));
  }
  interview.steps.push_back({"4. Wrap-up (3 to 5 minutes)",
                             "What breaks first when the load grows? What would you do next?",
                             "Name the busiest part of the report, and the load at which it is "
                             "full. Then say what you left "
                             "out, and how you would watch the system: p99 and errors of each "
                             "operation, and the length of "
                             "each queue."});
  return interview;
}

std::vector<Interview> shipped_interviews() {
  constexpr std::string_view kFolder = "applications/";
  std::vector<Interview> interviews;
  for (const ShippedScenario& shipped : shipped_scenarios()) {
    if (shipped.name.starts_with(kFolder)) {
      interviews.push_back(read_interview(shipped.name.substr(kFolder.size()), shipped.text));
    }
  }
  // Applications that are not in the list follow in the order of their names.
  std::ranges::sort(interviews, {}, [](const Interview& interview) {
    return std::pair(std::ranges::find(kOrder, interview.name) - kOrder.begin(),
                     std::string_view(interview.name));
  });
  return interviews;
}

}  // namespace napkin::cli
