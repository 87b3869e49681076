#pragma once

// Common names, such as `instances`, are replaced by the keys of their kinds before anything is
// merged or read. So all later code knows each key by one name.

#include <map>
#include <string>

#include "sim/schema/vocabulary.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The site of the value of a key, as far as the key tells it.
[[nodiscard]] KeySite site_below(const KeySite& site, const std::string& key);

/// Completes a site with the kind or the call of its map.
[[nodiscard]] KeySite site_of(const Node& map, KeySite site);

/// The key for which `name` stands there, or else `name`.
[[nodiscard]] std::string own_name(const KeySite& site, const std::string& name);

/// Replaces the common names in a part of a scenario. `base` is the value that it will be merged
/// over, which may have the kind of a component.
[[nodiscard]] Node with_own_names(const Node& node,
                                  const Node& base,
                                  const KeySite& site,
                                  Diagnostics& diagnostics);

/// Each map with a kind, by its key. The node is absent if the name has several kinds.
[[nodiscard]] std::map<std::string, Node> written_components(const Node& root);

/// Replaces the common names of operations in the calls of a whole scenario.
[[nodiscard]] Node with_own_operations(const Node& root);

/// True for a key whose value has names that the user chooses.
[[nodiscard]] bool has_free_names(const std::string& key);

}  // namespace napkin
