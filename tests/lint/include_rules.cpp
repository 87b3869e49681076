#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "tests/lint/folders.h"
#include "tests/lint/includes.h"
#include "tests/lint/rules.h"

namespace napkin::lint {
namespace {

// A package, and the folders or files that may use it in .cpp files.
struct Package {
  std::string_view prefix;
  std::vector<std::string_view> owners;
};

// Longer prefixes come first.
const std::vector<Package>& packages() {
  static const std::vector<Package> kPackages{
      {"yaml-cpp/", {"sim/yaml"}},
      {"lua.hpp", {"sim/script"}},
      {"Eigen/", {"sim/model"}},
      {"CLI/", {"cli/options.cpp"}},
      {"boost/graph/", {"sim/model", "models/algorithms"}},
      {"boost/math/", {"sim/stats", "sim/model", "sim/run"}},
      {"boost/nowide/", {"sim/base"}},
      {"mpi.h", {"cli/mpi"}},
      {"fmt/", {"sim", "planning", "teaching", "models", "reports", "import", "cli"}},
      {"nlohmann/", {"sim/table", "reports", "cli"}},
      {"zlib.h", {"sim/table", "models/structures", "reports"}},
      {"openssl/", {"models/algorithms", "reports", "cli"}},
      {"gtest/", {}},
      {"gmock/", {}},
      {"rapidcheck", {}},
      {"benchmark/", {}},
      {"libmemcached/", {}},
  };
  return kPackages;
}

// Headers of the operating system. They belong to no package, and models must not use them.
constexpr std::array<std::string_view, 20> kSystemHeaders{
    "dirent.h",       "dlfcn.h",    "fcntl.h",    "malloc.h",    "poll.h",
    "pthread.h",      "sched.h",    "signal.h",   "spawn.h",     "termios.h",
    "fnmatch.h",      "unistd.h",   "sys/file.h", "sys/ioctl.h", "sys/mman.h",
    "sys/resource.h", "sys/stat.h", "sys/time.h", "sys/types.h", "sys/wait.h"};

bool is_below_any(std::string_view path, const std::vector<std::string_view>& folders) {
  return std::ranges::any_of(folders, [&](auto folder) { return is_below(path, folder); });
}

std::string joined(const std::vector<std::string_view>& folders) {
  std::string text;
  for (const std::string_view folder : folders) {
    text.append(text.empty() ? "" : ", ").append(folder);
  }
  return text;
}

std::optional<std::string> judge_ours(const SourceFile& file, std::string_view name) {
  static const std::vector<std::string_view> kRoots{
      "sim", "planning", "teaching", "models", "reports", "import", "cli", "tests"};
  if (!is_below_any(name, kRoots)) {
    return "\"" + std::string(name) +
           "\" does not start at the top of the tree; write the full path";
  }
  return judge_direction(file.path(), name);
}

std::optional<std::string> judge_package(const SourceFile& file, const Package& package) {
  const std::string name(package.prefix);
  if (file.is_header()) {
    return name + " in a header; include packages only in .cpp files";
  }
  if (!is_below_any(file.path(), package.owners)) {
    return package.owners.empty() ? name + " may be used only by tests"
                                  : name + " may be used only by " + joined(package.owners);
  }
  return std::nullopt;
}

bool is_standard(std::string_view name) {
  return std::ranges::all_of(name, is_word_character);
}

std::optional<std::string> judge_foreign(const SourceFile& file, std::string_view name) {
  if (file.below("tests") || is_standard(name)) {
    return std::nullopt;
  }
  const auto package = std::ranges::find_if(
      packages(), [&](const Package& each) { return name.starts_with(each.prefix); });
  if (package != packages().end()) {
    return judge_package(file, *package);
  }
  if (std::ranges::find(kSystemHeaders, name) == kSystemHeaders.end()) {
    return "<" + std::string(name) +
           "> has no owner; add the package to the table in tests/lint/include_rules.cpp";
  }
  if (file.is_header() || file.below("models")) {
    return "<" + std::string(name) +
           "> of the operating system; include it only in .cpp files outside models";
  }
  return std::nullopt;
}

}  // namespace

std::vector<Violation> check_includes(const SourceFile& file) {
  std::vector<Violation> found;
  for (const Include& include : find_includes(file)) {
    auto message =
        include.is_quoted ? judge_ours(file, include.name) : judge_foreign(file, include.name);
    if (message) {
      found.push_back({file.path(), include.line, std::move(*message)});
    }
  }
  return found;
}

}  // namespace napkin::lint
