// The variables, the command and the files that Compose gives to a container.
#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "import/formats/manifest_reader.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

/// A repository keeps its `.env` private, and has an example in its place.
constexpr std::string_view kEndingsOfExamples[] = {"", ".example", ".sample", ".dist", ".template"};

std::filesystem::path folder_of(const Node& place) {
  return std::filesystem::path(place.mark().file()).parent_path();
}

/// The lines `NAME=value` of a file such as `.env`.
std::vector<EnvironmentVariable> variables_in(const std::optional<ConfigText>& file) {
  std::vector<EnvironmentVariable> variables;
  for_each_line(
      file ? std::string_view(file->text) : "", [&](std::string_view line, std::uint32_t number) {
        line.remove_prefix(line.starts_with("export ") ? std::string_view("export ").size() : 0);
        if (!line.starts_with('#') && line.find('=') != line.npos) {
          const std::string name(trimmed(take_until(line, "=")));
          variables.push_back({name, {words_from(words_in(line), 0), file->file, number, true}});
        }
      });
  return variables_in_force(variables);
}

}  // namespace

const std::vector<EnvironmentVariable>& ManifestReader::variables_beside(const Node& node) {
  const auto [known, is_new] = variables_.try_emplace(folder_of(node).string());
  for (const std::string_view ending : kEndingsOfExamples) {
    const std::string name = ".env" + std::string(ending);
    if (is_new && known->second.empty() && given_.may_mount(folder_of(node), name)) {
      known->second = variables_in(given_.read(folder_of(node) / name));
      if (!known->second.empty() && name != ".env") {
        notes_.push_back("There is no .env, so the variables have the values of " + name + ".");
      }
    }
  }
  return known->second;
}

/// Replaces `${NAME}` and `${NAME:-default}` with the file `.env` beside the Compose file, up to
/// the first one without a value. `$$` stands for the sign itself.
std::string ManifestReader::with_variables(const Node& node) {
  constexpr int kVariablesMax = 20;
  constexpr char kEscaped = '\x01';
  std::string text = node.text();
  if (text.find('$') == text.npos) {
    return text;
  }
  for (std::size_t at = text.find("$$"); at != text.npos; at = text.find("$$", at)) {
    text.replace(at, 2, 1, kEscaped);
  }
  const std::vector<EnvironmentVariable>& variables = variables_beside(node);
  for (int count = 0; count < kVariablesMax; ++count) {
    const std::size_t end = text.find('}', text.find("${"));
    const std::size_t begin = text.rfind("${", end);
    if (end == text.npos || begin == text.npos) {
      break;
    }
    const std::string inner = text.substr(begin + 2, end - begin - 2);
    const std::string name = inner.substr(0, inner.find_first_of(":-?"));
    const auto* const known = find_in(variables, name, &EnvironmentVariable::name);
    const std::string value = known == nullptr ? "" : known->value.text;
    const std::size_t sign = inner.find_first_of("-?+");
    if (value.empty() && (sign == inner.npos || inner[sign] != '-')) {
      break;
    }
    text.replace(begin,
                 end + 1 - begin,
                 names_secret(name) && value.find("://") == value.npos ? "secret"
                 : value.empty()                                       ? inner.substr(sign + 1)
                                                                       : value);
  }
  text = with_values_of(text, variables);
  std::ranges::replace(text, kEscaped, '$');
  return text;
}

std::string ManifestReader::path_of(const Node& place, const std::string& written) {
  std::string source = written;
  for (const std::string_view here : {"${PWD}", "$PWD"}) {
    source = source.starts_with(here) ? "." + source.substr(here.size()) : source;
  }
  if (given_.may_mount(folder_of(place), source)) {
    return (folder_of(place) / source).lexically_normal().string();
  }
  if (may_be_config(source)) {
    given_.note_unread("the file in " + text_of(place).origin(1),
                       "it lies outside the given folder");
  }
  return "";
}

void ManifestReader::read_variables(const Node& service, Container& into) {
  const Node files = service.at("env_file");
  for (const Node& file : files.is_scalar() ? std::vector{files} : files.items()) {
    const std::string name = file.text() + file.at("path").text();
    std::optional<ConfigText> text;
    for (const std::string_view ending : kEndingsOfExamples) {
      const std::string path = text || name.empty() ? "" : path_of(file, name);
      text = path.empty() ? text : given_.read(path + std::string(ending));
    }
    if (!text && !name.empty()) {
      given_.note_unread(name, "this env_file is not in the given folder");
    }
    into.variables = joined(std::move(into.variables), variables_in(text));
  }
  const Node environment = service.at("environment");
  for (const NodeEntry& variable : environment.entries()) {
    into.variables.push_back({variable.key, text_of(variable.value)});
    into.variables.back().value.text = with_variables(variable.value);
  }
  for (const Node& variable : environment.items()) {
    const std::string whole = with_variables(variable);
    std::string_view value = whole;
    const std::string name(take_until(value, "="));
    if (whole.contains('=')) {
      into.variables.push_back({name, text_of(variable)});
      into.variables.back().value.text = value;
    } else if (const auto* const outer =
                   find_in(variables_beside(variable), name, &EnvironmentVariable::name)) {
      into.variables.push_back(*outer);
    }
  }
}

void ManifestReader::read_mounted(const Node& service, const Node& document, Container& into) {
  const auto add = [&](const Node& place, const std::string& source, const std::string& target) {
    if (const std::string path = path_of(place, source); !path.empty()) {
      std::erase_if(into.mounts, [&target](const Mount& one) { return one.target == target; });
      into.mounts.push_back({path, target});
    }
  };
  const Node volumes = service.at("volumes");
  for (const Node& volume : volumes.items()) {
    const std::vector<std::string> parts =
        volume.is_map()
            ? std::vector{with_variables(volume.at("source")), volume.at("target").text()}
            : split_at(with_variables(volume), ":");
    // A plain name is that of a volume, and no file.
    if (parts.size() > 1 && parts.front().find_first_of("./") != std::string::npos) {
      add(volume, parts[0], parts[1]);
    }
  }
  const Node configs = service.at("configs");
  for (const Node& config : configs.items()) {
    const std::string name = config.text() + config.at("source").text();
    const std::string target = config.at("target") ? config.at("target").text() : "/" + name;
    const Node definition = document.at("configs").at(name);
    if (const Node content = definition.at("content")) {
      into.files.push_back(text_of(content));
      into.files.back().text = with_variables(content);
      into.files.back().target = target;
    } else if (const Node file = definition.at("file")) {
      add(file, with_variables(file), target);
    } else {
      into.is_opaque = true;
    }
  }
}

void ManifestReader::read_container(const Node& service, const Node& document, Container& into) {
  if (const Node build = service.at("build"); build && !build.is_null()) {
    const std::string context = with_variables(build.is_map() ? build.at("context") : build);
    const std::string folder = context.empty() ? "." : context;
    const std::string name = build.at("dockerfile") ? build.at("dockerfile").text() : "Dockerfile";
    into.context = path_of(build, folder);
    into.dockerfile = into.context.empty() ? "" : path_of(build, folder + "/" + name);
    into.is_opaque = true;  // until its Dockerfile is read
  }
  read_variables(service, into);
  read_mounted(service, document, into);
  if (service.at("entrypoint") || service.at("command")) {
    ConfigText command = command_of({service.at("entrypoint"), service.at("command")});
    command.text = with_variables(Node::scalar(command.text, service.mark()));
    into.commands = {std::move(command)};
  }
}

}  // namespace napkin::traced
