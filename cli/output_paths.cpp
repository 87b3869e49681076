#include "cli/output_paths.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <system_error>

#include <fmt/format.h>

#include "cli/process/interrupt.h"
#include "reports/files/atomic_file.h"
#include "sim/base/printable.h"

namespace napkin::cli {

namespace {

std::filesystem::path without_links(const std::string& path) {
  std::error_code error;
  const std::filesystem::path whole = std::filesystem::absolute(path, error);
  const std::filesystem::path resolved = std::filesystem::weakly_canonical(whole, error);
  return error ? whole : resolved;
}

/// True for a pipe or a device.
bool is_stream(const std::string& path) {
  std::error_code error;
  return std::filesystem::is_other(path, error);
}

}  // namespace

void check_outputs(const std::vector<std::string>& outputs,
                   const std::vector<std::string>& inputs) {
  std::set<std::filesystem::path> taken;
  for (const std::string& input : inputs) {
    taken.insert(without_links(input));
  }
  for (const std::string& output : outputs) {
    if (output.empty() || output == "-") {
      continue;
    }
    reports::check_output_file(output);
    if (!is_stream(output) && !taken.insert(without_links(output)).second) {
      throw reports::FileError(output, "is also a scenario or another output; choose another path");
    }
  }
}

std::FILE* text_stream(const std::vector<std::string>& outputs) {
  return std::ranges::find(outputs, "-") == outputs.end() ? stdout : stderr;
}

void write_output(const std::string& path, std::string_view bytes) {
  if (path.empty()) {
    return;
  }
  std::optional<Interrupt::AtOnce> waiting;
  if (is_stream(path)) {
    std::fflush(stdout);
    waiting.emplace();
  }
  reports::write_output_file(path, bytes);
}

std::string write_result_file(const std::string& path, std::string_view bytes, bool is_partial) {
  if (!is_partial || !reports::would_replace_content(path)) {
    write_output(path, bytes);
    return path;
  }
  std::filesystem::path beside = path;
  beside.replace_extension(".partial" + beside.extension().string());
  write_output(beside.string(), bytes);
  std::fflush(stdout);
  fmt::print(stderr,
             "napkin: {} keeps its earlier result; the partial one is in {}.\n",
             printable(path),
             printable(beside.string()));
  return beside.string();
}

}  // namespace napkin::cli
