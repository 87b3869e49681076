#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/output_paths.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/simulate.h"
#include "import/calibration/calibration.h"
#include "import/writing/evidence_text.h"
#include "reports/text/table.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/terminal_text.h"

namespace napkin::cli {

namespace {

constexpr const char* kCalibrateFooter =
    "Fits only the values that the scenario gives as ranges, such as 2ms to 5ms.\n"
    "Status: 0 the mean error at loads that were not fitted is at most 25%; 1 it is\n"
    "larger, or the model misses a measurement; 3 the test has at most one load.";

constexpr const char* kUntold =
    " The test cannot tell in which part the time is spent. To decide that, add a column such as "
    "utilisation(COMPONENT).";

/// Arguments of `napkin calibrate`.
struct CalibrateArguments {
  ScenarioArguments scenario;
  SimulateArguments how;
  traced::CalibrationOptions options;
  std::string fitted_max;
  std::string arrivals;
  std::string out;
  bool force = false;
};

std::string predictions_text(const std::vector<traced::Prediction>& predictions) {
  using reports::Table;
  std::vector<double> shares;
  for (const traced::Prediction& prediction : predictions) {
    for (const traced::MeasuredLatency& latency : prediction.step.latencies) {
      add_once(shares, latency.share);
    }
  }
  std::vector<Table::Column> columns{{"load", Table::Align::kRight}};
  for (const double share : shares) {
    columns.push_back(
        {share == 0 ? "mean ms" : fmt::format("p{:.0f} ms", 100 * share), Table::Align::kRight});
  }
  const bool has_errors =
      std::ranges::any_of(predictions, [](const auto& one) { return one.step.errors > 0; });
  if (has_errors) {
    columns.push_back({"failed", Table::Align::kRight});
  }
  Table table(joined(std::move(columns), {{"error", Table::Align::kRight}}));
  for (const traced::Prediction& prediction : predictions) {
    std::vector<Table::Cell> cells(shares.size() + 2, {"-"});
    cells.front() = {reports::with_unit(prediction.step.load, "1/s")};
    cells.back() = {fmt::format("{:.0f}%", 100 * prediction.error())};
    for (std::size_t index = 0; index < prediction.latencies.size(); ++index) {
      const traced::MeasuredLatency& measured = prediction.step.latencies[index];
      cells[1 + static_cast<std::size_t>(find_in(shares, measured.share) - shares.data())] = {
          reports::significant(measured.nanoseconds / 1e6) + "/" +
          reports::significant(prediction.latencies[index] / 1e6)};
    }
    if (has_errors) {
      cells.insert(cells.end() - 1,
                   {fmt::format("{:.0f}/{:.0f}%",
                                100 * prediction.step.errors.value_or(0),
                                100 * prediction.errors)});
    }
    table.add_row(std::move(cells));
  }
  return table.render({.indent = 2});
}

std::string fitted_text(const traced::Calibration& calibration) {
  std::string text = "Fitted values, with the ranges that remain:\n";
  for (const traced::FittedRange& fitted : calibration.ranges) {
    text += fmt::format("  {}: {}\n", printable(fitted.range.path), fitted.text);
    text += fitted.is_open     ? "    The load test does not determine this value.\n"
            : fitted.is_at_end ? "    This is an end of its range. The range may be too narrow.\n"
                               : "";
  }
  for (const std::string& rival : calibration.rivals) {
    text += (&rival == calibration.rivals.data() ? "These fit as well:\n  " : "  ") +
            printable(rival) + "\n";
  }
  for (const traced::Prediction& one : calibration.fit.predictions) {
    text += one.is_saturated && one.error() <= kEvidenceErrorMax
                ? fmt::format(
                      "At {}, the system was full, so its throughput counts and not its latency.\n",
                      reports::with_unit(one.step.load, "1/s"))
                : "";
  }
  return text + (calibration.has_even_arrivals
                     ? "The test sent its requests evenly, and so did the runs of this fit.\n"
                     : "");
}

int write_calibration(const traced::Calibration& calibration,
                      const traced::CalibrationOptions& options,
                      const std::string& out) {
  std::string notes;
  for (const std::string& note : calibration.notes) {
    notes += wrap(printable(note), 80) + "\n";
  }
  if (calibration.ranges.empty()) {
    fmt::print(text_stream({out}), "No fit: the test has no constant load.\n{}", notes);
    return kInconclusive;
  }
  const std::optional<std::string>& differs = calibration.evidence.differs;
  const std::vector<traced::Prediction>& predictions = calibration.fit.predictions;
  double error = 0;
  double relevant = 0;
  for (const traced::Prediction& prediction : predictions) {
    relevant += prediction.relevant_error() / static_cast<double>(predictions.size());
    error += prediction.error() / static_cast<double>(predictions.size());
  }
  const bool is_tested = std::ranges::all_of(predictions, &traced::Prediction::is_held_out);
  const bool is_derived = std::ranges::all_of(predictions, [](const traced::Prediction& one) {
    return one.latencies.empty() && !one.cpu_error && !one.step.errors;
  });
  std::string verdict =
      differs      ? "The model does not explain this test: " + *differs + "."
      : is_derived ? "The CPU times give the saving. The test has no latencies to compare."
      : is_tested
          ? fmt::format("At loads that were not fitted, the mean error is {:.0f}%.{}",
                        100 * error,
                        relevant > kEvidenceErrorMax ? " The model does not explain this test."
                        : error > kEvidenceErrorMax
                            ? " These differences are too small to matter for the objectives."
                            : "")
          : "The fit is unconfirmed, because the test has only one load. Measure further loads.";
  if (!differs && !calibration.rivals.empty()) {
    verdict += kUntold;
  }
  const std::string fitted = fitted_text(calibration) + notes;
  write_output(
      out,
      fmt::format(
          "{}\n# The ranges are calibrated with {}.\n# {}\n",
          traced::with_evidence(traced::calibrated_text(calibration.ranges), calibration.evidence),
          printable(std::filesystem::path(options.measured.front()).filename().string()),
          verdict));
  fmt::print(text_stream({out}),
             "{}\n\n{}\n{}\n{}\nCreated {}.{}\n",
             wrap(verdict, 80),
             fitted,
             is_derived  ? ""
             : is_tested ? "Measured/predicted by a fit without that load:"
                         : "Measured/fitted:",
             is_derived ? "" : predictions_text(predictions),
             printable(out),
             differs ? "\nnapkin plan cannot tell the capacity until the model agrees. Add the "
                       "limit that it lacks."
                     : " Next:\n  " +
                           printable(command_line("napkin plan", out, options.scenario.settings) +
                                     " --max load"));
  return differs                        ? kMissed
         : !is_tested                   ? kInconclusive
         : relevant > kEvidenceErrorMax ? kMissed
                                        : kMet;
}

int run_calibration(CalibrateArguments arguments) {
  traced::CalibrationOptions& options = arguments.options;
  options.scenario = request_of(arguments.scenario);
  options.runner = runner_of(arguments.scenario, arguments.how);
  if (options.measured.empty()) {
    return refuse("calibrate needs the results of a load test", "add --measured RESULTS");
  }
  if (!arguments.fitted_max.empty()) {
    options.fitted_max = parse_quantity(arguments.fitted_max, QuantityKind::kRate)->value;
  }
  options.is_even =
      arguments.arrivals.empty() ? std::nullopt : std::optional(arguments.arrivals == "even");
  const std::string out = !arguments.out.empty() ? arguments.out
                                                 : std::filesystem::path(options.scenario.file)
                                                       .replace_extension(".calibrated.yaml")
                                                       .string();
  if (!arguments.force && std::filesystem::is_regular_file(out)) {
    return refuse(quote(out) + " already exists", "name another file with --out, or add --force");
  }
  check_outputs({out}, joined({options.scenario.file}, options.measured));
  return write_calibration(traced::calibrate(options), options, out);
}

int calibrate_scenario(const CalibrateArguments& arguments) {
  try {
    const Interrupt::AtOnce nothing_to_save;
    return run_calibration(arguments);
  } catch (const traced::CalibrationStopped& stopped) {
    fmt::print(stderr,
               "{}\n",
               wrap("napkin: no fit, because a run was " + printable(stopped.reason) + ".", 80));
    return kStopped;
  }
}

Command calibrate_command() {
  const auto arguments = std::make_shared<CalibrateArguments>();
  Command command{.name = "calibrate",
                  .about = "Fit the ranges of a scenario to a load test",
                  .run = [arguments] { return calibrate_scenario(*arguments); },
                  .footer = kCalibrateFooter};
  add_scenario_options(command, arguments->scenario);
  command.add("--measured",
              &arguments->options.measured,
              "From k6, JMeter, Locust; a log; a table of loads",
              {.type = "FILE"});
  const auto check_load = [](const std::string& text) {
    return parse_quantity(text, QuantityKind::kRate)
               ? ""
               : "expected a rate such as 200/s, found " + quote(text);
  };
  command.add("--fit-up-to",
              &arguments->fitted_max,
              "Fit only up to this load, and predict the others",
              {.type = "LOAD", .check = check_load});
  command.add("--arrivals",
              &arguments->arrivals,
              "How the test sent requests: even or random",
              {.type = "HOW", .choices = {"even", "random"}});
  command.add(
      "--out", &arguments->out, "Calibrated scenario (NAME.calibrated.yaml)", {.type = "FILE"});
  command.add("--force", &arguments->force, "Replace that file if it exists");
  add_simulate_options(command, arguments->how);
  return command;
}

const CommandRegistration registration{calibrate_command};

}  // namespace

}  // namespace napkin::cli
