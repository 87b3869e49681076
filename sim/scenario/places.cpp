#include "sim/scenario/places.h"

#include <algorithm>
#include <memory>
#include <string_view>
#include <utility>

#include "sim/base/ranges.h"

namespace napkin {

bool is_same_position(const Mark& one, const Mark& other) {
  return one.file() == other.file() && one.line == other.line && one.column == other.column;
}

bool Place::contains(const Mark& position) const {
  const auto is_in = [&position](const Place& inner) { return inner.contains(position); };
  return is_same_position(mark(), position) || std::ranges::any_of(value_.items(), is_in) ||
         std::ranges::any_of(value_.entries(), [&](const NodeEntry& entry) {
           return is_same_position(entry.mark, position) || is_in(entry.value);
         });
}

Node placed_at(const Node& node, const Mark& mark) {
  if (node.is_scalar()) {
    return Node::scalar(node.text(), mark, {.quoted = node.quoted()});
  }
  std::vector<NodeEntry> entries;
  entries.reserve(node.entries().size());
  for (const NodeEntry& entry : node.entries()) {
    entries.push_back({entry.key, mark, placed_at(entry.value, mark)});
  }
  const auto placed = [&mark](const Node& item) { return placed_at(item, mark); };
  return node.is_map() ? Node::map(std::move(entries), mark)
                       : Node::list(collected(node.items(), placed), mark);
}

Node option_value(std::string option, std::string value) {
  auto source = std::make_shared<const Source>(Source{std::move(option), value, Origin::kSetting});
  return Node::scalar(std::move(value), {std::move(source), 1, 1});
}

Diagnostic moved_to(const Place& place, Diagnostic mistake, const std::string& subject) {
  mistake.mark = place.mark();
  mistake.length = place.length();
  mistake.message.insert(0, subject.empty() ? "" : subject + ": ");
  return mistake;
}

void blame(const Place& place, const std::function<void()>& work) {
  try {
    work();
  } catch (const ScenarioError& error) {
    Diagnostics placed;
    for (const Diagnostic& mistake : error.diagnostics()) {
      placed.add(mistake.mark.source ? mistake : moved_to(place, mistake));
    }
    throw ScenarioError(placed);
  }
}

std::optional<Setting> setting_with(const Diagnostic& mistake) {
  constexpr std::string_view kSettingSource = "--set ";  // apply_setting adds the path
  const std::string_view name = mistake.mark.file();
  if (mistake.mark.origin() != Origin::kSetting || !name.starts_with(kSettingSource)) {
    return std::nullopt;
  }
  return Setting{std::string(name.substr(kSettingSource.size())), mistake.mark.source->text};
}

std::vector<SettingPlace> places_of_axes(const std::vector<Place>& axes) {
  return collected(axes, [](const Place& axis) {
    return SettingPlace{axis.text().substr(0, axis.text().find('=')), axis};
  });
}

}  // namespace napkin
