#include "sim/scenario/patterns.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/scenario/parameters.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

constexpr std::pair<std::string_view, QuantityKind> kPatternUnits[] = {
    {"duration", QuantityKind::kDuration},
    {"rate", QuantityKind::kRate},
    {"ratio", QuantityKind::kRatio},
    {"bytes", QuantityKind::kBytes},
    {"bandwidth", QuantityKind::kBandwidth},
    {"money", QuantityKind::kMoney},
    {"count", QuantityKind::kCount},
    {"number", QuantityKind::kNumber}};

/// "33.3333%" for "33.333333333333336%".
std::string with_short_fraction(const std::string& text) {
  constexpr std::size_t kDigitsMax = 12;
  const std::string digits = text.substr(0, text.find_first_not_of("0123456789."));
  const Parsed<Quantity> number = parse_quantity(digits, QuantityKind::kNumber);
  return number && digits.size() > kDigitsMax && digits.find('.') != std::string::npos
             ? fmt::format("{:.6g}{}", number->value, text.substr(digits.size()))
             : text;
}

/// "v" for "{v}"; empty for any other text.
std::string_view sole_variable(std::string_view text) {
  return text.starts_with('{') && text.find('}') + 1 == text.size()
             ? text.substr(1, text.size() - 2)
             : "";
}

}  // namespace

bool is_alternative(std::string_view word, std::string_view names) {
  while (!names.empty()) {
    if (take_until(names, "|") == word) {
      return true;
    }
  }
  return false;
}

bool is_rule_for(const Node& rule, const KeySite& site) {
  return std::ranges::any_of(site.names(), [&rule](const auto& name) {
    const std::string whole = name.first + "." + name.second;
    return is_among(whole.substr(0, whole.size() - 1), rule.at("in").text());
  });
}

std::string line_for(const Node& node) {
  const std::string text = yaml_text(node);
  return node.is_map() ? text.substr(1, text.size() - 2) : text;
}

Node united(const Node& first, const Node& second) {
  if (!first || first.mark().origin() == Origin::kProduct) {
    return second;
  }
  if (first.is_list() && second.is_list()) {
    return Node::list(joined(first.items(), second.items()), first.mark());
  }
  if (!first.is_map() || !second.is_map()) {
    return first.is_scalar() && first.text() == second.text() ? first : Node();
  }
  std::vector<NodeEntry> entries = first.entries();
  for (const NodeEntry& entry : second.entries()) {
    const Node value = united(first.at(entry.key), entry.value);
    if (!value) {
      return {};
    }
    if (const auto known = std::ranges::find(entries, entry.key, &NodeEntry::key);
        known != entries.end()) {
      known->value = value;
    } else {
      entries.push_back(entry);
    }
  }
  return Node::map(std::move(entries), first.mark());
}

void PatternValues::bind(const std::string& name, const Node& value) {
  std::erase_if(values_, [&name](const NodeEntry& one) { return one.key == name; });
  values_.push_back({name, mark_, value});
}

void PatternValues::bind(const std::string& name, const std::string& text) {
  if (text.empty()) {
    return;
  }
  bind(name, Node::scalar(text, mark_));
  const auto component = components_.find(text);
  const Node on = component == components_.end() ? Node() : component->second.at("on");
  const std::vector<Node> calls = collected(on.entries(), [&](const NodeEntry& one) {
    return Node::scalar(text + "." + one.key, mark_);
  });
  if (!calls.empty()) {
    bind(name + "_operations", Node::list(calls, mark_));
    bind(name + "_operation", calls.front());
  }
}

bool PatternValues::match_variable(std::string_view variable, const Node& value) {
  const std::string name(take_until(variable, ":"));
  const std::string_view type = variable;
  bind(name, value.text());
  bind(name, value);
  if (type == "fraction") {
    const Parsed<Quantity> read = parse_quantity(value.text(), QuantityKind::kNumber);
    return read && read->value < 1;
  }
  for (const auto& [unit, kind] : kPatternUnits) {
    if (type == unit) {
      const Parsed<Quantity> read = parse_quantity(value.text(), kind);
      if (read && !parse_any_quantity(value.text())) {
        bind(name, format_quantity(*read));  // a formula does not know that 2m is a time
      }
      return read.has_value();
    }
  }
  const auto component = components_.find(value.text());
  return type.empty() ||
         type == (value.is_map()    ? "map"
                  : value.is_list() ? "list"
                                    : "text") ||
         (component != components_.end() &&
          (type == "component" || is_alternative(component->second.at("kind").text(), type)));
}

