#include "cli/learn/judged_interview.h"

#include <cstdio>
#include <iostream>
#include <optional>

#include <fmt/format.h>
#include <unistd.h>

#include "cli/learn/judged_file.h"
#include "cli/process/exit_status.h"
#include "cli/summary_options.h"
#include "reports/files/atomic_file.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/yaml/files.h"
#include "teaching/lessons/interview.h"
#include "teaching/questions/estimate_check.h"
#include "teaching/questions/statement.h"

namespace napkin::cli {

namespace {

void say_paragraph(const std::string& text) {
  constexpr std::size_t kParagraphWidth = 78;
  fmt::print("{}\n\n", wrap(printable(text), kParagraphWidth));
}

/// Nothing at the end of the input.
std::optional<std::string> read_reply(std::string_view prompt) {
  fmt::print("{}", prompt);
  std::fflush(stdout);
  std::string line;
  const bool has_line = static_cast<bool>(std::getline(std::cin, line));
  fmt::print("\n");
  return has_line ? std::optional(std::string(trimmed(line))) : std::nullopt;
}

class JudgedInterview {
 public:
  JudgedInterview(const std::string& name, const BudgetArguments& budget)
      : name_(name),
        question_(std::make_shared<const questions::Question>(
            questions::read_question(questions::locate_question(name)))),
        stem_(name.find('.') == std::string::npos
                  ? name
                  : std::filesystem::path(name).stem().string() + "_answer"),
        file_(stem_ + ".yaml"),
        budget_(budget) {}

  /// Returns a mistake if the text does not have a valid estimate for each question.
  [[nodiscard]] std::string take_estimates(std::string_view text) {
    const auto& wanted = question_->estimates;
    while (!text.empty() && given_.size() < wanted.size()) {
      const Parsed<CheckedEstimate> one =
          check_estimate(wanted[given_.size()], take_until(text, ","));
      if (!one) {
        return one.mistake.message;
      }
      given_.push_back(*one);
    }
    return text.empty() && given_.size() == wanted.size()
               ? ""
               : fmt::format("expected {} estimates, separated by commas", wanted.size());
  }

  /// Without a terminal and without estimates, the steps only name their commands.
  int hold() {
    const bool is_active = is_asking_ || !given_.empty();
    fmt::print("{}: an interview in four steps\n\n", printable(question_->name));
    fmt::print("{}\n\n{}\n", kInterviewHeadings[0], statement_of(*question_));
    if (!check_estimates()) {
      return kMet;
    }
    fmt::print("{}\n\n", kInterviewHeadings[1]);
    say_paragraph("Choose the servers and the stores. Follow each operation through them.");
    if (is_active) {
      write_start();
    } else {
      fmt::print("    napkin init {} --question {}\n\n", shown(stem_), shown(name_));
    }
    fmt::print("{}\n\n", kInterviewHeadings[2]);
    say_paragraph("Each round tries your design in a simulation. Mend the first lost round.");
    const int status = is_asking_ ? judge_until_passed() : is_active ? judge_once(0) : kMissed;
    if (status != kMet) {
      fmt::print("    napkin judge {} --hint\n\n", shown(file_));
    }
    wrap_up();
    return status == kMissed || status == kInconclusive ? kMet : status;
  }

 private:
  static std::string shown(const std::string& word) { return printable(shell_word(word)); }

  /// False if the input has ended.
  bool check_estimates() {
    const auto& wanted = question_->estimates;
    for (std::size_t index = 0; index < wanted.size(); ++index) {
      say_paragraph(wanted[index].ask);
      while (is_asking_ && index == given_.size()) {
        const std::optional<std::string> typed = read_reply("Your estimate: ");
        if (!typed) {
          return false;
        }
        const Parsed<CheckedEstimate> one = check_estimate(wanted[index], *typed);
        one ? given_.push_back(*one) : say_paragraph("napkin " + one.mistake.message + ".");
      }
      if (index < given_.size()) {
        say_paragraph(given_[index].text);
      }
    }
    if (given_.size() < wanted.size()) {
      fmt::print("Answer with: napkin learn {} --answer FIRST,SECOND,...\n\n", shown(name_));
    }
    return true;
  }

  void write_start() const {
    if (std::filesystem::exists(std::filesystem::symlink_status(file_))) {
      say_paragraph(file_ + " exists already, and was not changed.");
      return;
    }
    reports::write_file_atomically(
        file_, starting_answer(*question_, question_seen_from(".", name_), stem_));
    say_paragraph("Edit " + file_ + ", which is now in this folder. It has one server.");
  }

  [[nodiscard]] int judge_once(std::size_t hints) const {
    try {
      const JudgedFile judged =
          judge_file({.answer = {.file = file_, .settings = {}, .seed = {}, .budget = budget_},
                      .question = question_,
                      .folder = result_folder_of({}, file_, {}),
                      .hints = hints});
      fmt::print("{}\n",
                 reports::findings_of(judged.answer, summary_options("auto"))
                     .text(summary_options("auto")));
      return judged.status;
    } catch (const ScenarioError& error) {
      std::fflush(stdout);
      fmt::print(stderr, "{}\n", error.what());
      return kBadInput;
    }
  }

  [[nodiscard]] int judge_until_passed() const {
    int status = kMissed;
    for (std::size_t hints = 0; status != kMet;) {
      const std::optional<std::string> reply =
          read_reply("Return judges your design, h also gives a hint, q ends this step: ");
      if (!reply || reply == "q") {
        return kMissed;
      }
      hints = reply == "h" ? hints + 1 : 0;
      status = judge_once(hints);
    }
    return status;
  }

  void wrap_up() const {
    fmt::print("{}\n\n", kInterviewHeadings[3]);
    for (const std::string& question : question_->wrap_up) {
      say_paragraph(question);
    }
    say_paragraph("Which part is full first when the load grows? How would you watch the system?");
    fmt::print("    napkin run {}\n", shown(file_));
    if (!question_->reference.empty()) {
      fmt::print("    napkin judge {} --reference\n", shown(file_));
    }
  }

  std::string name_;
  std::shared_ptr<const questions::Question> question_;
  std::string stem_;  // of the answer
  std::string file_;
  BudgetArguments budget_;
  bool is_asking_ = isatty(STDIN_FILENO) != 0;
  std::vector<CheckedEstimate> given_;
};

}  // namespace

int hold_judged_interview(const std::string& name,
                          const std::string& estimates,
                          const BudgetArguments& budget) {
  JudgedInterview interview(name, budget);
  const std::string mistake = estimates.empty() ? "" : interview.take_estimates(estimates);
  return mistake.empty() ? interview.hold() : refuse(mistake);
}

std::string question_seen_from(const std::filesystem::path& folder, const std::string& name) {
  if (find_in(questions::shipped_questions(), name) != nullptr) {
    return name;
  }
  const std::filesystem::path start = folder.empty() ? "." : folder;
  std::string relative = std::filesystem::proximate(name, start).generic_string();
  if (!locate(Source{.name = name, .text = {}, .folder = start.string()}, relative)) {
    Diagnostics diagnostics;
    diagnostics.error(Mark{},
                      "an answer can name only a question in or below its own folder",
                      "copy " + quote(name) + " there");
    diagnostics.throw_if_any();
  }
  return relative;
}

}  // namespace napkin::cli
