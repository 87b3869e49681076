#include "sim/scenario/common_names.h"

#include <optional>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/schema/vocabulary.h"

namespace napkin {

namespace {

/// Nothing if there is no common name.
std::optional<Node> renamed(const Node& node,
                            const Node& base,
                            bool is_root,
                            Diagnostics& diagnostics) {
  bool has_changed = false;
  const auto update = [&](Node& value, const Node& below) {
    if (const std::optional<Node> changed =
            value.is_scalar() ? std::nullopt : renamed(value, below, false, diagnostics)) {
      value = *changed;
      has_changed = true;
    }
  };
  if (node.is_list()) {
    std::vector<Node> items = node.items();
    for (Node& item : items) {
      update(item, {});
    }
    return has_changed ? std::optional(Node::list(std::move(items), node.mark())) : std::nullopt;
  }
  const Node& typed = node.at("kind") || !base.is_map() ? node : base;
  std::vector<NodeEntry> entries = node.entries();
  for (NodeEntry& entry : entries) {
    if (const std::string own = own_name(typed, entry.key, is_root); own != entry.key) {
      if (find_in(entries, own, &NodeEntry::key) != nullptr) {
        diagnostics.error(
            entry,
            fmt::format(
                "{} is another name for {}, which is set too", quote(entry.key), quote(own)),
            "write only one of them");
        continue;
      }
      entry.key = own;
      has_changed = true;
    }
    if (!has_free_names(entry.key)) {
      update(entry.value, base.at(entry.key));
    }
  }
  return has_changed ? std::optional(Node::map(std::move(entries), node.mark())) : std::nullopt;
}

}  // namespace

std::string own_name(const Node& map, const std::string& name, bool is_root) {
  const bool is_call = map.at("call").is_scalar() || map.at("publish").is_scalar();
  const std::string place = is_root                      ? "scenario"
                            : map.at("kind").is_scalar() ? map.at("kind").text()
                            : is_call                    ? "steps"
                                                         : "";
  const std::string_view key = place.empty() ? "" : key_for_common_name(place, name);
  return key.empty() ? name : std::string(key);
}

Node with_own_names(const Node& node, const Node& base, bool is_root, Diagnostics& diagnostics) {
  return renamed(node, base, is_root, diagnostics).value_or(node);
}

bool has_free_names(const std::string& key) {
  return key == "params" || key == "with" || key == "set" || key == "settings";
}

}  // namespace napkin
