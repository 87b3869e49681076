#include "cli/compare/recording_gate.h"

#include <algorithm>
#include <filesystem>

#include "cli/compare/gate_output.h"
#include "cli/compare/git.h"
#include "cli/compare/recording_answer.h"
#include "cli/output_paths.h"
#include "cli/process/interrupt.h"
#include "sim/base/encoding.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;

bool has_name_of_traces(const fs::path& file) {
  const fs::path name = lower_case(file.filename().string());
  const std::string extension =
      (name.extension() == ".gz" ? name.stem() : name).extension().string();
  return !extension.empty() && is_among(extension, ".json .jsonl .ndjson");
}

/// A scenario may be JSON too, and has its version near the start.
bool is_scenario_in_json(const fs::path& file) {
  constexpr std::uintmax_t kScenarioBytesMax = 1 << 20;
  std::error_code error;
  return fs::file_size(file, error) <= kScenarioBytesMax &&
         decode_file(whole_text_of(file)).contains("\"components\"");
}

/// The models of recordings are no files of the user, so their requests lack the budgets.
planning::Runner within_budgets(planning::Runner runner, const BudgetArguments& budget) {
  runner.load = [load = runner.load, budgets = settings_of(budget)](LoadRequest request) {
    request.budgets = budgets;
    return load(request);
  };
  return runner;
}

}  // namespace

bool is_recording(const std::string& path) {
  std::error_code error;
  if (!fs::is_directory(path, error)) {
    return has_name_of_traces(path) && !is_scenario_in_json(path);
  }
  const auto has_traces = [](const fs::directory_entry& entry) {
    return has_name_of_traces(entry.path()) && entry.path().filename() != "comparison.json";
  };
  return !fs::exists(fs::path(path) / "result.json", error) &&
         !fs::exists(fs::path(path) / "sweep.json", error) &&
         std::any_of(fs::directory_iterator(path, error), fs::directory_iterator(), has_traces);
}

int compare_recordings(const CompareArguments& arguments) {
  if (!is_recording(arguments.first) || !is_recording(arguments.second) ||
      !arguments.more.empty()) {
    return refuse("compare expects two recordings",
                  "name the older traces, and then the newer ones");
  }
  if (!arguments.settings.empty() || !arguments.limits.empty() ||
      !(arguments.folder.folder + arguments.prices + arguments.seed).empty()) {
    return refuse("--set, --seed, --fail-if, --prices and --out do not apply to recordings",
                  "for these, turn each recording into a scenario with napkin init");
  }
  const Parsed<Quantity> peak = parse_quantity(arguments.peak, QuantityKind::kRate);
  if (!peak || peak->value < 1e-3 || peak->value > 1e7) {
    return refuse(arguments.peak.empty() ? "the comparison needs the peak load"
                                         : "expected a load, found " + quote(arguments.peak),
                  "write the requests of users at their peak, such as --peak 50/s");
  }
  check_gate_formats(arguments);
  const std::vector<std::string> old_facts = joined(arguments.facts, arguments.facts_before);
  const std::vector<std::string> new_facts = joined(arguments.facts, arguments.facts_after);
  check_outputs({arguments.markdown, arguments.junit},
                joined(joined(old_facts, new_facts), {arguments.first, arguments.second}));
  set_deadline(arguments.budget);
  const ScenarioArguments scenario{
      .file = arguments.second, .settings = {}, .seed = "", .budget = arguments.budget};
  planning::Runner tracing = within_budgets(
      runner_of(scenario, {.threads = 1, .quiet = true, .all_traces = true}), arguments.budget);
  std::string stop_reason;
  tracing.run = [&stop_reason, run = tracing.run](const auto&... all) {
    RunResult one = run(all...);
    stop_reason = one.complete ? stop_reason : one.incomplete_reason;
    return one;
  };
  traced::RecordingComparison result = traced::compare_recordings(
      {.file = "before.yaml", .traces = {arguments.first}, .facts = old_facts, .runner = tracing},
      {.file = "after.yaml", .traces = {arguments.second}, .facts = new_facts, .runner = tracing},
      within_budgets(runner_of(scenario, arguments.how), arguments.budget),
      peak->value);
  if (result.stop_reason.empty() && !result.capacity && !settings_of(arguments.budget).empty()) {
    result.stop_reason = stop_reason;
  }
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  print_gate(
      arguments, answer_of(result, arguments.first, arguments.second), "changes of the code");
  return worse_of(result.stop_reason.empty() ? kMet : kStopped, status_of(verdict_of(result)));
}

}  // namespace napkin::cli
