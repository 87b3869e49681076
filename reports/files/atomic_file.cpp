#include "reports/files/atomic_file.h"

#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <system_error>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/printable.h"

namespace napkin::reports {

namespace {

constexpr std::string_view kTemporaryPrefix = ".napkin-";

// Closes a file or folder descriptor on every path.
class Descriptor {
 public:
  // Error messages name `shown`.
  Descriptor(const std::filesystem::path& path, int flags, std::filesystem::path shown)
      : path_(std::move(shown)) {
    constexpr mode_t kMode = 0666;  // reduced by the user's umask
    number_ = ::open(path.c_str(), flags | O_CLOEXEC, kMode);
  }

  ~Descriptor() {
    if (is_open()) {
      ::close(number_);
    }
  }

  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;

  [[nodiscard]] bool is_open() const { return number_ >= 0; }

  void write(std::string_view bytes) {
    while (!bytes.empty()) {
      const ssize_t written = ::write(number_, bytes.data(), bytes.size());
      if (written < 0 && errno != EINTR) {
        throw FileError(path_, "write", errno);
      }
      bytes.remove_prefix(written > 0 ? static_cast<std::size_t>(written) : 0);
    }
  }

  void flush() {
    if (::fsync(number_) != 0) {
      throw FileError(path_, "flush", errno);
    }
  }

  // Some file systems report a full disk only when the file is closed.
  void close() {
    const int number = number_;
    number_ = -1;
    if (::close(number) != 0) {
      throw FileError(path_, "close", errno);
    }
  }

