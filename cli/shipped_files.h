#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "teaching/shipped_scenarios.h"

namespace napkin::cli {

/// The text of a shipped scenario or table, by its path below the folder `scenarios`.
[[nodiscard]] std::optional<std::string_view> shipped_file(std::string_view path);

/// A copy of a shipped scenario, with the files that it needs.
struct ShippedCopy {
  struct File {
    std::string name;  ///< without a folder
    std::string text;
  };

  std::string text;         ///< of the scenario
  std::vector<File> files;  ///< the files that it extends, imports or reads, also indirectly
};

/// The copy expects its files in `folder`, which is beside the scenario.
[[nodiscard]] ShippedCopy copy_with_files(const ShippedScenario& scenario, std::string_view folder);

}  // namespace napkin::cli
