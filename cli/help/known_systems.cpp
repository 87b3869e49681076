#include "cli/help/known_systems.h"

#include <fmt/format.h>

#include "sim/base/text.h"

namespace napkin::cli {

namespace {

/// In lower case, with a space before each word and no other signs.
std::string searchable(std::string_view text) {
  std::string plain = " ";
  for (const char letter : text) {
    const char lower =
        letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    plain += (lower >= 'a' && lower <= 'z') || is_digit(lower) ? lower : ' ';
  }
  return plain;
}

/// Each word must begin a word of the row, so that "websocket" finds "WebSockets".
bool has_all_words(std::string_view row, std::string_view words) {
  const std::string known = searchable(row);
  const std::string wanted = searchable(words);
  for (std::string_view rest = wanted; !rest.empty();) {
    if (known.find(" " + std::string(take_until(rest, " "))) == std::string::npos) {
      return false;
    }
  }
  return trimmed(wanted).size() > 1;
}

/// A line for each name that a cell has between two marks.
std::string commands_in(std::string_view cell,
                        std::string_view command,
                        std::string_view opening = "`",
                        std::string_view closing = "`") {
  std::string lines;
  while (cell.find(opening) != std::string_view::npos) {
    cell.remove_prefix(cell.find(opening) + 1);
    lines += fmt::format("  napkin {} {}\n", command, take_until(cell, closing));
  }
  return lines;
}

}  // namespace

std::string help_on_systems(std::string_view words) {
  std::string text;
  for (std::string_view rest = kSystemsPage; !rest.empty();) {
    std::string_view row = take_until(rest, "\n");
    if (!take_until(row, "|").empty()) {
      continue;
    }
    const std::string_view name = trimmed(take_until(row, "|"));
    std::string commands = commands_in(take_until(row, "|"), "init mine --from", "[", "]");
    commands += commands_in(take_until(row, "|"), "learn");
    commands += commands_in(row, "init answer --question");
    if (!commands.empty() &&
        (words == "systems" || has_all_words(fmt::format("{} {}", name, row), words))) {
      text += fmt::format("{}{}:\n{}", text.empty() ? "" : "\n", name, commands);
    }
  }
  return text;
}

}  // namespace napkin::cli
