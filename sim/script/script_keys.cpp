#include "sim/script/script_keys.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/encoding.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/net/request.h"
#include "sim/schema/data_file_watch.h"
#include "sim/schema/declaration.h"
#include "sim/script/script.h"
#include "sim/script/script_text.h"
#include "sim/yaml/files.h"
#include "sim/yaml/text_checks.h"

namespace napkin {

namespace {

struct ScriptKeys {
  Node script;
  Node with;
};

void declare(Declaration<ScriptKeys>& keys) {
  keys.about("Your own algorithm in Lua");
  keys.node("script", &ScriptKeys::script).required().help(kHelpOfScript);
  keys.node("with", &ScriptKeys::with).help(kHelpOfWith);
}

ScriptValue number_for_script(const Quantity& quantity) {
  constexpr double kExactMax = 0x1p53;
  if (quantity.kind == QuantityKind::kDuration) {
    return {.type = ScriptValue::Type::kNumber, .number = quantity.value / 1e9};
  }
  const bool is_whole = quantity.kind != QuantityKind::kRatio &&
                        quantity.value == std::floor(quantity.value) &&
                        std::abs(quantity.value) <= kExactMax;
  return {.type = is_whole ? ScriptValue::Type::kInteger : ScriptValue::Type::kNumber,
          .integer = is_whole ? static_cast<std::int64_t>(quantity.value) : 0,
          .number = quantity.value};
}

/// Quotes make no difference, because a parameter needs them.
ScriptValue value_for_script(const Node& node) {
  using Type = ScriptValue::Type;
  if (!node || node.is_null()) {
    return {};
  }
  if (node.is_scalar()) {
    if (node.text() == "true" || node.text() == "false") {
      return {.type = Type::kBoolean, .integer = node.text() == "true" ? 1 : 0};
    }
    const Parsed<Quantity> quantity = parse_any_quantity(node.text());
    return quantity ? number_for_script(*quantity)
                    : ScriptValue{.type = Type::kText, .text = node.text()};
  }
  ScriptValue table{.type = Type::kTable};
  for (const Node& item : node.items()) {
    table.entries.push_back({.type = Type::kInteger, .integer = std::ssize(table.entries) / 2 + 1});
    table.entries.push_back(value_for_script(item));
  }
  for (const NodeEntry& entry : node.entries()) {
    table.entries.push_back({.type = Type::kText, .text = entry.key});
    table.entries.push_back(value_for_script(entry.value));
  }
  return table;
}

std::optional<ScriptSource> read_script_file(const Node& name, Diagnostics& diagnostics) {
  constexpr std::size_t kBytesMax = 64'000;
  const Parsed<std::filesystem::path> path =
      name.mark().source ? locate(*name.mark().source, name.text())
                         : Parsed<std::filesystem::path>(Mistake{"files cannot be used here"});
  if (!path) {
    diagnostics.error(name, path.mistake);
    return std::nullopt;
  }
  const std::unique_ptr<std::istream> input = open_file(*path);
  if (!*input) {
    diagnostics.error(name, quote(name.text()) + " cannot be read");
    return std::nullopt;
  }
  std::string text(kBytesMax + 1, '\0');
  input->read(text.data(), std::ssize(text));
  text.resize(static_cast<std::size_t>(input->gcount()));
  if (text.size() > kBytesMax) {
    diagnostics.error(
        name, quote(name.text()) + " is too long", "expected Lua source text of at most 64kB");
    return std::nullopt;
  }
  text = decode_file(std::move(text));
  const auto source = std::make_shared<Source>(Source{path->string(), text});
  // All of a script is used, because messages quote its lines.
  if (const std::size_t at = std::min(text.find('\0'), find_not_utf8(text)); at != text.npos) {
    diagnostics.error(mark_at(source, at), not_utf8_message(text[at]), kSaveAsUtf8);
    return std::nullopt;
  }
  DataFileWatch::note(*path);
  return ScriptSource{text, {source}};
}

bool names_file(const Node& script) {
  return script.text().ends_with(".lua") && script.text().find('\n') == std::string::npos;
}

/// The lines of a literal block begin below its `|`.
ScriptSource script_in_scenario(const Node& text) {
  const Mark& mark = text.mark();
  const std::string_view line = mark.source ? line_of(*mark.source, mark.line) : "";
  const bool is_block =
      mark.column > 0 && mark.column <= line.size() && line[mark.column - 1] == '|';
  return {text.text(), mark, is_block ? std::int64_t{mark.line} : -1};
}

/// A misspelt key would leave the result unchanged. A script that uses `with` as a whole may read
/// all of its keys.
void warn_of_unused_values(const Node& with, const ScriptSource& source, Diagnostics& diagnostics) {
  const std::string& text = source.text;
  for (const NodeEntry& entry : with.entries()) {
    if (!source.names.mentions_with ||
        (text.find("with.") != std::string::npos && text.find(entry.key) == std::string::npos)) {
      diagnostics.warn(entry, fmt::format("the script never reads with.{}", printable(entry.key)));
    }
  }
}

/// The missing function of the interface that a name stands for; empty if there is none.
std::string meant_function(const std::string& name, const std::vector<std::string>& missing) {
  for (const std::string& one : missing) {
    if (name.find(one) != std::string::npos || (name.size() > 3 && one.starts_with(name))) {
      return one;
    }
  }
  return std::string(nearest_name(name, missing));
}

/// Without the function that it was meant to be, the script is another algorithm.
void warn_of_idle_functions(const Node& place,
                            const ScriptSource& source,
                            const ScriptInterface& interface,
                            Diagnostics& diagnostics) {
  std::vector<std::string> called = collected(interface.functions, [](std::string_view one) {
    return std::string(one.substr(0, one.find('(')));
  });
  std::vector<std::string> missing;
  for (const std::string_view name : interface.optional) {
    (source.names.own_globals.contains(name) ? called : missing).emplace_back(name);
  }
  for (const auto& [name, line, is_local, is_used] : source.names.functions) {
    const std::string meant = is_used ? "" : meant_function(name, missing);
    if (is_used || find_in(called, name) != nullptr || (is_local && meant.empty())) {
      continue;
    }
    diagnostics.warn(
        {"script", place.mark(), place},
        fmt::format("nothing calls the function {} in line {} of the script{}",
                    name,
                    line,
                    meant.empty()   ? ""
                    : meant == name ? "; remove its local"
                                    : "; name it " + meant + (is_local ? ", without local" : "")),
        meant.empty() ? NoticeCode::kNoEffect : NoticeCode::kScriptSlip);
  }
}

/// A branch for a status that does not exist never runs.
void warn_of_unknown_statuses(const Node& place,
                              const ScriptSource& source,
                              const ScriptInterface& interface,
                              Diagnostics& diagnostics) {
  constexpr std::string_view kFunction = "finished";
  constexpr std::size_t kStatusParameter = 3;  // in balancers and limiters
  if (std::ranges::count(interface.optional, kFunction) == 0) {
    return;
  }
  std::vector<std::string> statuses;
  statuses.reserve(kStatusCount);
  for (int status = 0; status < kStatusCount; ++status) {
    statuses.emplace_back(to_string(static_cast<Status>(status)));
  }
  for (const auto& [word, line] : words_compared_with(source.text, kFunction, kStatusParameter)) {
    if (find_in(statuses, word) == nullptr) {
      const std::string meant(nearest_name(word, statuses));
      diagnostics.warn(
          {"script", place.mark(), place},
          fmt::format("the status in line {} of the script is never \"{}\"; {}",
                      line,
                      word,
                      meant.empty() ? fmt::format("it is one of {}", fmt::join(statuses, ", "))
                                    : "write \"" + meant + "\""),
          NoticeCode::kScriptSlip);
    }
  }
}

/// The texts of all scripts below a node, one after the other.
std::string texts_of_scripts(const Node& node) {
  const Node script = node.at("script");
  std::string texts = script.is_scalar() ? source_of_script(node).text : "";
  for_each_child(node, [&texts](const Node& child) { texts += texts_of_scripts(child); });
  return texts;
}

}  // namespace

std::shared_ptr<const ScriptSource> read_script(const Node& script,
                                                const Node& with,
                                                const ScriptInterface& interface,
                                                const ReadContext& context) {
  Diagnostics& diagnostics = context.diagnostics;
  if (!script || !read_text(script, context)) {
    return nullptr;
  }
  if (with && !with.is_map() && !with.is_null()) {
    diagnostics.error(with, "expected a map of values", "for example, write with: {decay: 10s}");
    return nullptr;
  }
  const std::string& text = script.text();
  const bool is_file = names_file(script);
  if (!is_file && text.find("function") == std::string::npos) {
    diagnostics.error(script,
                      "expected a file that ends in .lua, or a script with a function",
                      fmt::format("it must define {}", interface.functions.front()));
    return nullptr;
  }
  std::optional<ScriptSource> read =
      is_file ? read_script_file(script, diagnostics) : script_in_scenario(script);
  if (!read) {
    return nullptr;
  }
  if (read->text.starts_with("#!")) {  // a line for a shell
    read->text.replace(0, 2, "--");
  }
  read->names = names_in(read->text);
  warn_of_unused_values(with, *read, diagnostics);
  read->with = with.is_map() ? value_for_script(with) : ScriptValue{ScriptValue::Type::kTable};
  auto source = std::make_shared<const ScriptSource>(std::move(*read));
  if (const auto mistake = Script::check(source, interface.functions, interface.has_random)) {
    diagnostics.add(*mistake);
    return nullptr;
  }
  warn_of_idle_functions(script, *source, interface, diagnostics);
  warn_of_unknown_statuses(script, *source, interface, diagnostics);
  return source;
}

bool has_script(const Node& root) {
  return !texts_of_scripts(root).empty();
}

/// A script may also join the name from parts.
bool may_report(const Node& root, const std::string& name) {
  const std::string texts = texts_of_scripts(root);
  const auto has = [&texts](const std::string& part) {
    return texts.find(part) != std::string::npos;
  };
  return has("report") && (has('"' + name + '"') || has('\'' + name + '\'') || has(".."));
}

std::string texts_of_script_files(const Node& root) {
  std::string texts;
  if (const Node name = root.at("script"); names_file(name)) {
    Diagnostics known;
    texts = read_script_file(name, known).value_or(ScriptSource{}).text;
  }
  for_each_child(root, [&texts](const Node& child) { texts += texts_of_script_files(child); });
  return texts;
}

ScriptSource source_of_script(const Node& keys) {
  const Node script = keys.at("script");
  Diagnostics known;
  ScriptSource source = names_file(script)
                            ? read_script_file(script, known).value_or(ScriptSource{})
                            : script_in_scenario(script);
  source.with = value_for_script(keys.at("with"));
  return source;
}

Value<PolicyChoice> policy_value(const PolicyWords& words, const ScriptInterface* interface) {
  std::map<std::string, std::string> meanings;
  for (const std::string_view name : words.names) {
    meanings.emplace(name, name);
  }
  for (const auto& [word, meaning] : words.meanings) {
    meanings[std::string(word)] = meaning;
  }
  std::erase_if(meanings, [](const auto& one) { return one.second.empty(); });
  ValueInfo info{.type = ValueType::kChoice};
  for (const auto& [word, meaning] : meanings) {
    info.choices.push_back(word);
    if (std::ranges::count(words.names, meaning) > 0 && !words.is_known(meaning)) {
      info.unknown_choices.push_back(word);
    }
  }
  if (interface != nullptr) {
    info.nested = values::object<ScriptKeys>().info.nested;
  }
  return {std::move(info),
          [meanings, interface](const Node& node,
                                const ValueInfo& known,
                                const ReadContext& context) -> std::optional<PolicyChoice> {
            if (interface != nullptr && node.is_map()) {
              const ScriptKeys keys = declaration_of<ScriptKeys>().read(node, context);
              const auto script = read_script(keys.script, keys.with, *interface, context);
              return script ? std::optional(PolicyChoice(script)) : std::nullopt;
            }
            if (interface != nullptr && node.text().ends_with(".lua")) {
              context.diagnostics.error(node,
                                        "a script needs the key script",
                                        fmt::format("write {{script: {}}}", node.text()));
              return std::nullopt;
            }
            const std::optional<std::size_t> index = read_choice(node, known, context);
            return index ? std::optional<PolicyChoice>(meanings.at(known.choices[*index]))
                         : std::nullopt;
          }};
}

}  // namespace napkin
