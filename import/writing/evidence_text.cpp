#include "import/writing/evidence_text.h"

#include <vector>

#include <fmt/format.h>

#include "import/traces/samples.h"
#include "sim/base/json_text.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/yaml/loader.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::traced {

namespace {

/// Unlike `yaml_text`, it keeps the braces of parameters.
std::string written_text(const Node& node) {
  if (node.is_scalar()) {
    return node.quoted() ? json_quote(node.text()) : node.text();
  }
  const auto entry_text = [](const NodeEntry& one) {
    return json_quote(one.key) + ": " + written_text(one.value);
  };
  return node.is_list()
             ? fmt::format("[{}]", fmt::join(collected(node.items(), written_text), ", "))
             : fmt::format("{{{}}}", fmt::join(collected(node.entries(), entry_text), ", "));
}

std::string measured_share_text(double share) {
  return fmt::format("{}%", round_to_digits(100 * share, 3));
}

std::string measured_rate_text(double rate) {
  return format_quantity(QuantityKind::kRate, round_to_digits(rate, 3));
}

std::string measured_text(const MeasuredLoad& measured) {
  std::string text = "{load: " + measured_rate_text(measured.load);
  for (const MeasuredKey& key : kMeasuredKeys) {
    if (const std::optional<Duration>& time = measured.*key.member) {
      text += fmt::format(", {}: {}", key.name, time_text(static_cast<double>(time->count())));
    }
  }
  text += measured.errors ? ", errors: " + measured_share_text(*measured.errors) : "";
  text += measured.unseen > 0 ? ", unseen: " + measured_share_text(measured.unseen) : "";
  text += measured.is_even ? ", even: true" : "";
  text += measured.is_throughput ? ", completed: true" : "";
  const auto mix = collected(measured.mix, [](const auto& one) {
    return yaml_scalar(one.first, false) + ": " + measured_share_text(one.second);
  });
  return text + (mix.empty() ? "}" : fmt::format(", mix: {{{}}}}}", fmt::join(mix, ", ")));
}

}  // namespace

std::string evidence_text(const EvidenceKeys& evidence) {
  std::string text = evidence.traced ? "  traced: " + measured_text(*evidence.traced) + "\n" : "";
  text += evidence.routes.empty() ? "" : "  routes:\n";
  for (const auto& [name, route] : evidence.routes) {
    text += fmt::format("    {}: {}\n", yaml_scalar(name, false), measured_text(route));
  }
  text += evidence.one_thread.empty()
              ? ""
              : fmt::format("  one_thread: [{}]\n", fmt::join(evidence.one_thread, ", "));
  text += evidence.saving_follows ? "  saving_follows: " + *evidence.saving_follows + "\n" : "";
  text += evidence.tests.empty() ? "" : "  tests:\n";
  for (const MeasuredLoad& test : evidence.tests) {
    text += "    - " + measured_text(test) + "\n";
  }
  text += evidence.waits.empty()
              ? ""
              : "  waits:  # unknown places, and the load for which they are certainly enough\n";
  for (const auto& [name, load] : evidence.waits) {
    text += fmt::format("    {}: {}\n", name, measured_rate_text(load));
  }
  if (!evidence.fixed_hit_ratios.empty()) {
    text += fmt::format("  fixed_hit_ratios: [{}]\n", fmt::join(evidence.fixed_hit_ratios, ", "));
  }
  text += evidence.differs ? "  differs: " + yaml_scalar(*evidence.differs, true) + "\n" : "";
  return text.empty() ? "" : "evidence:  # of the real system\n" + text;
}

std::string with_evidence(std::string scenario, const EvidenceKeys& evidence) {
  Diagnostics known;
  const auto source = std::make_shared<const Source>(Source{.name = "", .text = scenario});
  const Node root = load_text(source, known);
  const std::vector<NodeEntry>& entries = root.entries();
  if (entries.back().mark.column != 1) {  // in braces, as JSON is
    scenario.clear();
    for (const NodeEntry& entry : entries) {
      scenario += entry.key == "evidence"
                      ? ""
                      : fmt::format("{}: {}\n", entry.key, written_text(entry.value));
    }
    return scenario + evidence_text(evidence);
  }
  const auto start_of = [&](auto entry) {
    return entry == entries.end()
               ? std::min(scenario.find("\n..."), scenario.size() - 1) + 1
               : static_cast<std::size_t>(line_of(*source, entry->mark.line).data() -
                                          source->text.data());
  };
  const auto own = std::ranges::find(entries, "evidence", &NodeEntry::key);
  const std::size_t start = start_of(own);
  return scenario.replace(
      start,
      start_of(own == entries.end() ? own : own + 1) - start,
      (start == 0 || scenario[start - 1] == '\n' ? "" : "\n") + evidence_text(evidence));
}

}  // namespace napkin::traced
