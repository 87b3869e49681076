#pragma once

#include <stdexcept>
#include <string>

namespace napkin {

/// A user's script has failed during a run. `what()` is the text for the terminal.
///
/// It is no ScenarioError, because a search skips the variants that have one.
class ScriptError final : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;

  /// The place and the message, without the quoted source.
  [[nodiscard]] std::string first_line() const {
    const std::string text = what();
    return text.substr(0, text.find('\n'));
  }
};

}  // namespace napkin
