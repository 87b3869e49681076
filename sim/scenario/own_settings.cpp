#include "sim/scenario/own_settings.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/scenario/library.h"
#include "sim/scenario/places.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

/// Takes a setting out of a map. `_` may stand for a space, and `--set` turns dots into maps. The
/// last entry counts.
std::optional<NodeEntry> take_setting(Node& map, const std::string& name) {
  std::string without_spaces = name;
  std::ranges::replace(without_spaces, ' ', '_');
  std::optional<NodeEntry> found;
  std::vector<NodeEntry> rest;
  for (NodeEntry entry : map.entries()) {
    if (entry.key == name || entry.key == without_spaces) {
      found = entry;
      continue;
    }
    const std::optional<NodeEntry> inner =
        name.starts_with(entry.key + ".")
            ? take_setting(entry.value, name.substr(entry.key.size() + 1))
            : std::nullopt;
    found = inner ? inner : found;
    if (!inner || !entry.value.entries().empty()) {
      rest.push_back(std::move(entry));
    }
  }
  map = found ? Node::map(std::move(rest), map.mark()) : map;
  return found;
}

/// The files of Redis and NATS count kb, mb and gb in powers of 1024.
Node with_binary_unit(const Node& size) {
  const std::string text = lower_case(size.text());
  for (const std::string_view prefix : {"K", "M", "G"}) {
    if (text.ends_with(lower_case(prefix) + "b")) {
      return Node::scalar(fmt::format("{}{}iB", text.substr(0, text.size() - 2), prefix),
                          size.mark());
    }
  }
  return size;
}

/// Absent if it changes nothing.
Node translated_value(const OwnSetting& setting, const Node& value) {
  const Parsed<Quantity> duration = parse_quantity(value.text(), QuantityKind::kDuration);
  const std::string word = duration && duration->whole == 0 ? "0" : value.text();
  if (const Node meant = value.is_scalar() || value.is_null() ? setting.means.at(word) : Node()) {
    return meant.text() == "keep" ? Node() : placed_at(meant, value.mark());
  }
  const std::string& text = value.text();
  if (text.empty() || text.find_first_not_of("0123456789.") != std::string::npos) {
    return setting.unit == "B" && !value.computed() ? with_binary_unit(value) : value;
  }
  std::int32_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  const bool is_count = error == std::errc() && end == text.data() + text.size();
  return Node::scalar((is_count ? std::to_string(count + setting.plus) : text) + setting.unit,
                      value.mark());
}

class SettingTranslator {
 public:
  SettingTranslator(const NodeEntry& component,
                    Diagnostics& diagnostics,
                    std::vector<Translation>& translations)
      : component_(component), diagnostics_(diagnostics), translations_(translations) {}

  /// `place` is the path of the map with the settings of `owner`, with a dot.
  void translate(const Product& owner, const std::string& place, const std::string& product) {
    std::map<std::string, NodeEntry> written;
    for (const OwnSetting& setting : owner.settings) {
      Node rest = component_.value;
      const std::optional<NodeEntry> entry = take_setting(rest, place + setting.name);
      if (entry) {
        written.emplace(setting.name, *entry);
        component_.value = place + setting.name == setting.key ? component_.value : rest;
      }
    }
    for (const ProductValue& value : owner.values) {
      if (Node rest = component_.value; !take_setting(rest, value.key)) {
        in_force_.emplace(value.key, NodeEntry{value.setting, {}, value.value});
      }
    }
    std::set<std::string> used;
    for (const OwnSetting& setting : owner.settings) {
      const auto entry = written.find(setting.name);
      if (entry != written.end() && !setting.key.empty() &&
          (setting.only_for.empty() || find_in(setting.only_for, product) != nullptr)) {
        used.insert(setting.name);
        apply(setting, entry->second, place + setting.name == setting.key);
      }
    }
    for (const ProductValue& value : owner.values) {
      complete_map(value);
    }
    for (const auto& [name, entry] : written) {
      if (!used.contains(name)) {
        const std::vector<std::string>& needs =
            find_in(owner.settings, name, &OwnSetting::name)->only_for;
        diagnostics_.warn(
            entry,
            needs.empty()
                ? fmt::format("{} has no effect: napkin does not model it; see napkin help {}",
                              name,
                              owner.name)
                : fmt::format("{} has no effect without like: {}", name, fmt::join(needs, " or ")),
            NoticeCode::kIgnoredSetting,
            fmt::format("{}.{}{}", component_.key, place, name));
      }
    }
  }

  [[nodiscard]] const Node& result() const { return component_.value; }

