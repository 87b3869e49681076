#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <stdexcept>
#include <string>
#include <vector>

#include "sim/base/parsed.h"
#include "sim/stats/notice_code.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The sorts of mistakes that corrections treat differently.
enum class MistakeKind : std::uint8_t { kUnknownKind, kUnknownKey, kMissing, kOther };

/// A mistake in a scenario: its position, a message and a hint to fix it.
struct Diagnostic {
  Mark mark;
  std::size_t length = 1;  ///< bytes to underline
  std::string message;     ///< `unknown key "capasity"`
  std::string hint;        ///< `did you mean "capacity"?`, or the expected value; may be empty
  NoticeCode code = NoticeCode::kInput;  ///< of a warning, which becomes a notice of each run
  std::string subject{};                 ///< of that notice
  MistakeKind kind = MistakeKind::kOther;
  std::string meant{};         ///< This is the known name that an unknown one resembles, if any.
  bool lists_in_part = false;  ///< The hint lists only some of the known names.
};

/// Thrown by `Diagnostics::add` when a scenario has too many mistakes to continue. The reader of a
/// scenario catches it and returns the partial result.
struct TooManyMistakes {};

/// Collects the mistakes of a scenario, to report them together. Keeps the first kKeptMax and
/// counts the rest.
class Diagnostics final {
 public:
  static constexpr std::size_t kKeptMax = 100;
  static constexpr std::size_t kCountedMax = 1000;

  /// Ignores a kept mistake that is reported again. Throws TooManyMistakes after kCountedMax
  /// mistakes.
  void add(Diagnostic diagnostic);

  /// Whether the next mistake will only be counted, so that it needs no hint.
  [[nodiscard]] bool is_full() const { return count_ >= kKeptMax; }

  /// Reports a mistake at a value, a key or a position.
  void error(const Node& at, std::string message, std::string hint = {});
  void error(const NodeEntry& at, std::string message, std::string hint = {});
  void error(const Mark& at, std::string message, std::string hint = {});

  void error(const Node& at, const Mistake& mistake) { error(at, mistake.message, mistake.hint); }

  /// Notes a probable mistake that does not prevent a run. Repeating it at one place has no effect.
  void warn(const NodeEntry& at,
            std::string message,
            NoticeCode code = NoticeCode::kInput,
            std::string subject = {});

  /// Takes back a warning that another part of the scenario refutes.
  void withdraw(const NodeEntry& at, const std::string& message);

  [[nodiscard]] const std::vector<Diagnostic>& warnings() const { return warnings_; }

  [[nodiscard]] bool empty() const { return count_ == 0; }

  /// The number of all reported mistakes, including those that were not kept.
  [[nodiscard]] std::size_t count() const { return count_; }

  /// The kept mistakes: first those of the main file, then by position.
  [[nodiscard]] std::vector<Diagnostic> sorted() const;

  /// Throws a ScenarioError with all mistakes, if there are any.
  void throw_if_any() const;

 private:
  std::vector<Diagnostic> kept_;
  std::vector<Diagnostic> warnings_;
  std::size_t count_ = 0;
};

/// An invalid scenario. `what()` is the text for the terminal: every mistake with the quoted line.
class ScenarioError final : public std::runtime_error {
 public:
  explicit ScenarioError(const Diagnostics& diagnostics);

  [[nodiscard]] const std::vector<Diagnostic>& diagnostics() const { return diagnostics_; }

 private:
  std::vector<Diagnostic> diagnostics_;
};

/// Formats a mistake as text that is safe for a terminal and ends with a newline:
///
///     chat.yaml:12:13: error: unknown key "capasity"
///        12 |     cache: {capasity: 100k}
///           |             ^~~~~~~~
///           = did you mean "capacity"?
[[nodiscard]] std::string render(const Diagnostic& diagnostic);

/// Formats the first forty mistakes and the number of the remaining ones.
[[nodiscard]] std::string render(const Diagnostics& diagnostics);

}  // namespace napkin
