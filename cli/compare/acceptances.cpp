#include "cli/compare/acceptances.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "cli/options.h"
#include "reports/files/atomic_file.h"
#include "sim/base/encoding.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/measure/comparison.h"
#include "sim/measure/measure.h"
#include "sim/random/law_registry.h"

namespace napkin::cli {

namespace {

std::string with_single_spaces(const std::string& text) {
  std::string words;
  std::istringstream input(text);
  for (std::string word; input >> word;) {
    words += (words.empty() ? "" : " ") + word;
  }
  return words;
}

std::vector<std::string> trimmed_lines(const std::filesystem::path& file) {
  std::vector<std::string> lines;
  static constexpr std::pair<std::string_view, std::string_view> kPlain[] = {
      {kByteOrderMark, ""}, {"\xC2\xA0", " "}, {"\r\n", "\n"}, {"\r", "\n"}, {"\\", "/"}};
  std::istringstream input(replaced(decode_file(whole_text_of(file)), kPlain));
  for (std::string line; std::getline(input, line);) {
    lines.push_back(with_single_spaces(line));
  }
  return lines;
}

/// The reasons, by "designs/shop.yaml: cost". A line of the base has accepted an earlier change.
std::map<std::string, std::string> new_acceptances(BaseCommit& base) {
  base.copy({reports::kAcceptedFile});
  std::vector<std::string> old = trimmed_lines(base.copy_of(reports::kAcceptedFile));
  std::map<std::string, std::string> reasons;
  int number = 0;
  for (const std::string& line : trimmed_lines(base.top() / reports::kAcceptedFile)) {
    ++number;
    if (const auto known = std::ranges::find(old, line); known != old.end()) {
      old.erase(known);
      continue;
    }
    const std::size_t sign = std::min(line.find(" #"), line.size());
    const std::string rest = line.substr(std::min(sign + 2, line.size()));
    const std::string change = line.substr(0, sign).substr(line.starts_with("./") ? 2 : 0);
    if (line.empty() || line.starts_with('#')) {
      continue;
    }
    if (const std::size_t at = std::min(line.find('\0'), find_not_utf8(line)); at != line.npos) {
      throw UsageError(fmt::format("{}:{}:1: error: {}\n  hint: {}\n",
                                   reports::kAcceptedFile,
                                   number,
                                   not_utf8_message(line[at]),
                                   kSaveAsUtf8));
    }
    if (trimmed(rest).empty() || change.find(": ") == std::string_view::npos) {
      throw UsageError(
          fmt::format("{}:{}:1: error: expected a file, a change and its reason\n  hint: write "
                      "designs/shop.yaml: cost # servers for the sale\n",
                      reports::kAcceptedFile,
                      number));
    }
    reasons.emplace(change, trimmed(rest));
  }
  return reasons;
}

/// True if `part` shows a part of the harm of the row `whole`: in a window, in one fault, or in the
/// test. A line for the whole accepts it too.
bool is_part_of(const std::string& part, const std::string& whole) {
  const MeasureName small = read_stored_name(part);
  const MeasureName large = read_stored_name(whole);
  if (large.function.empty() || large.target.find(',') != std::string::npos) {
    return false;
  }
  const auto is_latency = [](const MeasureName& one) {
    return one.function == "mean" || percentile_level(one.function);
  };
  if (small.function == kOutage || small.function == kHarmed) {
    return large.function == "error_rate" || is_latency(large);
  }
  const bool is_usual =
      small.target == large.target && is_among(small.function, "mean p50 p99 p99.9");
  return (part == "load" && large.function == "rate") ||
         (small.target.substr(0, small.target.find(',')) == large.target && !is_usual &&
          (small.function == large.function || (is_latency(small) && is_latency(large))));
}

}  // namespace

Acceptances::Acceptances(BaseCommit& base) : base_(base), reasons_(new_acceptances(base)) {}

void Acceptances::apply(reports::GatedDesign& design) {
  const std::string prefix = with_single_spaces(design.file + ":") + " ";
  for (reports::GateRow& row : design.rows) {
    const std::string name = with_single_spaces(row.name);
    auto found = reasons_.find(prefix + name);
    found = found != reasons_.end() ? found : std::ranges::find_if(reasons_, [&](const auto& one) {
      return one.first.starts_with(prefix) &&
             (one.first == prefix + "*" || is_part_of(name, one.first.substr(prefix.size())));
    });
    if (found != reasons_.end() && row.verdict != Verdict::kMet) {
      row.accepted = found->second;
      used_.insert(found->first);
    }
  }
}

std::size_t Acceptances::add(reports::GateReport& report, const std::string& reason) {
  const std::filesystem::path file = base_.top() / reports::kAcceptedFile;
  std::string text = decode_file(whole_text_of(file));
  text += text.empty() || text.ends_with('\n') ? "" : "\n";
  std::size_t count = 0;
  for (reports::GatedDesign& design : report.designs) {
    for (reports::GateRow& row : design.rows) {
      if (design.error.empty() && row.counted() != Verdict::kMet) {
        row.accepted = with_single_spaces(reason);
        text +=
            fmt::format("{}: {} # {}\n", design.file, with_single_spaces(row.name), row.accepted);
        ++count;
      }
    }
  }
  if (count > 0) {
    reports::write_output_file(file, text);
  }
  return count;
}

std::vector<std::string> Acceptances::notes() const {
  std::vector<std::string> notes;
  for (const auto& [change, reason] : reasons_) {
    if (!used_.contains(change)) {
      notes.push_back(fmt::format(
          "The line \"{}\" of {} accepts nothing here.", change, reports::kAcceptedFile));
    }
  }
  return notes;
}

}  // namespace napkin::cli
