#include "sim/scenario/setting.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/common_names.h"
#include "sim/scenario/library.h"
#include "sim/scenario/own_settings.h"
#include "sim/scenario/short_forms.h"
#include "sim/scenario/with_products.h"
#include "sim/yaml/loader.h"

namespace napkin {
namespace {

constexpr std::size_t kStepsOfSettingMax = 32;
constexpr std::size_t kFurtherItem = std::string::npos;  // the index [+]

constexpr std::array<std::string_view, 16> kSections = {"napkin",
                                                        "name",
                                                        "about",
                                                        "params",
                                                        "workload",
                                                        "regions",
                                                        "links",
                                                        "groups",
                                                        "components",
                                                        "run",
                                                        "timeline",
                                                        "expect",
                                                        "accept_gaps",
                                                        "claims",
                                                        "sweep",
                                                        "extends"};

// Splits "timeline[0].at" into timeline, [0], at; returns nothing if it is not a path.
std::optional<std::vector<SettingStep>> read_path(std::string_view path) {
  std::vector<SettingStep> steps;
  while (steps.size() < kStepsOfSettingMax) {
    const std::size_t dot = path.find('.');
    std::string_view part = path.substr(0, dot);
    const std::size_t bracket = std::min(part.find('['), part.size());
    steps.push_back({std::string(part.substr(0, bracket)), std::nullopt});
    if (bracket == 0) {
      return std::nullopt;
    }
    part.remove_prefix(bracket);
    while (!part.empty()) {
      const std::size_t end = part.find(']');
      if (part.front() != '[' || end == std::string_view::npos) {
        return std::nullopt;
      }
      const auto index = part.starts_with("[+]")
                             ? kFurtherItem
                             : parse_number<std::size_t>(part.substr(1, end - 1));
      if (!index) {
        return std::nullopt;
      }
      steps.push_back({"", index});
      part.remove_prefix(end + 1);
    }
    if (dot == std::string_view::npos) {
      return steps;
    }
    path.remove_prefix(dot + 1);
  }
  return std::nullopt;
}

void start_at_section(const Node& root, std::vector<SettingStep>& steps) {
  const std::string& first = steps.front().key;
  const bool at_top =
      root.find(first) != nullptr || std::ranges::find(kSections, first) != kSections.end();
  for (const std::string_view section : {"params", "components", "groups"}) {
    if (!at_top && root.at(section).find(first) != nullptr) {
      steps.insert(steps.begin(), {std::string(section), std::nullopt});
      return;
    }
  }
}

// The closest parameter or component for a name that does not exist.
std::string meant_by(const std::string& first, const Node& root) {
  std::vector<std::string> names;
  if (root.find(first) != nullptr || std::ranges::find(kSections, first) != kSections.end()) {
    return {};
  }
  for (const std::string_view section : {"params", "components", "groups"}) {
    for (const NodeEntry& entry : root.at(section).entries()) {
      names.push_back(entry.key);
    }
  }
  return std::string(nearest_name(first, names));
}

/// What a setting writes, in the names that the tree has.
struct ValueInOwnNames {
  Node value{};      ///< for the whole path
  Node long_form{};  ///< if the last step is the key of a short form: the keys in its place
};

/// Replaces the common names and the short forms in a path and in its value.
ValueInOwnNames use_own_names(const Node& root,
                              std::vector<SettingStep>& steps,
                              const NodeEntry& written,
                              Diagnostics& diagnostics) {
  Node node = root;
  KeySite site{"scenario"};
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (has_free_names(steps[at].key)) {
      return {written.value};
    }
    if (const std::optional<std::size_t> index = steps[at].index) {
      node = *index < node.items().size() ? Node(node.items()[*index]) : Node();
      continue;
    }
    site = site_of(node, site);
    const std::string key = steps[at].key = own_name(site, steps[at].key);
    if (at + 1 == steps.size()) {
      const Node above = Node::map({{key, written.mark, written.value}}, written.mark);
      // A form that keeps its key replaces the whole value, and is written out later.
      if (const auto form = long_form_of(above, node, site, {}); form && !form->map.at(key)) {
        return {.long_form = form->map};
      }
    }
    const std::vector<SettingStep> rest = long_path_of(node, site, std::span(steps).subspan(at));
    steps.resize(at);
    steps = joined(std::move(steps), rest);
    site = site_below(site, steps[at].key);
    node = node.at(steps[at].key);
  }
  return {with_own_names(written.value, node, site, diagnostics)};
}

/// True if a null for the last key of the path must stay in the tree, because it is meant for a
/// value or a setting of a product, which come later, or because it is the value of a parameter.
bool keeps_null(const Node& root, std::span<const SettingStep> steps) {
  const std::string& key = steps.back().key;
  Node node = root;
  for (const SettingStep& step : steps.first(steps.size() - 1)) {
    node = !step.index                         ? node.at(step.key)
           : *step.index < node.items().size() ? Node(node.items()[*step.index])
                                               : Node();
    const bool is_component = node.at("kind") || node.at("like");
    if (has_free_names(step.key) ||
        (is_component && (names_a_setting(key) || sets_key(product_with_library(node), key)))) {
      return true;
    }
  }
  return false;
}

class SettingWriter {
 public:
  SettingWriter(const Setting& setting, Mark mark, Diagnostics& diagnostics)
      : setting_(setting), mark_(std::move(mark)), diagnostics_(diagnostics) {}

