#include "cli/command.h"

#include <algorithm>
#include <string>

#include "sim/base/text.h"
#include "sim/base/version.h"

namespace napkin::cli {

namespace {

constexpr const char* kCommandFooter =
    "Exit status: 0 met; 1 missed; 2 bad input or usage; 3 inconclusive; 4 stopped\n"
    "by a budget; 5 a defect of napkin; 130 or 143 interrupted, with partial results.\n"
    "Example: napkin run scenarios/first/three_tier.yaml";

/// The headings of the help with their commands. A command that is not named comes last.
constexpr std::pair<std::string_view, std::string_view> kTasks[] = {
    {"Write a scenario", "init validate explain calibrate"},
    {"Run and understand it", "run why graph"},
    {"Plan capacity", "estimate plan sweep merge"},
    {"Test it", "check compare swarm"},
    {"Learn system design", "learn judge"},
    {"Look things up", "help list trust"}};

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
  auto next = program.commands.begin();
  for (const auto& [task, names] : kTasks) {
    for (std::string_view rest = names; !rest.empty();) {
      const auto found =
          std::ranges::find(next, program.commands.end(), take_until(rest, " "), &Command::name);
      if (found != program.commands.end()) {
        found->task = task;
        std::rotate(next++, found, found + 1);
      }
    }
  }
  std::for_each(
      next, program.commands.end(), [](Command& command) { command.task = "Other commands"; });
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
