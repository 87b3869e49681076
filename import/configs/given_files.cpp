#include "import/configs/given_files.h"

#include <algorithm>
#include <fstream>
#include <utility>

#include <fnmatch.h>

#include "import/configs/config_words.h"
#include "sim/base/encoding.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/table/table_mistake.h"
#include "sim/table/text_lines.h"

namespace napkin::traced {

namespace {

std::filesystem::path real_path(const std::filesystem::path& path) {
  std::error_code error;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
}

bool is_below(const std::filesystem::path& path, const std::filesystem::path& folder) {
  const std::filesystem::path rest = path.lexically_relative(folder);
  return !rest.empty() && *rest.begin() != "..";
}

bool matches_pattern(const std::string& pattern, const std::string& path) {
  return fnmatch(pattern.c_str(), path.c_str(), FNM_PATHNAME) == 0;
}

}  // namespace

std::vector<std::filesystem::path> own_files_below(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  const fs::path root = real_path(folder);
  std::vector<fs::path> files;
  std::error_code error;
  fs::recursive_directory_iterator entry(
      folder, fs::directory_options::skip_permission_denied, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    std::error_code unknown;
    if ((name.starts_with('.') && name != ".docker") ||
        is_among(name, "node_modules vendor site-packages __pycache__")) {
      entry.disable_recursion_pending();
    } else if (entry->is_regular_file(unknown) &&
               (!entry->is_symlink(unknown) || is_below(real_path(entry->path()), root))) {
      files.push_back(entry->path());
    }
  }
  std::ranges::sort(files);
  return files;
}

GivenFiles::GivenFiles(const std::vector<std::string>& paths) {
  for (const std::string& path : paths) {
    std::error_code error;
    if (std::filesystem::is_directory(path, error)) {
      folders_.push_back(real_path(path));
    } else {
      files_.insert(real_path(path));
    }
  }
}

bool GivenFiles::is_inside(const std::filesystem::path& path) const {
  const std::filesystem::path real = real_path(path);
  return std::ranges::any_of(folders_, [&real](const auto& one) { return is_below(real, one); }) ||
         std::ranges::any_of(
             files_, [&real](const auto& one) { return is_below(real, one.parent_path()); });
}

bool GivenFiles::may_mount(const std::filesystem::path& folder,
                           const std::filesystem::path& source) const {
  return is_inside(folder / source) || (source.is_relative() && folders_.empty());
}

std::string GivenFiles::shown(const std::filesystem::path& path) const {
  const std::filesystem::path real = real_path(path);
  for (const std::filesystem::path& folder : folders_) {
    if (is_below(real, folder)) {
      return real.lexically_relative(folder).string();
    }
  }
  return real
      .lexically_relative(files_.empty() || !is_below(real, files_.begin()->parent_path())
                              ? real.parent_path()
                              : files_.begin()->parent_path())
      .string();
}

std::optional<ConfigText> GivenFiles::read(const std::filesystem::path& path) {
  try {
    return read_or_throw(path);
  } catch (const TableMistake& mistake) {
    note_unread(shown(path),
                mistake.hint == kSaveAsUtf8
                    ? "its line " + std::to_string(mistake.line) + " is no text; " + mistake.hint
                    : "it is no text");
    return std::nullopt;
  }
}

std::optional<ConfigText> GivenFiles::read_or_throw(const std::filesystem::path& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) {
    return std::nullopt;
  }
  ConfigText read{.file = shown(path), .path = path.string()};
  std::ifstream input(path, std::ios::binary);
  bool is_too_large = std::filesystem::file_size(path, error) > kBytesMax;
  TextLines lines(input);
  for (std::string line; input.is_open() && !is_too_large && lines.next(line);) {
    read.text.append(line).append("\n");
    is_too_large = read.text.size() > 2 * kBytesMax;  // it was compressed
  }
  if (is_too_large || !input.is_open()) {
    note_unread(read.file, is_too_large ? "it is larger than 1MiB" : "it cannot be opened");
    return std::nullopt;
  }
  return read;
}

void GivenFiles::note_use(const ConfigText& text) {
  if (!text.path.empty()) {
    used_.insert(real_path(text.path));
  }
}

bool GivenFiles::was_used(const ConfigText& text) const {
  return used_.contains(real_path(text.path));
}

void GivenFiles::note_unread(const std::string& what, const std::string& reason) {
  add_once(unread_, std::pair(what, reason));
}

/// An absolute pattern is one of the container, so its longest end that exists here stands for it.
std::vector<ConfigText> GivenFiles::on_disk(const ConfigText& from, const std::string& pattern) {
  const std::filesystem::path beside = std::filesystem::path(from.path).parent_path();
  std::string_view rest = pattern;
  std::vector<ConfigText> found;
  while (found.empty() && !rest.empty() && !from.path.empty()) {
    const std::filesystem::path wanted = beside / std::filesystem::path(rest).relative_path();
    const std::filesystem::path folder = wanted.has_parent_path() ? wanted.parent_path() : ".";
    std::set<std::filesystem::path> paths;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error);
         !error && is_inside(folder) && entry != std::filesystem::directory_iterator();
         entry.increment(error)) {
      if (matches_pattern(wanted.filename().string(), entry->path().filename().string()) &&
          is_inside(entry->path()) && real_path(entry->path()) != real_path(from.path)) {
        paths.insert(entry->path());
      }
    }
    for (const std::filesystem::path& path : paths) {
      if (std::optional<ConfigText> text = read(path)) {
        found.push_back(std::move(*text));
      }
    }
    // A bare `*.conf` would take all files beside this one.
    const std::size_t next = pattern.starts_with('/') ? rest.find('/', 1) : rest.npos;
    rest = next == rest.npos || rest.substr(next).starts_with("/*") ? "" : rest.substr(next);
  }
  return found;
}

std::vector<ConfigText> GivenFiles::included(const std::vector<ConfigText>& own,
                                             const ConfigText& from,
                                             std::uint32_t line,
                                             const std::string& pattern) {
  constexpr std::size_t kIncludesMax = 500;
  if (++includes_ > kIncludesMax || included_bytes_ > 8 * kBytesMax) {
    note_unread("further includes", "they form a loop, or are more than 500 files or 8MiB");
    return {};
  }
  // nginx counts from the folder of its main file, and the others from the including one.
  const std::string near =
      (std::filesystem::path(from.target).parent_path() / pattern).lexically_normal().string();
  std::vector<ConfigText> found;
  for (const ConfigText& one : own) {
    if (one.target != from.target && (matches_pattern(near, one.target) ||
                                      matches_pattern("/etc/nginx/" + pattern, one.target))) {
      found.push_back(one);
    }
  }
  found = found.empty() ? on_disk(from, pattern) : found;
  for (const ConfigText& one : found) {
    note_use(one);
    included_bytes_ += one.text.size();
  }
  // An image has these files itself, and they have no timer or limit.
  if (found.empty() && !has_any_part(pattern, "* mime.types _params fastcgi.conf letsencrypt")) {
    note_unread("the include in " + from.origin(line), "its file is not in the given folder");
  }
  return found;
}

}  // namespace napkin::traced
