#include "sim/scenario/tree_edits.h"

#include <utility>

#include <fmt/format.h>

#include "sim/base/units.h"
#include "sim/scenario/bases.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

Node stripped_of(const Node& node, std::string_view keys) {
  std::vector<Node> items = node.items();
  for (Node& item : items) {
    item = stripped_of(item, keys);
  }
  std::vector<NodeEntry> entries = node.entries();
  std::erase_if(entries, [keys](const NodeEntry& entry) { return is_among(entry.key, keys); });
  for (NodeEntry& entry : entries) {
    entry.value = stripped_of(entry.value, keys);
  }
  return node.is_map()    ? Node::map(std::move(entries), node.mark())
         : node.is_list() ? Node::list(std::move(items), node.mark())
                          : node;
}

/// The whole numbers and rates below a node.
void collect_numbers(const Node& node, const std::string& path, std::vector<NumberAt>& numbers) {
  for (const NodeEntry& entry : node.entries()) {
    collect_numbers(entry.value, path + "." + entry.key, numbers);
  }
  if (!node.is_scalar() || node.quoted()) {
    return;
  }
  const Parsed<Quantity> quantity = parse_any_quantity(node.text());
  if (quantity && (quantity->kind == QuantityKind::kRate ||
                   (quantity->kind == QuantityKind::kNumber && quantity->value >= 1))) {
    numbers.push_back({path, *quantity});
  }
}

}  // namespace

ScenarioTree with_setting(ScenarioTree tree, const Setting& setting) {
  Diagnostics diagnostics;
  tree.root = apply_setting(tree.root, setting, {}, diagnostics);
  diagnostics.throw_if_any();
  return tree;
}

std::optional<ScenarioTree> without_keys(ScenarioTree tree, std::string_view keys) {
  const Node whole = std::exchange(tree.root, stripped_of(tree.root, keys));
  return yaml_text(tree.root) == yaml_text(whole) ? std::nullopt : std::optional(std::move(tree));
}

ScenarioTree bare_system(ScenarioTree tree) {
  const Node run = without(tree.root.at("run"), {"until", "replications", "warm_up"});
  tree.root = without(tree.root, {"run", "timeline", "expect", "claims"});
  return with_setting(std::move(tree), {"run", yaml_text(run)});
}

std::vector<NumberAt> numbers_of_components(const ScenarioTree& tree) {
  std::vector<NumberAt> numbers;
  collect_numbers(tree.root.at("components"), "components", numbers);
  return numbers;
}

std::string scenario_file(const ScenarioTree& scenario, const std::string& comment) {
  std::string text = comment;
  for (const NodeEntry& section : scenario.root.entries()) {
    const Node& value = section.value;
    const bool has_rows =
        section.key == "components" || section.key == "timeline" || section.key == "expect";
    if ((value.is_list() && value.items().empty()) || (value.is_map() && value.entries().empty())) {
      continue;
    }
    text += yaml_scalar(section.key, false) + ":";
    text += has_rows ? "\n" : " " + yaml_text(value) + "\n";
    for (const NodeEntry& entry : has_rows ? value.entries() : std::vector<NodeEntry>()) {
      text += fmt::format("  {}: {}\n", yaml_scalar(entry.key, false), yaml_text(entry.value));
    }
    for (const Node& item : has_rows ? value.items() : std::vector<Node>()) {
      text += fmt::format("  - {}\n", yaml_text(item));
    }
  }
  return text;
}

}  // namespace napkin
