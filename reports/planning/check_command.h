#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/shell_word.h"

namespace napkin::reports {

/// The command that checks an answer. Long ones have continuation lines, so that they can be
/// copied.
[[nodiscard]] inline std::string check_command(std::string_view file,
                                               const std::vector<std::string>& settings) {
  constexpr std::size_t kColumns = 78;
  std::string text;
  std::string line = "Check: napkin check " + shell_word(file);
  for (const std::string& setting : settings) {
    const std::string option = " --set " + shell_word(setting);
    if (line.size() + option.size() > kColumns) {
      text += line + " \\\n";
      line = " ";
    }
    line += option;
  }
  return text + line;
}

/// Names the overrides with which a run begins as those of a plan did. Empty if there are none.
[[nodiscard]] inline std::string settled_text(const std::vector<std::string>& settings) {
  std::string text;
  for (const std::string& setting : settings) {
    text += (text.empty() ? "The runs began in the steady state: " : ", ") + setting;
  }
  return text.empty() ? text : text + ".";
}

}  // namespace napkin::reports
