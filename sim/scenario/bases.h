#pragma once

#include <string>  // string
#include <vector>  // vector

#include "sim/scenario/own_settings.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// Merges `above` over `base`. Maps are merged key by key: the keys of the base keep their order,
/// and new keys follow. Scalars and lists are replaced. `key: null` (or `~`) removes the key.
/// Components of different `kind` and distributions are replaced as a whole.
[[nodiscard]] Node merge(const Node& base, const Node& above);

/// True for an explicit null, which removes its key. A key without a value changes nothing.
[[nodiscard]] bool takes_out(const Node& value);

/// True if the map `above` replaces `base` as a whole.
[[nodiscard]] bool says_something_else(const Node& base, const Node& above);

/// The map without some of its keys.
[[nodiscard]] Node without(const Node& map, const std::vector<std::string>& keys);

/// Loads the scenario file that `name` refers to, relative to the file that contains `name` (see
/// files.h). Reports mistakes and then returns an absent node.
[[nodiscard]] Node load_named(const Node& name, Diagnostics& diagnostics);

/// The scenario merged over the files that it extends, directly or not, without `extends`. Reports
/// mistakes and then returns an absent node. `readings` gets the common names and short forms.
[[nodiscard]] Node with_bases(const Node& root,
                              Diagnostics& diagnostics,
                              std::vector<Translation>* readings = nullptr);

}  // namespace napkin
