#include "models/algorithms/storage/sorted_runs.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "models/algorithms/base/contract.h"
#include "models/algorithms/storage/ordered_key.h"

namespace napkin::algorithms {

namespace {

constexpr double kFalsePositives = 0.01;

std::string key_of(std::uint64_t place) {
  return std::move(OrderedKey().number(place)).bytes();
}

bool is_input(const CompactionJob& job, const SortedRuns::Run& run) {
  return std::binary_search(job.inputs.begin(), job.inputs.end(), run.info.id);
}

/// Adds sorted rows, each of them once.
void merge_into(std::vector<std::uint64_t>& all, const std::vector<std::uint64_t>& rows) {
  if (all.empty() || rows.empty() || all.back() < rows.front()) {
    all.insert(all.end(), rows.begin(), rows.end());
    return;
  }
  std::vector<std::uint64_t> both;
  both.reserve(all.size() + rows.size());
  std::set_union(all.begin(), all.end(), rows.begin(), rows.end(), std::back_inserter(both));
  all = std::move(both);
}

}  // namespace

SortedRuns::SortedRuns(const SortedRunsOptions& options)
    : options_(options),
      compaction_(options.compaction),
      levels_(static_cast<std::size_t>(options.compaction.levels)) {
  require(options.row_bytes >= 1 && options.block_bytes >= 1 && options.memtable_bytes >= 1,
          "sorted runs: row_bytes, block_bytes and memtable_bytes must be positive");
  if (options.rows > 0) {
    fill_levels();
  }
  first_blocks_ = blocks_created_;
}

void SortedRuns::fill_levels() {
  const double bytes = static_cast<double>(options_.rows) * static_cast<double>(options_.row_bytes);
  const auto most = [this](std::uint32_t level) {
    return static_cast<double>(compaction_.level_bytes_max(static_cast<int>(level)));
  };
  shares_.push_back(0);
  while (last_level_ + 1 < levels_.size() && most(last_level_) < bytes) {
    shares_.push_back(options_.ids == RowIds::kRandom ? most(last_level_) / bytes : 0);
    ++last_level_;
  }
  for (std::uint32_t level = last_level_; level > 0 && share_of(1U << level) > 0; --level) {
    Run all;
    all.from_start = {{.low = 0, .high = RowOrder::kStartEnd - 1, .levels = 1U << level}};
    levels_[level] = cut(all, static_cast<int>(level));
  }
}

/// The level that had the newest version of the row at the start, as a bit.
std::uint32_t SortedRuns::level_at_start(std::uint64_t place) const {
  double rest = static_cast<double>(mix64(place, 1) >> 11U) * 0x1p-53;
  for (std::uint32_t level = 1; level < last_level_; ++level) {
    rest -= shares_[level];
    if (rest < 0) {
      return 1U << level;
    }
  }
  return 1U << last_level_;
}

double SortedRuns::share_of(std::uint32_t levels) const {
  if (((levels >> last_level_) & 1U) != 0) {
    return 1;
  }
  double share = 0;
  for (std::uint32_t level = 1; level < last_level_; ++level) {
    share += ((levels >> level) & 1U) != 0 ? shares_[level] : 0;
  }
  return share;
}

bool SortedRuns::has_from_start(const Run& run, std::uint64_t place) const {
  const auto part = std::lower_bound(
      run.from_start.begin(), run.from_start.end(), place, [](const FromStart& one, auto wanted) {
        return one.high < wanted;
      });
  return RowOrder::is_from_start(place) && part != run.from_start.end() && part->low <= place &&
         (part->levels & ((1U << last_level_) | level_at_start(place))) != 0;
}

bool SortedRuns::contains(const Run& run, std::uint64_t place) const {
  return has_from_start(run, place) || std::binary_search(run.rows.begin(), run.rows.end(), place);
}

/// For a row that is not in the run. The part of the filter for the rows from the start is not
/// stored; a hash of the place and the run decides instead.
bool SortedRuns::filter_admits(const Run& run, std::uint64_t place) const {
  const bool has_positives = !run.from_start.empty();
  return !options_.has_filters || (run.filter && run.filter->may_contain(mix64(place))) ||
         (has_positives &&
          static_cast<double>(mix64(place, run.info.id) >> 11U) * 0x1p-53 < kFalsePositives);
}

std::uint64_t SortedRuns::rows_before(const Run& run, std::uint64_t place) const {
  const double density =
      static_cast<double>(options_.rows) / static_cast<double>(RowOrder::kStartEnd);
  double from_start = 0;
  for (const FromStart& part : run.from_start) {
    if (part.low < place) {
      from_start += static_cast<double>(std::min(place, part.high + 1) - part.low) * density *
                    share_of(part.levels);
    }
  }
  const auto others = std::lower_bound(run.rows.begin(), run.rows.end(), place) - run.rows.begin();
  return static_cast<std::uint64_t>(from_start) + static_cast<std::uint64_t>(others);
}

std::uint64_t SortedRuns::block_of(const Run& run, std::uint64_t place) const {
  return run.first_block + rows_before(run, place) * options_.row_bytes / options_.block_bytes;
}

const SortedRuns::Run* SortedRuns::run_with(const std::vector<Run>& level, std::uint64_t place) {
  const auto run =
      std::lower_bound(level.begin(), level.end(), place, [](const Run& one, auto wanted) {
        return one.high < wanted;
      });
  return run != level.end() && run->low <= place ? &*run : nullptr;
}

void SortedRuns::find(std::uint64_t place, std::vector<std::uint64_t>& blocks) const {
  if (memtable_.find(place) != IdSlots::kNone ||
      std::binary_search(frozen_.begin(), frozen_.end(), place)) {
    return;
  }
  const auto is_found = [&](const Run& run) {
    const bool has_row = contains(run, place);
    if (has_row || filter_admits(run, place)) {
      blocks.push_back(block_of(run, place));
    }
    return has_row;
  };
  for (const Run& run : levels_.front()) {
    if (run.low <= place && place <= run.high && is_found(run)) {
      return;
    }
  }
  for (std::size_t level = 1; level < levels_.size(); ++level) {
    const Run* const run = run_with(levels_[level], place);
    if (run != nullptr && is_found(*run)) {
      return;
    }
  }
}

void SortedRuns::scan(std::uint64_t place,
                      std::uint64_t rows,
                      std::vector<std::uint64_t>& blocks) const {
  for (const Run& run : levels_.front()) {
    if (run.low <= place && place <= run.high) {
      blocks.push_back(block_of(run, place));
    }
  }
  for (std::size_t level = 1; level < levels_.size(); ++level) {
    if (const Run* const run = run_with(levels_[level], place)) {
      blocks.push_back(block_of(*run, place));
    }
  }
  for (std::uint64_t more = 1; more <= rows * options_.row_bytes / options_.block_bytes; ++more) {
    blocks.push_back(blocks.empty() ? more : blocks.back() + 1);
  }
}

std::uint64_t SortedRuns::begin_flush() {
  NAPKIN_CONTRACT(can_flush());
  frozen_.reserve(memtable_.size());
  memtable_.for_each([this](std::uint64_t place, std::uint32_t) { frozen_.push_back(place); });
  std::sort(frozen_.begin(), frozen_.end());
  memtable_ = {};
  return frozen_.size() * options_.row_bytes;
}

void SortedRuns::end_flush() {
  if (frozen_.empty()) {
    return;
  }
  Run run;
  run.rows = std::exchange(frozen_, {});
  complete(run, 0);
  levels_.front().insert(levels_.front().begin(), std::move(run));
}

std::optional<SortedRuns::Merge> SortedRuns::begin_compaction() {
  std::vector<TableInfo> tables;
  for (const std::vector<Run>& level : levels_) {
    for (const Run& run : level) {
      tables.push_back(run.info);
    }
  }
  std::optional<CompactionJob> job = compaction_.plan(tables);
  if (!job) {
    return std::nullopt;
  }
  Merge merge;
  merge.job = std::move(*job);
  std::vector<const Run*> inputs;
  for (const std::vector<Run>& level : levels_) {
    for (const Run& run : level) {
      if (is_input(merge.job, run)) {
        inputs.push_back(&run);
        merge.bytes_read += run.info.bytes;
      }
    }
  }
  if (inputs.size() == 1) {
    merge.runs = {*inputs.front()};
    merge.runs.front().info.level = merge.job.output_level;
    merge.bytes_read = 0;
    return merge;
  }
  Run all = merged(inputs);
  merge.runs = cut(all, merge.job.output_level);
  for (const Run& run : merge.runs) {
    merge.bytes_written += run.info.bytes;
  }
  return merge;
}

void SortedRuns::end_compaction(Merge merge) {
  for (std::vector<Run>& level : levels_) {
    std::erase_if(level, [&merge](const Run& run) { return is_input(merge.job, run); });
  }
  std::vector<Run>& level = levels_[static_cast<std::size_t>(merge.job.output_level)];
  for (Run& run : merge.runs) {
    const auto place =
        std::lower_bound(level.begin(), level.end(), run.low, [](const Run& one, auto low) {
          return one.low < low;
        });
    level.insert(place, std::move(run));
  }
}

/// The rows from the start of several runs: for each range of places, the levels that had them.
std::vector<SortedRuns::FromStart> SortedRuns::overlay(const std::vector<const Run*>& runs) const {
  std::vector<FromStart> parts;
  std::vector<std::uint64_t> borders;
  for (const Run* const run : runs) {
    for (const FromStart& part : run->from_start) {
      parts.push_back(part);
      borders.push_back(part.low);
      borders.push_back(part.high + 1);
    }
  }
  std::sort(borders.begin(), borders.end());
  borders.erase(std::unique(borders.begin(), borders.end()), borders.end());
  std::vector<FromStart> result;
  for (std::size_t index = 0; index + 1 < borders.size(); ++index) {
    FromStart part{.low = borders[index], .high = borders[index + 1] - 1};
    for (const FromStart& one : parts) {
      part.levels |= one.low <= part.low && part.high <= one.high ? one.levels : 0;
    }
    const std::uint32_t all = 1U << last_level_;
    part.levels = (part.levels & all) != 0 ? all : part.levels;
    const bool continues = !result.empty() && result.back().high + 1 == part.low &&
                           result.back().levels == part.levels;
    if (continues) {
      result.back().high = part.high;
    } else if (part.levels != 0) {
      result.push_back(part);
    }
  }
  return result;
}

SortedRuns::Run SortedRuns::merged(const std::vector<const Run*>& runs) const {
  Run all;
  all.from_start = overlay(runs);
  for (const Run* const run : runs) {
    merge_into(all.rows, run->rows);
  }
  std::erase_if(all.rows, [&](std::uint64_t place) { return has_from_start(all, place); });
  return all;
}

SortedRuns::Run SortedRuns::part_of(const Run& run, std::uint64_t low, std::uint64_t high) {
  Run part;
  for (const FromStart& one : run.from_start) {
    if (one.low <= high && one.high >= low) {
      part.from_start.push_back(
          {.low = std::max(one.low, low), .high = std::min(one.high, high), .levels = one.levels});
    }
  }
  part.rows.assign(std::lower_bound(run.rows.begin(), run.rows.end(), low),
                   std::upper_bound(run.rows.begin(), run.rows.end(), high));
  return part;
}

/// Cuts a run into files of equal size.
std::vector<SortedRuns::Run> SortedRuns::cut(Run& all, int level) {
  set_range(all);
  const std::uint64_t rows = rows_before(all, all.high + 1);
  const std::uint64_t files = 1 + rows * options_.row_bytes / options_.memtable_bytes;
  std::vector<Run> runs;
  std::uint64_t low = all.low;
  for (std::uint64_t file = 1; file <= files && low <= all.high; ++file) {
    const auto is_full = [&](std::uint64_t place) {
      return rows_before(all, place) >= rows * file / files;
    };
    const std::uint64_t end = file == files ? all.high + 1 : first_place(low, all.high, is_full);
    Run run = part_of(all, low, std::max(end, low + 1) - 1);
    if (end > low && !(run.rows.empty() && run.from_start.empty())) {
      complete(run, level);
      runs.push_back(std::move(run));
    }
    low = end;
  }
  return runs;
}

void SortedRuns::set_range(Run& run) {
  run.low = run.rows.empty() ? run.from_start.front().low : run.rows.front();
  run.high = run.rows.empty() ? run.from_start.back().high : run.rows.back();
  if (!run.from_start.empty()) {
    run.low = std::min(run.low, run.from_start.front().low);
    run.high = std::max(run.high, run.from_start.back().high);
  }
}

/// Sets everything that follows from the rows.
void SortedRuns::complete(Run& run, int level) {
  set_range(run);
  const std::uint64_t bytes = rows_before(run, run.high + 1) * options_.row_bytes;
  run.info = {++runs_created_, level, key_of(run.low), key_of(run.high), bytes};
  run.first_block = blocks_created_;
  blocks_created_ += bytes / options_.block_bytes + 1;
  if (options_.has_filters && !run.rows.empty()) {
    run.filter.emplace(BloomSize::for_items(run.rows.size(), kFalsePositives));
    for (const std::uint64_t place : run.rows) {
      run.filter->add(mix64(place));
    }
  }
}

}  // namespace napkin::algorithms
