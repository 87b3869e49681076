#pragma once

// Common names, such as `instances`, and short forms are replaced by the keys of their kinds before
// anything is merged or read. So all later code knows each key by one name.

#include <map>
#include <string>
#include <vector>

#include "sim/scenario/own_settings.h"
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

/// Replaces the common names and the short forms in a part of a scenario. `base` is the value that
/// it will be merged over, which may have the kind of a component. `readings` gets each
/// replacement.
[[nodiscard]] Node with_own_names(const Node& node,
                                  const Node& base,
                                  const KeySite& site,
                                  Diagnostics& diagnostics,
                                  std::vector<Translation>* readings = nullptr);

/// Each map with a kind, by its key. The node is absent if the name has several kinds.
[[nodiscard]] std::map<std::string, Node> written_components(const Node& root);

/// The same for a whole scenario, in which operations have common names too, and short forms may
/// name its components.
[[nodiscard]] Node with_all_own_names(const Node& root,
                                      Diagnostics& diagnostics,
                                      std::vector<Translation>* readings = nullptr);

/// True for a key whose value has names that the user chooses.
[[nodiscard]] bool has_free_names(const std::string& key);

}  // namespace napkin
