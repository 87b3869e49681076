// The one form of all answers. A command fills five slots: the headline, the evidence, tables,
// caveats and the next command. Its method goes into notes, which a terminal shows only with -v.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/files/json.h"
#include "reports/summary_options.h"
#include "reports/text/table.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

namespace html {
struct Chart;
struct SystemPicture;
}  // namespace html

/// An answer for a terminal, a page, Markdown or JSON. Texts are raw, and an empty one adds
/// nothing.
class Findings {
 public:
  enum class Shown : std::uint8_t {
    kEverywhere,
    kInBrief,     ///< only in a terminal without -v, in place of a fuller part
    kInDetail,    ///< with -v, and in documents
    kInDocuments  ///< only in a page and in Markdown
  };

  /// A first screen counts further caveats.
  static constexpr std::size_t kCaveatsMax = 2;

  /// The headline. `word` is empty unless the question is one of yes or no.
  void answer(std::string word, std::string headline, Colour colour = Colour::kNone);

  /// The same with MET, MISSED or INCONCLUSIVE.
  void answer(Verdict verdict, std::string headline);

  /// The same with PASSED, FAILED or INCONCLUSIVE, for a comparison.
  void answer_comparison(Verdict verdict, std::string headline);

  /// Adds a doubt to the headline.
  void qualify(const std::string& clause);

  /// Makes the headline INCONCLUSIVE, for a reason that its author did not know.
  void withhold_verdict();

  /// Evidence. Without a headline, it becomes that.
  void say(const std::string& text, Shown shown = Shown::kEverywhere);

  /// Evidence with a time, such as "13.1s".
  void say_at(const std::string& time, const std::string& text);

  void add(Table table, Shown shown = Shown::kEverywhere);

  /// Lines that are already escaped and laid out. Only a terminal has them.
  void add_lines(std::vector<std::string> lines);

  /// Only documents have it.
  void add(const html::SystemPicture& picture);

  /// Only a page has them. More than two charts stand side by side.
  void add(std::vector<html::Chart> charts);

  /// Something that could change the decision. `is_urgent` puts it before the others.
  void caveat(const std::string& text, bool is_urgent = false);

  /// The prominent notices become caveats, and the others notes that a first screen counts.
  void add_notices(const Notices& notices);

  /// A line below the caveats, such as "Basis  13 runs of 60s".
  void label(const std::string& label, const std::string& text);

  /// A command that can be pasted.
  void next(const std::string& command);

  /// A sentence on the method.
  void note(const std::string& text, Shown shown = Shown::kInDetail);

  /// A line to copy, which is never wrapped.
  void add_verbatim(const std::string& line, Shown shown = Shown::kInDetail);

  /// `shown` also limits all parts up to the next section.
  void begin_section(const std::string& title, Shown shown = Shown::kEverywhere);

  /// Documents have the caveats and the next command here, and else at their end.
  void place_caveats();

  [[nodiscard]] const std::string& headline() const { return headline_; }

  /// For a terminal. Tables have at most `options.lines_max` lines.
  [[nodiscard]] std::string text(const SummaryOptions& options) const;

  /// A complete page without links to other files. `name` is that of the scenario, `about` the
  /// question. `is_bad` marks an unfavourable answer.
  [[nodiscard]] std::string page(const std::string& name,
                                 const std::string& about,
                                 bool is_bad) const;

  [[nodiscard]] std::string markdown(const std::string& name, const std::string& about) const;

  /// The sentences of each slot.
  [[nodiscard]] Json json() const;

 private:
  enum class Kind : std::uint8_t {
    kSentence,
    kTable,
    kLines,
    kNote,
    kHeading,
    kVerbatim,
    kCharts,
    kPicture,
    kCaveats
  };

  struct Part {
    Kind kind = Kind::kSentence;
    std::string text{};
    Shown shown = Shown::kEverywhere;
    std::string time{};
    std::vector<Table> table{};  ///< one if it is a table
    std::string markup{};        ///< of charts, or of a picture, whose text is for Mermaid
  };

  struct Labelled {
    std::string label;
    std::string text;
  };

  void add(Part part);
  [[nodiscard]] std::string headline_text(const SummaryOptions& options) const;
  [[nodiscard]] std::string body_text(const SummaryOptions& options) const;
  [[nodiscard]] std::string foot_text(const SummaryOptions& options) const;
  [[nodiscard]] std::string whole_headline() const;
  [[nodiscard]] std::vector<Part> parts_of_document() const;
  [[nodiscard]] static std::string markup_of(const Part& part, bool is_in_first_section);

  std::string word_;
  Colour colour_ = Colour::kNone;
  std::string headline_;
  std::vector<Part> parts_;
  Shown section_ = Shown::kEverywhere;
  std::vector<std::string> caveats_;
  std::vector<std::string> remarks_;  // notices that cannot change the decision
  std::vector<Labelled> labelled_;
  std::string next_;
};

/// The mark of a row: ✓, ✗ or ?.
[[nodiscard]] Table::Cell mark_cell(Verdict verdict);

/// Breaks a command before its options, with a backslash at the end of each line but the last.
[[nodiscard]] std::vector<std::string> command_lines(std::string_view command, std::size_t width);

}  // namespace napkin::reports
