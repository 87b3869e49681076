#include "sim/compile/replaced_times.h"

#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/quantity.h"
#include "sim/scenario/library.h"

namespace napkin {

namespace {

/// Whether other keys only make this value of a product too large or too small, so that its key
/// still acts. Each value has its own source.
bool is_only_out_of_bounds(const Node& value, const std::vector<Diagnostic>& mistakes) {
  bool is_refused = false;
  for (const Diagnostic& mistake : mistakes) {
    if (mistake.mark.source != value.mark().source) {
      continue;
    }
    if (!mistake.is_out_of_bounds) {
      return false;
    }
    is_refused = true;
  }
  return is_refused;
}

}  // namespace

void warn_of_replaced_times(const Node& component,
                            const std::vector<Diagnostic>& mistakes,
                            Diagnostics& diagnostics) {
  const Node owner = component.at("like") ? component : component.at("client");
  const NodeEntry* const like = owner.find("like");
  if (like == nullptr || mistakes.empty()) {
    return;
  }
  const Product product = product_with_library(component);
  std::vector<std::string> times;
  for (const ProductValue& one : product.values) {
    const Parsed<Quantity> amount = parse_any_quantity(one.value.text());
    if (amount && amount->kind == QuantityKind::kDuration &&
        is_only_out_of_bounds(one.value, mistakes)) {
      times.push_back(fmt::format("{}: {}{}",
                                  one.key,
                                  one.value.text(),
                                  one.setting.empty() ? "" : " (" + one.setting + ")"));
    }
  }
  if (!times.empty()) {
    diagnostics.warn(*like,
                     fmt::format("your times conflict with the product's {}, so the run uses the "
                                 "defaults in napkin help {} instead; write values that fit",
                                 fmt::join(times, " and "),
                                 component.at("kind").text()));
  }
}

}  // namespace napkin
