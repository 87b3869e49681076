// YAML files of other programs. They may be large, and have several documents.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/yaml/node.h"

namespace napkin::traced {

/// The documents of a YAML file, without empty ones. Throws ScenarioError.
[[nodiscard]] std::vector<Node> read_yaml_documents(const std::filesystem::path& file);

/// "compose.yaml:12", for the comments of a scenario.
[[nodiscard]] std::string origin_of(const Mark& mark);

}  // namespace napkin::traced
