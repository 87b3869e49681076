// Sorts the files and folders of `--facts`. A folder may be a whole repository.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "import/configs/given_files.h"
#include "import/formats/manifests.h"

namespace napkin::traced {

class FactFiles {
 public:
  /// Without traces, only manifests and configuration are facts. Throws ScenarioError.
  FactFiles(const std::vector<std::string>& paths, bool has_traces);

  /// All but the configuration of products.
  [[nodiscard]] const std::vector<std::filesystem::path>& files() const { return files_; }

  /// Empty without Kustomize.
  [[nodiscard]] std::string advice() const;

  /// The programs of the manifests and of the configuration files. Adds notes on the files that it
  /// leaves out. Throws ScenarioError.
  [[nodiscard]] std::vector<Deployed> deployed(std::vector<Node> documents,
                                               std::vector<std::string>& notes);

 private:
  void add_named_file(const std::filesystem::path& file);
  void add_folder(const std::filesystem::path& folder, bool has_traces);
  void add_repository(const std::filesystem::path& folder, bool has_traces);
  void add_one_stack(const std::vector<ConfigText>& compose,
                     const std::vector<ConfigText>& objects);
  void add_fact_file(const std::filesystem::path& file);
  void add_notes(std::vector<std::string>& notes);

  GivenFiles given_;
  std::vector<std::filesystem::path> files_;
  std::vector<std::filesystem::path> kustomizations_;
  std::vector<LooseConfig> configs_;
  std::vector<ConfigText> other_stacks_;
  std::vector<std::string> unread_formats_;
  std::size_t skipped_ = 0;
};

}  // namespace napkin::traced
