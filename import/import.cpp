#include "import/import.h"

#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/accepted_settings.h"
#include "import/formats/log_spans.h"
#include "import/self_check.h"
#include "import/traced_system.h"
#include "import/traces/caches.h"
#include "import/traces/facts_file.h"
#include "import/traces/open_waits.h"
#include "import/writing/cpu_text.h"
#include "import/writing/scenario_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"

namespace napkin::traced {

namespace {

std::string paragraphs_of(const std::vector<std::string>& sentences) {
  std::string text;
  for (const std::string& sentence : sentences) {
    text += wrap(printable(sentence), 80) + "\n";
  }
  return text;
}

std::string list_of(const std::string& heading, const std::vector<std::string>& lines) {
  std::string text = "\n" + heading + ":\n";
  for (const std::string& line : lines) {
    text += "  " + wrap(printable(line), 80, 4, 2) + "\n";
  }
  return text;
}

std::string valid_text(const ImportOptions& options, WrittenScenario written) {
  static_cast<void>(load_written(options, written));
  return std::move(written.text);
}

Imported import_manifests(const ImportOptions& options, const std::string& name) {
  std::vector<std::string> notes;
  const std::vector<Deployed> deployed = read_deployed(options.facts, notes);
  WrittenScenario written = skeleton_text(deployed, name, notes);
  keep_accepted_settings(options, written, notes);
  for (const Deployed& one : deployed) {
    const auto text = [](const std::optional<double>& value, const Citation& at) {
      return value ? fmt::format("{} ({})", *value, at.origin) : "not stated";
    };
    notes.push_back(fmt::format("{}: replicas {}, cores {}.",
                                one.name,
                                one.autoscaler ? text(one.autoscaler->from, {"its autoscaler"})
                                               : text(one.replicas, one.replicas_at),
                                text(one.cores, one.cores_at)));
  }
  notes.push_back(
      fmt::format("The manifests give a skeleton with {}. Its load and times are placeholders, so "
                  "napkin plan cannot tell its capacity yet. Add --from-traces to measure them.",
                  fmt::join(collected(deployed, &Deployed::name), ", ")));
  const std::string report = paragraphs_of(notes) + list_of("Who calls whom", written.calls) +
                             list_of("Guessed, the most important first", written.guesses);
  return {.scenario = valid_text(options, written),
          .report = report,
          .fault = written.fault,
          .has_ranges = written.has_ranges};
}

std::string read_sentence(const Requests& requests) {
  const std::string length = reports::duration(requests.seconds * 1e9);
  if (!requests.log) {
    return fmt::format("Read {} spans in {} traces, recorded over {}.",
                       reports::grouped(requests.spans),
                       reports::grouped(requests.traces),
                       length);
  }
  return fmt::format(
      "Read {} requests of an access log, recorded over {}. A log gives operations, rates and "
      "durations, but no capacity: it shows neither CPU time nor calls to databases. Next, measure "
      "the CPU seconds for the same time, or record traces.",
      reports::grouped(requests.log->requests),
      length);
}

/// Without those whose latencies the scenario is not meant to have.
EvidenceKeys evidence_of(const Requests& requests,
                         const Facts& facts,
                         const Model& model,
                         const SelfCheck& check) {
  EvidenceKeys evidence = check.evidence(
      rate_of(requests, facts), facts.latency_limit.limits() ? *facts.latency_limit.value : 0);
  if (std::ranges::any_of(model.rows, [](const EntryRow& row) {
        return row.latencies.empty() && row.failed == 0;
      })) {
    evidence.traced.reset();  // a run also has users whose latency the traces lack
  }
  const auto is_other = [](const CachedObjects& one) { return one.is_modelled() && one.differs; };
  return std::ranges::any_of(requests.caches, is_other) ||
                 (requests.log && !requests.log->has_durations)
             ? EvidenceKeys()
             : evidence;
}

Imported import_traces(const ImportOptions& options, const std::string& name) {
  const auto [requests, facts, model, check] = traced_system(options);
  const std::vector<std::string> read =
      joined(joined({read_sentence(requests)}, requests.notes), facts.notes);
  const bool has_times = !requests.log || requests.log->has_durations;
  std::vector<std::string> verdict =
      has_times
          ? check.verdict()
          : std::vector<std::string>{"The times are placeholders, so there is nothing to compare."};
  if (std::string saving = cpu_saving_sentence({requests, facts, model}, rate_of(requests, facts));
      !saving.empty()) {
    verdict.push_back(std::move(saving));
  }
  if (!check.rows.empty() &&
      check.before_span > 0.03 * check.rows.front().simulated.percentiles[0]) {
    verdict.push_back(fmt::format(
        "Users also wait for a core before a span starts: {} on average. The comparison "
        "leaves that out, and the results of a run include it.",
        reports::duration(check.before_span)));
  }
  verdict = joined(std::move(verdict), cache_sentences(requests));
  const EvidenceKeys evidence = evidence_of(requests, facts, model, check);
  if (evidence.differs) {
    verdict.emplace_back(
        "napkin plan cannot tell the capacity from a model that misses its traces. Check the "
        "facts.");
  }
  for (const OpenWait& wait : open_waits(requests, facts, model, rate_of(requests, facts))) {
    verdict.push_back(fmt::format(
        "How many requests can wait in {0} at once? The traces show at least {1}, so a "
        "capacity above {2} {3}. Answer in the facts, as {0}: {{places: "
        "NUMBER or none}}, or use napkin calibrate.",
        requests.components[wait.component].name,
        wait.fewest,
        reports::with_unit(wait.enough_for, "1/s"),
        std::ranges::all_of(requests.caches, &CachedObjects::is_modelled) ? "is an upper bound"
                                                                          : "may be too high"));
  }
  Imported imported{
      .scenario = valid_text(
          options,
          scenario_text(requests,
                        facts,
                        model,
                        {.name = name, .remarks = joined(read, verdict), .evidence = evidence})),
      .report = fmt::format("{}\n{}\n{}",
                            paragraphs_of(read) + facts_table_text(facts, requests),
                            has_times ? check.table() : "",
                            paragraphs_of(verdict))};
  if (const std::vector<std::string> open = open_questions(facts, requests); !open.empty()) {
    imported.questions = facts_file_text(facts, requests);
    imported.report += list_of("napkin plan cannot tell the capacity without these facts", open);
  }
  return imported;
}

}  // namespace

Imported import_system(ImportOptions options) {
  const auto is_no_log = [](const std::string& path) { return logs_at(path).empty(); };
  for (const std::string& path : std::exchange(options.facts, {})) {
    (is_no_log(path) || std::filesystem::is_directory(path) ? options.facts : options.traces)
        .push_back(path);
  }
  const std::string name = std::filesystem::path(options.file).stem().string();
  return options.traces.empty() ? import_manifests(options, name) : import_traces(options, name);
}

}  // namespace napkin::traced
