#include "cli/command.h"

#include <algorithm>
#include <string>

#include "sim/base/version.h"

namespace napkin::cli {

namespace {

constexpr const char* kCommandFooter =
    "Exit status: 0 met; 1 missed; 2 bad input or usage; 3 inconclusive; 4 stopped\n"
    "by a budget; 5 a defect of napkin; 130 or 143 interrupted, with partial results.\n"
    "Example: napkin run scenarios/first/three_tier.yaml";

std::vector<CommandRegistration::Make>& registered() {
  static std::vector<CommandRegistration::Make> makers;
  return makers;
}

Program make_program() {
  Program program{.name = "napkin",
                  .about = "napkin simulates a system design before you build it.",
                  .version = std::string("napkin ") + kNapkinVersion,
                  .footer = kCommandFooter,
                  .commands = {}};
  for (const CommandRegistration::Make make : registered()) {
    program.commands.push_back(make());
  }
  std::ranges::sort(program.commands, {}, &Command::name);
  return program;
}

}  // namespace

CommandRegistration::CommandRegistration(Make make) {
  registered().push_back(make);
}

const Program& program() {
  static const Program kProgram = make_program();
  return kProgram;
}

}  // namespace napkin::cli
