#include <algorithm>
#include <cstddef>
#include <regex>
#include <string>
#include <string_view>
#include <vector>

#include "tests/lint/rules.h"

namespace napkin::lint {

std::vector<Violation> check_typed_model(const SourceFile& file) {
  constexpr std::string_view kReasoners[] = {"planning", "teaching/judge", "sim/run", "sim/swarm"};
  // The types of the tree, the members that hold it, and the functions that read it.
  static const std::regex kYaml(R"(\b(Node|NodeEntry|written_components|number_at)\b)"
                                R"(|(\.|->)(node|root)\b(?!\()|keys\.(components|params)\b)");
  const bool reasons =
      file.path() == "cli/commands/graph.cpp" ||
      file.path() == "teaching/questions/design_variants.cpp" ||
      std::ranges::any_of(kReasoners, [&file](auto one) { return file.below(one); });
  std::vector<Violation> found;
  for (std::size_t index = 0; reasons && index < file.code().size(); ++index) {
    if (std::smatch word; std::regex_search(file.code()[index], word, kYaml)) {
      found.push_back(
          {file.path(),
           index + 1,
           word.str() + " reads YAML; let the kind declare the fact, and use the SystemModel"});
    }
  }
  return found;
}

}  // namespace napkin::lint
