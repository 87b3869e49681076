// Everything that qualifies a result is a notice: a load that never came, an ignored setting, a gap
// in a model, an assumption. A result has one list of them, which all outputs read. Code reacts to
// the code of a notice, and never to its text.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "sim/stats/notice_code.h"
#include "sim/stats/risk.h"
#include "sim/stats/source_position.h"

namespace napkin {

enum class Consequence : std::uint8_t {
  kInvalid,  ///< the run has not tested an objective, or a known gap could turn it
  kDoubt,    ///< a figure may be too hopeful; the verdict stays
  kNote,
};

[[nodiscard]] std::string_view to_string(Consequence consequence);
[[nodiscard]] std::string_view to_string(NoticeCode code);

/// The codes that always stand for a known gap, or can do so. `accept_gaps` takes their names.
[[nodiscard]] std::vector<NoticeCode> codes_of_gaps();

/// A fact of a notice. Code reads it by its name, and the sentence of the notice may show it.
struct NoticeValue {
  NoticeValue(std::string key, std::string text) : name(std::move(key)), value(std::move(text)) {}

  NoticeValue(std::string key, double number) : name(std::move(key)), value(number) {}

  template <std::integral Count>
  NoticeValue(std::string key, Count count)
      : name(std::move(key)), value(static_cast<std::int64_t>(count)) {}

  std::string name;
  std::variant<std::int64_t, double, std::string> value;

  friend bool operator==(const NoticeValue&, const NoticeValue&) = default;
};

/// The values of a notice, and the sentence that they give.
struct Wording {
  std::string text;
  std::vector<NoticeValue> values;
};

/// Fills a pattern that names its values, such as "{store} refused {count} connections".
[[nodiscard]] Wording worded(std::string_view pattern, std::vector<NoticeValue> values);

struct Notice {
  NoticeCode code = NoticeCode::kInput;
  std::string subject{};  ///< a component, a product, a key or a measure; may be empty
  std::string text{};     ///< a sentence without its full stop
  SourcePosition position{};
  std::vector<NoticeValue> values{};  ///< empty if it has no facts besides its subject
  std::optional<Risk> risk{};         ///< It makes the notice a known gap.
  bool is_harmless = false;  ///< The risk cannot change this answer, so the notice is only a note.
  std::string endangers{};   ///< The risk could turn this objective; it may be empty.
  bool is_accepted = false;  ///< The scenario accepts this gap, which is then only a doubt.
  bool withholds = false;    ///< Because of this gap, the answer cannot be "met".

  [[nodiscard]] Consequence consequence() const;

  /// True if napkin knows that the result is too hopeful: it has a risk, or its code says so.
  [[nodiscard]] bool is_gap() const;

  /// True for a gap that only further runs could close. `run` makes none, so there it is a doubt.
  [[nodiscard]] bool awaits_further_runs() const;

  /// The name that accepts this gap.
  [[nodiscard]] std::string gap_name() const;

  /// A clause that says what the gap could do.
  [[nodiscard]] const std::string& effect() const;

  /// True if it may stand on a first screen: all but the notes that explain nothing in the run.
  [[nodiscard]] bool is_prominent() const;

  /// True if it belongs to the field `warnings` of the JSON.
  [[nodiscard]] bool is_warning() const;

  /// False for the basis that even a harmless run has, such as its assumptions.
  [[nodiscard]] bool is_remark() const;

  /// True if the real system may be full at a lower load.
  [[nodiscard]] bool hides_limit() const;

  /// True if it is about the model of a kind or a product, and not about the scenario.
  [[nodiscard]] bool is_of_model() const;

  friend bool operator==(const Notice&, const Notice&) = default;
};

[[nodiscard]] Notice notice_of(NoticeCode code,
                               std::string subject,
                               Wording wording,
                               SourcePosition position = {});

/// The same notice as a known gap.
[[nodiscard]] Notice with_risk(Notice notice, Risk risk);

struct Notices {
  using Filter = std::function<bool(const Notice&)>;

  std::vector<Notice> all{};

  /// If the list has this code with this text, it keeps the one that is not harmless.
  void add(Notice notice);
  void add(NoticeCode code, std::string subject, std::string text);
  void add(NoticeCode code, std::string subject, Wording wording, SourcePosition position = {});

  /// Adds a limitation of a model that the run has reached.
  void add_gap(std::string subject, Wording wording, Risk risk);

  /// Adds a known gap with another code.
  void add_gap(NoticeCode code,
               std::string subject,
               Wording wording,
               Risk risk,
               SourcePosition position = {});

  /// Adds the notices of another run, except those that differ from a known one only in figures.
  void merge(const Notices& other);

  /// The first one; null if there is none.
  [[nodiscard]] const Notice* find(NoticeCode code) const;

  [[nodiscard]] Notices only(const Filter& filter) const;
  [[nodiscard]] Notices only(NoticeCode code) const;

  /// What the first gap that withholds "met" could do, and how to decide or accept all of them.
  /// Empty if there is none.
  [[nodiscard]] std::string why_withheld() const;

  /// The remarks, the most important first.
  [[nodiscard]] std::vector<Notice> ranked() const;

  [[nodiscard]] std::vector<std::string> texts() const;

  friend bool operator==(const Notices&, const Notices&) = default;
};

}  // namespace napkin
