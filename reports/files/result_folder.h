#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "reports/files/format_registry.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// A folder with the files of one run. Its manifest, manifest.json, lists the size and SHA-256 of
/// each file and marks the folder as written by napkin.
///
/// A new folder is written next to the old one and replaces it atomically, so readers find either
/// the old or the new results. If that is impossible (other files in the folder, or a mount point),
/// the files are replaced one by one. The manifest then contains "complete": false until the last
/// file is written.

inline constexpr std::string_view kManifestName = "manifest.json";

enum class FolderState {
  kAbsent,
  kEmpty,    // no files except temporary files of napkin
  kWhole,    // exactly the files of a complete manifest, with the right content
  kTorn,     // written by napkin, but interrupted, or with missing or changed files
  kForeign,  // contains files that napkin did not write
};

[[nodiscard]] FolderState inspect_result_folder(const std::filesystem::path& folder);

/// True if the folder contains files that napkin did not write. Checks again if another run
/// replaces the folder meanwhile.
[[nodiscard]] bool holds_foreign_files(const std::filesystem::path& folder);

/// What the manifest of a folder says.
struct FolderContent {
  std::vector<std::string> files{};  // empty without a manifest
  bool is_complete = false;          // all were written, and their command was not stopped
};

[[nodiscard]] FolderContent content_of_result_folder(const std::filesystem::path& folder);

struct FolderOptions {
  bool force = false;       // write even if the folder contains other files; they are kept
  bool is_partial = false;  // a signal or a budget has stopped the command
};

/// Writes `files` to `folder` and removes other files of an earlier run. If several programs write
/// the same folder, the last one wins. Throws FileError if the folder contains files of other
/// programs (unless forced), or if writing fails. Throws std::logic_error for unsafe or duplicate
/// names.
void write_result_folder(const std::filesystem::path& folder,
                         const std::vector<OutputFile>& files,
                         const FolderOptions& options = {});

/// True if `name` is a plain file name: letters, digits, '.', '_' and '-', at most 200 bytes,
/// starting with a letter or digit.
[[nodiscard]] bool is_safe_file_name(std::string_view name);

/// performance.json: the figures that depend on the machine. All other files are the same on every
/// machine.
[[nodiscard]] OutputFile performance_file(const RunPerformance& performance);

}  // namespace napkin::reports
