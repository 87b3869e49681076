#pragma once

// Tells designs from other files.

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace napkin::cli {

/// The little that the choice of designs must know of a file.
struct FileSummary {
  bool is_of_napkin = false;
  /// False for the YAML of other tools, and for a file that only has components for others.
  bool is_design = false;
  bool is_answer = false;
  std::string name{};
  std::set<std::string> subjects{};  ///< the operations that its users call, and its base
};

class FileSummaries {
 public:
  const FileSummary& of(const std::filesystem::path& file, int depth = 0);

 private:
  FileSummary read(const std::filesystem::path& file, int depth);

  std::map<std::filesystem::path, FileSummary> known_;
};

[[nodiscard]] bool is_yaml_path(const std::string& path);

/// Replaces each folder by the scenarios below it. Throws UsageError if it has none.
[[nodiscard]] std::vector<std::string> scenario_files(const std::vector<std::string>& paths);

}  // namespace napkin::cli
