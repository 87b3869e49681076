#include "cli/options.h"

#include <algorithm>
#include <cstdio>
#include <sstream>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/process/exit_status.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/compile/hints/correction_rules.h"

namespace napkin::cli {

namespace {

/// A mistake on the command line, as the parser reports it.
struct UsageMistake {
  std::string text;               ///< the parser's own message
  const Command* command;         ///< null if no command was chosen
  std::vector<std::string> rest;  ///< unexpected arguments
  bool is_unexpected;             ///< true if unexpected arguments are the mistake
};

/// "--seed" of "--seed=4".
std::string name_of(const std::string& argument) {
  return argument.substr(0, argument.find('='));
}

std::vector<std::string> names_of(const std::vector<Command>& commands) {
  return collected(commands, &Command::name);
}

/// "unknown option "--sed"; did you mean --seed?"
std::string unknown(const std::string& thing,
                    const std::string& name,
                    const std::vector<std::string>& names) {
  const std::string_view meant = nearest_name(name, names);
  return "unknown " + thing + " " + quote(name) +
         (meant.empty() ? std::string() : "; did you mean " + std::string(meant) + "?");
}

std::string example_line(const Command& command) {
  return "Example: napkin " + command.name + " " + command.example;
}

/// Shows the example of a command before its usage.
class ExampleFirst final : public CLI::Formatter {
 public:
  explicit ExampleFirst(const Command& command) : example_(example_line(command)) {}

  std::string make_description(const CLI::App* app) const override {
    return CLI::Formatter::make_description(app) + example_ + "\n";
  }

 private:
  std::string example_;
};

/// Puts a typed count or objective in place of the example in the hint's `--set`.
std::string with_typed_value(std::string hint, const std::string& value) {
  const std::size_t equals = hint.find('=');
  const std::size_t length = hint.find_first_of(",'", equals) - equals - 1;
  const std::string example = equals == hint.npos ? "" : hint.substr(equals + 1, length);
  const auto is_count = [](const std::string& one) {
    return !one.empty() && one.find_first_not_of("0123456789") == one.npos;
  };
  const auto is_objective = [](const std::string& one) { return one.find('(') != one.npos; };
  if ((is_count(example) && is_count(value)) || (is_objective(example) && is_objective(value))) {
    hint.replace(equals + 1, example.size(), printable(value));
  }
  return hint;
}

/// The message for an unexpected argument.
std::string unexpected(const Program& program,
                       const Command* command,
                       const std::string& argument,
                       const std::string& next = {}) {
  const bool is_option = argument.starts_with("-");
  const std::string name = name_of(argument);
  if (const std::string hint = hint_for_argument(command == nullptr ? "" : command->name, name);
      !hint.empty() && (is_option || command == nullptr)) {
    return fmt::format(
        "unknown {} {}; {}",
        is_option ? "option" : "command",
        quote(name),
        with_typed_value(hint,
                         name.size() < argument.size() ? argument.substr(name.size() + 1) : next));
  }
  std::vector<std::string> owners;
  for (const Command& other : program.commands) {
    if (std::ranges::count(other.long_options(), name) > 0) {
      owners.push_back(other.name);
    }
  }
  if (!owners.empty()) {
    return fmt::format(
        "unknown option {}; it belongs to napkin {}", quote(name), fmt::join(owners, ", "));
  }
  if (is_option) {
    const std::vector<std::string> options =
        command != nullptr ? command->long_options()
                           : std::vector<std::string>{"--help", "--version", "--help-all"};
    return unknown("option", name_of(argument), options);
  }
  if (command != nullptr) {
    return "one argument too many: " + quote(argument) +
           (name == argument
                ? ""
                : "; to change a value, write --set " + printable(shell_word(argument)));
  }
  if (argument.ends_with(".yaml") || argument.ends_with(".yml")) {
    return quote(argument) + " is a scenario, not a command; to simulate it: napkin run " +
           printable(shell_word(argument));
  }
  return unknown("command", argument, names_of(program.commands));
}

/// The message for the user: the mistake, the closest command or option, and how to get help. Ends
/// with a line feed. Safe for a terminal.
std::string usage_message(const Program& program, const UsageMistake& mistake) {
  std::string message = printable(mistake.text);
  const std::vector<std::string>& rest = mistake.rest;
  // The value of an unknown option may have been taken for the file.
  const auto option =
      std::ranges::find_if(rest, [](const std::string& one) { return one.starts_with("-"); });
  if (option != rest.end() && (mistake.command != nullptr || option == rest.begin())) {
    message =
        unexpected(program, mistake.command, *option, option + 1 == rest.end() ? "" : option[1]);
  } else if (mistake.is_unexpected && !rest.empty()) {
    message = unexpected(program, mistake.command, rest.front());
  }
  if (mistake.command != nullptr && rest.empty()) {  // the parser begins with the option
    const std::string hint =
        hint_for_argument("", mistake.command->name + " " + message.substr(0, message.find(':')));
    message += hint.empty() ? "" : "; " + hint;
  }
  const std::string command = mistake.command == nullptr ? "" : mistake.command->name + " ";
  if (mistake.command != nullptr && !mistake.command->example.empty()) {
    message += "\n  " + example_line(*mistake.command);
  }
  return program.name + ": " + message + "\n  See: " + program.name + " " + command + "--help\n";
}

CLI::Option* add_value(CLI::App& app, const Option& option, bool* value) {
  return app.add_flag(option.names, *value, option.help);
}

CLI::Option* add_value(CLI::App& app, const Option& option, std::vector<std::string>* values) {
  if (!option.rules.adds.empty()) {
    const auto add = [values, text = option.rules.adds] { add_once(*values, text); };
    return app.add_flag_callback(option.names, add, option.help);
  }
  if (!option.rules.prefix.empty()) {
    const auto add = [values, prefix = option.rules.prefix](const std::vector<std::string>& texts) {
      for (const std::string& text : texts) {
        if (std::ranges::count(*values, prefix + text) < std::ranges::count(texts, text)) {
          values->push_back(prefix + text);  // as often as it is typed, which matters for --kill
        }
      }
    };
    return app.add_option_function<std::vector<std::string>>(option.names, add, option.help)
        ->allow_extra_args(false);
  }

  CLI::Option* const added = app.add_option(option.names, *values, option.help);
  // `--set a=1 FILE`: only positional arguments may take several values at once.
  return option.is_argument() ? added : added->type_name(option.type())->allow_extra_args(false);
}

template <typename Value>
CLI::Option* add_value(CLI::App& app, const Option& option, Value* value) {
  return app.add_option(option.names, *value, option.help);
}

void add_option(CLI::App& app, const Option& option) {
  CLI::Option* const added =
      std::visit([&](auto* value) { return add_value(app, option, value); }, option.value);
  const ValueRules& rules = option.rules;
  if (!option.is_flag()) {
    added->type_name(option.type());
  }
  if (!rules.implied.empty()) {
    added->expected(0, 1)->default_str(rules.implied);
  }
  if (!rules.choices.empty()) {
    constexpr std::size_t kShownMax = 8;  // more choices do not fit into a line of the help
    CLI::Validator is_member = CLI::IsMember(rules.choices);
    added->check(rules.choices.size() > kShownMax ? is_member.description("") : is_member);
  }
  if (rules.type == "EVENTS") {
    added->transform([](const std::string& text) {
      const Parsed<Quantity> count = parse_quantity(text, QuantityKind::kCount);  // such as 20M
      return count ? std::to_string(count->whole) : text;
    });
  }
  if (rules.range.first < rules.range.second) {
    added->check(CLI::Range(rules.range.first, rules.range.second));
  }
  if (rules.check) {
    added->check(rules.check);
  }
  if (!rules.group.empty()) {
    added->group(rules.group);
  }
  added->required(rules.required);
}

/// Parser of the command line. The chosen command is one of its subcommands.
class Parser {
 public:
  /// `takes_lists`: an option for files takes all names that follow it.
  explicit Parser(const Program& program, bool takes_lists = false)
      : app_(program.about, program.name) {
    app_.set_version_flag("--version", program.version);
    app_.set_help_all_flag("--help-all", "Help on every command");
    app_.footer(program.footer);
    app_.require_subcommand(0, 1);
    for (const Command& command : program.commands) {
      CLI::App* const added = app_.add_subcommand(command.name, command.about);
      if (!command.task.empty()) {
        added->group(command.task);
      }
      if (!command.example.empty()) {
        added->formatter(std::make_shared<ExampleFirst>(command));
      }
      added->footer(command.footer.empty() ? program.footer : command.footer);
      for (const Option& option : command.options) {
        add_option(*added, option);
        if (takes_lists && !option.is_argument() && option.type() == "FILE" &&
            std::holds_alternative<std::vector<std::string>*>(option.value)) {
          added->get_options().back()->allow_extra_args();
        }
      }
    }
  }

