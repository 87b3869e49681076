#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/html/chart.h"
#include "reports/html/system_picture.h"
#include "reports/terminal/terminal_summary.h"
#include "reports/text/table.h"

namespace napkin::reports {

/// The findings of a command: sentences, tables, charts, and notes about the method. They go to a
/// terminal, to a page for a browser, or to Markdown. Only the page has the charts.
class Findings {
 public:
  enum class Shown : std::uint8_t { kEverywhere, kInDocuments };

  /// Adds a sentence; the first one is the answer itself. `text` is raw; an empty one adds nothing.
  void say(const std::string& text) { add(Kind::kSentence, text); }

  /// Puts a sentence before all others.
  void say_first(const std::string& text) { parts_.insert(parts_.begin(), Part{.text = text}); }

  /// Adds the sentence that says what the runs prove, if that is not the first one.
  void claim(const std::string& text) { parts_.push_back({.text = text, .is_claim = true}); }

  /// Adds a doubt to that sentence, or else to the first one; an empty one adds nothing.
  void qualify(const std::string& clause);

  /// Adds a sentence in small print.
  void note(const std::string& text, Shown shown = Shown::kEverywhere) {
    add(Kind::kNote, text, shown);
  }

  void begin_section(const std::string& title) { add(Kind::kHeading, title); }

  void add_command(const std::string& line) { add(Kind::kCommand, line); }

  void add(Table table, Shown shown = Shown::kEverywhere);

  /// Only documents have it.
  void add(const html::SystemPicture& picture);

  /// More than two charts stand side by side.
  void add(std::vector<html::Chart> charts);

  /// For a terminal. Tables have at most `options.lines_max` lines.
  [[nodiscard]] std::string text(const SummaryOptions& options) const;

  /// A complete page without links to other files. `name` is that of the scenario, `about` the
  /// question. `is_bad` marks an unfavourable answer.
  [[nodiscard]] std::string page(const std::string& name,
                                 const std::string& about,
                                 bool is_bad) const;

  [[nodiscard]] std::string markdown(const std::string& name, const std::string& about) const;

 private:
  enum class Kind : std::uint8_t {
    kSentence,
    kTable,
    kNote,
    kHeading,
    kCommand,
    kCharts,
    kPicture
  };

  void add(Kind kind, const std::string& text, Shown shown = Shown::kEverywhere);

  struct Part {
    Kind kind = Kind::kSentence;
    std::string text{};          ///< raw
    std::vector<Table> table{};  ///< one if it is a table
    std::vector<html::Chart> charts{};
    Shown shown = Shown::kEverywhere;
    std::string markup{};  ///< of a picture, whose text is for Mermaid
    bool is_claim = false;
  };

  [[nodiscard]] static std::string markup_of(const Part& part, bool is_in_first_section);

  std::vector<Part> parts_;
};

}  // namespace napkin::reports
