// The files that a user has given to `init`, and those that they may refer to.
#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "import/configs/configuration.h"

namespace napkin::traced {

/// The regular files below a folder, in the order of their paths. Leaves out hidden ones, those of
/// other projects such as `node_modules`, and links that lead out of the folder.
[[nodiscard]] std::vector<std::filesystem::path> own_files_below(
    const std::filesystem::path& folder);

class GivenFiles {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{1} << 20U;

  /// `paths` are files and folders.
  explicit GivenFiles(const std::vector<std::string>& paths);

  /// True for a place in a given folder, or below the folder of a given file.
  [[nodiscard]] bool is_inside(const std::filesystem::path& path) const;

  /// A Compose file that the user has named may also mount files from its neighbouring folders.
  /// `source` is written in a file of `folder`.
  [[nodiscard]] bool may_mount(const std::filesystem::path& folder,
                               const std::filesystem::path& source) const;

  /// Its path below the given folder; otherwise its name.
  [[nodiscard]] std::string shown(const std::filesystem::path& path) const;

  /// Nothing for a missing file, and, after a note, for one that is too large or no text.
  [[nodiscard]] std::optional<ConfigText> read(const std::filesystem::path& path);

  /// The same, but throws a TableMistake for a file that is no text.
  [[nodiscard]] std::optional<ConfigText> read_or_throw(const std::filesystem::path& path);

  /// Tells that a program has read this text.
  void note_use(const ConfigText& text);
  [[nodiscard]] bool was_used(const ConfigText& text) const;

  /// Adds "FILE, because REASON" to `unread`.
  void note_unread(const std::string& what, const std::string& reason);

  /// The files that could decide a result and are left out, each with its reason.
  [[nodiscard]] const std::vector<std::pair<std::string, std::string>>& unread() const {
    return unread_;
  }

  /// Finds the files of an include: first among those of the program, then on the disk.
  [[nodiscard]] std::vector<ConfigText> included(const std::vector<ConfigText>& own,
                                                 const ConfigText& from,
                                                 std::uint32_t line,
                                                 const std::string& pattern);

 private:
  [[nodiscard]] std::vector<ConfigText> on_disk(const ConfigText& from, const std::string& pattern);

  std::vector<std::filesystem::path> folders_;  // canonical, like the next two
  std::set<std::filesystem::path> files_;
  std::set<std::filesystem::path> used_;
  std::vector<std::pair<std::string, std::string>> unread_;
  std::size_t includes_ = 0;
  std::size_t included_bytes_ = 0;
};

}  // namespace napkin::traced
