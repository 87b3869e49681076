#include "teaching/lessons/lesson_task.h"

#include <algorithm>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/yaml/loader.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

constexpr std::string_view kComponentsPrefix = "components.";

/// Removes `word` from the front of `text`. False if it is not there.
bool take_word(std::string_view& text, std::string_view word) {
  const bool is_there = text.starts_with(word);
  text.remove_prefix(is_there ? word.size() : 0);
  return is_there;
}

/// The path as `--set` accepts it.
std::string short_path(std::string_view path) {
  take_word(path, kComponentsPrefix);
  return printable(path);
}

/// A value of a scenario with its path: "components.web.on.page[0].call".
using PathValue = std::pair<std::string, Node>;

std::string path_below(const std::string& path, const std::string& key) {
  return path.empty() ? key : path + "." + key;
}

void add_path_values(const Node& node, const std::string& path, std::vector<PathValue>& values) {
  values.emplace_back(path, node);
  for (const NodeEntry& entry : node.entries()) {
    add_path_values(entry.value, path_below(path, entry.key), values);
  }
  for (std::size_t index = 0; index < node.items().size(); ++index) {
    add_path_values(node.items()[index], fmt::format("{}[{}]", path, index), values);
  }
}

std::vector<PathValue> path_values_of(const Node& root) {
  std::vector<PathValue> values;
  add_path_values(root, "", values);
  return values;
}

Node value_at_path(const Node& root, const std::string& path) {
  const std::vector<PathValue> values = path_values_of(root);
  const PathValue* const found = find_in(values, path, &PathValue::first);
  return found == nullptr ? Node() : found->second;
}

/// 500ms is the same value as 0.5s. Lists and maps are never the same.
bool is_same_scalar(const Node& one, const Node& other) {
  if (!one.is_scalar() || !other.is_scalar()) {
    return false;
  }
  const Parsed<Quantity> first = parse_any_quantity(one.text());
  const Parsed<Quantity> second = parse_any_quantity(other.text());
  return one.text() == other.text() ||
         (first && second && first->kind == second->kind && first->value == second->value);
}

/// A line of the list of allowed changes.
struct AllowedChange {
  std::vector<std::string> paths;  // each with everything below it
  std::string owner;               // the path of the map with these keys
  std::string new_kind;            // instead of paths: components of this kind may be added
  std::string condition;           // the text in parentheses
};

/// `written` is the shipped scenario before its parameters are replaced.
AllowedChange read_allowed_change(std::string line, const Node& written) {
  std::erase(line, '`');
  std::string_view rest = line;
  std::string_view subject = take_until(rest, " (");
  AllowedChange change;
  change.condition = take_until(rest, ")");
  if (take_word(subject, "a new ")) {
    change.new_kind = subject;
    return change;
  }
  std::string_view keys = take_until(subject, " of ");
  if (!subject.empty()) {
    change.owner = fmt::format("{}{}", kComponentsPrefix, subject);
    while (!keys.empty()) {
      change.paths.push_back(path_below(change.owner, std::string(take_until(keys, ", "))));
    }
    return change;
  }
  for (const auto& [path, node] : path_values_of(written)) {
    if (node.text() == fmt::format("{{{}}}", keys)) {
      change.paths.push_back(path);
    }
  }
  return change;
}

/// Compares the scenario of a learner with that of the lesson.
class TaskGuard {
 public:
  TaskGuard(const Lesson& lesson, Node own, Diagnostics& diagnostics)
      : own_(std::move(own)), diagnostics_(diagnostics) {
    const auto source =
        std::make_shared<const Source>(Source{lesson.name, std::string(scenario_of(lesson))});
    given_ = load_scenario(source, {}, diagnostics).root;
    const Node written = load_text(source, diagnostics);
    for (const std::string& line : lesson.allowed) {
      allowed_.push_back(read_allowed_change(line, written));
    }
    // Parameters count where they are used.
    for (const char* const path :
         {"name", "about", "lesson", "params", "run.seed", "run.replications", "run.budget"}) {
      allowed_.emplace_back().paths = {path};
    }
    hint_ = fmt::format("the task allows: {}; napkin run tries any other change",
                        fmt::join(lesson.allowed, "; "));
    std::erase(hint_, '`');
  }

  void check() {
    compare("", given_, own_, own_.mark());
    for (const AllowedChange& change : allowed_) {
      for (const std::string& path : change.paths) {
        check_condition(change, path);
      }
    }
  }

