#include "sim/schema/value_reader.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/schema/law_reader.h"
#include "sim/schema/number_key.h"
#include "sim/yaml/loader.h"

namespace napkin {
namespace {

void report_missing(const Node& at,
                    std::string message,
                    std::string hint,
                    const ReadContext& context) {
  context.diagnostics.add({.mark = at.mark(),
                           .length = at.length(),
                           .message = std::move(message),
                           .hint = std::move(hint),
                           .kind = MistakeKind::kMissing});
}

// YAML reads `{peak}` without quotes as a map: `{peak: null}`.
bool is_unquoted_parameter(const Node& node) {
  return node.is_map() && node.entries().size() == 1 && node.entries().front().value.is_null();
}

// Reports a node that is not a scalar with content, and then returns false.
bool expect_scalar(const Node& node, const std::string& expected, const ReadContext& context) {
  if (node.is_scalar() && !node.is_null()) {
    return true;
  }
  const std::string wanted = "expected " + expected;
  if (is_unquoted_parameter(node)) {
    context.diagnostics.error(node,
                              "a parameter needs quotes here",
                              fmt::format("write \"{{{}}}\"", node.entries().front().key));
  } else if (!node || node.is_null()) {
    report_missing(node, "missing value", wanted, context);
  } else {
    context.diagnostics.error(
        node, fmt::format("found {} instead of a single value", shape_of(node)), wanted);
  }
  return false;
}

std::optional<Quantity> read_name(const Node& node,
                                  const ValueInfo& value,
                                  const ReadContext& context) {
  const std::optional<Quantity> known = context.names->find(node.text());
  if (!known) {
    const std::string hint = suggestion(node.text(), context.names->names());
    context.diagnostics.error(
        node,
        fmt::format("{} is neither a quantity nor a known name", quote(node.text())),
        hint.empty() ? fmt::format("expected {}", description_of(value)) : hint);
    return std::nullopt;
  }
  if (known->kind != value.unit) {
    context.diagnostics.error(
        node,
        fmt::format(
            "{} is a {} ({})", quote(node.text()), name_of(known->kind), format_quantity(*known)),
        fmt::format("expected {}", description_of(value)));
    return std::nullopt;
  }
  return known;
}

bool check_size(const Node& node,
                const ValueInfo& value,
                std::size_t size,
                const ReadContext& context) {
  const auto count = static_cast<std::int64_t>(size);
  const bool few =
      value.lower && count < value.lower->limit.whole + (value.lower->inclusive ? 0 : 1);
  const bool many =
      value.upper && count > value.upper->limit.whole - (value.upper->inclusive ? 0 : 1);
  if (few || many) {
    context.diagnostics.error(node,
                              fmt::format("{} items are too {}", count, few ? "few" : "many"),
                              fmt::format("expected {}", bounds_of(value)));
  }
  return !few && !many;
}

int compare(const Quantity& left, const Quantity& right) {
  if (is_whole(left.kind) && is_whole(right.kind)) {
    return left.whole < right.whole ? -1 : left.whole > right.whole ? 1 : 0;
  }
  return left.value < right.value ? -1 : left.value > right.value ? 1 : 0;
}

bool is_plain_word(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char letter) {
    return is_name_letter(letter) || letter == '.' || letter == '/';
  });
}

void report_unknown(const DeclarationInfo& declaration,
                    const NodeEntry& entry,
                    const std::vector<std::string>& other_keys,
                    const ReadContext& context) {
  std::vector<std::string> names = declaration.names();
  names.insert(names.end(), other_keys.begin(), other_keys.end());
  // Without its colon, a key includes the next lines.
  const std::string word = entry.key.substr(0, entry.key.find(' '));
  if (word != entry.key && std::ranges::find(names, word) != names.end()) {
    context.diagnostics.error(entry, quote(word) + " has no colon", "write " + word + ":");
    return;
  }
  const std::string meant(nearest_name(entry.key, names));
  context.diagnostics.add({.mark = entry.mark,
                           .length = entry.key.size(),
                           .message = "unknown key " + quote(entry.key),
                           .hint = suggestion(entry.key, names),
                           .kind = MistakeKind::kUnknownKey,
                           .meant = meant,
                           .lists_in_part = meant.empty() && names.size() > kSuggestedMax});
}

void check_object(const Node& node,
                  const DeclarationInfo& declaration,
                  const ReadContext& context) {
  const auto nodes = match_keys(declaration, node, {}, context);
  for (std::size_t key = 0; nodes && key < nodes->size(); ++key) {
    if ((*nodes)[key]) {
      check_value((*nodes)[key], declaration.keys[key].value, context);
    }
  }
}

void check_variant(const Node& node, const VariantInfo& variants, const ReadContext& context) {
  const DeclarationInfo* const declaration = variants.find(node.at(variants.key).text());
  if (declaration == nullptr) {
    report_missing(node, "missing key " + quote(variants.key), "", context);
    return;
  }
  std::vector<std::string> other_keys = variants.common().names();
  other_keys.push_back(variants.key);
  static_cast<void>(match_keys(*declaration, node, other_keys, context));
}