/// A variable takes as little as it can.
bool PatternValues::match_text(std::string_view pattern, std::string_view text) {
  if (pattern.find('{') == std::string_view::npos) {
    return pattern == text;
  }
  const std::string_view literal = take_until(pattern, "{");
  if (!text.starts_with(literal)) {
    return false;
  }
  text.remove_prefix(literal.size());
  const std::string_view variable = take_until(pattern, "}");
  for (std::size_t length = 1; length <= text.size(); ++length) {
    if (match_text(pattern, text.substr(length)) &&
        match_variable(variable,
                       Node::scalar(std::string(trimmed(text.substr(0, length))), mark_))) {
      return true;
    }
  }
  return false;
}

bool PatternValues::match(const Node& pattern, const Node& value) {
  constexpr std::size_t kTextMax = 100;
  if (pattern.is_map()) {
    const auto keys = match_some(pattern, value);
    return keys && keys->size() == value.entries().size();
  }
  if (pattern.is_list()) {
    return value.is_list() &&
           std::ranges::equal(
               pattern.items(), value.items(), [this](const Node& one, const Node& item) {
                 return match(one, item);
               });
  }
  if (const std::string_view variable = sole_variable(pattern.text()); !variable.empty()) {
    return match_variable(variable, value);
  }
  return value.is_scalar() && value.text().size() < kTextMax &&
         (is_alternative(value.text(), pattern.text()) || match_text(pattern.text(), value.text()));
}

std::optional<std::vector<std::string>> PatternValues::match_some(const Node& pattern,
                                                                  const Node& map,
                                                                  const std::string& preferred) {
  std::vector<std::string> keys;
  for (const NodeEntry& wanted : pattern.entries()) {
    const std::string names = wanted.key.substr(0, wanted.key.find('?'));
    const NodeEntry* const entry =
        is_alternative(preferred, names)
            ? map.find(preferred)
            : find_in(map.entries(), true, [&](const NodeEntry& one) {
                return is_alternative(one.key, names) && one.mark.origin() != Origin::kProduct;
              });
    if (entry == nullptr ? names == wanted.key : !match(wanted.value, entry->value)) {
      return std::nullopt;
    }
    if (entry != nullptr) {
      keys.push_back(entry->key);
    }
  }
  return map.is_map() ? std::optional(keys) : std::nullopt;
}

bool PatternValues::match_each(const Node& each) {
  const Node all = Node::map(values_, mark_).at(each.at("of").text());
  std::vector<Node> items = all.items();
  for (const NodeEntry& entry : all.entries()) {
    items.push_back(Node::map(
        {{"key", mark_, Node::scalar(entry.key, mark_)}, {"value", mark_, entry.value}}, mark_));
  }
  Node entries;
  for (Node& item : items) {
    PatternValues own = *this;
    item = own.match(each.at("match"), item) ? own.filled(each.at("write")) : Node();
    if (!item) {
      return false;
    }
    entries = &item == items.data() || entries ? united(entries, item) : entries;
  }
  bind("items", Node::list(items, mark_));
  if (entries) {
    bind("entries", entries);
  }
  return !items.empty();
}

Node PatternValues::filled_text(const std::string& form) const {
  const Node values = Node::map(values_, mark_);
  if (Node whole = values.at(sole_variable(form))) {
    return whole;
  }
  Diagnostics mistakes;
  const Node text =
      Parameters(values, mistakes).substitute(Node::scalar(form, mark_, {.quoted = true}));
  return mistakes.empty() ? Node::scalar(with_short_fraction(text.text()), mark_) : Node();
}

Node PatternValues::filled(const Node& form) const {
  if (form.is_scalar()) {
    return filled_text(form.text());
  }
  if (form.is_list()) {
    const std::vector<Node> items =
        collected(form.items(), [this](const Node& item) { return filled(item); });
    return std::ranges::any_of(items, std::logical_not()) ? Node() : Node::list(items, mark_);
  }
  std::vector<NodeEntry> entries;
  for (const NodeEntry& entry : form.entries()) {
    const Node key = filled_text(entry.key.substr(0, entry.key.find('?')));
    if (const Node value = filled(entry.value); key && value) {
      entries.push_back({key.text(), mark_, value});
    } else if (!entry.key.ends_with('?')) {
      return {};
    }
  }
  return Node::map(std::move(entries), mark_);
}

}  // namespace napkin
