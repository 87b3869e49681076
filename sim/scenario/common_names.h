// Common names, such as `instances`, are replaced by the keys of their kinds before anything is
// merged or read. So all later code knows each key by one name.
#pragma once

#include <string>

#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The key for which `name` stands in this map, or else `name`. `is_root`: the map is a scenario.
[[nodiscard]] std::string own_name(const Node& map, const std::string& name, bool is_root);

/// Replaces the common names in a part of a scenario. `base` is the value that it will be merged
/// over, which may have the kind of a component.
[[nodiscard]] Node with_own_names(const Node& node,
                                  const Node& base,
                                  bool is_root,
                                  Diagnostics& diagnostics);

/// True for a key whose value has names that the user chooses.
[[nodiscard]] bool has_free_names(const std::string& key);

}  // namespace napkin
