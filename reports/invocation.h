#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"

namespace napkin::reports {

/// The scenario and the options of a command line. An answer builds its next command from them.
struct Invocation {
  std::string file{};  ///< empty: the answer has no next command
  std::vector<std::string> settings{};
  std::string options{};  ///< " --seed 3"

  /// "napkin check shop.yaml --load 3x --set web.replicas=3". `question` has further options, each
  /// after a space.
  [[nodiscard]] std::string command(std::string_view name,
                                    const std::vector<std::string>& further = {},
                                    const std::string& question = "") const {
    if (file.empty()) {
      return "";
    }
    std::string line = command_line("napkin " + std::string(name), file, {}) + question;
    const auto path_of = [](std::string_view one) { return one.substr(0, one.find('=')); };
    std::vector<std::string> kept = settings;
    // A later value replaces an earlier one, but factors of the load multiply, and faults add up.
    std::erase_if(kept, [&](const std::string& one) {
      return path_of(one) != "load" && path_of(one) != "kill" && !path_of(one).ends_with("[+]") &&
             find_in(further, path_of(one), path_of) != nullptr;
    });
    for (const std::string& setting : joined(kept, further)) {
      line += " " + option_for(setting);
    }
    return line + options;
  }
};

}  // namespace napkin::reports
