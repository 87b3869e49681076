// A renamed component draws other random numbers, and its measures have other names. So the older
// version of a design gets the new names before it is compared.
#pragma once

#include <string>
#include <vector>

#include "sim/yaml/node.h"

namespace napkin::cli {

struct Renamed {
  Node root;
  std::vector<std::string> names{};  ///< "db to store"; empty if nothing was renamed
};

/// The older tree with the names that its components and operations have in the newer one. It is a
/// guess from their similarity, and may be invalid.
[[nodiscard]] Renamed with_new_names(const Node& before, const Node& after);

}  // namespace napkin::cli
