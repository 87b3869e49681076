#include "cli/summary_options.h"

#include <algorithm>
#include <cstdlib>
#include <optional>

#include <sys/ioctl.h>
#include <unistd.h>

#include "reports/text/colour.h"

namespace napkin::cli {

namespace {

std::optional<std::string> environment(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

/// True if the locale uses UTF-8. The first of these variables that is set decides.
bool is_utf8() {
  for (const char* const name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
    if (std::string locale = environment(name).value_or(""); !locale.empty()) {
      std::ranges::transform(locale, locale.begin(), [](char letter) {
        return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
      });
      return locale.find("utf-8") != std::string::npos || locale.find("utf8") != std::string::npos;
    }
  }
  return false;
}

reports::ColourChoice choice_of(const std::string& colour) {
  if (colour == "always") {
    return reports::ColourChoice::kAlways;
  }
  return colour == "never" ? reports::ColourChoice::kNever : reports::ColourChoice::kAuto;
}

}  // namespace

void add_colour_option(Command& command, std::string& colour) {
  command.add("--color", &colour, "When to use colours", {.choices = {"auto", "always", "never"}});
}

reports::SummaryOptions summary_options(const std::string& colour, bool is_verbose) {
  reports::SummaryOptions options{.details = is_verbose};
  winsize window{};
  const bool terminal = isatty(STDOUT_FILENO) != 0;
  if (terminal && ioctl(STDOUT_FILENO, TIOCGWINSZ, &window) == 0 && window.ws_col >= 60) {
    options.width = std::min<std::size_t>(window.ws_col, 160);
  } else if (const std::optional<std::string> columns = environment("COLUMNS");
             !terminal && columns) {
    options.width = std::clamp<std::size_t>(std::strtoul(columns->c_str(), nullptr, 10), 80, 160);
  }
  options.ascii = !is_utf8();
  options.colour = reports::use_colour(choice_of(colour),
                                       {.is_terminal = terminal,
                                        .no_color = environment("NO_COLOR"),
                                        .force_color = environment("FORCE_COLOR"),
                                        .clicolor_force = environment("CLICOLOR_FORCE"),
                                        .term = environment("TERM")});
  return options;
}

}  // namespace napkin::cli
