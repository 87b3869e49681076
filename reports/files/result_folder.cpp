#include "reports/files/result_folder.h"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <fstream>
#include <optional>
#include <set>
#include <stdexcept>
#include <system_error>

#include <fcntl.h>
#include <nlohmann/json.hpp>

#include "reports/files/atomic_file.h"
#include "reports/files/digest.h"
#include "reports/files/json.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"

namespace napkin::reports {

namespace {

namespace fs = std::filesystem;

constexpr const char* kForeignFiles =
    "contains files that napkin did not write; choose another folder or use force";

struct Entry {
  std::string name;
  std::string sha256;  // empty while the folder is being written
};

struct Manifest {
  bool complete = false;
  bool is_partial = false;
  std::vector<Entry> entries;

  [[nodiscard]] bool lists(std::string_view name) const {
    return std::ranges::any_of(entries, [name](const Entry& entry) { return entry.name == name; });
  }
};

std::optional<std::string> bytes_of(const fs::path& path) {
  std::error_code error;
  const std::uintmax_t size = fs::file_size(path, error);
  std::ifstream stream(path, std::ios::binary);
  if (error || !stream) {
    return std::nullopt;
  }
  std::string bytes(size, '\0');
  stream.read(bytes.data(), static_cast<std::streamsize>(size));
  bytes.resize(static_cast<std::size_t>(stream.gcount()));
  return bytes;
}

std::string text_at(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

// Reads the manifest of a folder; nothing if napkin did not write it. Ignores unsafe file names, to
// prevent path traversal.
std::optional<Manifest> read_manifest(const fs::path& folder) {
  const std::optional<std::string> bytes = bytes_of(folder / kManifestName);
  const auto json = nlohmann::json::parse(bytes.value_or(""), nullptr, false);
  if (!json.is_object() || text_at(json, "made_by") != "napkin" || !json.contains("files") ||
      !json["files"].is_array()) {
    return std::nullopt;
  }
  Manifest manifest;
  manifest.complete = json.contains("complete") && json["complete"] == true;
  manifest.is_partial = json.contains("partial") && json["partial"] == true;
  for (const nlohmann::json& file : json["files"]) {
    if (file.is_object() && is_safe_file_name(text_at(file, "name"))) {
      manifest.entries.push_back({text_at(file, "name"), text_at(file, "sha256")});
    }
  }
  return manifest;
}

std::string manifest_text(bool complete, const Json::Array& files, bool is_partial = false) {
  Json manifest = Json::Object{
      {"complete", complete}, {"files", files}, {"made_by", "napkin"}, {"manifest_version", 1}};
  if (is_partial) {
    manifest.set("partial", true);
  }
  return manifest.pretty() + "\n";
}

std::string manifest_of_names(const std::set<std::string>& names) {
  return manifest_text(false, collected(names, [](const std::string& name) -> Json {
                         return Json::Object{{"name", name}};
                       }));
}

std::string manifest_of(const std::vector<OutputFile>& files, bool is_partial) {
  return manifest_text(true,
                       collected(files,
                                 [](const OutputFile& file) -> Json {
                                   return Json::Object{
                                       {"bytes", static_cast<std::uint64_t>(file.bytes.size())},
                                       {"name", file.name},
                                       {"sha256", sha256_hex(file.bytes)}};
                                 }),
                       is_partial);
}

// File names in the folder, without temporary files of napkin.
std::vector<std::string> names_in(const fs::path& folder) {
  std::error_code error;
  std::vector<std::string> names;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (!is_temporary_name(name)) {
      names.push_back(name);
    }
  }
  if (error) {
    throw FileError(folder, "list", error.value());
  }
  return names;
}

bool is_unchanged(const fs::path& folder, const Entry& entry) {
  const std::optional<std::string> bytes = bytes_of(folder / entry.name);
  return bytes.has_value() && sha256_hex(*bytes) == entry.sha256;
}

void refuse_unsafe_names(const std::vector<OutputFile>& files) {
  std::set<std::string_view> names;
  for (const OutputFile& file : files) {
    if (!is_safe_file_name(file.name) || file.name == kManifestName ||
        !names.insert(file.name).second) {
      throw std::logic_error("not a name for a file of a result: " + file.name);
    }
  }
}

void make_folder(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) {
    throw FileError(folder, "create the folder", error.value());
  }
}

// Removes files of the earlier run that this run does not replace.
void remove_obsolete(const fs::path& folder,
                     const Manifest& before,
                     const std::set<std::string>& names) {
  for (const Entry& entry : before.entries) {
    std::error_code error;
    if (!names.contains(entry.name) && entry.name != kManifestName) {
      fs::remove(folder / entry.name, error);
    }
    if (error) {
      throw FileError(folder / entry.name, "remove", error.value());
    }
  }
}

}  // namespace

FolderState inspect_result_folder(const fs::path& folder) {
  std::error_code error;
  if (!fs::exists(fs::symlink_status(folder, error))) {
    return FolderState::kAbsent;
  }
  const std::vector<std::string> names = names_in(folder);
  if (names.empty()) {
    return FolderState::kEmpty;
  }
  const std::optional<Manifest> manifest = read_manifest(folder);
  const auto is_ours = [&manifest](const std::string& name) {
    return manifest.has_value() && (name == kManifestName || manifest->lists(name));
  };
  if (!std::ranges::all_of(names, is_ours)) {
    return FolderState::kForeign;
  }
  const bool whole =
      manifest->complete && std::ranges::all_of(manifest->entries, [&](const Entry& entry) {
        return is_unchanged(folder, entry);
      });
  return whole ? FolderState::kWhole : FolderState::kTorn;
}

