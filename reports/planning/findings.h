#pragma once

#include <string>
#include <utility>
#include <vector>

#include "reports/terminal/terminal_summary.h"
#include "reports/text/table.h"

namespace napkin::reports {

/// The findings of a command: sentences, tables, and notes about the method. The content is the
/// same on a terminal and as a page for a browser.
class Findings {
 public:
  /// Adds a sentence; the first one is the answer itself. `text` is raw; an empty one adds nothing.
  void say(const std::string& text) { add(Kind::kSentence, text); }

  /// Puts a sentence before all others.
  void say_first(const std::string& text) { parts_.insert(parts_.begin(), Part{.text = text}); }

  /// Adds a sentence in small print.
  void note(const std::string& text) { add(Kind::kNote, text); }

  void add(Table table);

  /// For a terminal. Tables have at most `options.lines_max` lines.
  [[nodiscard]] std::string text(const SummaryOptions& options) const;

  /// A complete page without links to other files. `name` is that of the scenario, `about` the
  /// question. `is_bad` marks an unfavourable answer.
  [[nodiscard]] std::string page(const std::string& name,
                                 const std::string& about,
                                 bool is_bad) const;

 private:
  enum class Kind { kSentence, kTable, kNote };

  void add(Kind kind, const std::string& text);

  struct Part {
    Kind kind = Kind::kSentence;
    std::string text{};          ///< raw
    std::vector<Table> table{};  ///< one if it is a table
  };

  std::vector<Part> parts_;
};

}  // namespace napkin::reports
