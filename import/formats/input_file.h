// The files that `init` and `calibrate` read, and the messages about them.
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/table/json_stream.h"
#include "sim/yaml/node.h"

namespace napkin::traced {

/// A place in a file. Line 0 stands for the whole file.
struct FilePlace {
  std::filesystem::path file{};
  std::uint32_t line = 0;
  std::uint32_t column = 1;
};

/// The place of a value whose line is unknown.
[[nodiscard]] Node whole_file(const std::filesystem::path& file);

/// Throws a ScenarioError that names the place.
[[noreturn]] void refuse_at(const FilePlace& place, std::string message, std::string hint = {});

/// Throws a ScenarioError if the file cannot be read.
[[nodiscard]] std::ifstream open_input(const std::filesystem::path& file);

/// Reads the JSON of a file or a pipe, see `read_json`. Throws ScenarioError.
std::optional<std::uint32_t> read_json_file(const std::filesystem::path& file,
                                            std::string_view expected,
                                            const JsonTaker& take);

/// The files below a folder with one of the `extensions`, such as ".json .jsonl", before an
/// optional ".gz". None if the path is no folder.
[[nodiscard]] std::vector<std::filesystem::path> files_below(const std::string& path,
                                                             const std::string& extensions);

/// The files that the user named. A folder stands for its `files_below`. Throws ScenarioError.
[[nodiscard]] std::vector<std::filesystem::path> files_of(const std::vector<std::string>& paths,
                                                          const std::string& extensions);

}  // namespace napkin::traced