FolderContent content_of_result_folder(const fs::path& folder) {
  const Manifest manifest = read_manifest(folder).value_or(Manifest());
  return {collected(manifest.entries, &Entry::name), manifest.complete && !manifest.is_partial};
}

bool holds_foreign_files(const fs::path& folder) {
  constexpr int kLooksMax = 20;
  for (int look = 1; look < kLooksMax; ++look) {
    try {
      if (inspect_result_folder(folder) != FolderState::kForeign) {
        return false;
      }
    } catch (const FileError&) {
      // A file has vanished, because another run replaces the folder: check again.
    }
  }
  return inspect_result_folder(folder) == FolderState::kForeign;
}

namespace {

/// Replaces the files one by one and keeps files of other programs. If the run is killed meanwhile,
/// the manifest marks the folder as incomplete.
void write_into(const fs::path& folder, const std::vector<OutputFile>& files, bool is_partial) {
  make_folder(folder);
  const Manifest before = read_manifest(folder).value_or(Manifest());
  std::set<std::string> names;
  for (const OutputFile& file : files) {
    names.insert(file.name);
  }
  std::set<std::string> announced = names;
  for (const Entry& entry : before.entries) {
    announced.insert(entry.name);
  }
  write_file_atomically(folder / kManifestName, manifest_of_names(announced));
  flush_folder(folder);
  remove_obsolete(folder, before, names);
  for (const OutputFile& file : files) {
    write_file_atomically(folder / file.name, file.bytes);
  }
  flush_folder(folder);
  write_file_atomically(folder / kManifestName, manifest_of(files, is_partial));
  flush_folder(folder);
}

/// Exchanges two folders atomically. Returns false if that is impossible, for example for a mount
/// point.
bool trade_places(const fs::path& one, const fs::path& other) {
  const auto exchange = [&] {
#ifdef RENAME_EXCHANGE
    return ::renameat2(AT_FDCWD, one.c_str(), AT_FDCWD, other.c_str(), RENAME_EXCHANGE) == 0;
#else
    return false;
#endif
  };
  return exchange() || std::rename(one.c_str(), other.c_str()) == 0 ||  // absent or empty
         exchange();  // another run has created it in between
}

/// Writes a new folder next to the old one and exchanges them. If the program is killed, one
/// complete folder remains. Returns false and changes nothing if the system does not support it.
bool replace_folder(const fs::path& folder, const std::vector<OutputFile>& files, bool is_partial) {
  std::error_code error;
  fs::path place = fs::weakly_canonical(fs::absolute(folder), error);  // keeps symbolic links
  place = place.has_filename() ? place : place.parent_path();
  const fs::path parent = place.parent_path();
  const fs::path here = fs::current_path(error) / "";
  if (error || here.string().starts_with((place / "").string())) {
    return false;  // the folder is the caller's working folder
  }
  fs::create_directories(parent, error);
  if (error) {
    throw FileError(folder, "create the folder", error.value());
  }
  const TemporaryFolder temporary(parent);
  const fs::path whole = temporary.path() / "whole";
  if (temporary.error() != 0 || !fs::create_directory(whole, error)) {
    return false;
  }
  for (const OutputFile& file : files) {
    write_new_file(whole / file.name, folder / file.name, file.bytes);
  }
  write_new_file(whole / kManifestName, folder / kManifestName, manifest_of(files, is_partial));
  flush_folder(whole);
  if (!trade_places(whole, place)) {
    return false;
  }
  flush_folder(parent);
  const bool took_away_files = fs::exists(whole) && holds_foreign_files(whole);
  if (took_away_files && trade_places(whole, place)) {
    throw FileError(folder, kForeignFiles);  // added since the caller checked
  }
  return true;
}

}  // namespace

void write_result_folder(const fs::path& folder,
                         const std::vector<OutputFile>& files,
                         const FolderOptions& options) {
  refuse_unsafe_names(files);
  if (fs::exists(folder) && !fs::is_directory(folder)) {
    throw FileError(folder, "write into", ENOTDIR);
  }
  const bool is_foreign = holds_foreign_files(folder);
  if (is_foreign && !options.force) {
    throw FileError(folder, kForeignFiles);
  }
  if (is_foreign || !replace_folder(folder, files, options.is_partial)) {
    write_into(folder, files, options.is_partial);
  }
}

bool is_safe_file_name(std::string_view name) {
  constexpr std::size_t kLongest = 200;
  return !name.empty() && name.size() <= kLongest &&
         (is_letter(name.front()) || is_digit(name.front())) &&
         std::ranges::all_of(
             name, [](char character) { return is_name_letter(character) || character == '.'; });
}

OutputFile performance_file(const RunPerformance& performance) {
  const Json json = Json::Object{{"events_per_second", performance.events_per_second},
                                 {"memory_peak_bytes", performance.memory_peak_bytes},
                                 {"threads", performance.threads},
                                 {"wall_seconds", performance.wall_seconds}};
  return {"performance.json", json.pretty() + "\n"};
}

}  // namespace napkin::reports
