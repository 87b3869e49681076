#include "cli/open_inputs.h"

#include <cmath>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "import/calibration/step_simulator.h"
#include "reports/files/json.h"
#include "sim/base/numbers.h"
#include "sim/scenario/input_basis.h"

namespace napkin::cli {

std::optional<NoAnswer> for_unknown_facts(const ScenarioPlan& plan) {
  const std::vector<std::string> facts = unknown_facts(plan.root);
  if (facts.empty()) {
    return std::nullopt;
  }
  NoAnswer none{{}, {{"unknown", facts}}};
  none.findings.answer(Verdict::kInconclusive, "The scenario has placeholders for these facts.");
  for (const std::string& fact : facts) {
    none.findings.say("- " + fact);
  }
  none.findings.say(
      "Give them to napkin init with --facts. Or enter them in the scenario, as values "
      "or as ranges, and remove them from its list \"unknown\".");
  return none;
}

reports::Findings with_low_load_bound(reports::Findings findings,
                                      const ScenarioPlan& plan,
                                      const planning::CapacityReport& report) {
  const std::vector<LowLoadCpu> cpus = low_load_cpus(plan.root);
  if (cpus.empty() || !report.answer.capacity.load || !report.answer.capacity.highest) {
    return findings;
  }
  const auto text = [&report](double load) {
    return report.answer.text(report.answer.parameter.round(load));
  };
  const bool has_range =
      report.uncertain && report.uncertain->lowest > 0 && std::isfinite(report.uncertain->highest);
  const double lowest = has_range
                            ? report.uncertain->lowest
                            : report.answer.capacity.lowest.value_or(*report.answer.capacity.load);
  findings.qualify("that is a lower bound");
  findings.caveat(
      fmt::format(
          "The capacity is {}. The CPU time of {} was measured at {} utilisation, and a busier "
          "server "
          "often needs less CPU time for a request. These figures assume no such saving.",
          has_range
              ? fmt::format("between {} and {}", text(lowest), text(report.uncertain->highest))
              : "at least " + text(lowest),
          cpus.front().component,
          reports::whole_percent(cpus.front().utilisation)),
      true);
  return findings;
}

EvidenceCheck check_against_evidence(const ScenarioPlan& plan,
                                     LoadRequest scenario,
                                     const planning::Runner& runner) {
  if (!plan.root.at("evidence")) {
    return {};
  }
  scenario.slice.clear();
  std::erase_if(scenario.settings, [](const std::string& one) {
    return one.starts_with("run.") || one.starts_with("run=");
  });
  const std::string missed = traced::missed_evidence(scenario, runner);
  if (missed.empty() || scenario.settings.empty()) {
    return {missed, failed_load(plan)};
  }
  std::erase_if(scenario.settings,
                [](const std::string& one) { return !one.starts_with("evidence"); });
  return {traced::missed_evidence(scenario, runner)};
}

NoAnswer for_missed_evidence(const std::string& missed) {
  NoAnswer none{{}, {{"missed_evidence", missed}}};
  none.findings.answer(Verdict::kInconclusive, "The model misses its evidence: " + missed + ".");
  none.findings.say(
      "Correct the facts, add the limit that the model lacks, or use napkin calibrate. "
      "To plan another system than the measured one, change it with --set, or remove "
      "the section evidence.");
  return none;
}

OpenWaits::OpenWaits(const ScenarioPlan& plan, double confirmed, double asked) {
  constexpr double kRounding = 1.001;
  const EvidenceKeys evidence = evidence_keys(plan);
  fixed_hit_ratios = fixed_hit_ratios_text(evidence);
  for (const auto& [name, load] : evidence.waits) {
    if (confirmed > load * kRounding) {
      enough_for = names.empty() ? load : enough_for;
      names.push_back(name);
      decide_verdict = decide_verdict || asked > load * kRounding;
    }
  }
}

std::string OpenWaits::text() const {
  return fmt::format(
      "This result {} assumes no limit for {}: the requests that can be in a "
      "wait at once. A lock or a pool there may be the limit from {} on. Give the number with "
      "--set, or use napkin calibrate.",
      is_upper_bound() ? "is an upper bound. It" : "may be too high. It",
      fmt::join(names, ", "),
      format_quantity(QuantityKind::kRate, enough_for));
}

}  // namespace napkin::cli