  /// A null for a key that is not there stays, for the reader to refuse, unless it `may_be_absent`.
  Node set(const Node& root,
           std::span<const SettingStep> steps,
           const Node& value,
           bool may_be_absent) {
    removes_ = takes_out(value) && !keeps_null(root, steps);
    may_be_absent_ = may_be_absent;
    return write(root, steps, value);
  }

 private:
  Node write(const Node& node, std::span<const SettingStep> steps, const Node& value) {
    if (steps.empty()) {
      return node.is_map() && value.is_map() ? merge(node, value) : value;
    }
    return steps.front().index ? write_item(node, steps, value) : write_key(node, steps, value);
  }

  Node refuse(const Node& node, std::string reason) {
    diagnostics_.error(mark_, fmt::format("{} cannot be set: {}", quote(setting_.path), reason));
    return node;
  }

  Node write_item(const Node& node, std::span<const SettingStep> steps, const Node& value) {
    const std::size_t index = *steps.front().index;
    if (index == kFurtherItem && (!node || node.is_null() || node.is_list())) {
      return Node::list(joined(node.items(), {write({}, steps.subspan(1), value)}),
                        node ? node.mark() : mark_);
    }

    if (index >= node.items().size()) {
      return refuse(node,
                    node.is_list()
                        ? fmt::format("the list has {} items, counted from 0", node.items().size())
                        : "there is no list");
    }
    std::vector<Node> items = node.items();
    // A whole item is not merged: a step or an event with the keys of two has no meaning.
    items[index] = steps.size() == 1 ? value : write(items[index], steps.subspan(1), value);
    return Node::list(std::move(items), node.mark());
  }

  Node write_key(const Node& node, std::span<const SettingStep> steps, const Node& value) {
    // `warm` is either one of these words or a map.
    if (node && !node.is_map() && !node.is_null() && node.text() != "settled" &&
        node.text() != "empty") {
      return refuse(node, fmt::format("{} is not in a map", quote(steps.front().key)));
    }
    std::vector<NodeEntry> entries = node.entries();
    const auto found = std::ranges::find(entries, steps.front().key, &NodeEntry::key);
    if (removes_ && steps.size() == 1 && (found != entries.end() || may_be_absent_)) {
      std::erase_if(entries, [&](const NodeEntry& one) { return one.key == steps.front().key; });
    } else if (found != entries.end()) {
      found->value = write(found->value, steps.subspan(1), value);
      found->mark = steps.size() == 1 ? mark_ : found->mark;
    } else {
      entries.push_back({steps.front().key, mark_, write({}, steps.subspan(1), value)});
    }
    return Node::map(std::move(entries), node ? node.mark() : mark_);
  }

  const Setting& setting_;
  Mark mark_;
  Diagnostics& diagnostics_;
  bool removes_ = false;
  bool may_be_absent_ = false;
};

}  // namespace

std::string shortest_path(const Node& root, std::string path) {
  constexpr std::string_view kOptional = "components.";
  if (!path.starts_with(kOptional)) {
    return path;
  }
  std::string rest = path.substr(kOptional.size());
  std::vector<SettingStep> steps{{rest.substr(0, rest.find('.')), std::nullopt}};
  start_at_section(root, steps);
  return steps.size() > 1 && steps.front().key == "components" ? rest : path;
}

Setting read_setting(std::string_view text, Diagnostics& diagnostics) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos || equals == 0) {
    diagnostics.error(Mark{},
                      fmt::format("{} is not a setting", quote(text)),
                      "write --set path=value, such as --set run.seed=7");
    return {};
  }
  return {std::string(text.substr(0, equals)), std::string(text.substr(equals + 1))};
}

Node apply_setting(const Node& root,
                   const Setting& setting,
                   const std::string& folder,
                   Diagnostics& diagnostics) {
  auto source = std::make_shared<Source>(
      Source{"--set " + setting.path, setting.value, Origin::kSetting, folder});
  auto steps = read_path(setting.path);
  if (!steps) {
    diagnostics.error(Mark{source},
                      fmt::format("{} is not a path", quote(setting.path)),
                      "for example, write components.api.replicas or timeline[0].at");
    return root;
  }
  const std::size_t mistakes_before = diagnostics.count();
  const Mark mark{source, 1, 1};
  const Node value = load_text(std::move(source), diagnostics);
  if (diagnostics.count() != mistakes_before) {
    return root;
  }
  start_at_section(root, *steps);
  const ValueInOwnNames own = use_own_names(root, *steps, {"", mark, value}, diagnostics);
  SettingWriter writer(setting, mark, diagnostics);
  if (own.long_form) {
    Node changed = root;
    for (const NodeEntry& entry : own.long_form.entries()) {
      steps->back().key = entry.key;
      if (diagnostics.count() == mistakes_before) {
        changed = writer.set(changed, *steps, entry.value, true);
      }
    }
    return changed;
  }
  const std::string& first = steps->front().key;
  if (const std::string meant = meant_by(first, root); !meant.empty()) {
    diagnostics.error(Mark{value.mark().source},
                      fmt::format("there is no parameter or component {}", quote(first)),
                      fmt::format("did you mean {}?", quote(meant)));
    return root;
  }
  return writer.set(root, *steps, own.value, false);
}

}  // namespace napkin
