#include <cstdio>
#include <string>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/help/help_topics.h"
#include "cli/process/exit_status.h"

namespace napkin::cli {

namespace {

/// Escapes text for troff: backslashes and dashes are literal, and no line starts a troff request.
std::string troff(const std::string& text) {
  std::string result;
  for (const char letter : text) {
    const bool at_start = result.empty() || result.back() == '\n';
    if (at_start && (letter == '.' || letter == '\'')) {
      result += "\\&";
    }
    result += letter == '\\' ? "\\e" : letter == '-' ? "\\-" : std::string(1, letter);
  }
  return result;
}

std::string value_of(const Option& option) {
  return option.is_flag() ? std::string() : " \\fI" + troff(option.type()) + "\\fR";
}

std::string option_entry(const Option& option) {
  std::string names = option.names;
  if (const std::size_t comma = names.find(','); comma != std::string::npos) {
    names.insert(comma + 1, " ");
  }
  return fmt::format(".TP\n\\fB{}\\fR{}\n{}\n", troff(names), value_of(option), troff(option.help));
}

std::string command_section(const Command& command) {
  std::string arguments;
  std::string entries;
  for (const Option& option : command.options) {
    if (option.is_argument()) {
      arguments += value_of(option);
    } else {
      entries += option_entry(option);
    }
  }
  return fmt::format(
      ".SS \\fBnapkin {}\\fR{}\n{}.\n{}{}",
      troff(command.name),
      arguments,
      troff(command.about) +
          (command.example.empty()
               ? ""
               : "\n.PP\n" + troff("Example: napkin " + command.name + " " + command.example)),
      command.footer.empty() ? std::string() : ".PP\n" + troff(command.footer) + "\n",
      entries);
}

std::string page(const Program& program) {
  std::string text =
      ".TH NAPKIN 1 \"\" \"napkin\" \"User Commands\"\n.SH NAME\nnapkin \\- simulate a system "
      "design "
      "before you build it\n.SH SYNOPSIS\n.B napkin\n\\fICOMMAND\\fR [\\fIARGUMENT\\fR...]\n"
      ".SH DESCRIPTION\nSimulates a system design that a YAML file describes. Reports "
      "the latency and the errors that its users would see. The same seed gives the same "
      "results.\n.SH COMMANDS\n";
  for (const Command& command : program.commands) {
    text += command_section(command);
  }
  text += ".SH TOPICS OF napkin help\n";
  for (const HelpTopic& topic : help_topics()) {
    text += fmt::format(".TP\n.B {}\n{}\n", troff(topic.name), troff(topic.about));
  }
  return text + ".SH EXIT STATUS\n" + troff(program.footer) +
         "\n.SH ENVIRONMENT\n.TP\n.B NO_COLOR\nDisables colours if it is not empty.\n";
}

int manual() {
  std::fputs(page(program()).c_str(), stdout);
  return kMet;
}

Command manual_command() {
  return {.name = "manual", .about = "Print the manual page, as troff", .run = manual};
}

const CommandRegistration registration{manual_command};

}  // namespace

}  // namespace napkin::cli
