#pragma once

#include <functional>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace napkin::cli {

/// Accepted values of an option, and its heading in the help.
struct ValueRules {
  std::string type{};                                      ///< "FILE"; by default TEXT or INT
  bool required = false;                                   ///< for arguments such as FILE
  std::vector<std::string> choices{};                      ///< empty: any text
  std::pair<int, int> range{};                             ///< of a number: minimum and maximum
  std::function<std::string(const std::string&)> check{};  ///< returns the error, or an empty text
  std::string group{};                                     ///< heading in the help
  std::string implied{};  ///< the value of the option without a value; empty: a value is required
  std::string prefix{};   ///< of each text that it adds to the list of an earlier option
  std::string adds{};     ///< makes it a flag that adds this text to such a list
};

/// An option such as `--seed NUMBER`. A name without dashes means a positional argument such as
/// FILE.
struct Option {
  /// A flag, a number, a text, or a list with one text for each use of the option.
  using Value = std::variant<bool*, int*, std::string*, std::vector<std::string>*>;

  std::string names;  ///< "-q,--quiet", short name first
  Value value;        ///< must outlive the command line; contains the default
  std::string help;   ///< one line
  ValueRules rules{};

  [[nodiscard]] bool is_argument() const { return !names.starts_with("-"); }

  [[nodiscard]] bool is_flag() const {
    return std::holds_alternative<bool*>(value) || !rules.adds.empty();
  }

  [[nodiscard]] std::string type() const;
};

/// A command of the program, such as `run`.
struct Command {
  std::string name;
  std::string about;           ///< one line
  std::function<int()> run{};  ///< returns the exit status
  std::string footer{};        ///< last part of the help; by default the program's
  std::vector<Option> options{};
  std::string task{};     ///< its heading in the help
  std::string example{};  ///< its arguments in a usual command line

  void add(std::string names, Option::Value value, std::string help, ValueRules rules = {});

  /// Names such as "--seed". Starts with the options that all commands have.
  [[nodiscard]] std::vector<std::string> long_options() const;
};

/// The program, with the texts of its help.
struct Program {
  std::string name;
  std::string about;
  std::string version;
  std::string footer;
  std::vector<Command> commands;
};

/// A mistake on the command line. `what` is the whole message, already escaped for a terminal.
class UsageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Parses the command line and sets the values of all options. Returns the action to run: the `run`
/// function of a command, or a function that prints help. Throws UsageError. `program` must outlive
/// the action.
[[nodiscard]] std::function<int()> read_command_line(const Program& program, int argc, char** argv);

/// The text of `napkin COMMAND --help`, without the name of the program.
[[nodiscard]] std::string help_of(const Program& program, const Command& command);

}  // namespace napkin::cli