void check_elements(const Node& node, const ValueInfo& value, const ReadContext& context) {
  const bool sound = value.type == ValueType::kList ? check_list(node, value, context)
                                                    : check_map(node, value, context);
  if (!sound || !value.element) {
    return;
  }
  for_each_child(node, [&](const Node& child) { check_value(child, *value.element, context); });
}

}  // namespace

std::optional<std::string> read_text(const Node& node, const ReadContext& context) {
  if (node.is_scalar() && node.quoted()) {
    return node.text();
  }
  return expect_scalar(node, "a text", context) ? std::optional(node.text()) : std::nullopt;
}

std::optional<bool> read_boolean(const Node& node, const ReadContext& context) {
  if (!expect_scalar(node, "true or false", context)) {
    return std::nullopt;
  }
  // The spellings of YAML 1.2.
  if (node.text() == "true" || node.text() == "True" || node.text() == "TRUE") {
    return true;
  }
  if (node.text() == "false" || node.text() == "False" || node.text() == "FALSE") {
    return false;
  }
  constexpr std::array<std::string_view, 5> kYes = {"yes", "on", "y", "Yes", "On"};
  constexpr std::array<std::string_view, 5> kNo = {"no", "off", "n", "No", "Off"};
  const bool yes = std::ranges::find(kYes, node.text()) != kYes.end();
  const bool no = std::ranges::find(kNo, node.text()) != kNo.end();
  context.diagnostics.error(node,
                            quote(node.text()) + " is neither true nor false",
                            yes  ? "write true"
                            : no ? "write false"
                                 : "");
  return std::nullopt;
}

std::optional<Address> read_address(const Node& node, const ReadContext& context) {
  if (!expect_scalar(node, "an address such as api[2]", context)) {
    return std::nullopt;
  }
  Parsed<Address> read = parse_address(node.text());
  if (!read) {
    context.diagnostics.error(node, read.mistake);
  }
  return read;
}

std::optional<Quantity> read_quantity(const Node& node,
                                      const ValueInfo& value,
                                      const ReadContext& context) {
  if (!expect_scalar(node, description_of(value), context)) {
    return std::nullopt;
  }
  if (context.names != nullptr && !node.text().empty() && is_letter(node.text().front())) {
    const std::optional<Quantity> named = read_name(node, value, context);
    return named && check_bounds(node, value, *named, context) ? named : std::nullopt;
  }
  // Arithmetic ignores percent signs: "{hits / 2}" gives 0.45 for 45%.
  const bool share = node.computed() && value.unit == QuantityKind::kRatio;
  Parsed<Quantity> read = parse_quantity(node.text(), share ? QuantityKind::kNumber : value.unit);
  if (share && read) {
    read->kind = QuantityKind::kRatio;
  }
  if (!read) {
    context.diagnostics.error(node, read.mistake);
    return std::nullopt;
  }
  return check_bounds(node, value, *read, context) ? std::optional(*read) : std::nullopt;
}

std::optional<std::size_t> read_choice(const Node& node,
                                       const ValueInfo& value,
                                       const ReadContext& context) {
  if (!expect_scalar(node, description_of(value), context)) {
    return std::nullopt;
  }
  const auto found = std::ranges::find(value.choices, node.text());
  if (found == value.choices.end()) {
    context.diagnostics.error(node,
                              fmt::format("{} is not allowed here", quote(node.text())),
                              suggestion(node.text(), value.choices));
    return std::nullopt;
  }
  return static_cast<std::size_t>(found - value.choices.begin());
}

bool check_bounds(const Node& node,
                  const ValueInfo& value,
                  const Quantity& quantity,
                  const ReadContext& context) {
  const int above = value.lower ? compare(quantity, value.lower->limit) : 1;
  const int below = value.upper ? compare(quantity, value.upper->limit) : -1;
  const bool inside = (above > 0 || (above == 0 && value.lower->inclusive)) &&
                      (below < 0 || (below == 0 && value.upper->inclusive));
  if (!inside) {
    const bool low = above < 0 || (above == 0 && !value.lower->inclusive);
    context.diagnostics.error(
        node,
        fmt::format("{} is too {}", format_quantity(quantity), low ? "low" : "high"),
        "expected " + bounds_of(value));
  }
  return inside;
}

bool check_list(const Node& node, const ValueInfo& value, const ReadContext& context) {
  if (node.is_list()) {
    return check_size(node, value, node.items().size(), context);
  }
  const bool single = node.is_scalar() && !node.is_null();
  context.diagnostics.error(
      node,
      fmt::format("found {} instead of a list", shape_of(node)),
      single ? fmt::format("write [{}]", node.text()) : "expected " + description_of(value));
  return false;
}

