// Short forms and synonyms of values that have only one meaning, such as `retries: 3` and
// `like: postgres`. models/vocabulary.txt lists them.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/schema/vocabulary.h"
#include "sim/yaml/node.h"

namespace napkin {

struct LongForm {
  Node map;          ///< with the long form in the place of the short one
  std::string text;  ///< "retries: 3 is retry: {retries: 3}"
};

/// Writes out the first short form among the keys of a map; nothing if it has none. `base` is the
/// map that it will be merged over. Forms that name a component need it in `components`.
[[nodiscard]] std::optional<LongForm> long_form_of(const Node& map,
                                                   const Node& base,
                                                   KeySite site,
                                                   const std::map<std::string, Node>& components);

}  // namespace napkin
