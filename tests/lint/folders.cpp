#include "tests/lint/folders.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <vector>

#include "tests/lint/rules.h"

namespace napkin::lint {
namespace {

// A folder includes only itself and the folders before it, so there is no cycle. A subfolder that
// is not listed belongs to its parent.
constexpr std::string_view kFolders[] = {
    "sim/base",
    "sim/table",
    "sim/kernel",
    "sim/random",
    "sim/stats",
    "sim/station",
    "sim/net",
    "sim/yaml",
    "sim/schema",
    "sim/script",
    "sim/scenario",
    "sim/measure",
    "sim/component",
    "sim/history",
    "sim/spec",
    "sim/timeline",
    "sim/model",
    "sim/compile",
    "sim/run",
    "sim/swarm",
    "planning",
    "planning/faults",
    "planning/margins",
    "planning/cost",
    "planning/search",
    "planning/capacity",
    "planning/remedies",
    "planning/moves",
    "planning/estimate",
    "planning/growth",
    "teaching",
    "teaching/questions",
    "teaching/judge",
    "teaching/lessons",
    "models/algorithms",
    "models/policies",
    "models/structures",
    "models/common/locks",
    "models/common/client",
    "models/common/servers",
    "models/common/calls",
    "models/common/caching",
    "models/common/embedded",
    "models/common/steps",
    "models/common/engines",
    "models/common/members",
    "models/common/control",
    "models/common/replication",
    "models/common/resharding",
    "models/common/sharded_store",
    "models/components",
    "reports/text",
    "reports/files",
    "reports",
    "reports/terminal",
    "reports/html",
    "reports/formats",
    "reports/planning",
    "reports/teaching",
    "import/configs",
    "import/formats",
    "import/traces",
    "import/writing",
    "import/calibration",
    "import",
    "cli/process",
    "cli",
    "cli/help",
    "cli/learn",
    "cli/sweep",
    "cli/compare",
    "cli/mutation",
    "cli/commands",
    "cli/mpi",
    "tests",
};

constexpr std::size_t kFilesPerFolderMax = 35;

// A folder that may include only some of the folders before it.
struct Restriction {
  std::string_view folder;
  std::vector<std::string_view> sees;
};

// The first matching row applies. The algorithms are installed alone, and reports only format data.
const std::vector<Restriction>& restrictions() {
  static const std::vector<Restriction> kRestrictions{
      {"models/algorithms", {"models/algorithms"}},
      {"reports/planning", {"sim/base", "sim/stats", "sim/measure", "planning", "reports"}},
      {"reports/teaching",
       {"sim/base", "sim/stats", "sim/measure", "planning", "teaching", "reports"}},
      {"reports", {"sim/base", "sim/stats", "sim/measure", "reports"}},
      {"import", {"sim", "planning", "reports/text", "import"}},
  };
  return kRestrictions;
}

// The position of the innermost listed folder that contains `path`.
std::optional<std::size_t> position_of(std::string_view path) {
  std::optional<std::size_t> found;
  for (std::size_t index = 0; index < std::size(kFolders); ++index) {
    if (is_below(path, kFolders[index]) &&
        (!found || kFolders[index].size() > kFolders[*found].size())) {
      found = index;
    }
  }
  return found;
}

std::optional<std::string> judge_restrictions(std::string_view from, std::string_view included) {
  const auto row = std::ranges::find_if(
      restrictions(), [from](const Restriction& each) { return is_below(from, each.folder); });
  if (row == restrictions().end()) {
    return std::nullopt;
  }
  std::string message = std::string(row->folder) + " may include only from ";
  for (const std::string_view folder : row->sees) {
    if (is_below(included, folder)) {
      return std::nullopt;
    }
    message.append(folder).append(", ");
  }
  return message.append("and not ").append(included);
}

}  // namespace

std::optional<std::string> judge_direction(std::string_view from, std::string_view included) {
  const std::optional<std::size_t> own = position_of(from);
  const std::optional<std::size_t> other = position_of(included);
  if (!own || !other) {
    return "the folder of " + std::string(own ? included : from) +
           " is unknown; add it to the list in tests/lint/folders.cpp";
  }
  if (*other > *own) {
    return std::string(kFolders[*own]) + " comes before " + std::string(kFolders[*other]) +
           " in tests/lint/folders.cpp, so it must not include " + std::string(included);
  }
  return judge_restrictions(from, included);
}

std::vector<Violation> check_folder_sizes(const std::vector<SourceFile>& files) {
  std::map<std::string, std::size_t> sizes;
  std::vector<Violation> found;
  for (const SourceFile& file : files) {
    const std::string folder = file.path().substr(0, file.path().rfind('/'));
    if (++sizes[folder] == kFilesPerFolderMax + 1) {
      found.push_back({file.path(),
                       1,
                       folder + " has more than " + std::to_string(kFilesPerFolderMax) +
                           " C++ files; split it if it has several subjects",
                       true});
    }
  }
  return found;
}

}  // namespace napkin::lint
