#include "sim/compile/written_component.h"

#include <utility>

#include "sim/base/ranges.h"

namespace napkin {

namespace {

void add(const std::string& path, const Node& components, std::vector<WrittenComponent>& all) {
  for (const NodeEntry& component : components.entries()) {
    all.push_back({path + component.key, component.value});
  }
}

std::optional<std::string> path_below(const Node& node, const Node& value) {
  const Mark& here = node.mark();
  const Mark& wanted = value.mark();
  if (here.source == wanted.source && here.line == wanted.line && here.column == wanted.column &&
      node.is_scalar() == value.is_scalar()) {
    return "";
  }
  for (const NodeEntry& entry : node.entries()) {
    if (const auto below = path_below(entry.value, value)) {
      return "." + entry.key + *below;
    }
  }
  for (std::size_t index = 0; index < node.items().size(); ++index) {
    if (const auto below = path_below(node.items()[index], value)) {
      return "[" + std::to_string(index) + "]" + *below;
    }
  }
  return std::nullopt;
}

}  // namespace

std::string path_in_components(const ScenarioPlan& plan, const Node& value) {
  constexpr std::string_view kOptional = "components.";
  for (const WrittenComponent& component : written_components(plan)) {
    if (const auto below = path_below(component.node, value)) {
      return component.path.substr(component.path.starts_with(kOptional) ? kOptional.size() : 0) +
             *below;
    }
  }
  return {};
}

std::vector<WrittenComponent> written_components(const ScenarioPlan& plan) {
  std::vector<WrittenComponent> all;
  add("components.", plan.root.at("components"), all);
  for (const NodeEntry& group : plan.root.at("groups").entries()) {
    add("groups." + group.key + ".components.", group.value.at("components"), all);
  }
  return all;
}

std::optional<Quantity> number_at(const Node& map, std::string_view key, QuantityKind kind) {
  const Node node = map.at(key);
  return node && node.is_scalar() ? parse_quantity(node.text(), kind) : Parsed<Quantity>();
}

Node with_value(const Node& map, std::string_view key, const Node& value) {
  std::vector<NodeEntry> entries = map.entries();
  find_in(entries, key, &NodeEntry::key)->value = value;
  return Node::map(std::move(entries), map.mark());
}

}  // namespace napkin
