#include "cli/compare/tree_edits.h"

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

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
  } else if (before.is_list() && after.is_list() && before.items().size() == after.items().size()) {
    for (std::size_t index = 0; index < after.items().size(); ++index) {
      add_changed(
          fmt::format("{}[{}]", path, index), before.items()[index], after.items()[index], all);
    }
  } else if (ChangedKey key{path, before ? unquoted(before) : "", after ? unquoted(after) : ""};
             key.before != key.after) {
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
