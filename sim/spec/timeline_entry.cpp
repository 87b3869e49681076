#include "sim/spec/timeline_entry.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"
#include "sim/spec/timeline_verb.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

/// The times, the verbs, and then the further keys of the verbs.
const DeclarationInfo& entry_keys() {
  static const DeclarationInfo kKeys = [] {
    DeclarationInfo all = declaration_of<OccurrenceKeys>().info();
    all.about = "An event during the run";
    std::vector<KeyInfo> further;
    for (const VerbKind& verb : timeline_verbs()) {
      const std::vector<KeyInfo>& keys = verb.keys().keys;
      all.keys.push_back(keys.front());
      all.keys.back().required = false;
      all.keys.back().optional = true;
      join_keys(further, verb.name(), {keys.begin() + 1, keys.end()});
    }
    all.keys.insert(all.keys.end(), further.begin(), further.end());
    return all;
  }();
  return kKeys;
}

/// The verb of an entry; null if it does not have exactly one.
const VerbKind* find_verb(const Node& node) {
  const VerbKind* found = nullptr;
  for (const VerbKind& verb : timeline_verbs()) {
    if (node.find(verb.name()) != nullptr) {
      if (found != nullptr) {
        return nullptr;
      }
      found = &verb;
    }
  }
  return found;
}

std::string all_names() {
  std::string names;
  for (const VerbKind& verb : timeline_verbs()) {
    const bool is_last = &verb == &timeline_verbs().back();
    names += (names.empty() ? "" : is_last ? " or " : ", ") + verb.name();
  }
  return names;
}

/// Reports the keys of other verbs.
void check_owners(const TimelineEntry& entry, const ReadContext& context) {
  for (const NodeEntry& given : entry.node.entries()) {
    const KeyInfo* const key = entry_keys().find(given.key);
    if (key != nullptr && !key->goes_with.empty() &&
        std::ranges::find(key->goes_with, entry.kind->name()) == key->goes_with.end()) {
      const std::string owners = fmt::format("{}", fmt::join(key->goes_with, " or "));
      context.diagnostics.error(
          given, fmt::format("{} requires {}", key->name, owners), "remove it");
    }
  }
}

std::optional<TimelineEntry> read_entry(const Node& node,
                                        const ValueInfo& info,
                                        const ReadContext& context) {
  const std::size_t mistakes_before = context.diagnostics.count();
  if (node.is_list() || (node.is_scalar() && !node.is_null())) {
    static_cast<void>(match_keys(info.nested(), node, {}, context));  // reports the mistake
    return std::nullopt;
  }
  TimelineEntry entry{
      .when = declaration_of<OccurrenceKeys>().read(node, context, info.nested().names()),
      .kind = find_verb(node),
      .node = node};
  if (entry.kind == nullptr) {
    if (context.diagnostics.count() == mistakes_before) {
      KeyPlaces(node, context)
          .error("at", "expected exactly one action", "write one of " + all_names());
    }
    return std::nullopt;
  }
  // Unknown keys were reported with those of the times.
  entry.verb = entry.kind->read(node, context, collected(node.entries(), &NodeEntry::key));
  check_owners(entry, context);
  return entry;
}

}  // namespace

/// "slow_link api" reads "slow link of api".
std::string TimelineEntry::text() const {
  return yaml_text(node);
}

std::string TimelineEntry::describe(const std::string& host) const {
  std::string words = kind->name();
  if (const std::size_t place = words.find('_'); place != std::string::npos) {
    words = words.replace(place, 1, " ") + " of";
  }
  return words + " " + (host.empty() ? verb->target() : host);
}

Value<TimelineEntry> timeline_entry_value() {
  return {{.type = ValueType::kObject, .nested = entry_keys}, read_entry};
}

}  // namespace napkin
