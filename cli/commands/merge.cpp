#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/process/exit_status.h"
#include "cli/result_files.h"
#include "cli/summary_options.h"
#include "cli/sweep/other_version.h"
#include "cli/sweep/sweep_report.h"
#include "reports/files/atomic_file.h"
#include "reports/planning/sweep_table.h"

namespace napkin::cli {

namespace {

/// Arguments of `napkin merge`.
struct MergeArguments {
  std::vector<std::string> parts;
  ResultFolderArguments folder;
  std::string colour = "auto";
};

/// The lines of a part: in its folder, or in the journal of an interrupted sweep.
std::filesystem::path file_of_part(const std::filesystem::path& part) {
  if (std::filesystem::is_regular_file(part)) {
    return part;
  }
  const std::filesystem::path journal = (part / "").parent_path().string() + ".journal";
  const bool is_unfinished =
      !std::filesystem::exists(part / kSweepFile) && std::filesystem::exists(journal);
  return is_unfinished ? journal : part / kSweepFile;
}

/// Adds the rows of a part. Throws FileError if it belongs to another sweep, or contradicts an
/// earlier part.
void add_part(const std::filesystem::path& folder, SweepLines& all) {
  const std::filesystem::path file = file_of_part(folder);
  const SweepLines part = read_sweep_lines(file);
  if (all.header.empty()) {
    all.header = part.header;
  }
  if (are_of_different_versions(part.header, all.header)) {
    throw reports::FileError(file,
                             "was written by another version of napkin than the first part; merge "
                             "the parts of each version separately");
  }
  if (part.header != all.header) {
    throw reports::FileError(
        file, "belongs to another sweep: scenario, grid, settings and version must be equal");
  }
  for (const auto& [point, line] : part.rows) {
    if (!all.add(point, line)) {
      throw reports::FileError(
          file, fmt::format("has other results for point {} than an earlier part", point));
    }
  }
}

/// "3, 7, 11 and 5 more"; empty if there are none.
std::string missing_points(const SweepLines& lines, std::size_t points) {
  constexpr std::size_t kNamedMax = 5;
  std::string text;
  std::size_t missing = 0;
  for (std::size_t point = 0; point < points; ++point) {
    if (!lines.rows.contains(point) && ++missing <= kNamedMax) {
      text += (text.empty() ? "" : ", ") + std::to_string(point);
    }
  }
  return missing > kNamedMax ? fmt::format("{} and {} more", text, missing - kNamedMax) : text;
}

int merge(const MergeArguments& arguments) {
  SweepLines all;
  for (const std::string& part : arguments.parts) {
    add_part(part, all);
  }
  const Grid grid = all.grid(file_of_part(arguments.parts.front()));
  const std::string missing = missing_points(all, grid.size());
  const std::filesystem::path folder =
      result_folder_of(arguments.folder, "sweep-merged", std::vector<std::string>());
  prepare_result_folder(folder, kSweepFile, arguments.folder.force);
  const SavedFolder saved = write_sweep(folder, all, grid, arguments.folder, !missing.empty());
  const reports::SummaryOptions options = summary_options(arguments.colour);
  const reports::Table table = reports::sweep_table(all.parsed(), grid.paths());
  std::fputs(table.render({.width = options.width, .colour = options.colour}).c_str(), stdout);
  fmt::print("\n{} of {} points. Results  {}\n",
             all.rows.size(),
             grid.size(),
             (saved.path / "sweep.html").string());
  tell_of_saving(saved);
  if (!missing.empty()) {
    fmt::print(stderr, "napkin: points without results: {}; add their parts\n", missing);
    return kStopped;
  }
  return kMet;
}

Command merge_command() {
  const auto arguments = std::make_shared<MergeArguments>();
  Command command{.name = "merge",
                  .about = "Combine the parts of a sweep",
                  .run = [arguments] { return merge(*arguments); },
                  .footer =
                      "Status: 0 all points have results; 2 the parts do not fit together; 4\n"
                      "points are missing."};
  command.add("parts",
              &arguments->parts,
              "Folders of napkin sweep --shard, or journals",
              {.type = "FOLDER...", .required = true});
  add_result_folder_options(command, arguments->folder);
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{merge_command};

}  // namespace

}  // namespace napkin::cli
