#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>
#include <vector>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/learn/judged_file.h"
#include "cli/output_paths.h"
#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/notices.h"
#include "cli/summary_options.h"
#include "reports/files/atomic_file.h"
#include "reports/files/format_registry.h"
#include "reports/teaching/hint_text.h"
#include "reports/teaching/round_text.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/yaml/loader.h"
#include "teaching/questions/statement.h"

namespace napkin::cli {

namespace {

constexpr const char* kJudgeFooter =
    "Status: 0 all rounds are passed; 1 a round is lost; 2 a mistake in a file; 3 a\n"
    "round is undecided; 4 stopped by a budget; 5 an audit failed.\n"
    "To begin a design: napkin init mine --question shortener";

/// Arguments of `napkin judge`.
struct JudgeArguments {
  std::vector<std::string> files;
  ScenarioArguments answer;
  std::string question;
  std::string round;
  int hints = 0;
  bool reference = false;
  bool json = false;
  std::string csv;
  ResultFolderArguments folder;
  SimulateArguments how;
  std::string colour = "auto";
};

/// The YAML files in a folder, without its questions.
std::vector<std::string> answers_in(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::filesystem::path& path = entry->path();
    std::error_code unknown;
    const bool is_yaml = path.extension() == ".yaml" || path.extension() == ".yml";
    if (is_yaml && !path.filename().string().starts_with('.') && entry->is_regular_file(unknown)) {
      Diagnostics later;  // the table names them
      if (!questions::is_question(load_file(path, later))) {
        files.push_back(path.lexically_normal().string());
      }
    }
  }
  if (error) {
    throw reports::FileError(folder, "read the folder", error.value());
  }
  std::ranges::sort(files);
  return files;
}

int show_reference(JudgeOptions options) {
  options.question = question_for(options);
  if (options.question->reference.empty()) {
    return refuse("this question has no reference design");
  }
  options.answer = {.file = options.question->reference.string(), .settings = {}, .seed = {}};
  options.round = questions::kBudgetRound;
  options.hints = 0;
  const planning::DesignVerdict verdict = judge_file(options).answer.verdict.value();
  const std::string text = text_of_answer(options.question->reference);
  for (std::string_view rest = text; !rest.empty();) {
    fmt::print("{}\n", printable(take_until(rest, rest.find("\r\n") == rest.npos ? "\n" : "\r\n")));
  }
  fmt::print("\n# {}\n", reports::round_text(verdict, verdict.rounds.front()));
  return kMet;
}

void add_next_steps(const JudgeArguments& arguments,
                    const JudgeOptions& options,
                    const reports::JudgedAnswer& answer,
                    reports::Findings& findings) {
  const planning::DesignVerdict& verdict = answer.verdict.value();
  const bool is_passed = verdict.verdict() == Verdict::kMet;
  const auto open = std::ranges::find_if(
      verdict.rounds, [](const auto& round) { return round.verdict != Verdict::kMet; });
  const questions::Question& question = *verdict.question;
  for (const auto& [name, round] : question.rounds) {
    if (round.is_follow_up && is_passed && arguments.round.empty()) {
      findings.say(fmt::format("A follow-up: {} It has no budget. To judge it, add --round {}.",
                               round.about.empty() ? round.title + "." : round.about,
                               name));
    }
  }
  reports::Invocation asked = invocation_of(options.answer);
  asked.options +=
      (arguments.question.empty() ? "" : " --question " + shell_word(arguments.question)) +
      (arguments.round.empty() ? "" : " --round " + shell_word(arguments.round));
  if (!is_passed && answer.hints < reports::hints_of(verdict, *open).size()) {
    findings.next(asked.command(
        "judge", {}, answer.hints == 0 ? " --hint" : fmt::format(" --hint={}", answer.hints + 1)));
  } else if (!verdict.question->reference.empty() && arguments.round.empty()) {
    findings.next(asked.command("judge", {}, " --reference"));
  }
}

int judge_one(const JudgeArguments& arguments, JudgeOptions options) {
  options.folder = result_folder_of(arguments.folder, options.answer.file, options.answer.settings);
  options.shows_progress = !arguments.how.quiet && can_show_progress();
  const JudgedFile judged = judge_file(options);
  for (const Diagnostic& warning : judged.answer.verdict.value().warnings) {
    fmt::print(stderr,
               "{}:{}: warning: {}\n",
               printable(warning.mark.file()),
               warning.mark.line,
               printable(warning.message));
  }
  if (arguments.json) {
    fmt::print("{}\n", reports::judge_json(judged.answer).pretty());
  } else {
    const reports::SummaryOptions layout = summary_options(arguments.colour, arguments.how.verbose);
    reports::Findings findings = reports::findings_of(judged.answer, layout);
    add_next_steps(arguments, options, judged.answer, findings);
    fmt::print("{}", findings.text(layout));
  }
  return judged.status;
}

/// A mistake in one answer does not end the others.
JudgedFile judge_in_class(const JudgeArguments& arguments, JudgeOptions options) {
  const std::string& file = options.answer.file;
  if (!command_goes_on()) {
    return {{.file = file, .error = "stopped"}, kStopped};
  }
  if (!arguments.folder.folder.empty()) {
    const std::string stem = std::filesystem::path(file).replace_extension().string();
    options.folder = std::filesystem::path(arguments.folder.folder) / reports::slug(stem);
  }
  try {
    return judge_file(options);
  } catch (const ScenarioError& error) {
    const Diagnostic& first = error.diagnostics().front();
    const std::string place =
        first.mark.line == 0 ? "" : fmt::format("{}:{}: ", first.mark.file(), first.mark.line);
    return {{.file = file, .error = place + first.message}, kBadInput};
  }
}

int judge_class(const JudgeArguments& arguments,
                const std::vector<std::string>& files,
                JudgeOptions options) {
  check_outputs({arguments.csv}, joined(files, {arguments.question}));
  const bool is_shown = !arguments.how.quiet && can_show_progress();
  std::vector<reports::JudgedAnswer> answers;
  bool is_partial = false;
  int status = kMet;
  for (const std::string& file : files) {
    if (is_shown) {
      show_count("", answers.size(), files.size(), "answers");
    }
    options.answer.file = file;
    JudgedFile judged = judge_in_class(arguments, options);
    status = worse_of(status, judged.status);
    is_partial = is_partial || judged.status == kStopped || Interrupt::signal() != 0;
    answers.push_back(std::move(judged.answer));
  }
  if (is_shown) {
    erase_progress();
  }
  const std::string text =
      arguments.json ? reports::Json(collected(answers, reports::judge_json)).pretty() + "\n"
                     : reports::class_text(answers, summary_options(arguments.colour));
  std::fputs(text.c_str(), text_stream({arguments.csv}));
  std::fflush(stdout);
  if (!arguments.csv.empty()) {
    write_result_file(arguments.csv, reports::class_csv(answers), is_partial);
  }
  return Interrupt::signal() != 0 ? Interrupt::exit_status() : status;
}

int judge_answers(const JudgeArguments& arguments) {
  set_deadline(arguments.answer.budget);
  JudgeOptions options{.answer = arguments.answer,
                       .round = arguments.round,
                       .how = arguments.how,
                       .force = arguments.folder.force,
                       .hints = static_cast<std::size_t>(arguments.hints)};
  if (!arguments.question.empty()) {
    options.question = std::make_shared<const questions::Question>(
        questions::read_question(questions::locate_question(arguments.question)));
  }
  std::vector<std::string> files;
  bool is_class = arguments.files.size() > 1 || !arguments.csv.empty();
  for (const std::string& name : arguments.files) {
    std::error_code unknown;
    const bool is_folder = std::filesystem::is_directory(name, unknown);
    files = joined(std::move(files), is_folder ? answers_in(name) : std::vector{name});
    is_class = is_class || is_folder;
  }
  if (files.empty()) {
    return refuse("there is no answer in " + quote(arguments.files.front()), "name a .yaml file");
  }
  options.answer.file = files.front();
  if (arguments.reference) {
    return is_class || arguments.json
               ? refuse("--reference prints one YAML file", "name one answer, without --json")
               : show_reference(options);
  }
  return is_class ? judge_class(arguments, files, options) : judge_one(arguments, options);
}

Command judge_command() {
  const auto arguments = std::make_shared<JudgeArguments>();
  Command command{.name = "judge",
                  .about = "Judge your design in the rounds of a question",
                  .run = [arguments] { return judge_answers(*arguments); },
                  .footer = kJudgeFooter};
  command.add("files",
              &arguments->files,
              "Designs, or folders of designs",
              {.type = "FILE...", .required = true});
  command.add("--question",
              &arguments->question,
              "Question for all designs: a name or a file",
              {.type = "QUESTION"});
  command.add(
      "--round", &arguments->round, "Judge only this round, and save its replay", {.type = "NAME"});
  command.add("--hint",
              &arguments->hints,
              "Show hints for the first lost round (1)",
              {.type = "NUMBER", .range = {1, 20}, .implied = "1"});
  command.add("--reference", &arguments->reference, "Print the reference design and its cost");
  command.add("--json", &arguments->json, "Print JSON instead of text");
  command.add("--csv", &arguments->csv, "Write one row for each design", {.type = "FILE"});
  add_setting_options(command, arguments->answer);
  std::erase_if(command.options, [](const Option& option) { return option.names == "--slice"; });
  add_result_folder_options(command, arguments->folder);
  add_answer_options(command, arguments->how);
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{judge_command};

}  // namespace

}  // namespace napkin::cli
