#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>
#include <string>

#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The limits of a scenario file. Files are untrusted: within these limits, no input takes more
/// than 64 MiB or 200 ms.
struct LoadLimits {
  std::size_t file_bytes_max = std::size_t{1} << 20U;
  std::size_t depth_max = 32;
  std::size_t nodes_max = 100'000;
  std::size_t keys_max = 1'024;  ///< of one map
  std::size_t scalar_bytes_max = 4'096;
  std::size_t key_bytes_max = 128;
  bool allows_any_bytes_in_comments = false;  ///< then only keys and values must be UTF-8
};

/// Parses a YAML text into a tree. Supports maps, lists and scalars in block or flow style, and
/// comments, anchors, aliases and merge keys. Rejects tags, duplicate or empty keys, keys that are
/// not scalars, further documents, control characters and invalid UTF-8. Reports all mistakes that
/// can be found without guessing. Returns an absent node if the text is not YAML.
[[nodiscard]] Node load_text(std::shared_ptr<const Source> source,
                             Diagnostics& diagnostics,
                             const LoadLimits& limits = {});

/// The same for a file. Reports the reason if the file cannot be read.
[[nodiscard]] Node load_file(const std::filesystem::path& path,
                             Diagnostics& diagnostics,
                             Origin origin = Origin::kFile,
                             const LoadLimits& limits = {});

}  // namespace napkin
