#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <unistd.h>

#include "cli/command.h"
#include "cli/help/scenario_schema.h"
#include "cli/learn/judged_interview.h"
#include "cli/output_paths.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/shipped_files.h"
#include "cli/simulate.h"
#include "import/import.h"
#include "reports/files/atomic_file.h"
#include "reports/files/format_registry.h"
#include "sim/base/nearest_name.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/yaml/yaml_text.h"
#include "teaching/questions/statement.h"
#include "teaching/shipped_scenarios.h"

namespace napkin::cli {

namespace {

constexpr const char* kStarter = "first/starter";
constexpr const char* kSchemaFile = "napkin.schema.json";

/// Arguments of `napkin init`.
struct InitArguments {
  std::string name;
  std::string from = kStarter;
  std::string question;
  std::vector<std::string> traces;
  std::vector<std::string> facts;
  bool force = false;
  bool quiet = false;
};

std::string nearest_scenario(const std::string& name) {
  const std::string hint = suggestion(name, shipped_names());
  return hint.empty() ? "see: napkin list scenarios" : hint;
}

/// Replaces the line that starts with `start`. Returns the text unchanged if there is no such line.
std::string with_line(std::string text, const std::string& start, const std::string& line) {
  const std::size_t begin = text.starts_with(start) ? 0 : text.find("\n" + start) + 1;
  if (begin == 0 && !text.starts_with(start)) {
    return text;
  }
  const std::size_t end = std::min(text.find('\n', begin), text.size());
  return text.replace(begin, end - begin, line);
}

/// Writes the schema file that the first line of the scenario refers to, unless it exists.
void write_schema_beside(const std::filesystem::path& file) {
  const std::filesystem::path schema = file.parent_path() / kSchemaFile;
  if (!std::filesystem::exists(schema)) {
    reports::write_file_atomically(schema, scenario_schema());
  }
}

/// Copies a shipped scenario under the name of `file`, and the files that it needs to a new folder.
/// Returns the text of the scenario. Throws FileError if the folder exists.
std::string copy_of(const ShippedScenario& shipped, const std::filesystem::path& file) {
  const std::string name = file.stem().string();
  const std::filesystem::path folder = file.parent_path() / reports::slug(name + "_files");
  const ShippedCopy copy = copy_with_files(shipped, folder.filename().string());
  if (!copy.files.empty()) {
    if (!std::filesystem::create_directory(folder)) {
      throw reports::FileError(folder, "already exists; choose another name");
    }
    for (const ShippedCopy::File& needed : copy.files) {
      reports::write_file_atomically(folder / needed.name, needed.text);
    }
    fmt::print("Created the folder {}.\n", printable(folder.string()));
  }
  const std::string text =
      with_line(copy.text,
                "# yaml-language-server:",
                fmt::format("# yaml-language-server: $schema=./{}", kSchemaFile));
  // The copy of a lesson is the user's own scenario, in which everything may change.
  return with_line(with_line(text, "lesson:", ""), "name:", "name: " + yaml_scalar(name, true));
}

/// A terminal gets one line, which 0 erases.
void show_spans(std::size_t spans) {
  const bool is_terminal = isatty(STDERR_FILENO) != 0;
  if (spans > 0) {
    fmt::print(stderr, "Reading: {} spans{}", reports::grouped(spans), is_terminal ? "\r" : "\n");
  } else if (is_terminal) {
    std::fputs("\x1b[K", stderr);
  }
}

/// Writes the scenario of a running system. A facts file that exists is never replaced.
int init_from_system(const InitArguments& arguments, const std::filesystem::path& file) {
  const traced::Imported imported = traced::import_system(
      {.file = file.string(),
       .traces = arguments.traces,
       .facts = arguments.facts,
       .runner = runner_of({.file = file.string(), .settings = {}, .seed = ""},
                           {.threads = 1, .quiet = arguments.quiet, .all_traces = true}),
       .progress = arguments.quiet ? +[](std::size_t) {} : show_spans});
  reports::write_output_file(file, imported.scenario);
  write_schema_beside(file);
  const std::string shown = printable(shell_word(file.string()));
  fmt::print(
      "{}\nCreated {}. Next:\n  napkin run {}\n", imported.report, printable(file.string()), shown);
  if (!imported.fault.empty()) {
    fmt::print("  napkin run {} --kill {}@20s\n", shown, imported.fault);
  }
  if (imported.questions.empty()) {
    fmt::print("  {}\n",
               !arguments.traces.empty() ? "napkin plan " + shown + " --max load"
               : imported.has_ranges     ? "napkin calibrate " + shown + " --measured LOAD_TEST.csv"
                                         : "napkin help");
    return kMet;
  }
  const std::string questions =
      std::filesystem::path(file).replace_extension(".facts.yaml").string();
  if (!std::filesystem::exists(std::filesystem::symlink_status(questions))) {
    reports::write_file_atomically(questions, imported.questions);
  }
  std::vector<std::string> facts = arguments.facts;
  add_once(facts, questions);
  std::string again = "napkin init " + shell_word(arguments.name) + " --force";
  for (const std::string& path : arguments.traces) {
    again += " --from-traces " + shell_word(path);
  }
  for (const std::string& path : facts) {
    again += " --facts " + shell_word(path);
  }
  fmt::print("For a capacity, answer the questions in {}, and run:\n  {}\n",
             printable(questions),
             printable(again));
  return kMet;
}

/// Writes the answer that a candidate starts from.
int init_answer(const InitArguments& arguments, const std::filesystem::path& file) {
  if (arguments.from != kStarter || !arguments.traces.empty() || !arguments.facts.empty()) {
    return refuse("an answer starts from its question", "remove --from, --from-traces and --facts");
  }
  const std::filesystem::path path = questions::locate_question(arguments.question);
  const questions::Question question = questions::read_question(path);
  check_outputs({file.string()}, {path.string()});
  const std::string answers = question_seen_from(file.parent_path(), arguments.question);
  reports::write_output_file(file,
                             fmt::format("# yaml-language-server: $schema=./{}\n{}",
                                         kSchemaFile,
                                         starting_answer(question, answers, file.stem().string())));
  write_schema_beside(file);
  fmt::print("Created {}, with the question at its top. Next:\n  napkin judge {}\n",
             printable(file.string()),
             printable(shell_word(file.string())));
  return kMet;
}

int init(const InitArguments& arguments) {
  const Interrupt::AtOnce nothing_to_save;
  const ShippedScenario* const shipped =
      find_in(shipped_scenarios(), arguments.from, &ShippedScenario::name);
  if (shipped == nullptr) {
    return refuse("there is no shipped scenario " + quote(arguments.from),
                  nearest_scenario(arguments.from));
  }
  std::filesystem::path file = arguments.name;
  if (file.extension() != ".yaml" && file.extension() != ".yml") {
    file += ".yaml";
  }
  if (!arguments.force && std::filesystem::exists(std::filesystem::symlink_status(file))) {
    return refuse(quote(file.string()) + " already exists", "choose another name, or add --force");
  }
  check_outputs({file.string()}, joined(arguments.traces, arguments.facts));
  if (!arguments.question.empty()) {
    return init_answer(arguments, file);
  }
  if (!arguments.traces.empty() || !arguments.facts.empty()) {
    return init_from_system(arguments, file);
  }
  reports::write_output_file(file, copy_of(*shipped, file));
  write_schema_beside(file);
  const std::string shown = printable(file.string());
  fmt::print("Created {}. Next:\n  napkin run {}\n  napkin help\n", shown, shown);
  return kMet;
}

Command init_command() {
  const auto arguments = std::make_shared<InitArguments>();
  Command command{.name = "init",
                  .about = "Create a scenario from an example or from traces",
                  .run = [arguments] { return init(*arguments); }};
  command.add("name",
              &arguments->name,
              "Name of the scenario; creates NAME.yaml",
              {.type = "NAME", .required = true});
  command.add(
      "--from", &arguments->from, "Shipped scenario to copy (first/starter)", {.type = "SCENARIO"});
  command.add("--question",
              &arguments->question,
              "Start a design for this question: a name or a file",
              {.type = "QUESTION"});
  command.add("--from-traces",
              &arguments->traces,
              "Traces, an access log, or a folder of them",
              {.type = "FILE"});
  command.add(
      "--facts", &arguments->facts, "Repository, configuration, or other facts", {.type = "FILE"});
  command.add("--force", &arguments->force, "Replace NAME.yaml if it exists");
  command.add("-q,--quiet", &arguments->quiet, "Do not show progress");
  return command;
}

const CommandRegistration registration{init_command};

}  // namespace

}  // namespace napkin::cli
