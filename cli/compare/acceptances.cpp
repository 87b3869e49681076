#include "cli/compare/acceptances.h"

#include <algorithm>
#include <optional>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/options.h"
#include "reports/files/atomic_file.h"
#include "sim/base/encoding.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/measure/measure.h"
#include "sim/random/law_registry.h"

namespace napkin::cli {

namespace {

constexpr std::string_view kBeforeReason = " #";

/// A file may have been named on Windows. The length stays.
std::string with_slashes(std::string text) {
  std::ranges::replace(text, '\\', '/');
  return text;
}

/// The writer and the reader both compare lines in this form.
std::string comparable_line(const std::string& line) {
  const std::string text = with_slashes(line);
  return text.substr(text.starts_with("./") ? 2 : 0);
}

std::vector<std::string> raw_lines_of(const std::filesystem::path& file) {
  std::vector<std::string> lines;
  static constexpr std::pair<std::string_view, std::string_view> kBreaks[] = {{"\r\n", "\n"},
                                                                              {"\r", "\n"}};
  std::istringstream input(replaced(decode_file(whole_text_of(file)), kBreaks));
  for (std::string line; std::getline(input, line);) {
    lines.push_back(line);
  }
  return lines;
}

/// Removes one copy of the line. False if there is none.
bool take_line(std::vector<std::string>& lines, const std::string& line) {
  const auto found = std::ranges::find(lines, with_slashes(line));
  if (found == lines.end()) {
    return false;
  }
  lines.erase(found);
  return true;
}

/// The position of the first " #" behind the name of the file; the end if there is none.
std::size_t end_of_change(const std::string& line) {
  return std::min(line.find(kBeforeReason, std::min(line.find(": "), line.size()) + 2),
                  line.size());
}

void check_accepted_line(const std::string& raw, const std::string& line, int number) {
  if (const std::size_t at = std::min(raw.find('\0'), find_not_utf8(raw)); at != raw.npos) {
    throw UsageError(fmt::format("{}:{}:1: error: {}\n  hint: {}\n",
                                 reports::kAcceptedFile,
                                 number,
                                 not_utf8_message(raw[at]),
                                 kSaveAsUtf8));
  }
  if (end_of_change(line) + kBeforeReason.size() >= line.size()) {
    throw UsageError(
        fmt::format("{}:{}:1: error: expected a file, a change and its reason\n  hint: write "
                    "designs/shop.yaml: cost # servers for the sale\n",
                    reports::kAcceptedFile,
                    number));
  }
}

/// A new line about one design.
struct AcceptedRow {
  std::string change;  ///< "designs/shop.yaml: cost"
  std::string name;    ///< "cost"
  std::string reason;
};

/// "designs/shop.yaml: cost", as a line begins that accepts this row.
std::string change_in_line(const std::string& file, const std::string& row) {
  const std::string start = comparable_line(reports::acceptance_of(file, row));
  return start.substr(0, start.size() - kBeforeReason.size());
}

/// Nothing for a line about another design. The names of files and rows may contain ": " and " #",
/// so the line is compared with the start that the writer gives it for each row.
std::optional<AcceptedRow> read_accepted_row(const std::string& line,
                                             const reports::GatedDesign& design) {
  const std::string text = comparable_line(line);
  const std::string file = change_in_line(design.file, "") + " ";
  if (!text.starts_with(file)) {
    return std::nullopt;
  }
  std::size_t end = std::min(text.find(kBeforeReason, file.size()), text.size());
  for (const reports::GateRow& row : design.rows) {
    const std::string change = change_in_line(design.file, row.name);
    if (text.starts_with(change + std::string(kBeforeReason))) {
      end = std::max(end, change.size());
    }
  }
  const std::size_t after = text.size() - std::min(end + kBeforeReason.size(), text.size());
  if (after == 0) {
    return std::nullopt;
  }
  return AcceptedRow{text.substr(0, end),
                     text.substr(file.size(), end - file.size()),
                     std::string(trimmed(std::string_view(line).substr(line.size() - after)))};
}

bool is_latency_measure(const MeasureName& name) {
  return name.function == "mean" || percentile_level(name.function);
}

/// True if `part` shows the harm of the row `whole` in a window of time.
bool is_window_of(const MeasureName& part, const MeasureName& whole) {
  const bool is_usual =
      part.target == whole.target && is_among(part.function, "mean p50 p99 p99.9");
  return !whole.function.empty() && part.target.substr(0, part.target.find(',')) == whole.target &&
         !is_usual &&
         (part.function == whole.function ||
          (is_latency_measure(part) && is_latency_measure(whole)));
}

/// The lines that accept a row; none if it is not accepted. An outage and the load concern several
/// operations, and need a line for each of them.
std::vector<const AcceptedRow*> lines_accepting(const reports::GateRow& row,
                                                const std::vector<AcceptedRow>& lines) {
  const std::string name = with_slashes(reports::as_accepted_text(row.name));
  const AcceptedRow* own = find_in(lines, name, &AcceptedRow::name);
  own = own != nullptr ? own : find_in(lines, true, [&name](const AcceptedRow& line) {
    return line.name == "*" || is_window_of(read_stored_name(name), read_stored_name(line.name));
  });
  if (own != nullptr) {
    return {own};
  }
  std::vector<const AcceptedRow*> found;
  for (const std::string& operation : row.operations) {
    found.push_back(find_in(lines, true, [&](const AcceptedRow& line) {
      const MeasureName measure = read_stored_name(line.name);
      return measure.target == with_slashes(reports::as_accepted_text(operation)) &&
             (name == "load" ? measure.function == "rate"
                             : measure.function == "error_rate" || is_latency_measure(measure));
    }));
    if (found.back() == nullptr) {
      return {};
    }
  }
  return found;
}

}  // namespace

Acceptances::Acceptances(BaseCommit& base) : base_(base) {
  base.copy({reports::kAcceptedFile});
  for (const std::string& raw : raw_lines_of(base.copy_of(reports::kAcceptedFile))) {
    removed_.push_back(with_slashes(reports::as_accepted_text(raw)));
  }
  int number = 0;
  for (const std::string& raw : raw_lines_of(base.top() / reports::kAcceptedFile)) {
    ++number;
    const std::string line = reports::as_accepted_text(raw);
    // A line of the base has accepted an earlier change.
    if (!take_line(removed_, line) && !line.empty() && !line.starts_with('#')) {
      check_accepted_line(raw, line, number);
      lines_.push_back(line);
    }
  }
}

void Acceptances::apply(reports::GatedDesign& design) {
  std::vector<AcceptedRow> lines;
  for (const std::string& line : lines_) {
    if (std::optional<AcceptedRow> read = read_accepted_row(line, design)) {
      lines.push_back(std::move(*read));
    }
  }
  for (reports::GateRow& row : design.rows) {
    if (row.verdict == Verdict::kMet) {
      continue;
    }
    std::vector<std::string> reasons;
    for (const AcceptedRow* const line : lines_accepting(row, lines)) {
      add_once(reasons, line->reason);
      add_once(used_, line->change);
    }
    row.accepted = fmt::format("{}", fmt::join(reasons, "; "));
  }
}

std::size_t Acceptances::add(reports::GateReport& report, const std::string& reason) {
  const std::filesystem::path file = base_.top() / reports::kAcceptedFile;
  std::string text = decode_file(whole_text_of(file));
  text += text.empty() || text.ends_with('\n') ? "" : "\n";
  std::size_t count = 0;
  for (reports::GatedDesign& design : report.designs) {
    for (reports::GateRow& row : design.rows) {
      if (!design.error.empty() || row.counted() == Verdict::kMet) {
        continue;
      }
      row.accepted = reports::as_accepted_text(reason);
      const std::string line = reports::acceptance_of(design.file, row.name) + " " + row.accepted;
      do {  // a line is new only after each of its copies in the base
        text += line + "\n";
        ++count;
      } while (take_line(removed_, line));
    }
  }
  if (count > 0) {
    reports::write_output_file(file, text);
  }
  return count;
}

std::vector<std::string> Acceptances::notes() const {
  std::vector<std::string> notes;
  for (const std::string& line : lines_) {
    const std::string text = comparable_line(line);
    if (std::ranges::none_of(used_, [&text](const std::string& change) {
          return text.starts_with(change + std::string(kBeforeReason));
        })) {
      add_once(notes,
               fmt::format("The line \"{}\" of {} accepts nothing here.",
                           text.substr(0, end_of_change(text)),
                           reports::kAcceptedFile));
    }
  }
  return notes;
}

}  // namespace napkin::cli
