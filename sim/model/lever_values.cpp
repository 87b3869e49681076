// The value of a lever as text, and the values that an experiment gives it instead.
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/model/levers.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

/// Requires: `value` is positive.
double nearest_round_value(double value) {
  constexpr std::array kRound{1.0, 1.2, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0, 10.0};
  double decade = 1;
  while (value < decade || value >= 10 * decade) {
    decade = value < decade ? decade / 10 : decade * 10;
  }
  return decade *
         std::ranges::min(kRound, {}, [&](double one) { return std::abs(one * decade - value); });
}

/// The parameters of a distribution that have no unit describe its shape. Counts have no unit
/// either, but a shape is a small number.
bool is_shape(const Lever& lever, const Node& node, double value) {
  constexpr double kShapeMost = 20;
  return !lever.value.is_scalar() && is_digit(node.text().back()) &&
         (lever.unit != QuantityKind::kCount || value <= kShapeMost);
}

void add_numbers(const Lever& lever, const NodeEntry& entry, std::vector<NodeEntry>& numbers) {
  const Node& node = entry.value;
  const Parsed<Quantity> number = parse_quantity(node.text(), lever.unit);
  if (node.is_scalar() && number && number->value > 0 && !is_shape(lever, node, number->value)) {
    numbers.push_back(entry);
  }
  for (const NodeEntry& inner : node.entries()) {
    add_numbers(lever, inner, numbers);
  }
  for (const Node& item : node.items()) {
    NodeEntry inner = entry;
    inner.value = item;
    add_numbers(lever, inner, numbers);
  }
}

Node scaled_node(const Lever& lever, const Node& node, double factor, bool is_round) {
  const auto inner = [&](const Node& one) { return scaled_node(lever, one, factor, is_round); };
  if (!node.is_scalar()) {
    std::vector<NodeEntry> entries = node.entries();
    for (NodeEntry& entry : entries) {
      entry.value = inner(entry.value);
    }
    return node.is_map() ? Node::map(std::move(entries), node.mark())
                         : Node::list(collected(node.items(), inner), node.mark());
  }
  const Parsed<Quantity> old = parse_quantity(node.text(), lever.unit);
  // A written zero has switched something off. It grows as if it were half a unit, or half a
  // second.
  const bool is_off = lever.value.is_scalar() && lever.origin != Origin::kDefault && factor > 1 &&
                      (lever.unit == QuantityKind::kCount || lever.unit == QuantityKind::kDuration);
  const double half = lever.unit == QuantityKind::kDuration ? 0.5e9 : 0.5;
  const double base = !old ? 0 : old->value == 0 && is_off && is_round ? half : old->value;
  if (base <= 0 || is_shape(lever, node, base)) {
    return node;
  }
  // A bandwidth that is written in bytes stays so.
  const bool is_in_bytes = lever.unit == QuantityKind::kBandwidth && node.text().ends_with("B/s");
  const double unit = is_in_bytes ? 8 : 1;
  const double exact = base * factor / unit;
  double value = unit * round_to_digits(is_round ? nearest_round_value(exact) : exact, 3);
  if (lever.unit == QuantityKind::kCount || lever.unit == QuantityKind::kBytes ||
      lever.unit == QuantityKind::kDuration) {
    value = factor < 1 ? std::floor(value + 1e-6) : std::ceil(value - 1e-6);
  }
  value = std::clamp(value,
                     lever.lower ? lever.lower->limit.value : 0,
                     lever.upper ? lever.upper->limit.value : 1e18);
  // A value outside its usual range only moves towards it.
  return (value - old->value) * (factor - 1) <= 0
             ? node
             : Node::scalar(is_in_bytes ? reports::decimal_bytes(value / unit) + "/s"
                                        : format_quantity(lever.unit, value),
                            node.mark());
}

}  // namespace

std::string Lever::text() const {
  return value ? unquoted(value) : "";
}

bool Lever::lists(std::string_view member) const {
  return find_in(value.items(), member, &Node::text) != nullptr;
}

std::string Lever::toggled(std::string_view member) const {
  std::vector<std::string> members = collected(value.items(), &Node::text);
  if (std::erase(members, member) == 0) {
    members.emplace_back(member);
  }
  return fmt::format("[{}]", fmt::join(members, ", "));
}

std::optional<std::pair<std::string, Lever>> Lever::leading_number() const {
  std::vector<NodeEntry> numbers;
  add_numbers(*this, {"", value.mark(), value}, numbers);
  if (numbers.empty()) {
    return std::nullopt;
  }
  Lever first = *this;
  first.value = numbers.front().value;
  return std::pair(numbers.size() > 1 ? numbers.front().key : "", first);
}

std::string Lever::scaled(double factor, bool is_round) const {
  const std::string result = unquoted(scaled_node(*this, value, factor, is_round));
  return result == text() ? "" : result;
}

}  // namespace napkin
