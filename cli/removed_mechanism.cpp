#include "cli/removed_mechanism.h"

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/variations.h"
#include "sim/yaml/files.h"
#include "sim/yaml/loader.h"

namespace napkin::cli {

std::vector<SettingPlace> settings_that_remove(const std::string& file, const std::string& name) {
  Diagnostics diagnostics;
  const Node root = load_file(scenario_path(file), diagnostics);
  const Variations variations = read_variations(root, diagnostics);
  diagnostics.throw_if_any();
  std::vector<std::string> names;
  for (const auto& [mechanism, settings] : variations.fails_without) {
    if (mechanism == name) {
      return collected(root.at("fails_without").at(name).items(),
                       [](const Node& setting) { return SettingPlace{setting.text(), setting}; });
    }
    names.push_back(mechanism);
  }
  diagnostics.error(
      names.empty() ? root : root.at("fails_without"),
      "fails_without has no mechanism " + quote(name),
      names.empty() ? "write fails_without: {NAME: [PATH=VALUE]}" : suggestion(name, names));
  diagnostics.throw_if_any();
  return {};
}

}  // namespace napkin::cli
