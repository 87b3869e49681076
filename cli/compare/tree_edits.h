// Reading and changing the trees of two versions of a design.
#pragma once

#include <string>
#include <vector>

#include "sim/yaml/node.h"

namespace napkin::cli {

/// A key with another value. An empty text stands for a key that is absent.
struct ChangedKey {
  std::string path;  ///< as for `--set`; for a removed event, its text
  std::string before;
  std::string after;
};

/// In the order of the newer version. Lists of different lengths count as one value.
[[nodiscard]] std::vector<ChangedKey> changed_keys(const Node& before, const Node& after);

/// The map with this value for the key; an absent value removes the key.
[[nodiscard]] Node with_key(const Node& map, const std::string& key, const Node& value);

}  // namespace napkin::cli
