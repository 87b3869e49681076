#include "sim/scenario/common_names.h"

#include <optional>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/schema/vocabulary.h"

namespace napkin {

namespace {

/// Nothing if there is no common name.
std::optional<Node> renamed(const Node& node,
                            const Node& base,
                            const KeySite& around,
                            Diagnostics& diagnostics) {
  bool has_changed = false;
  const auto update = [&](Node& value, const Node& below, const KeySite& site) {
    if (const std::optional<Node> changed =
            value.is_scalar() ? std::nullopt : renamed(value, below, site, diagnostics)) {
      value = *changed;
      has_changed = true;
    }
  };
  if (node.is_list()) {
    std::vector<Node> items = node.items();
    for (Node& item : items) {
      update(item, {}, around);
    }
    return has_changed ? std::optional(Node::list(std::move(items), node.mark())) : std::nullopt;
  }
  const KeySite site = site_of(node, site_of(base, around));
  std::vector<NodeEntry> entries = node.entries();
  for (NodeEntry& entry : entries) {
    if (const std::string own = own_name(site, entry.key); own != entry.key) {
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
      update(entry.value, base.at(entry.key), site_below(site, entry.key));
    }
  }
  return has_changed ? std::optional(Node::map(std::move(entries), node.mark())) : std::nullopt;
}

void add_written_components(const Node& node, std::map<std::string, Node>& all) {
  for (const NodeEntry& entry : node.entries()) {
    if (const Node kind = entry.value.at("kind"); kind.is_scalar()) {
      Node& known = all.try_emplace(entry.key, entry.value).first->second;
      known = known.at("kind").text() == kind.text() ? known : Node();
    }
    if (!has_free_names(entry.key)) {
      add_written_components(entry.value, all);
    }
  }
}

bool has_key_below(const Node& node, const std::string& key) {
  return std::ranges::any_of(node.entries(), [&key](const NodeEntry& entry) {
    return entry.key == key || has_key_below(entry.value, key);
  });
}

/// A component may define an operation with a common name itself.
std::optional<Node> renamed_call(const Node& call, const std::map<std::string, Node>& components) {
  const std::size_t dot = call.text().rfind('.');
  const std::string callee = call.text().substr(0, dot);
  const auto found = components.find(callee.substr(callee.rfind('.') + 1));
  if (dot == std::string::npos || found == components.end()) {
    return std::nullopt;
  }
  const std::string written = call.text().substr(dot + 1);
  const std::string own = own_function(found->second.at("kind").text(), written);
  if (own == written || has_key_below(found->second, written)) {
    return std::nullopt;
  }
  return Node::scalar(
      callee + "." + own, call.mark(), {.length = static_cast<std::uint32_t>(call.length())});
}

std::optional<Node> renamed_calls(const Node& node,
                                  std::string_view key,
                                  const std::map<std::string, Node>& components) {
  if (node.is_scalar()) {
    return is_among(key, "call calls publish origin") ? renamed_call(node, components)
                                                      : std::nullopt;
  }
  bool has_changed = false;
  const auto update = [&](Node& value, std::string_view name) {
    if (const std::optional<Node> changed = renamed_calls(value, name, components)) {
      value = *changed;
      has_changed = true;
    }
  };
  std::vector<Node> items = node.items();
  std::vector<NodeEntry> entries = node.entries();
  for (Node& item : items) {
    update(item, key);
  }
  for (NodeEntry& entry : entries) {
    update(entry.value, entry.key);
  }
  if (!has_changed) {
    return std::nullopt;
  }
  return node.is_list() ? Node::list(std::move(items), node.mark())
                        : Node::map(std::move(entries), node.mark());
}

}  // namespace

KeySite site_below(const KeySite& site, const std::string& key) {
  const bool has_steps =
      site.path == "on." ||
      (site.place == "steps" && is_among(key, "steps not_found otherwise parallel"));
  return has_steps ? KeySite{"steps"} : KeySite{site.place, site.path + key + "."};
}

KeySite site_of(const Node& map, KeySite site) {
  if (const Node kind = map.at("kind"); kind.is_scalar()) {
    return {kind.text()};
  }
  const bool is_component = site.is_in_component() && site.path.empty();
  site.has_call = !is_component &&
                  (site.has_call || map.at("call").is_scalar() || map.at("publish").is_scalar());
  return site;
}

std::string own_name(const KeySite& site, const std::string& name) {
  const std::string_view key = key_for_common_name(site, name);
  return key.empty() ? name : std::string(key);
}

Node with_own_names(const Node& node,
                    const Node& base,
                    const KeySite& site,
                    Diagnostics& diagnostics) {
  return renamed(node, base, site, diagnostics).value_or(node);
}

std::map<std::string, Node> written_components(const Node& root) {
  std::map<std::string, Node> all;
  add_written_components(root, all);
  return all;
}

Node with_own_operations(const Node& root) {
  return renamed_calls(root, "", written_components(root)).value_or(root);
}

bool has_free_names(const std::string& key) {
  return key == "params" || key == "with" || key == "set" || key == "settings";
}

}  // namespace napkin
