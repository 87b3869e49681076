#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/compare/design_files.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/scenario_arguments.h"
#include "cli/warnings.h"
#include "reports/files/json.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::cli {

namespace {

using reports::Json;

/// Arguments of `napkin validate`.
struct ValidateArguments {
  std::vector<std::string> files;
  ScenarioArguments scenario;  ///< without its file
  bool json = false;
  bool quiet = false;
};

std::string counted(std::size_t number, const std::string& thing) {
  return fmt::format("{} {}{}", number, thing, number == 1 ? "" : "s");
}

std::string praise(const std::string& file, const ScenarioPlan& plan) {
  return fmt::format("{}: valid: {}, {}, {}\n",
                     printable(file),
                     counted(plan.parts.size(), "component"),
                     counted(plan.expectations.size(), "objective"),
                     counted(plan.claims.size(), "claim"));
}

Json json_of(const Diagnostic& diagnostic) {
  return Json::Object{{"column", std::int64_t{diagnostic.mark.column}},
                      {"file", diagnostic.mark.file()},
                      {"hint", diagnostic.hint},
                      {"length", static_cast<std::uint64_t>(diagnostic.length)},
                      {"line", std::int64_t{diagnostic.mark.line}},
                      {"message", diagnostic.message}};
}

int validate(const ValidateArguments& arguments) {
  const Interrupt::AtOnce nothing_to_save;
  int status = kMet;
  Json::Array mistakes;
  for (const std::string& file : scenario_files(arguments.files)) {
    Diagnostics diagnostics;
    ScenarioArguments scenario = arguments.scenario;
    scenario.file = file;
    LoadedScenario loaded = load(scenario, diagnostics);
    check_planning_section(scenario, loaded, false, diagnostics);
    for (const Diagnostic& diagnostic : diagnostics.sorted()) {
      mistakes.push_back(json_of(diagnostic));
    }
    if (!diagnostics.empty()) {
      status = kBadInput;
      std::fputs(arguments.json ? "" : render(diagnostics).c_str(), stderr);
      continue;
    }
    if (!arguments.json) {
      print_warnings(loaded.plan);
    }
    if (!arguments.json && !arguments.quiet) {
      std::fputs(praise(file, loaded.plan).c_str(), stdout);
    }
  }
  if (arguments.json) {
    fmt::print("{}\n", Json(std::move(mistakes)).pretty());
  }
  return status;
}

Command validate_command() {
  const auto arguments = std::make_shared<ValidateArguments>();
  Command command{.name = "validate",
                  .about = "Check scenarios for mistakes without running them",
                  .run = [arguments] { return validate(*arguments); }};
  command.add("files",
              &arguments->files,
              "Scenarios, or folders with them",
              {.type = "FILE...", .required = true});
  add_setting_options(command, arguments->scenario);
  command.add("--json", &arguments->json, "Print the mistakes as a JSON array");
  command.add("-q,--quiet", &arguments->quiet, "Print nothing for valid scenarios");
  return command;
}

const CommandRegistration registration{validate_command};

}  // namespace

}  // namespace napkin::cli
