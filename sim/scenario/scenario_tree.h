#pragma once

#include <filesystem>
#include <memory>
#include <span>
#include <vector>

#include "sim/scenario/own_settings.h"
#include "sim/scenario/setting.h"
#include "sim/scenario/workload.h"
#include "sim/schema/value_range.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// A complete scenario as plain data: extended files are merged, `--set` overrides are applied, and
/// parameters are replaced. Component declarations are read from it.
struct ScenarioTree {
  Node root;  ///< without `extends`; absent if the files could not be read
  std::shared_ptr<const Workload> workload;    ///< never null
  std::shared_ptr<const QuantityNames> names;  ///< names for values: `send_message.peak`
  std::vector<ValueRange> ranges{};            ///< uncertain values; `root` has their middles
  std::vector<Translation> translations{};

  /// A read context in which values may use the quantities of the workload. `diagnostics` and this
  /// tree must outlive it.
  [[nodiscard]] ReadContext context(Diagnostics& diagnostics) const {
    return {diagnostics, names.get()};
  }
};

/// Loads a scenario from a file. `extends: base.yaml` refers to a file relative to it, inside the
/// scenarios folder (see files.h), at most 16 levels deep. A cycle is reported with all its files.
/// Reports mistakes and stops after the first step that finds any.
[[nodiscard]] ScenarioTree load_scenario(const std::filesystem::path& path,
                                         std::span<const Setting> settings,
                                         Diagnostics& diagnostics);

/// The same for a text; it may extend files if its source has a folder.
[[nodiscard]] ScenarioTree load_scenario(std::shared_ptr<const Source> source,
                                         std::span<const Setting> settings,
                                         Diagnostics& diagnostics);

}  // namespace napkin
