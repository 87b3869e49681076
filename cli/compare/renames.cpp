#include "cli/compare/renames.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "cli/compare/tree_edits.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

struct Rename {
  std::string from;
  std::string to;
};

/// Gets a scalar and the key above it.
using TextEdit = std::function<std::string(const std::string& text, const std::string& key)>;

Node with_texts(const Node& node, const std::string& key, const TextEdit& edit) {
  if (node.is_scalar()) {
    const bool is_prose = is_among(key, "kind like name about says script file");
    const std::string text = is_prose ? node.text() : edit(node.text(), key);
    return text == node.text() ? node : Node::scalar(text, node.mark(), {.quoted = node.quoted()});
  }
  if (node.is_list()) {
    return Node::list(
        collected(node.items(), [&](const Node& one) { return with_texts(one, key, edit); }),
        node.mark());
  }
  std::vector<NodeEntry> entries = node.entries();
  for (NodeEntry& entry : entries) {
    entry.value = with_texts(entry.value, entry.key, edit);
  }
  return node.is_map() ? Node::map(std::move(entries), node.mark()) : node;
}

Node with_renamed_key(const Node& map, const Rename& name) {
  std::vector<NodeEntry> entries = map.entries();
  for (NodeEntry& entry : entries) {
    entry.key = entry.key == name.from ? name.to : entry.key;
  }
  return Node::map(std::move(entries), map.mark());
}

bool ends_name(const std::string& text, std::size_t at) {
  return at == text.size() || !(is_name_letter(text[at]) || is_digit(text[at]));
}

/// Replaces each whole name at which `fits` holds for the text before it.
std::string with_name(std::string text,
                      const Rename& name,
                      const std::function<bool(const std::string& front)>& fits) {
  for (std::size_t at = text.find(name.from); at != std::string::npos;
       at = text.find(name.from, at)) {
    const bool is_it = ends_name(text, at + name.from.size()) && fits(text.substr(0, at));
    text.replace(at, name.from.size(), is_it ? name.to : name.from);
    at += (is_it ? name.to : name.from).size();
  }
  return text;
}

std::size_t values_in(const Node& node) {
  std::size_t count = node.is_scalar() ? 1 : 0;
  for_each_child(node, [&count](const Node& child) { count += values_in(child); });
  return count;
}

/// Of the keys that only one of two maps has, the most similar pair. They have the same `kind`, and
/// share at least half of their values.
std::optional<Rename> likeliest_rename(const Node& before, const Node& after) {
  std::optional<Rename> best;
  double least = 0.5;
  for (const NodeEntry& old : before.entries()) {
    for (const NodeEntry& now : after.entries()) {
      if (after.find(old.key) != nullptr || before.find(now.key) != nullptr ||
          old.value.at("kind").text() != now.value.at("kind").text()) {
        continue;
      }
      const bool has_other_shape = old.value.items().size() != now.value.items().size();
      const double changed = static_cast<double>(changed_keys(old.value, now.value).size()) /
                             static_cast<double>(std::max<std::size_t>(
                                 {values_in(old.value), values_in(now.value), 2}));
      if (!has_other_shape && (best ? changed < least : changed <= least)) {
        least = changed;
        best = {old.key, now.key};
      }
    }
  }
  return best;
}

/// A name that `as` has given to a request of users, and that is now another one.
std::optional<Rename> renamed_request(const Node& before, const Node& after) {
  const auto name_of = [](const Node& request) {
    const std::string& call = request.at("call").text();
    return request.at("as") ? request.at("as").text() : call.substr(call.rfind('.') + 1);
  };
  const std::vector<Node> old = before.at("requests").items();
  const std::vector<Node> now = after.at("requests").items();
  for (std::size_t index = 0; old.size() == now.size() && index < old.size(); ++index) {
    if (old[index].at("as") && old[index].at("call").text() == now[index].at("call").text() &&
        find_in(now, name_of(old[index]), name_of) == nullptr) {
      return Rename{name_of(old[index]), name_of(now[index])};
    }
  }
  return std::nullopt;
}

/// Other components may have an operation of the same name, so a mention stays if `newer`, the text
/// of the new version, still has it.
Node with_operation(const Node& root, const Rename& name, const std::string& newer) {
  const auto is_gone = [&](const std::string& front) {
    if (front.empty() || (front.back() != '.' && front.back() != '(')) {
      return false;
    }
    const std::string mention =
        front.substr(front.back() == '(' ? front.size() - 1 : front.find_last_of(" (,") + 1) +
        name.from;
    return with_name(newer, {mention, ""}, [](const std::string&) { return true; }) == newer;
  };
  return with_texts(root, "", [&](const std::string& text, const std::string& key) {
    return key == "as" && text == name.from ? name.to : with_name(text, name, is_gone);
  });
}

}  // namespace

Renamed with_new_names(const Node& before, const Node& after) {
  Renamed renamed{before};
  Node& root = renamed.root;
  const Node components = after.at("components");
  while (const std::optional<Rename> name = likeliest_rename(root.at("components"), components)) {
    const auto begins_name = [](const std::string& front) {
      return front.empty() || std::string_view(" (,").find(front.back()) != std::string_view::npos;
    };
    root = with_key(root, "components", with_renamed_key(root.at("components"), *name));
    root = with_texts(root, "", [&](const std::string& text, const std::string& key) {
      return key == "as" ? text : with_name(text, *name, begins_name);
    });
    renamed.names.push_back(name->from + " to " + name->to);
  }
  const std::string newer = yaml_text(after);
  for (const NodeEntry& now : components.entries()) {
    const auto old = [&] { return root.at("components").at(now.key); };
    while (const std::optional<Rename> name =
               likeliest_rename(old().at("on"), now.value.at("on"))) {
      const Node part = with_key(old(), "on", with_renamed_key(old().at("on"), *name));
      root = with_operation(
          with_key(root, "components", with_key(root.at("components"), now.key, part)),
          *name,
          newer);
      add_once(renamed.names, name->from + " to " + name->to);
    }
  }
  for (const NodeEntry& now : components.entries()) {
    while (const std::optional<Rename> name =
               renamed_request(root.at("components").at(now.key), now.value)) {
      root = with_operation(root, *name, newer);
      add_once(renamed.names, name->from + " to " + name->to);
    }
  }
  return renamed;
}

}  // namespace napkin::cli