bool check_map(const Node& node, const ValueInfo& value, const ReadContext& context) {
  if (node.is_map()) {
    return check_size(node, value, node.entries().size(), context);
  }
  context.diagnostics.error(node,
                            fmt::format("found {} instead of a map", shape_of(node)),
                            "expected " + description_of(value));
  return false;
}

void check_value(const Node& node, const ValueInfo& value, const ReadContext& context) {
  if (value.nested != nullptr && value.type != ValueType::kObject &&
      (value.takes_script() ? node.is_map() : !node.is_list())) {
    if (node.is_map()) {  // a script, or a table of data_file.h
      check_object(node, value.nested(), context);
    }
    return;
  }
  switch (value.type) {
    case ValueType::kText:
      static_cast<void>(read_text(node, context));
      break;
    case ValueType::kBoolean:
      static_cast<void>(read_boolean(node, context));
      break;
    case ValueType::kQuantity:
      if (!node.is_scalar() || !std::ranges::count(value.choices, node.text())) {
        static_cast<void>(read_quantity(node, value, context));
      }
      break;
    case ValueType::kChoice:
      static_cast<void>(read_choice(node, value, context));
      break;
    case ValueType::kAddress:
      static_cast<void>(read_address(node, context));
      break;
    case ValueType::kList:
    case ValueType::kMap:
      check_elements(node, value, context);
      break;
    case ValueType::kObject:
      if (!node.is_scalar() || !std::ranges::count(value.choices, node.text())) {
        check_object(node, value.nested(), context);
      }
      break;
    case ValueType::kVariant:
      check_variant(node, *value.variants, context);
      break;
    case ValueType::kLaw:
      static_cast<void>(read_law(node, value.unit, context));
      break;
    case ValueType::kFormula:
      static_cast<void>(read_number_key(node, value, context));
      break;
    case ValueType::kNode:
      break;
  }
}

Node default_node(const KeyInfo& key) {
  if (!key.default_text) {
    return {};
  }
  auto source = std::make_shared<Source>(
      Source{"default of " + key.name, *key.default_text, Origin::kDefault});
  if (is_plain_word(source->text)) {
    return Node::scalar(*key.default_text, {std::move(source), 1, 1});
  }
  Diagnostics diagnostics;
  Node node = load_text(std::move(source), diagnostics);
  diagnostics.throw_if_any();
  return node;
}

namespace {

/// Whether a key may have no value: a map whose keys all have defaults. An optional map such as
/// `retry` needs a value, because it would silently be ignored.
bool may_be_empty(const KeyInfo& key) {
  return key.value.type == ValueType::kNode ||
         (key.value.type == ValueType::kObject && key.default_text);
}

/// A parameter is meant to vary, and the key may act with its other values.
bool depends_on_parameter(const KeyInfo& key, const Node& map) {
  return std::ranges::any_of(key.conditions, [&map](const KeyCondition& condition) {
    const NodeEntry* const other = map.find(condition.key);
    return other != nullptr && other->mark.source &&
           line_of(*other->mark.source, other->mark.line).find(condition.key + ": \"{") !=
               std::string_view::npos;
  });
}

}  // namespace

std::optional<std::vector<Node>> match_keys(const DeclarationInfo& declaration,
                                            const Node& node,
                                            const std::vector<std::string>& other_keys,
                                            const ReadContext& context) {
  if (node && !node.is_null() && !node.is_map()) {
    context.diagnostics.error(node,
                              fmt::format("found {} instead of a map of keys", shape_of(node)),
                              fmt::format("keys: {}", fmt::join(declaration.names(), ", ")));
    return std::nullopt;
  }
  for (const NodeEntry& entry : node.entries()) {
    if (declaration.find(entry.key) == nullptr &&
        std::ranges::find(other_keys, entry.key) == other_keys.end()) {
      report_unknown(declaration, entry, other_keys, context);
    }
  }
  std::vector<Node> nodes;
  nodes.reserve(declaration.keys.size());
  for (const KeyInfo& key : declaration.keys) {
    const NodeEntry* const entry = node.find(key.name);
    const bool given = entry != nullptr;
    if (const std::string why = given ? why_inert(key, declaration, node) : "";
        !why.empty() && !depends_on_parameter(key, node)) {
      context.diagnostics.warn(*entry, fmt::format("{} has no effect {}", key.name, why));
    }
    if (!given && key.required) {
      report_missing(
          node,
          "missing key " + quote(key.name),
          "expected " + description_of(key.value) +
              (key.value.type == ValueType::kText && !key.help.empty() ? ": " + key.help : ""),
          context);
    }
    if (given && entry->value.is_null() && !may_be_empty(key)) {
      context.diagnostics.error(*entry,
                                fmt::format("{} has no value", quote(key.name)),
                                "expected " + description_of(key.value));
      nodes.emplace_back();
      continue;
    }
    const bool is_replaced = !key.replaced_by.empty() && node.find(key.replaced_by) != nullptr;
    nodes.push_back(given ? entry->value : is_replaced ? Node() : default_node(key));
  }
  return nodes;
}

}  // namespace napkin
