#include "sim/scenario/short_forms.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/patterns.h"
#include "sim/scenario/product.h"
#include "sim/yaml/loader.h"

namespace napkin {

namespace {

/// By each name of the first key of their pattern, because each key of a scenario is looked up.
const std::multimap<std::string, Node, std::less<>>& short_form_rules() {
  static const auto kRules = [] {
    Diagnostics mistakes;
    const Node table = load_text(
        std::make_shared<Source>(Source{"vocabulary.txt", std::string(short_forms_text())}),
        mistakes);
    mistakes.throw_if_any();
    std::multimap<std::string, Node, std::less<>> rules;
    for (const Node& rule : table.at("short_forms").items()) {
      for (std::string_view names = rule.at("match").entries().front().key; !names.empty();) {
        rules.emplace(take_until(names, "|"), rule);
      }
    }
    return rules;
  }();
  return kRules;
}

std::string only_letters(std::string_view name) {
  std::string letters = lower_case(name);
  std::erase_if(letters, [](char one) { return !is_letter(one); });
  return letters;
}

/// A product gives its own meaning to the names of its settings, such as Envoy to `max_retries`.
bool may_be_own_setting(const std::string& key, const Node& like) {
  const Product* const product = like ? product_for(like.text()) : nullptr;
  if (product == nullptr) {
    return like.text().contains('{') && !is_among(key, "kind like");
  }
  return std::ranges::any_of(product->settings, [&key](const OwnSetting& setting) {
    return std::ranges::any_of(joined(setting.aliases, {setting.name}), [&key](auto& name) {
      return only_letters(name) == only_letters(key);
    });
  });
}

/// The map with `written` in the place of `keys`. Absent if that would contradict another key;
/// only --set may override one.
Node with_keys_replaced(const Node& map,
                        const std::vector<std::string>& keys,
                        const Node& written,
                        const Mark& mark) {
  std::vector<NodeEntry> entries = map.entries();
  auto place = std::ranges::find(entries, keys.front(), &NodeEntry::key) - entries.begin();
  std::erase_if(entries,
                [&keys](const NodeEntry& one) { return find_in(keys, one.key) != nullptr; });
  for (const NodeEntry& one : written.entries()) {
    if (NodeEntry* const other = find_in(entries, one.key, &NodeEntry::key)) {
      const bool are_lists = other->value.is_list() && one.value.is_list();
      other->value = mark.origin() == Origin::kSetting ? merge(other->value, one.value)
                     : are_lists                       ? Node()
                                                       : united(other->value, one.value);
      if (!other->value) {
        return {};
      }
    } else {
      entries.insert(entries.begin() + std::min(place++, std::ssize(entries)),
                     {one.key, mark, one.value});
    }
  }
  return Node::map(std::move(entries), map.mark());
}

std::optional<LongForm> by_short_form(const Node& rule,
                                      const Node& map,
                                      const NodeEntry& entry,
                                      const std::map<std::string, Node>& components) {
  // A parameter may still turn out to have the long form, and a formula gives a value of any unit.
  const bool is_open =
      entry.value.is_null() || (rule.at("write").at(entry.key) &&
                                (entry.value.text().contains('{') || entry.value.computed()));
  const bool has_more = std::ranges::any_of(map.entries(), [&rule](const NodeEntry& one) {
    return is_alternative(one.key, rule.at("unless").text());
  });
  PatternValues values(components, entry.value.mark());
  const auto keys =
      is_open || has_more ? std::nullopt : values.match_some(rule.at("match"), map, entry.key);
  if (!keys || (rule.at("each") && !values.match_each(rule.at("each")))) {
    return std::nullopt;
  }
  const Node written = values.filled(rule.at("write"));
  const Node result = written ? with_keys_replaced(map, *keys, written, entry.mark) : Node();
  if (!result) {
    return std::nullopt;
  }
  const Node short_form =
      Node::map(collected(*keys, [&map](const std::string& key) { return *map.find(key); }), {});
  return LongForm{result, line_for(short_form) + " is " + line_for(written)};
}

}  // namespace

std::optional<LongForm> long_form_of(const Node& map,
                                     const Node& base,
                                     KeySite site,
                                     const std::map<std::string, Node>& components) {
  site.has_call = false;  // a probe has a call too, but its retries are something else
  const Node like = map.at("like") ? map.at("like") : base.at("like");
  for (const NodeEntry& entry : map.entries()) {
    const auto [first, last] = short_form_rules().equal_range(entry.key);
    for (auto rule = first; rule != last; ++rule) {
      if (auto form = is_rule_for(rule->second, site)
                          ? by_short_form(rule->second, map, entry, components)
                          : std::nullopt;
          form && !may_be_own_setting(entry.key, like)) {
        return form;
      }
    }
  }
  return std::nullopt;
}

}  // namespace napkin
