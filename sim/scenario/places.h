// Keeps the place of a value that napkin uses after its file was read.
//
// A row of a table, an item of `planning.vary` or the fault of a round becomes a setting or a
// generated text. The user has never seen that text, so its mistakes belong to the original value.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/setting.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The same value, with all of its parts at another position.
[[nodiscard]] Node placed_at(const Node& node, const Mark& mark);

/// The value of an option of the command line, such as `--vary`.
[[nodiscard]] Node option_value(std::string option, std::string value);

/// The same mistake at `place`. A `subject` that is not empty begins the message.
[[nodiscard]] Diagnostic moved_to(const Node& place,
                                  Diagnostic mistake,
                                  const std::string& subject = {});

/// Calls `work`. If it throws a ScenarioError, the mistakes without a position move to `place`.
void blame(const Node& place, const std::function<void()>& work);

/// The setting whose text has the mistake; nothing for a mistake in a file.
[[nodiscard]] std::optional<Setting> setting_with(const Diagnostic& mistake);

/// The origin of settings that the user did not write as `--set`.
struct SettingPlace {
  std::string setting;  ///< "web.replicas=3", or "web.replicas" for all values of this path
  Node place;
};

/// The places of lists of values, such as `web.replicas=2..4`, for all values of their paths.
[[nodiscard]] std::vector<SettingPlace> places_of_axes(const std::vector<Node>& axes);

}  // namespace napkin
