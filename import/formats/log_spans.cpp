#include "import/formats/log_spans.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "import/formats/span_meaning.h"
#include "sim/base/mix.h"
#include "sim/base/numbers.h"
#include "sim/table/access_log.h"
#include "sim/table/request_records.h"
#include "sim/table/text_lines.h"

namespace napkin::traced {

namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kLogSecond = 1'000'000'000;
constexpr std::size_t kLogSpansMax = 200'000;

/// For a request without a duration, and for one that is logged as 0 ms.
constexpr std::int64_t kPlaceholderDuration = 1'000'000;
constexpr std::int64_t kBelowOneMillisecond = 250'000;

/// Only looks at the start, because a file of traces may be large.
bool is_access_log(const fs::path& file) {
  constexpr std::size_t kBytesMax = 2'000'000;
  std::ifstream input(file, std::ios::binary);
  try {
    TextLines lines(input);
    LogLineReader reader;
    std::size_t bytes = 0;
    for (std::string line; lines.next(line) && (bytes += line.size() + 1) < kBytesMax;) {
      const std::optional<RequestRecord> record = reader.read(line);
      if (record && !record->method.empty()) {
        return true;
      }
    }
  } catch (const TableMistake&) {
    return false;  // the reader of the other formats reports it
  }
  return false;
}

class LogSpans {
 public:
  void add(const RequestRecord& record) {
    if (record.is_dropped) {
      return;
    }
    require_utf8(record.method, record.line);
    require_utf8(record.target.substr(0, record.target.find('?')), record.line);
    const std::uint64_t hash = mix_bits(++origin_.requests);
    ++by_minute_[record.start / (60 * kLogSecond)];
    timed_ += record.duration ? 1U : 0U;
    if (hash % stride_ != 0 || record.start <= 0) {
      return;
    }
    // Whole seconds are rounded times.
    const auto within = static_cast<std::int64_t>(mix_bits(hash) % kLogSecond);
    spans_.all.push_back(
        {.trace = origin_.requests,
         .id = 1,
         .start = record.start + (record.start % kLogSecond == 0 ? within : 0),
         .duration = record.duration ? std::max(*record.duration, kBelowOneMillisecond) : -1,
         .service = spans_.texts.number_of("web"),
         .name = spans_.texts.number_of(
             without_identifiers(fmt::format("{} {}", record.method, route_of(record.target)))),
         .kind = SpanKind::kServer,
         .failed = record.has_failed});
    if (spans_.all.size() > kLogSpansMax) {
      stride_ *= 2;
      std::erase_if(spans_.all,
                    [this](const Span& one) { return mix_bits(one.trace) % stride_ != 0; });
    }
  }

  void note(std::string sentence) { spans_.notes.push_back(std::move(sentence)); }

  Spans finish() && {
    origin_.sampling = 1 / static_cast<double>(stride_);
    origin_.has_durations = 2 * timed_ > origin_.requests;
    for (Span& span : spans_.all) {
      span.duration = span.duration < 0 ? kPlaceholderDuration : span.duration;
    }
    if (timed_ < origin_.requests) {
      note(fmt::format("{} requests have no duration, and take 1ms in the scenario.",
                       reports::grouped(origin_.requests - timed_)));
    }
    if (by_minute_.size() > 2) {
      const auto busiest =
          *std::ranges::max_element(by_minute_, {}, [](const auto& one) { return one.second; });
      note(fmt::format("The busiest minute has {}.",
                       reports::with_unit(static_cast<double>(busiest.second) / 60, "1/s")));
    }
    spans_.log = origin_;
    return std::move(spans_);
  }

 private:
  Spans spans_;
  LogOrigin origin_;
  std::map<std::int64_t, std::size_t> by_minute_;
  std::size_t timed_ = 0;
  std::uint64_t stride_ = 1;  // one of so many requests is kept
};

}  // namespace

std::vector<fs::path> logs_at(const std::string& path) {
  std::error_code error;
  std::vector<fs::path> files;
  if (fs::is_regular_file(path, error)) {
    files.emplace_back(path);
  }
  for (fs::recursive_directory_iterator entry(path, error), end; !error && entry != end;
       entry.increment(error)) {
    if (entry->is_regular_file(error) &&
        entry->path().filename().string().find(".log") != path.npos) {
      files.push_back(entry->path());
    }
  }
  std::erase_if(files, [](const fs::path& file) { return !is_access_log(file); });
  std::ranges::sort(files);
  return files;
}

Spans read_log_spans(const std::vector<fs::path>& files) {
  LogSpans spans;
  for (const fs::path& file : files) {
    std::ifstream input = open_input(file);
    try {
      const std::string skipped = read_log_records(input, [&spans](const RequestRecord& one) {
                                    spans.add(one);
                                  }).value_or("its first lines are no log, so it is left out");
      if (!skipped.empty()) {
        spans.note(fmt::format("{}: {}.", file.filename().string(), skipped));
      }
    } catch (const TableMistake& mistake) {
      refuse_at({file, mistake.line, mistake.column}, mistake.message, mistake.hint);
    }
  }
  return std::move(spans).finish();
}

}  // namespace napkin::traced
