#include "sim/scenario/zone_nodes.h"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/scenario/product.h"

namespace napkin {

namespace {

std::int64_t count_in(const Node& node) {
  return parse_quantity(node.text(), QuantityKind::kCount).value_or(Quantity{}).whole;
}

/// Of the region with the most zones that may have the component.
std::int64_t zones_of(const Node& root, const Node& component) {
  std::vector<std::string> own = collected(component.at("regions").items(), &Node::text);
  if (component.at("region")) {
    own.push_back(component.at("region").text());
  }
  std::int64_t most = 1;
  for (const NodeEntry& region : root.at("regions").entries()) {
    if (own.empty() || std::ranges::count(own, region.key) > 0) {
      most = std::max(most, count_in(region.value.at("zones")));
    }
  }
  return most;
}

/// Null unless the component has the number of servers that its product gives each zone.
const ProductValue* nodes_of(const Node& component) {
  const Product* const product = find_product(component.at("like").text());
  const ProductValue* const nodes =
      product == nullptr ? nullptr : find_in(product->values, true, &ProductValue::is_per_zone);
  return nodes != nullptr && component.at(nodes->key) &&
                 component.at(nodes->key).mark().origin() == Origin::kProduct
             ? nodes
             : nullptr;
}

}  // namespace

Node with_node_in_each_zone(const Node& root, const Node& component) {
  const ProductValue* const nodes = nodes_of(component);
  if (nodes == nullptr) {
    return component;
  }
  const std::int64_t count = std::max(count_in(nodes->value), zones_of(root, component));
  std::vector<NodeEntry> entries = component.entries();
  Node& value = std::ranges::find(entries, nodes->key, &NodeEntry::key)->value;
  value = Node::scalar(std::to_string(count), value.mark());
  return Node::map(std::move(entries), component.mark());
}

}  // namespace napkin
