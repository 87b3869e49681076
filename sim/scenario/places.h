// Keeps the place of a value that napkin uses after its file was read.
//
// A row of a table, an item of `planning.vary` or the fault of a round becomes a setting or a
// generated text. The user has never seen that text, so its mistakes belong to the original value.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/setting.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// A value where the user wrote it, for messages. It gives no access to the keys inside.
class Place {
 public:
  Place() = default;

  // NOLINTNEXTLINE(google-explicit-constructor): each value is a place.
  Place(Node value) : value_(std::move(value)) {}

  /// False if the user wrote no such value.
  [[nodiscard]] explicit operator bool() const { return static_cast<bool>(value_); }

  /// True for a single value that is not null.
  [[nodiscard]] bool has_text() const { return value_.is_scalar() && !value_.is_null(); }

  [[nodiscard]] const std::string& text() const { return value_.text(); }

  [[nodiscard]] const Mark& mark() const { return value_.mark(); }

  [[nodiscard]] std::size_t length() const { return value_.length(); }

  /// True if the value, or a key or a value inside it, is at this position.
  [[nodiscard]] bool contains(const Mark& position) const;

  [[nodiscard]] Diagnostic mistake(std::string message, std::string hint = {}) const {
    return {mark(), length(), std::move(message), std::move(hint)};
  }

 private:
  Node value_;
};

/// Each variant reads the file again, so the sources of its marks are other objects.
[[nodiscard]] bool is_same_position(const Mark& one, const Mark& other);

/// The same value, with all of its parts at another position.
[[nodiscard]] Node placed_at(const Node& node, const Mark& mark);

/// The value of an option of the command line, such as `--vary`.
[[nodiscard]] Node option_value(std::string option, std::string value);

/// The same mistake at `place`. A `subject` that is not empty begins the message.
[[nodiscard]] Diagnostic moved_to(const Place& place,
                                  Diagnostic mistake,
                                  const std::string& subject = {});

/// Calls `work`. If it throws a ScenarioError, the mistakes without a position move to `place`.
void blame(const Place& place, const std::function<void()>& work);

/// The setting whose text has the mistake; nothing for a mistake in a file.
[[nodiscard]] std::optional<Setting> setting_with(const Diagnostic& mistake);

/// The origin of settings that the user did not write as `--set`.
struct SettingPlace {
  std::string setting;  ///< "web.replicas=3", or "web.replicas" for all values of this path
  Place place;
};

/// The places of lists of values, such as `web.replicas=2..4`, for all values of their paths.
[[nodiscard]] std::vector<SettingPlace> places_of_axes(const std::vector<Place>& axes);

}  // namespace napkin
