#include "sim/scenario/input_basis.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin {

double part_of_cpu_saving(double utilisation) {
  return std::clamp((0.7 - utilisation) / 0.3, 0.0, 1.0);
}

std::vector<std::string> unknown_facts(const Node& root) {
  return collected(root.at("unknown").items(), &Node::text);
}

std::string unknown_facts_warning(const Node& root) {
  const std::vector<std::string> facts = unknown_facts(root);
  return facts.empty()
             ? ""
             : fmt::format(
                   "The scenario has placeholders, so its limits are unknown. It lacks {}{}",
                   facts.front(),
                   facts.size() > 1
                       ? fmt::format(", and {} more facts that its key \"unknown\" lists",
                                     facts.size() - 1)
                       : "");
}

std::vector<std::string> guessed_calls(const Node& root) {
  constexpr std::string_view kStart = "whether ";
  std::vector<std::string> guesses;
  for (const std::string& fact : unknown_facts(root)) {
    if (fact.starts_with(kStart)) {
      guesses.push_back(fact.substr(kStart.size()));
    }
  }
  return guesses;
}

std::string guesses_text(const std::vector<std::string>& guesses) {
  const std::size_t more = guesses.size() - 1;
  return "whether " + guesses.front() +
         (more == 0 ? "" : fmt::format(", and {} more call{}", more, more == 1 ? "" : "s"));
}

std::vector<LowLoadCpu> measured_cpus(const Node& root) {
  std::vector<LowLoadCpu> found;
  const Node measured = root.at("cpu_measured_at");
  for (const NodeEntry& entry : measured.entries()) {
    const Parsed<Quantity> read = parse_quantity(entry.value.text(), QuantityKind::kRatio);
    if (read) {
      found.push_back({entry.key, read->value});
    }
  }
  std::ranges::sort(
      found, {}, [](const LowLoadCpu& one) { return std::pair(-one.utilisation, one.component); });
  return found;
}

std::vector<LowLoadCpu> low_load_cpus(const Node& root) {
  std::vector<LowLoadCpu> found = measured_cpus(root);
  std::erase_if(found,
                [](const LowLoadCpu& one) { return part_of_cpu_saving(one.utilisation) == 0; });
  return found;
}

}  // namespace napkin
