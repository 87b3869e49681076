#pragma once

#include "cli/options.h"

namespace napkin::cli {

/// Adds a command to the program. Each command registers itself with a static object in its own
/// file:
///
///     const CommandRegistration registration{run_command};
struct CommandRegistration {
  using Make = Command (*)();
  explicit CommandRegistration(Make make);
};

/// The program with all registered commands, by their tasks.
[[nodiscard]] const Program& program();

}  // namespace napkin::cli
