#include "cli/sweep/other_version.h"

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <mutex>
#include <sstream>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/process/interrupt.h"
#include "cli/sweep/sweep_report.h"
#include "reports/files/atomic_file.h"
#include "sim/base/parallel.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"

namespace napkin::cli {

namespace {

/// Null if the header does not have the field.
nlohmann::json field_of_header(const std::string& header, const char* name) {
  const nlohmann::json fields = nlohmann::json::parse(header, nullptr, false);
  return fields.is_object() ? fields.value(name, nlohmann::json()) : nlohmann::json();
}

/// Whether `now` has every result of `before`. A later version may add measures.
bool repeats_row(const SweepRow& before, const SweepRow& now) {
  const auto is_repeated = [&now](const SweepValue& old) {
    return std::ranges::any_of(now.measures, [&old](const SweepValue& value) {
      return value.measure == old.measure && value.value == old.value &&
             value.lowest == old.lowest && value.highest == old.highest;
    });
  };
  return before.verdict == now.verdict && std::ranges::all_of(before.measures, is_repeated);
}

/// "out-2" for "out": a name that no sweep has.
std::string unused_name(const std::filesystem::path& folder) {
  for (int number = 2;; ++number) {
    std::string name = fmt::format("{}-{}", (folder / "").parent_path().string(), number);
    if (!std::filesystem::exists(name) && !std::filesystem::exists(name + ".journal")) {
      return name;
    }
  }
}

/// Copies the points of another version to a journal beside the sweep.
void keep_old_points(const std::filesystem::path& file, const std::filesystem::path& folder) {
  std::ifstream in(file, std::ios::binary);
  std::ostringstream bytes;
  if (!(bytes << in.rdbuf())) {
    throw reports::FileError(file, "cannot be read");
  }
  const std::string copy = unused_name(folder) + ".journal";
  reports::write_file_atomically(copy, bytes.str());
  fmt::print(
      stderr, "napkin: the old points are kept in {}; napkin merge reads them\n", printable(copy));
}

/// Adds the points of `stored` to `lines`, as this version computes them. Returns a point whose
/// results differ, if there is one.
std::optional<std::size_t> repeat_points(const SweepLines& stored,
                                         const RunPoint& run,
                                         int threads,
                                         SweepLines& lines) {
  const std::vector<SweepRow> rows = stored.parsed();
  std::mutex mutex;
  std::optional<std::size_t> different;
  run_in_parallel(
      rows.size(),
      threads,
      [&](std::size_t job) {
        const SweepRow& before = rows[job];
        const std::string line = run(before.point, 1);
        const std::optional<SweepRow> now = read_row(line);
        const std::scoped_lock lock(mutex);
        if (now && repeats_row(before, *now)) {
          lines.add(before.point, line);
        } else {
          different = std::min(different.value_or(before.point), before.point);
        }
      },
      [&](std::size_t /*begun*/) {
        const std::scoped_lock lock(mutex);
        return !different && Interrupt::signal() == 0;
      });
  return different;
}

}  // namespace

bool are_of_different_versions(const std::string& header, const std::string& other) {
  const nlohmann::json version = field_of_header(header, "napkin");
  const nlohmann::json other_version = field_of_header(other, "napkin");
  return !version.is_null() && !other_version.is_null() &&
         (version != other_version ||
          field_of_header(header, "format") != field_of_header(other, "format"));
}

std::optional<SweepLines> adopt_other_version(const std::filesystem::path& folder,
                                              const SweepHeader& header,
                                              const RunPoint& run,
                                              int threads) {
  const std::filesystem::path journal = folder.string() + ".journal";
  const std::filesystem::path file =
      std::filesystem::exists(journal) ? journal : folder / kSweepFile;
  if (!std::filesystem::exists(file)) {
    return std::nullopt;
  }
  const SweepLines stored = read_sweep_lines(file);
  SweepLines lines{.header = header.to_line()};
  if (!are_of_different_versions(stored.header, lines.header)) {
    return std::nullopt;
  }
  if (field_of_header(stored.header, "axes") != field_of_header(lines.header, "axes") ||
      (!stored.rows.empty() && stored.rows.rbegin()->first >= header.grid.size())) {
    throw reports::FileError(
        file,
        "another version of napkin wrote this sweep, with another grid. The old points are kept, "
        "and napkin merge reads them. To continue in a new folder, use --out " +
            shell_word(unused_name(folder)));
  }
  fmt::print(stderr,
             "napkin: another version began this sweep; checking its {} points\n",
             stored.rows.size());
  const std::optional<std::size_t> different = repeat_points(stored, run, threads, lines);
  if (Interrupt::signal() != 0) {
    return std::nullopt;
  }
  if (different) {
    fmt::print(stderr,
               "napkin: it computed other numbers for point {}, so all points run again\n",
               *different);
    for (const std::filesystem::path& old : {journal, folder / kSweepFile}) {
      if (std::filesystem::exists(old)) {
        keep_old_points(old, folder);
      }
    }
  }
  return lines;
}

}  // namespace napkin::cli
