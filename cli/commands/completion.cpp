#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/command.h"
#include "cli/help/help_topics.h"
#include "cli/process/exit_status.h"
#include "sim/base/ranges.h"
#include "teaching/shipped_scenarios.h"

namespace napkin::cli {

namespace {

using Words = std::vector<std::string>;

/// The completion data of one command.
struct CommandWords {
  std::string name;
  std::string about;
  Words options;    ///< "--seed"
  Words arguments;  ///< possible arguments besides files
};

/// Completion words that napkin defines itself, so they need no quoting.
Words arguments_of(const std::string& command, const Words& commands) {
  if (command == "help") {
    return napkin::joined(collected(help_topics(), &HelpTopic::name), commands);
  }
  if (command == "list") {
    return {"kinds", "laws", "policies", "measures", "formats", "scenarios"};
  }
  return command == "completion" ? Words{"bash", "zsh", "fish"} : Words();
}

std::vector<CommandWords> words_of_commands() {
  const Words names = collected(program().commands, &Command::name);
  return collected(program().commands, [&names](const Command& command) {
    return CommandWords{.name = command.name,
                        .about = command.about,
                        .options = command.long_options(),
                        .arguments = arguments_of(command.name, names)};
  });
}

std::string spaced(const Words& words) {
  return fmt::format("{}", fmt::join(words, " "));
}

std::string bash(const std::vector<CommandWords>& commands) {
  Words names;
  std::string cases;
  for (const CommandWords& command : commands) {
    names.push_back(command.name);
    cases += fmt::format("    {}) options=\"{}\" words=\"{}\" ;;\n",
                         command.name,
                         spaced(command.options),
                         spaced(command.arguments));
  }
  return fmt::format(R"sh(# Completion of napkin for bash: eval "$(napkin completion bash)"
_napkin() {{
  local word=${{COMP_WORDS[COMP_CWORD]}} before=${{COMP_WORDS[COMP_CWORD-1]}} options= words=
  COMPREPLY=()
  if [ "$COMP_CWORD" -eq 1 ]; then
    COMPREPLY=($(compgen -W "{0} --help --version" -- "$word"))
    return
  fi
  case ${{COMP_WORDS[1]}} in
{1}  esac
  case $before in
    --color) COMPREPLY=($(compgen -W "auto always never" -- "$word")); return ;;
    --from) COMPREPLY=($(compgen -W "{2}" -- "$word")); return ;;
    --seed | --set) return ;;
    --out) compopt -o filenames 2>/dev/null; COMPREPLY=($(compgen -d -- "$word")); return ;;
  esac
  case $word in
    -*) COMPREPLY=($(compgen -W "$options" -- "$word")); return ;;
  esac
  if [ -n "$words" ]; then
    COMPREPLY=($(compgen -W "$words" -- "$word"))
    return
  fi
  compopt -o filenames 2>/dev/null
  local IFS=$'\n'
  COMPREPLY=($(compgen -d -- "$word") $(compgen -f -X '!*.y?(a)ml' -- "$word"))
}}
shopt -s extglob
complete -F _napkin napkin
)sh",
                     spaced(names),
                     cases,
                     spaced(shipped_names()));
}

std::string zsh(const std::vector<CommandWords>& commands) {
  std::string names;
  std::string cases;
  for (const CommandWords& command : commands) {
    names += fmt::format("    '{}:{}'\n", command.name, command.about);
    cases += fmt::format("    {}) words_of=({}) options=({}) ;;\n",
                         command.name,
                         spaced(command.arguments),
                         spaced(command.options));
  }
  return fmt::format(R"sh(#compdef napkin
# Completion of napkin for zsh: napkin completion zsh > a folder of $fpath, as _napkin
_napkin() {{
  local -a commands words_of options
  commands=(
{}  )
  if (( CURRENT == 2 )); then
    _describe command commands
    return
  fi
  case $words[2] in
{}  esac
  case $words[CURRENT-1] in
    --color) compadd auto always never; return ;;
    --from) compadd {}; return ;;
    --seed|--set) return ;;
    --out) _files -/; return ;;
  esac
  if [[ $PREFIX == -* ]]; then
    compadd -- $options
  elif (( $#words_of )); then
    compadd -- $words_of
  else
    _files -g '*.y(a|)ml'
  fi
}}
if [[ $zsh_eval_context[-1] == loadautofunc ]]; then _napkin "$@"; else compdef _napkin napkin; fi
)sh",
                     names,
                     cases,
                     spaced(shipped_names()));
}

std::string fish(const std::vector<CommandWords>& commands) {
  std::string text =
      "# Completion of napkin for fish: napkin completion fish > "
      "~/.config/fish/completions/napkin.fish\n";
  for (const CommandWords& command : commands) {
    text += fmt::format("complete -c napkin -n __fish_use_subcommand -f -a {} -d '{}'\n",
                        command.name,
                        command.about);
    const std::string chosen =
        fmt::format("complete -c napkin -n '__fish_seen_subcommand_from {}'", command.name);
    for (const std::string& option : command.options) {
      text += fmt::format("{} -l {}\n", chosen, option.substr(2));
    }
    if (!command.arguments.empty()) {
      text += fmt::format("{} -f -a '{}'\n", chosen, spaced(command.arguments));
    }
  }
  return text + fmt::format(
                    "complete -c napkin -n '__fish_seen_subcommand_from init' -l from -x -a '{}'\n",
                    spaced(shipped_names()));
}

int completion(const std::string& shell) {
  const std::vector<CommandWords> commands = words_of_commands();
  const std::string text = shell == "bash"  ? bash(commands)
                           : shell == "zsh" ? zsh(commands)
                                            : fish(commands);
  std::fputs(text.c_str(), stdout);
  return kMet;
}

Command completion_command() {
  const auto shell = std::make_shared<std::string>();
  Command command{.name = "completion",
                  .about = "Print a shell completion script",
                  .run = [shell] { return completion(*shell); },
                  .footer = "Put eval \"$(napkin completion bash)\"   in ~/.bashrc"};
  command.add("shell",
              shell.get(),
              "bash, zsh or fish",
              {.type = "SHELL", .required = true, .choices = {"bash", "zsh", "fish"}});
  return command;
}

const CommandRegistration registration{completion_command};

}  // namespace

}  // namespace napkin::cli
