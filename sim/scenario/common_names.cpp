#include "sim/scenario/common_names.h"

#include <cstddef>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/scenario/short_forms.h"
#include "sim/schema/vocabulary.h"

namespace napkin {

namespace {

/// Replaces the common names and the short forms below a node.
class Renamer {
 public:
  /// `readings` may be null.
  Renamer(Diagnostics& diagnostics,
          std::vector<Translation>* readings,
          std::map<std::string, Node> components = {})
      : diagnostics_(diagnostics), readings_(readings), components_(std::move(components)) {}

  /// Nothing if there is none. `component` is the name of the one around the node, if any.
  std::optional<Node> renamed(const Node& node,
                              const Node& base,
                              const KeySite& around,
                              const std::string& component) {
    const std::size_t changes_before = changes_;
    if (node.is_list()) {
      std::vector<Node> items = node.items();
      for (Node& item : items) {
        item = renamed(item, {}, around, component).value_or(item);
      }
      return changes_ == changes_before ? std::nullopt
                                        : std::optional(Node::list(std::move(items), node.mark()));
    }
    if (!node.is_map()) {
      return std::nullopt;
    }
    // Each long form may give the map another kind, and so other names.
    const KeySite of_base = site_of(base, around);
    Node map = with_own_keys(node, site_of(node, of_base), component, false);
    while (const auto form = long_form_of(map, base, site_of(map, of_base), components_)) {
      note(component, form->text);
      map = with_own_keys(form->map, site_of(form->map, of_base), component, false);
    }
    const KeySite site = site_of(map, of_base);
    std::vector<NodeEntry> entries = with_own_keys(map, site, component, true).entries();
    for (NodeEntry& entry : entries) {
      if (!has_free_names(entry.key) && !entry.value.is_scalar()) {
        entry.value = renamed(entry.value,
                              base.at(entry.key),
                              site_below(site, entry.key),
                              site.path.ends_with("components.") ? entry.key : component)
                          .value_or(entry.value);
      }
    }
    return changes_ == changes_before ? std::nullopt
                                      : std::optional(Node::map(std::move(entries), node.mark()));
  }

 private:
  void note(const std::string& component, const std::string& text) {
    ++changes_;
    if (readings_ != nullptr) {
      readings_->push_back({component, text});
    }
  }

  /// A second name for one key stays. With `refuses`, it is a mistake.
  Node with_own_keys(Node map, const KeySite& site, const std::string& component, bool refuses) {
    for (std::size_t index = 0; index < map.entries().size(); ++index) {
      const NodeEntry& entry = map.entries()[index];
      const std::string own(key_for_common_name(site, entry.key));
      if (!own.empty() && map.find(own) == nullptr) {
        note(component, entry.key + " is " + own);
        std::vector<NodeEntry> entries = map.entries();
        entries[index].key = own;
        map = Node::map(std::move(entries), map.mark());
      } else if (!own.empty() && refuses) {
        diagnostics_.error(
            entry,
            fmt::format(
                "{} is another name for {}, which is set too", quote(entry.key), quote(own)),
            "write only one of them");
      }
    }
    return map;
  }

  Diagnostics& diagnostics_;
  std::vector<Translation>* readings_;
  std::map<std::string, Node> components_;
  std::size_t changes_ = 0;
};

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
                                  const std::map<std::string, Node>& components,
                                  std::vector<Translation>* readings) {
  if (node.is_scalar()) {
    const std::optional<Node> own =
        is_among(key, "call calls publish origin") ? renamed_call(node, components) : std::nullopt;
    if (own && readings != nullptr) {
      readings->push_back({"", node.text() + " is " + own->text()});
    }
    return own;
  }
  bool has_changed = false;
  const auto update = [&](Node& value, std::string_view name) {
    if (const std::optional<Node> changed = renamed_calls(value, name, components, readings)) {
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
                    Diagnostics& diagnostics,
                    std::vector<Translation>* readings) {
  return Renamer(diagnostics, readings).renamed(node, base, site, "").value_or(node);
}

std::map<std::string, Node> written_components(const Node& root) {
  std::map<std::string, Node> all;
  add_written_components(root, all);
  return all;
}

Node with_all_own_names(const Node& root,
                        Diagnostics& diagnostics,
                        std::vector<Translation>* readings) {
  const Node named = Renamer(diagnostics, readings, written_components(root))
                         .renamed(root, {}, {"scenario"}, "")
                         .value_or(root);
  return renamed_calls(named, "", written_components(named), readings).value_or(named);
}

bool has_free_names(const std::string& key) {
  return key == "params" || key == "with" || key == "set" || key == "settings";
}

}  // namespace napkin
