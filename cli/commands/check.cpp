#include "cli/commands/check.h"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <mutex>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/commands/file_check.h"
#include "cli/commands/mutation_check.h"
#include "cli/compare/design_files.h"
#include "cli/output_paths.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/watchdog.h"
#include "cli/summary_options.h"
#include "reports/check_findings.h"
#include "reports/check_json.h"
#include "reports/files/atomic_file.h"
#include "reports/junit.h"
#include "reports/markdown.h"
#include "reports/terminal/check_text.h"
#include "sim/base/ranges.h"

namespace napkin::cli {

namespace {

using reports::CheckedScenario;

constexpr const char* kCheckFooter =
    "Status: 0 all met; 1 an objective was missed, or a claim did not have its known\n"
    "result; 2 a file could not be run; 3 a result is inconclusive, or the system is\n"
    "not stable; 4 stopped by a budget; 5 an audit failed. For several scenarios, the\n"
    "most severe status is returned, in the order 130 and 143, 5, 2, 1, 4, 3, 0.";

/// True if the command is about one scenario with a verdict, which gets an answer in place of a
/// list.
bool is_one_answer(const CheckArguments& arguments, std::span<const CheckedScenario> all) {
  return arguments.files.size() == 1 && all.size() == 1 && all.front().row.empty() &&
         reports::trouble_of(all.front()).empty() && !judges_nothing(all.front());
}

void print_checked(const CheckArguments& arguments, const std::vector<Checked>& of_file) {
  reports::SummaryOptions options = summary_options(arguments.colour, arguments.how.verbose);
  const std::vector<CheckedScenario> rows = collected(of_file, &Checked::scenario);
  std::string text;
  if (is_one_answer(arguments, rows)) {
    // The next commands lack --without, and the verdict of a lesson is its own.
    reports::Invocation asked = invocation_of(arguments.scenario);
    asked.file =
        arguments.without.empty() && of_file.front().lesson == 0 ? arguments.files.front() : "";
    options.lines_max = reports::kSummaryLinesMax / 2;
    const int status = check_status_of(rows.front().result);
    const Verdict verdict = status == kMet      ? Verdict::kMet
                            : status == kMissed ? Verdict::kMissed
                                                : Verdict::kInconclusive;
    text = reports::findings_of(rows.front(), verdict, asked).text(options);
  } else if (!rows.empty()) {
    text = reports::rows_of_table(rows) > 0 ? reports::check_text(rows, options)
                                            : reports::check_text(rows.front(), options);
  }
  std::fputs(text.c_str(), text_stream_of(arguments));
  if (of_file.size() == 1 && of_file.front().lesson != 0 && of_file.front().status == kMet) {
    fmt::print(text_stream_of(arguments), "Lesson {} is solved.\n", of_file.front().lesson);
  }
  std::fflush(stdout);
}

CheckedFiles all_together(const std::vector<std::vector<Checked>>& by_file) {
  CheckedFiles result;
  for (const std::vector<Checked>& of_file : by_file) {
    for (const Checked& checked : of_file) {
      result.status = worse_of(result.status, checked.status);
      result.scenarios.push_back(checked.scenario);
    }
  }
  return result;
}

int check(CheckArguments arguments) {
  arguments.files = scenario_files(arguments.files);
  if (arguments.json && (arguments.markdown == "-" || arguments.junit == "-")) {
    return refuse("--json takes the standard output", "name files for the other formats");
  }
  if (arguments.mutate) {
    return check_mutants(arguments);
  }
  CheckedFiles checked = check_files(arguments, arguments.files);
  // With --out, the results are a purpose of their own.
  if (checked.status == kMet && arguments.folder.folder.empty() &&
      std::ranges::all_of(checked.scenarios, judges_nothing)) {
    const std::string reason = "there is no objective or claim to check";
    checked.status = refuse(reason, "write expect: [...]");
    for (CheckedScenario& scenario : checked.scenarios) {
      scenario.error = reason;
    }
  }
  report(arguments, checked.scenarios);
  return checked.status;
}

Command check_command() {
  const auto arguments = std::make_shared<CheckArguments>();
  arguments->how.study = kStudyOfCheck;
  Command command{.name = "check",
                  .about = "Run scenarios and check objectives and claims",
                  .run = [arguments] { return check(*arguments); },
                  .footer = kCheckFooter};
  command.add("files",
              &arguments->files,
              "Scenarios, or folders with them",
              {.type = "FILE...", .required = true});
  add_setting_options(command, arguments->scenario);
  command.add("--without",
              &arguments->without,
              "Remove a mechanism that fails_without names",
              {.type = "NAME"});
  command.add("--mutate", &arguments->mutate, "List calls and protections that nothing guards");
  command.add("--mutate-effort",
              &arguments->mutation_effort,
              "Events for the removals of a scenario (200M)",
              {.type = "EVENTS", .range = {0, 2'000'000'000}});
  command.add("--json", &arguments->json, "Print the verdicts as JSON");
  command.add("--junit", &arguments->junit, "Write the verdicts as JUnit XML", {.type = "FILE"});
  command.add(
      "--markdown", &arguments->markdown, "Write the verdicts as Markdown", {.type = "FILE"});
  command.add("--out",
              &arguments->folder.folder,
              "Save each scenario's results below this folder",
              {.type = "FOLDER"});
  command.add("--force", &arguments->folder.force, "Write even if a folder contains other files");
  command.add("--rows",
              &arguments->rows_max,
              "Check only the first rows of each table",
              {.type = "NUMBER", .range = {1, 1000}});
  add_answer_options(command, arguments->how);
  command.add("--effort",
              &arguments->how.study.effort,
              "Events for further runs, and to run on (20M)",
              {.type = "EVENTS", .range = {0, 2'000'000'000}});
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{check_command};

}  // namespace

std::FILE* text_stream_of(const CheckArguments& arguments) {
  return arguments.json ? stderr : text_stream({arguments.junit, arguments.markdown});
}

CheckedFiles check_files(const CheckArguments& arguments, const std::vector<std::string>& files) {
  check_outputs({arguments.junit, arguments.markdown}, files);
  set_deadline(arguments.scenario.budget);
  std::vector<std::vector<Checked>> by_file;
  std::mutex mutex;  // of `by_file`
  // A run that cannot be stopped ends the program. The reports are still written.
  const Watchdog::LastWords last_words([&](const Watchdog::Reason& reason) {
    const std::lock_guard lock(mutex);
    CheckedFiles result = all_together(by_file);
    for (const std::string& file : std::span(files).subspan(by_file.size())) {
      result.scenarios.push_back(not_finished(file, "", reason.text).scenario);
    }
    try {
      report(arguments, result.scenarios);
    } catch (const reports::FileError& error) {
      return refuse(error.what());
    }
    return worse_of(result.status, reason.status);
  });
  std::size_t printed = 0;
  const auto is_final = [&by_file](std::size_t file) {
    return std::ranges::none_of(by_file[file], &Checked::is_preliminary);
  };
  for (const std::string& file : files) {
    std::vector<Checked> of_file = check_file(arguments, file, files.size() == 1);
    const std::lock_guard lock(mutex);
    by_file.push_back(std::move(of_file));
    if (is_final(printed)) {
      print_checked(arguments, by_file[printed++]);
    }
  }
  for (; printed < files.size(); ++printed) {
    if (!is_final(printed)) {
      std::vector<Checked> of_file = check_further(arguments, by_file[printed]);
      const std::lock_guard lock(mutex);
      by_file[printed] = std::move(of_file);
    }
    print_checked(arguments, by_file[printed]);
  }
  CheckedFiles result = all_together(by_file);
  if (Interrupt::signal() != 0) {
    result.status = Interrupt::exit_status();
  }
  return result;
}

void report(const CheckArguments& arguments, const std::vector<CheckedScenario>& scenarios) {
  if (!is_one_answer(arguments, scenarios)) {
    std::fputs(reports::check_totals(scenarios).c_str(), text_stream_of(arguments));
  }
  std::fputs(arguments.json ? reports::check_json(scenarios).c_str() : "", stdout);
  std::fflush(stdout);
  if (!arguments.junit.empty()) {
    write_output(arguments.junit, reports::junit_xml(scenarios));
  }
  if (!arguments.markdown.empty()) {
    write_output(arguments.markdown, reports::markdown_summary(scenarios));
  }
}

}  // namespace napkin::cli