 private:
  [[nodiscard]] bool is_allowed(const std::string& path, const Node& given, const Node& own) const {
    const bool is_new_component = !given && path.starts_with(kComponentsPrefix) &&
                                  path.find('.', kComponentsPrefix.size()) == std::string::npos;
    return std::ranges::any_of(allowed_, [&](const AllowedChange& change) {
      if (change.new_kind.empty()) {
        return find_in(change.paths, path) != nullptr;
      }
      std::string_view value = change.condition;
      take_word(value, "with ");
      const std::string_view key = take_until(value, ": ");
      return is_new_component && own.at("kind").text() == change.new_kind &&
             own.at(key).text() == value;
    });
  }

  /// `place` is that of the key, or of the map that lacks it.
  void compare(const std::string& path, const Node& given, const Node& own, const Mark& place) {
    if (is_allowed(path, given, own) || is_same_scalar(given, own)) {
      return;
    }
    if (given.is_map() && own.is_map()) {
      for (const NodeEntry& entry : own.entries()) {
        compare(path_below(path, entry.key), given.at(entry.key), entry.value, entry.mark);
      }
      for (const NodeEntry& entry : given.entries()) {
        if (own.find(entry.key) == nullptr) {
          compare(path_below(path, entry.key), entry.value, {}, place);
        }
      }
    } else if (given.is_list() && own.is_list() && given.items().size() == own.items().size()) {
      for (std::size_t index = 0; index < own.items().size(); ++index) {
        const Node& item = own.items()[index];
        compare(fmt::format("{}[{}]", path, index), given.items()[index], item, item.mark());
      }
    } else if (given.is_scalar() && own.is_scalar()) {
      diagnostics_.error(own,
                         fmt::format("the lesson sets {} to {}, found {}",
                                     short_path(path),
                                     quote(given.text()),
                                     quote(own.text())),
                         hint_);
    } else {
      const char* const verb = !given ? "add" : !own ? "remove" : "change";
      diagnostics_.error(
          place, fmt::format("the lesson does not let you {} {}", verb, short_path(path)), hint_);
    }
  }

  /// A removed value meets no condition, because a default takes its place.
  [[nodiscard]] bool meets_condition(const AllowedChange& change, const Node& value) const {
    std::string_view condition = change.condition;
    if (!value.is_scalar() || value.is_null()) {
      return false;
    }
    if (take_word(condition, "not ")) {
      return value.text() != condition;
    }
    const bool is_least = take_word(condition, "at least ");
    if (is_least || take_word(condition, "at most ")) {
      const Parsed<Quantity> limit = parse_any_quantity(condition);
      const Parsed<Quantity> own = parse_any_quantity(value.text());
      return limit && own && (is_least ? own->value >= limit->value : own->value <= limit->value);
    }
    if (take_word(condition, "together with ")) {
      const std::string other = path_below(change.owner, std::string(condition));
      const Node own = value_at_path(own_, other);
      return own && !own.is_null() && !is_same_scalar(value_at_path(given_, other), own);
    }
    if (condition == "equal") {
      return std::ranges::all_of(change.paths, [&](const std::string& path) {
        return is_same_scalar(value, value_at_path(own_, path));
      });
    }
    throw std::runtime_error("a lesson has the unknown condition " + change.condition);
  }

  void check_condition(const AllowedChange& change, const std::string& path) {
    if (change.condition.empty()) {
      return;
    }
    const Node given = value_at_path(given_, path);
    const Node own = value_at_path(own_, path);
    if ((!given && !own) || is_same_scalar(given, own) || meets_condition(change, own)) {
      return;
    }
    const Node parent = value_at_path(own_, path.substr(0, path.rfind('.')));
    const Node& place = own ? own : parent ? parent : own_;
    diagnostics_.error(place,
                       fmt::format("the lesson has a condition for {} ({}), found {}",
                                   short_path(path),
                                   change.condition,
                                   own ? quote(unquoted(own)) : "nothing"),
                       hint_);
  }

  Node own_;
  Node given_;
  std::vector<AllowedChange> allowed_;
  std::string hint_;
  Diagnostics& diagnostics_;
};

}  // namespace

std::optional<Lesson> check_lesson_changes(const Node& root) {
  const Node name = root.at("lesson");
  if (!name) {
    return std::nullopt;
  }
  const std::vector<Lesson> lessons = shipped_lessons();
  const Lesson* const lesson = find_in(lessons, name.text(), &Lesson::name);
  Diagnostics diagnostics;
  if (lesson == nullptr) {
    diagnostics.error(name,
                      "there is no lesson " + quote(name.text()),
                      suggestion(name.text(), collected(lessons, &Lesson::name)));
    throw ScenarioError(diagnostics);
  }
  try {
    TaskGuard(*lesson, root, diagnostics).check();
  } catch (const TooManyMistakes&) {
    throw ScenarioError(diagnostics);
  }
  diagnostics.throw_if_any();
  return *lesson;
}

}  // namespace napkin::cli