  CLI::App& app() { return app_; }

  /// Null if no command was chosen.
  [[nodiscard]] const Command* chosen(const Program& program) const {
    for (const Command& command : program.commands) {
      if (app_.got_subcommand(command.name)) {
        return &command;
      }
    }
    return nullptr;
  }

 private:
  CLI::App app_;
};

/// Reads `--facts a b`. This is the second attempt, because in `--facts a NAME` the name is no
/// file.
const Command* chosen_with_lists(const Program& program, int argc, char** argv) {
  Parser parser(program, true);
  try {
    parser.app().parse(argc, argv);
  } catch (const CLI::Error&) {
    return nullptr;
  }
  return parser.chosen(program);
}

std::function<int()> printing(const std::string& text) {
  return [text] {
    std::fputs(text.c_str(), stdout);
    return kMet;
  };
}

}  // namespace

std::string Option::type() const {
  return !rules.type.empty() ? rules.type : std::holds_alternative<int*>(value) ? "INT" : "TEXT";
}

void Command::add(std::string names, Option::Value value, std::string help, ValueRules rules) {
  options.push_back({std::move(names), value, std::move(help), std::move(rules)});
}

std::vector<std::string> Command::long_options() const {
  std::vector<std::string> names{"--help", "--help-all"};
  for (const Option& option : options) {
    const std::size_t start = option.names.find("--");
    if (start != std::string::npos) {
      names.push_back(option.names.substr(start));
    }
  }
  return names;
}

std::function<int()> read_command_line(const Program& program, int argc, char** argv) {
  Parser parser(program);
  CLI::App& app = parser.app();
  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& asked_for_help) {
    std::ostringstream text;
    app.exit(asked_for_help, text, text);
    return printing(text.str());
  } catch (const CLI::ParseError& error) {
    const bool is_unexpected = dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr;
    if (const Command* const command =
            is_unexpected ? chosen_with_lists(program, argc, argv) : nullptr) {
      return command->run;
    }
    throw UsageError(usage_message(program,
                                   {.text = error.what(),
                                    .command = parser.chosen(program),
                                    .rest = app.remaining(true),
                                    .is_unexpected = is_unexpected}));
  }
  const Command* const command = parser.chosen(program);
  return command != nullptr ? command->run : printing(app.help());
}

std::string help_of(const Program& program, const Command& command) {
  return Parser(program).app().get_subcommand(command.name)->help();
}

}  // namespace napkin::cli
