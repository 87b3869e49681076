#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// `--set path=value`: an override from the command line.
struct Setting {
  std::string path;   ///< `run.seed`, `components.api.replicas`, `timeline[0].at`
  std::string value;  ///< YAML, as in the file

  /// "path=value", as `--set` takes it.
  [[nodiscard]] std::string text() const { return path + "=" + value; }
};

/// One step in a path: a key, or the index of a list item.
struct SettingStep {
  std::string key;
  std::optional<std::size_t> index;
};

/// A setting that napkin itself proposes or tries. Its path comes from the SystemModel.
using KeyChange = Setting;

/// `web.cores` for `components.web.cores`, unless `web` is also a section or a parameter.
[[nodiscard]] std::string shortest_path(const Node& root, std::string path);

/// Splits `path=value` at the first `=`. Reports a text without `=`.
[[nodiscard]] Setting read_setting(std::string_view text, Diagnostics& diagnostics);

/// Applies an override to the tree. A path starts at the top of the scenario; if its first name is
/// not a key there, it may be a parameter or a component. Missing maps are created; list items must
/// exist. A map is merged with the existing one, but a whole item of a list is replaced, and `null`
/// removes a key. The source of the new nodes is the override, and relative file names in it start
/// in `folder`.
[[nodiscard]] Node apply_setting(const Node& root,
                                 const Setting& setting,
                                 const std::string& folder,
                                 Diagnostics& diagnostics);

}  // namespace napkin
