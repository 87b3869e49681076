#include "sim/spec/timeline_verb.h"

#include <algorithm>

namespace napkin {

namespace {

std::vector<VerbKind>& registered() {
  static std::vector<VerbKind> verbs;
  return verbs;
}

/// Whether `other` is a wider bound; no bound is the widest.
bool is_beyond(const std::optional<Bound>& bound, const std::optional<Bound>& other, int sign) {
  return bound && (!other || sign * other->limit.value > sign * bound->limit.value);
}

}  // namespace

const std::vector<VerbKind>& timeline_verbs() {
  static const std::vector<VerbKind> kVerbs = [] {
    std::ranges::sort(registered(), {}, &VerbKind::name);
    return registered();
  }();
  return kVerbs;
}

void add_timeline_verb(VerbKind verb) {
  registered().push_back(verb);
}

void join_keys(std::vector<KeyInfo>& joined,
               const std::string& owner,
               const std::vector<KeyInfo>& own) {
  for (const KeyInfo& key : own) {
    auto known = std::ranges::find(joined, key.name, &KeyInfo::name);
    const std::string help = ": " + key.help;
    if (known == joined.end()) {
      known = joined.insert(known, key);
      known->required = false;
      known->optional = !key.default_text;
      known->help = "with " + owner + help;
    } else if (known->help.ends_with(help)) {
      const bool is_named = known->goes_with.back() == owner;  // several kinds have one action
      known->help.insert(known->help.size() - help.size(), is_named ? "" : " and " + owner);
    } else {
      known->help += "; with " + owner + help;
    }
    known->goes_with.push_back(owner);
    if (is_beyond(known->value.lower, key.value.lower, -1)) {
      known->value.lower = key.value.lower;
    }
    if (is_beyond(known->value.upper, key.value.upper, 1)) {
      known->value.upper = key.value.upper;
    }
  }
}

}  // namespace napkin