 private:
  /// A map of the scenario replaces that of the product, but a setting changes only one key of it.
  void complete_map(const ProductValue& map) {
    const std::string prefix = map.key + ".";
    const auto is_inside = [&prefix](const std::string& key) { return key.starts_with(prefix); };
    if (std::ranges::none_of(keys_, is_inside)) {
      return;
    }
    for (const NodeEntry& entry : map.value.entries()) {
      Node rest = component_.value;
      if (!take_setting(rest, prefix + entry.key)) {
        component_.value = put(component_.value, prefix + entry.key, entry, true);
      }
    }
  }

  /// The earlier setting of `key`, or else its default, if that is a shorter time than `value`.
  [[nodiscard]] const NodeEntry* shorter_than(const std::string& key, const Node& value) const {
    const auto other = in_force_.find(key);
    if (other == in_force_.end()) {
      return nullptr;
    }
    const Parsed<Quantity> time = parse_quantity(value.text(), QuantityKind::kDuration);
    const Parsed<Quantity> limit =
        parse_quantity(other->second.value.text(), QuantityKind::kDuration);
    return time && limit && limit->whole < time->whole ? &other->second : nullptr;
  }

  void apply(const OwnSetting& setting, const NodeEntry& entry, bool is_own_key) {
    const Node value = translated_value(setting, entry.value);
    if (!value && is_own_key) {
      static_cast<void>(take_setting(component_.value, setting.key));
    }
    if (!value || (is_own_key && value.is_map() == entry.value.is_map() &&
                   value.text() == entry.value.text())) {
      return;
    }
    if (const NodeEntry* const other =
            setting.only_shortens ? shorter_than(setting.key, value) : nullptr) {
      diagnostics_.warn(entry,
                        fmt::format("{} has no effect, because {} is only {}",
                                    setting.name,
                                    other->key,
                                    other->value.text()));
      return;
    }
    in_force_.insert_or_assign(setting.key, NodeEntry{setting.name, entry.mark, value});
    const bool is_expected = !keys_.insert(setting.key).second || is_own_key;
    component_.value =
        put(component_.value, setting.key, {setting.name, entry.mark, value}, is_expected);
    std::string key = setting.key;
    std::erase(key, '?');
    translations_.push_back(
        {component_.key,
         fmt::format(
             "{}: {} is {}: {}", setting.name, yaml_text(entry.value), key, yaml_text(value))});
  }

  /// `--set` wins over the file. In one place, the setting wins over the key.
  [[nodiscard]] Node put(const Node& node,
                         std::string_view path,
                         const NodeEntry& setting,
                         bool is_expected) const {
    if (node.is_list()) {
      return Node::list(
          collected(node.items(),
                    [&](const Node& one) { return put(one, path, setting, is_expected); }),
          node.mark());
    }
    const std::string_view step = take_until(path, ".");
    const std::string key(step.substr(0, step.find_first_of("[?")));
    std::vector<NodeEntry> entries = node.entries();
    auto entry = std::ranges::find(entries, key, &NodeEntry::key);
    if ((!node.is_map() && !node.text().empty()) || (entry == entries.end() && key != step)) {
      return node;
    }
    const auto is_set = [](const Node& one) { return one.mark().origin() == Origin::kSetting; };
    if (entry == entries.end()) {
      entries.push_back({key,
                         setting.mark,
                         path.empty()
                             ? setting.value
                             : put(Node::map({}, setting.mark), path, setting, is_expected)});
    } else if (!path.empty()) {
      entry->value = put(entry->value, path, setting, is_expected);
    } else if (entry->value.is_map() && setting.value.is_map()) {
      for (const NodeEntry& inner : setting.value.entries()) {
        entry->value =
            put(entry->value, inner.key, {setting.key, setting.mark, inner.value}, is_expected);
      }
    } else if (is_set(setting.value) || !is_set(entry->value)) {
      if (!is_expected && is_set(setting.value) == is_set(entry->value)) {
        diagnostics_.warn(
            *entry, fmt::format("{} has no effect, because {} overrides it", key, setting.key));
      }
      entry->value = setting.value;
    }
    return Node::map(std::move(entries), node.mark());
  }

  NodeEntry component_;
  Diagnostics& diagnostics_;
  std::vector<Translation>& translations_;
  std::set<std::string> keys_;                 // that a setting has written
  std::map<std::string, NodeEntry> in_force_;  // by key: its last setting, or else its default
};

}  // namespace

Node with_translated_settings(const NodeEntry& component,
                              Diagnostics& diagnostics,
                              std::vector<Translation>& translations) {
  const Node like = component.value.at("like");
  const Product* const product = like ? find_product(like.text()) : nullptr;
  const std::string name = product == nullptr ? "" : product->name;
  SettingTranslator translator(component, diagnostics, translations);
  if (product != nullptr && product->kind == component.value.at("kind").text()) {
    translator.translate(*product, "", name);
  }
  if (const Product* const library = library_of(component.value)) {
    translator.translate(*library, "client.", name);
  }
  return translator.result();
}

}  // namespace napkin
