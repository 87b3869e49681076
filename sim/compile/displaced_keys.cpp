#include "sim/compile/displaced_keys.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/scenario/library.h"
#include "sim/scenario/places.h"
#include "sim/scenario/product.h"
#include "sim/scenario/with_products.h"

namespace napkin {

namespace {

/// The component with the product's own values in the place of those that `implied` rows wrote.
/// The source of such a value has the name of its setting.
Node without_side_effects(const Node& component) {
  const Product product = product_with_library(component);
  std::vector<NodeEntry> entries = component.entries();
  for (NodeEntry& entry : entries) {
    const std::string source(entry.value.mark().file());
    const ProductValue* const own = find_in(product.values, entry.key, &ProductValue::key);
    if (own != nullptr && entry.value.mark().origin() == Origin::kProduct &&
        find_in(product.settings, source, &OwnSetting::name) != nullptr) {
      entry.value = own->value;
    }
  }
  return Node::map(std::move(entries), component.mark());
}

/// The mistake that calls this written value too large or too small; null if there is none.
const Diagnostic* broken_bound(const Node& value, const std::vector<Diagnostic>& mistakes) {
  for (const Diagnostic& mistake : mistakes) {
    if (mistake.is_out_of_bounds && value.mark().origin() != Origin::kProduct &&
        is_same_position(mistake.mark, value.mark())) {
      return &mistake;
    }
  }
  return nullptr;
}

}  // namespace

Node without_displaced_keys(const Node& component,
                            const std::vector<Diagnostic>& mistakes,
                            const MistakesIn& mistakes_in,
                            Diagnostics& diagnostics) {
  std::vector<NodeEntry> kept;
  for (const NodeEntry& entry : component.entries()) {
    const Diagnostic* const bound = broken_bound(entry.value, mistakes);
    if (bound == nullptr ||
        broken_bound(entry.value, mistakes_in(without_side_effects(component))) != nullptr) {
      kept.push_back(entry);
      continue;
    }
    diagnostics.warn(entry,
                     fmt::format("{}: {} conflicts with your other settings ({}), so the run uses "
                                 "the default in napkin help {} instead; write values that fit",
                                 entry.key,
                                 entry.value.text(),
                                 bound->message,
                                 component.at("kind").text()));
  }
  return Node::map(std::move(kept), component.mark());
}

}  // namespace napkin
