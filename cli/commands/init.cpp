#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/help/scenario_schema.h"
#include "cli/init/traced_system.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/shipped_files.h"
#include "cli/shipped_scenarios.h"
#include "reports/files/atomic_file.h"
#include "reports/files/format_registry.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

constexpr const char* kStarter = "first/starter";
constexpr const char* kSchemaFile = "napkin.schema.json";

/// Arguments of `napkin init`.
struct InitArguments {
  std::string name;
  std::string from = kStarter;
  std::string traces;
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
  return with_line(text, "name:", "name: " + yaml_scalar(name, true));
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
  if (std::filesystem::exists(std::filesystem::symlink_status(file))) {
    return refuse(quote(file.string()) + " already exists", "choose another name");
  }
  const std::string name = file.stem().string();
  reports::write_file_atomically(file,
                                 arguments.traces.empty()
                                     ? copy_of(*shipped, file)
                                     : scenario_of(read_system(arguments.traces), name));
  write_schema_beside(file);
  const std::string shown = printable(file.string());
  fmt::print("Created {}. Next:\n  napkin run {}\n  napkin help\n", shown, shown);
  return kMet;
}

Command init_command() {
  const auto arguments = std::make_shared<InitArguments>();
  Command command{.name = "init", .about = "Create a scenario from an example", .run = [arguments] {
                    return init(*arguments);
                  }};
  command.add("name",
              &arguments->name,
              "Name of the scenario; creates NAME.yaml",
              {.type = "NAME", .required = true});
  command.add(
      "--from", &arguments->from, "Shipped scenario to copy (first/starter)", {.type = "SCENARIO"});
  command.add("--from-traces",
              &arguments->traces,
              "Recorded traces to start from (OTLP/JSON)",
              {.type = "FILE"});
  return command;
}

const CommandRegistration registration{init_command};

}  // namespace

}  // namespace napkin::cli
