#include "sim/compile/product_gaps.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/scenario/product.h"

namespace napkin {

namespace {

/// Whether a value of a timeline entry names the component, a part of it, or its region.
bool names_part(const Node& node, const ScenarioPlan& plan, const ScenarioPlan::Part& part) {
  bool found = false;
  for_each_child(node, [&](const Node& child) { found = found || names_part(child, plan, part); });
  const Parsed<Address> address = parse_address(node.text());
  const Parsed<Address> own = parse_address(part.name);
  if (found || !address || !own) {
    return found;
  }
  const auto is_named = [&](std::size_t region) {
    return plan.regions[region].name == address->root();
  };
  return matches(*address, *own) || matches(*own, *address) || is_named(part.region) ||
         std::ranges::any_of(part.spread, is_named);
}

/// The component, and with `is_behind` those that it calls or changes.
std::vector<const ScenarioPlan::Part*> concerned_parts(const ScenarioPlan& plan,
                                                       const ScenarioPlan::Part& part,
                                                       const ProductGap& gap) {
  std::vector<const ScenarioPlan::Part*> parts{&part};
  if (!gap.is_behind) {
    return parts;
  }
  const PartIndex index = plan.part_index();
  for (const CallReference* const call : part.plan.profile.references()) {
    if (const auto called = index.resolve(call->component, plan.scope_of(part))) {
      parts.push_back(&plan.parts[*called]);
    }
  }
  const Control* const control = find_in(plan.controls, part.name, &Control::name);
  for (const ScenarioPlan::Part& other : plan.parts) {
    if (control != nullptr && matches(control->component, other.name)) {
      parts.push_back(&other);
    }
  }
  return parts;
}

bool touches(const TimelineEntry& entry, const ProductGap& gap) {
  const std::string& verb = entry.kind->name();
  return std::ranges::any_of(gap.when, [&](const std::string& word) {
    return word == verb || entry.node.at(verb).text().ends_with("." + word);
  });
}

}  // namespace

std::vector<Diagnostic> touched_gaps(const ScenarioPlan& plan) {
  std::vector<Diagnostic> warnings;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Node like = part.node.at("like");
    const Product* const product = like ? find_product(like.text()) : nullptr;
    if (product == nullptr) {
      continue;
    }
    for (const ProductGap& gap : product->gaps) {
      const auto entry = std::ranges::find_if(plan.keys.timeline, [&](const TimelineEntry& one) {
        return touches(one, gap) &&
               std::ranges::any_of(concerned_parts(plan, part, gap), [&](const auto* other) {
                 return names_part(one.node, plan, *other);
               });
      });
      if (entry == plan.keys.timeline.end()) {
        continue;
      }
      std::string text = fmt::format("\"{}\" touches a gap in the model of {}: {}",
                                     entry->describe(),
                                     product->name,
                                     gap.what);
      text.erase(text.find_last_not_of(".\n ") + 1);
      if (find_in(warnings, text, &Diagnostic::message) == nullptr) {
        warnings.push_back({entry->node.mark(), 1, text, {}});
      }
    }
  }
  return warnings;
}

}  // namespace napkin
