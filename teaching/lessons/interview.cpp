#include "teaching/lessons/interview.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/scenario/variations.h"
#include "sim/yaml/loader.h"
#include "teaching/lessons/paragraphs.h"
#include "teaching/shipped_scenarios.h"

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
  return comment;
}

/// Appends a paragraph. Drawings keep their lines.
void append(std::string& text, std::string_view paragraph) {
  text += text.empty() ? "" : "\n\n";
  text += unwrapped(paragraph);
}

/// The command of a run, and the measures that it prints. The reader has a copy of the scenario in
/// the current folder.
std::string transcript_of(const QuestionRun& run, const std::string& name) {
  constexpr std::size_t kLineMax = 78;
  std::string text = "    napkin check " + (run.of.empty() ? name + ".yaml" : run.of);
  for (const std::string& setting : run.settings) {
    const std::string option = " --set " + shell_word(setting);
    const std::size_t used = text.size() - (text.rfind('\n') + 1);
    text += (used + option.size() > kLineMax ? " \\\n     " : "") + option;
  }
  for (const auto& [measure, value] : run.shows) {
    text.append("\n    ").append(measure).append("  ").append(value);
  }
  return text;
}

InterviewStep follow_up_of(const Question& question, const std::string& name) {
  InterviewStep step{.heading = {}, .question = question.ask, .answer = question.answer};
  for (const QuestionRun& run : question.runs) {
    append(step.answer, transcript_of(run, name));
    if (run.of.empty()) {
      step.runs.push_back(run.settings);
    }
  }
  return step;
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
  Diagnostics diagnostics;
  const Node root =
      load_text(std::make_shared<Source>(Source{file, std::string(scenario)}), diagnostics);
  const Variations variations = read_variations(root, diagnostics);
  diagnostics.throw_if_any();
  interview.title = root.at("name").text();
  interview.steps = {
      {std::string(kInterviewHeadings[0]),
       description.opening +
           "\n\nAsk what the system must do, and for how many users. Then estimate "
           "the requests per second and the storage.",
       description.estimate},
      {std::string(kInterviewHeadings[1]),
       "Draw the clients, the servers and the stores. Follow one request through them.",
       description.design},
      {std::string(kInterviewHeadings[2]),
       "Which part is the most difficult one? What happens when it fails?",
       description.faults,
       std::vector<std::vector<std::string>>(1)}};
  for (const Question& question : variations.questions) {
    interview.steps.push_back(follow_up_of(question, file));
  }
  interview.steps.push_back({std::string(kInterviewHeadings[3]),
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
