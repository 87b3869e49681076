#include <cstdio>
#include <string>

#include "cli/command.h"
#include "cli/help/scenario_schema.h"
#include "cli/process/exit_status.h"

namespace napkin::cli {

namespace {

constexpr const char* kSchemaFooter =
    "An editor that knows YAML schemas (yaml-language-server) completes and checks\n"
    "a scenario whose first line is  # yaml-language-server: $schema=PATH";

int schema() {
  std::fputs(scenario_schema().c_str(), stdout);
  return kMet;
}

Command schema_command() {
  return {.name = "schema",
          .about = "Print the JSON Schema of scenarios, for editors",
          .run = schema,
          .footer = kSchemaFooter};
}

const CommandRegistration registration{schema_command};

}  // namespace

}  // namespace napkin::cli
