#include "sim/yaml/text_checks.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/encoding.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"

namespace napkin {
namespace {

constexpr std::size_t kReportedMax = 10;  // bad characters; a binary file has thousands

bool check_size(const std::shared_ptr<const Source>& source,
                Diagnostics& diagnostics,
                const LoadLimits& limits) {
  const std::size_t size = source->text.size();
  if (size > limits.file_bytes_max) {
    diagnostics.error(Mark{source, 1, 1},
                      fmt::format("the scenario has {} bytes", size),
                      fmt::format("at most {} bytes", limits.file_bytes_max));
    return false;
  }
  return true;
}

// Each node in brackets follows one of these characters. Count them first, because the parser would
// queue all nodes before it reports the first.
bool check_brackets(const std::shared_ptr<const Source>& source,
                    Diagnostics& diagnostics,
                    const LoadLimits& limits) {
  const auto is_flow = [](char letter) { return letter == '[' || letter == '{' || letter == ','; };
  const auto count = static_cast<std::size_t>(std::ranges::count_if(source->text, is_flow));
  if (count > limits.nodes_max) {
    diagnostics.error(Mark{source, 1, 1}, fmt::format("more than {} nodes", limits.nodes_max));
    return false;
  }
  return true;
}

bool check_characters(const std::shared_ptr<const Source>& source,
                      Diagnostics& diagnostics,
                      const LoadLimits& limits) {
  const std::string_view text = source->text;
  std::size_t position = text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0;
  std::size_t reported = 0;
  while (position < text.size() && reported < kReportedMax) {
    const CodePoint point = first_code_point(text.substr(position));
    if (point.valid ? point.value == 0 : !limits.allows_any_bytes_in_comments) {
      diagnostics.error(mark_at(source, position), not_utf8_message(text[position]), kSaveAsUtf8);
      return false;
    }
    if (point.valid && is_control(point.value)) {
      diagnostics.error(mark_at(source, position),
                        fmt::format("the control character {} is not allowed in a scenario",
                                    printable(text.substr(position, point.length))));
      ++reported;
    }
    position += point.length;
  }
  return reported == 0;
}

// Scans brackets, quoted texts and comments, and records open brackets.
class BracketScan {
 public:
  explicit BracketScan(std::string_view text) : text_(text) {}

  std::optional<std::size_t> innermost_open() {
    while (position_ < text_.size()) {
      step();
      ++position_;
    }
    return open_.empty() ? std::nullopt : std::optional(open_.back());
  }

  /// The first index after a name in other brackets, `[0]` in `web[0]`.
  std::optional<std::size_t> first_index() {
    while (position_ < text_.size() && !index_) {
      step();
      ++position_;
    }
    return index_;
  }

 private:
  void step() {
    const char letter = text_[position_];
    const bool starts =
        position_ == 0 ||
        std::string_view(" \t\n[{,:").find(text_[position_ - 1]) != std::string_view::npos;
    if (letter == '#' && starts) {
      position_ = std::min(text_.find('\n', position_), text_.size());
    } else if ((letter == '"' || letter == '\'') && starts) {
      skip_quoted(letter);
    } else if ((letter == '[' || letter == '{') && (starts || !open_.empty())) {
      if (!starts && !index_ && is_index(text_.substr(position_))) {
        index_ = position_;
      }
      open_.push_back(position_);
    } else if ((letter == ']' || letter == '}') && !open_.empty()) {
      open_.pop_back();
    }
  }

  static bool is_index(std::string_view text) {
    const std::size_t end = text.find(']');
    const std::string_view inside = text.substr(1, end == text.npos ? 0 : end - 1);
    return inside == "*" || (!inside.empty() && std::ranges::all_of(inside, is_digit));
  }

  void skip_quoted(char mark) {
    for (++position_; position_ < text_.size() && text_[position_] != mark; ++position_) {
      position_ += mark == '"' && text_[position_] == '\\' ? 1U : 0U;
    }
  }

  std::string_view text_;
  std::size_t position_ = 0;
  std::vector<std::size_t> open_;
  std::optional<std::size_t> index_;
};

/// The line without surrounding spaces and comment.
std::string_view content_of(std::string_view line) {
  return trimmed(line.substr(0, line.find(" #")));
}

bool is_key(std::string_view text) {
  return !text.empty() && !text.starts_with('-') && std::ranges::all_of(text, is_name_letter);
}

}  // namespace

Mark mark_at(std::shared_ptr<const Source> source, std::size_t position) {
  const std::string_view before = std::string_view(source->text).substr(0, position);
  const auto line = static_cast<std::uint32_t>(std::ranges::count(before, '\n') + 1);
  const std::size_t line_end = before.rfind('\n');
  const std::size_t line_start = line_end == std::string_view::npos ? 0 : line_end + 1;
  return {std::move(source), line, static_cast<std::uint32_t>(position - line_start + 1)};
}

bool check_text(const std::shared_ptr<const Source>& source,
                Diagnostics& diagnostics,
                const LoadLimits& limits) {
  return check_size(source, diagnostics, limits) && check_characters(source, diagnostics, limits) &&
         check_brackets(source, diagnostics, limits);
}

std::optional<WordAt> unquoted_address(const std::shared_ptr<const Source>& source) {
  const std::string_view text = source->text;
  const std::optional<std::size_t> index = BracketScan(text).first_index();
  if (!index) {
    return std::nullopt;
  }
  const auto belongs = [](char letter) {
    return is_name_letter(letter) ||
           std::string_view(".[]*()").find(letter) != std::string_view::npos;
  };
  std::size_t start = *index;
  while (start > 0 &&
         (is_name_letter(text[start - 1]) || text[start - 1] == '.' || text[start - 1] == '(')) {
    --start;
  }
  std::size_t end = text.find(']', *index) + 1;
  while (end < text.size() && belongs(text[end]) && text[end] != ']') {
    end = text[end] == '[' ? std::min(text.find(']', end), text.size() - 1) + 1 : end + 1;
  }
  return WordAt{mark_at(source, start), std::string(text.substr(start, end - start))};
}

std::optional<WordAt> key_without_colon(const std::shared_ptr<const Source>& source,
                                        std::uint32_t line) {
  constexpr std::uint32_t kBlankLinesMax = 10;
  std::uint32_t above = line - 1;
  while (above > 0 && above + kBlankLinesMax > line &&
         content_of(line_of(*source, above)).empty()) {
    --above;
  }
  for (const std::uint32_t candidate : {above, line}) {
    const std::string_view text = line_of(*source, candidate);
    const std::string_view content = content_of(text);
    const std::string_view below = line_of(*source, candidate + 1);
    const std::size_t indent = text.find_first_not_of(' ');
    const std::size_t next = below.find_first_not_of(' ');
    if (candidate > 0 && is_key(content) && next != below.npos &&
        (next > indent || below.substr(next).starts_with('-'))) {
      return WordAt{{source, candidate, static_cast<std::uint32_t>(indent + 1)},
                    std::string(content)};
    }
  }
  return std::nullopt;
}

std::optional<Mark> unclosed_bracket(const std::shared_ptr<const Source>& source) {
  const std::optional<std::size_t> position = BracketScan(source->text).innermost_open();
  return position ? std::optional(mark_at(source, *position)) : std::nullopt;
}

}  // namespace napkin
