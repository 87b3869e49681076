// Short forms and synonyms of values that have only one meaning, such as `retries: 3` and
// `like: postgres`. models/vocabulary.txt lists them.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/scenario/setting.h"
#include "sim/schema/vocabulary.h"
#include "sim/yaml/node.h"

namespace napkin {

struct LongForm {
  Node map;          ///< with the long form in the place of the short one
  std::string text;  ///< "retries: 3 is retry: {retries: 3}"
};

/// Writes out the first short form among the keys of a map; nothing if it has none. `base` is the
/// map that it will be merged over. Forms that name a component need it in `components`.
///
/// The key of a short form stands for the keys of its long form, also above a base. So `null`
/// removes these, and the further keys of a pattern may come from the base.
[[nodiscard]] std::optional<LongForm> long_form_of(const Node& map,
                                                   const Node& base,
                                                   KeySite site,
                                                   const std::map<std::string, Node>& components);

/// For a path that leads from `map` into the value of a short form, such as `uniform.min`, the path
/// to the same value in the long form that the map has. Any other path stays as it is.
[[nodiscard]] std::vector<SettingStep> long_path_of(const Node& map,
                                                    KeySite site,
                                                    std::span<const SettingStep> path);

}  // namespace napkin