 private:
  std::filesystem::path path_;
  int number_ = -1;
};

/// Removes temporary files of killed programs. Requires that no other program writes there.
void remove_leftovers(const std::filesystem::path& place) {
  std::error_code error;
  std::vector<std::filesystem::path> leftovers;
  for (std::filesystem::directory_iterator entry(place, error), end; !error && entry != end;
       entry.increment(error)) {
    if (is_temporary_name(entry->path().filename().string())) {
      leftovers.push_back(entry->path());
    }
  }
  for (const std::filesystem::path& leftover : leftovers) {
    std::filesystem::remove_all(leftover, error);
  }
}

bool is_same_file(const struct stat& one, const struct stat& other) {
  return one.st_dev == other.st_dev && one.st_ino == other.st_ino;
}

/// Standard output or standard error, if that stream is open on `file`; otherwise null.
std::FILE* stream_on(const struct stat& file) {
  for (std::FILE* const stream : {stdout, stderr}) {
    struct stat open{};
    if (::fstat(::fileno(stream), &open) == 0 && is_same_file(open, file)) {
      return stream;
    }
  }
  return nullptr;
}

/// The path at the end of a chain of symbolic links. That path need not exist.
std::filesystem::path link_target(const std::filesystem::path& path) {
  constexpr int kLinksMax = 40;  // as in Linux
  std::filesystem::path target = path;
  for (int links = 0; links < kLinksMax; ++links) {
    std::error_code error;
    const std::filesystem::path next = std::filesystem::read_symlink(target, error);
    if (error) {
      return target;
    }
    target = target.parent_path() / next;
  }
  throw FileError(path, "open", ELOOP);
}

/// True for the file to which the steps of a job of GitHub Actions append their summaries.
bool is_job_summary(const struct stat& file) {
  const char* const name = std::getenv("GITHUB_STEP_SUMMARY");
  struct stat summary{};
  return name != nullptr && ::stat(name, &summary) == 0 && is_same_file(summary, file);
}

/// True if an existing file is replaced by a rename. `target` is the end of its links.
bool is_replaced(const struct stat& file, const std::filesystem::path& target) {
  // The link of an open descriptor may name a file that was deleted since.
  struct stat named{};
  return S_ISREG(file.st_mode) && !is_job_summary(file) && ::stat(target.c_str(), &named) == 0 &&
         is_same_file(named, file);
}

void write_to_stream(std::FILE* stream, const std::filesystem::path& path, std::string_view bytes) {
  if (std::fwrite(bytes.data(), 1, bytes.size(), stream) != bytes.size() ||
      std::fflush(stream) != 0) {
    throw FileError(path, "write", errno);
  }
}

}  // namespace

FileError::FileError(const std::filesystem::path& path, const std::string& action, int error_number)
    : FileError(
          path,
          fmt::format("cannot {}: {}", action, std::generic_category().message(error_number))) {}

FileError::FileError(const std::filesystem::path& path, const std::string& reason)
    : std::runtime_error(fmt::format("{}: {}", printable(path.string()), reason)), path_(path) {}

void write_new_file(const std::filesystem::path& path,
                    const std::filesystem::path& shown,
                    std::string_view bytes) {
  Descriptor descriptor(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, shown);
  if (!descriptor.is_open()) {
    throw FileError(shown, "create", errno);
  }
  descriptor.write(bytes);
  descriptor.flush();
  descriptor.close();
}

void write_file_atomically(const std::filesystem::path& path, std::string_view bytes) {
  const TemporaryFolder temporary(path.has_parent_path() ? path.parent_path() : ".");
  if (temporary.error() != 0) {
    throw FileError(path, "create", temporary.error());
  }
  const std::filesystem::path whole = temporary.path() / "whole";
  write_new_file(whole, path, bytes);
  if (std::rename(whole.c_str(), path.c_str()) != 0) {
    throw FileError(path, "replace", errno);
  }
}

void write_output_file(const std::filesystem::path& path, std::string_view bytes) {
  if (path == "-") {
    write_to_stream(stdout, path, bytes);
    return;
  }
  const std::filesystem::path target = link_target(path);
  struct stat file{};
  if (::stat(path.c_str(), &file) != 0) {
    write_file_atomically(target, bytes);
    return;
  }
  if (std::FILE* const stream = stream_on(file)) {
    write_to_stream(stream, path, bytes);
    return;
  }
  if (is_replaced(file, target)) {
    write_file_atomically(target, bytes);
    return;
  }
  Descriptor descriptor(path, O_WRONLY | O_APPEND | O_NOCTTY, path);
  if (!descriptor.is_open()) {
    throw FileError(path, "open", errno);
  }
  descriptor.write(bytes);
  descriptor.close();
}

bool would_replace_content(const std::filesystem::path& path) {
  struct stat file{};
  return path != "-" && ::stat(path.c_str(), &file) == 0 && file.st_size > 0 &&
         stream_on(file) == nullptr && is_replaced(file, link_target(path));
}

void check_output_file(const std::filesystem::path& path) {
  if (path == "-") {
    return;
  }
  const std::filesystem::path target = link_target(path);
  struct stat file{};
  const bool exists = ::stat(path.c_str(), &file) == 0;
  if (!exists && errno != ENOENT) {
    throw FileError(path, "create", errno);
  }
  if (exists && stream_on(file) != nullptr) {
    return;
  }
  if (exists && (S_ISDIR(file.st_mode) || S_ISSOCK(file.st_mode))) {
    throw FileError(path, "open", S_ISDIR(file.st_mode) ? EISDIR : ENXIO);
  }
  if (exists && ::access(path.c_str(), W_OK) != 0) {
    throw FileError(path, "write", errno);
  }
  const std::filesystem::path folder = target.has_parent_path() ? target.parent_path() : ".";
  if ((!exists || is_replaced(file, target)) && ::access(folder.c_str(), W_OK | X_OK) != 0) {
    throw FileError(path, "create", errno);
  }
}

TemporaryFolder::TemporaryFolder(const std::filesystem::path& place)
    : place_(::open(place.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
  // Without file locks, leftovers cannot be removed safely.
  if (place_ >= 0 && ::flock(place_, LOCK_EX | LOCK_NB) == 0) {
    remove_leftovers(place);
  }
  if (place_ >= 0) {
    ::flock(place_, LOCK_SH);
  }
  std::string name = place / (std::string(kTemporaryPrefix) + "XXXXXX");
  error_ = ::mkdtemp(name.data()) == nullptr ? errno : 0;
  path_ = name;
}

TemporaryFolder::~TemporaryFolder() {
  std::error_code error;
  if (error_ == 0) {
    std::filesystem::remove_all(path_, error);
  }
  if (place_ >= 0) {
    ::close(place_);
  }
}

bool is_temporary_name(std::string_view name) {
  return name.starts_with(kTemporaryPrefix);
}

void flush_folder(const std::filesystem::path& folder) {
  Descriptor descriptor(folder, O_RDONLY | O_DIRECTORY, folder);
  if (!descriptor.is_open()) {
    throw FileError(folder, "open", errno);
  }
  descriptor.flush();
}

}  // namespace napkin::reports
