#pragma once

#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>

namespace napkin::reports {

/// A file or folder could not be written. what() contains the path and the error message of the
/// system.
class FileError : public std::runtime_error {
 public:
  FileError(const std::filesystem::path& path, const std::string& action, int error_number);
  FileError(const std::filesystem::path& path, const std::string& reason);

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  std::filesystem::path path_;
};

/// Writes `bytes` to `path` completely or not at all, even if the program is killed. Writes a
/// temporary file, flushes it to disk and renames it. Replaces an existing file or symbolic link.
/// If several programs write the same file, the last one wins. Throws FileError, for example when
/// the disk is full; `path` is then unchanged.
void write_file_atomically(const std::filesystem::path& path, std::string_view bytes);

/// Writes `bytes` to a path that the user named. Follows symbolic links. Replaces a regular file
/// atomically. Writes directly to anything else, such as a pipe, a device, or the file that is open
/// as standard output. The path `-` is the standard output. The summary of a CI job, which other
/// programs share, is appended to. Throws FileError.
void write_output_file(const std::filesystem::path& path, std::string_view bytes);

/// True if `write_output_file` would replace a file that is not empty.
[[nodiscard]] bool would_replace_content(const std::filesystem::path& path);

/// Throws FileError if `write_output_file` could not write to `path`. Opens and changes nothing.
void check_output_file(const std::filesystem::path& path);

/// Writes a new file and flushes it to disk. Error messages name `shown`, the final path.
void write_new_file(const std::filesystem::path& path,
                    const std::filesystem::path& shown,
                    std::string_view bytes);

/// A temporary folder for files that are moved to their final place when they are complete. The
/// destructor removes it with its content. Several programs may use the same place. Leftovers of
/// killed programs are removed when no other program writes there.
class TemporaryFolder {
 public:
  /// Creates the folder in `place`, which must exist.
  explicit TemporaryFolder(const std::filesystem::path& place);
  ~TemporaryFolder();
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  /// The errno value if the folder could not be created; 0 if it was.
  [[nodiscard]] int error() const { return error_; }

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  int place_ = -1;  // descriptor with a lock that all writers share
  int error_ = 0;
  std::filesystem::path path_;
};

/// True if a temporary folder may have this name.
[[nodiscard]] bool is_temporary_name(std::string_view name);

/// Flushes the entries of a folder to disk. Throws FileError.
void flush_folder(const std::filesystem::path& folder);

}  // namespace napkin::reports
