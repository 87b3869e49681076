#include "cli/compare/tree_edits.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/scenario/bases.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

/// "0.5s" is "500ms".
bool is_same(const std::string& one, const std::string& other) {
  const Parsed<Quantity> first = parse_any_quantity(one);
  const Parsed<Quantity> second = parse_any_quantity(other);
  // Doubles cannot tell large seeds apart, so numbers without a unit must have the same text.
  return one == other ||
         (first && second && first->kind == second->kind && first->value == second->value &&
          !(is_digit(one.back()) && is_digit(other.back())));
}

void add_changed(const std::string& path,
                 const Node& before,
                 const Node& after,
                 std::vector<ChangedKey>& all);

/// Their order has no meaning, so the equal events are set aside first.
void add_changed_events(const Node& before, const Node& after, std::vector<ChangedKey>& all) {
  std::vector<Node> old = before.items();
  std::vector<std::size_t> changed;
  for (std::size_t index = 0; index < after.items().size(); ++index) {
    const auto same = std::ranges::find_if(
        old, [&](const Node& one) { return changed_keys(one, after.items()[index]).empty(); });
    if (same == old.end()) {
      changed.push_back(index);
    } else {
      old.erase(same);
    }
  }
  for (std::size_t number = 0; number < std::max(changed.size(), old.size()); ++number) {
    const Node earlier = number < old.size() ? old[number] : Node();
    if (number < changed.size()) {
      add_changed(fmt::format("timeline[{}]", changed[number]),
                  earlier,
                  after.items()[changed[number]],
                  all);
    } else {
      all.push_back({"the event " + yaml_text(earlier), yaml_text(earlier), ""});
    }
  }
}

void add_changed(const std::string& path,
                 const Node& before,
                 const Node& after,
                 std::vector<ChangedKey>& all) {
  if (before.is_map() && after.is_map()) {
    const std::string prefix = path.empty() || path == "components" ? "" : path + ".";
    for (const NodeEntry& entry : after.entries()) {
      add_changed(prefix + entry.key, before.at(entry.key), entry.value, all);
    }
    for (const NodeEntry& entry : before.entries()) {
      if (after.find(entry.key) == nullptr) {
        add_changed(prefix + entry.key, entry.value, {}, all);
      }
    }
  } else if (path == "timeline") {
    add_changed_events(before, after, all);
  } else if (before.is_list() && after.is_list() && before.items().size() == after.items().size()) {
    for (std::size_t index = 0; index < after.items().size(); ++index) {
      add_changed(
          fmt::format("{}[{}]", path, index), before.items()[index], after.items()[index], all);
    }
  } else if (ChangedKey key{path, before ? unquoted(before) : "", after ? unquoted(after) : ""};
             !is_same(key.before, key.after)) {
    all.push_back(std::move(key));
  }
}

}  // namespace

std::vector<ChangedKey> changed_keys(const Node& before, const Node& after) {
  std::vector<ChangedKey> all;
  add_changed("", before, after, all);
  return all;
}

Node with_key(const Node& map, const std::string& key, const Node& value) {
  if (!value) {
    return map ? without(map, {key}) : map;
  }
  std::vector<NodeEntry> entries = map.entries();
  if (NodeEntry* const known = find_in(entries, key, &NodeEntry::key)) {
    known->value = value;
  } else {
    entries.push_back({key, value.mark(), value});
  }
  return Node::map(std::move(entries), map ? map.mark() : value.mark());
}

}  // namespace napkin::cli
