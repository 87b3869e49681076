#include "import/import.h"

#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/formats/input_file.h"
#include "import/self_check.h"
#include "import/traces/facts_file.h"
#include "import/traces/open_waits.h"
#include "import/traces/queues.h"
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

Requests read_requests(const ImportOptions& options) {
  Requests requests = link_spans(read_spans(options.traces, options.progress));
  options.progress(0);
  if (requests.entries == 0) {
    refuse_at({options.traces.front()},
              "the traces have no request of a user",
              fmt::format("{}", fmt::join(requests.notes, " ")));
  }
  return requests;
}

struct CheckedModel {
  Model model;
  SelfCheck check;
};

/// Independent times in several components give too little spread if slow traces are slow
/// everywhere. Separate operations for fast and slow traces keep that, but double the scenario, so
/// they must be clearly better.
CheckedModel best_model(const Requests& requests,
                        const Facts& facts,
                        const ImportOptions& options) {
  constexpr double kGoodEnough = 0.07;
  constexpr double kClearlyBetter = 0.02;
  constexpr std::size_t kSplitOperationsMax = 100;
  CheckedModel best;
  for (const double fast_share : {0.0, 0.5, 0.3}) {
    CheckedModel next{model_of(requests, facts, fast_share), {}};
    next.check = check_model(requests, facts, next.model, options);
    if (fast_share == 0 ||
        next.check.worst_difference() < best.check.worst_difference() - kClearlyBetter) {
      best = std::move(next);
    }
    if (best.check.worst_difference() <= kGoodEnough ||
        best.model.operations.size() > kSplitOperationsMax || !best.check.trouble.empty()) {
      break;
    }
  }
  return best;
}

std::string valid_text(const ImportOptions& options, WrittenScenario written) {
  static_cast<void>(load_written(options, written));
  return std::move(written.text);
}

Imported import_manifests(const ImportOptions& options, const std::string& name) {
  std::vector<std::string> notes;
  const std::vector<Deployed> deployed = read_deployed(options.facts, notes);
  for (const Deployed& one : deployed) {
    const auto text = [](const std::optional<double>& value, const Citation& at) {
      return value ? fmt::format("{} ({})", *value, at.origin) : "open";
    };
    notes.push_back(fmt::format("{}: replicas {}, cores {}.",
                                one.name,
                                one.autoscaler ? text(one.autoscaler->from, {"its autoscaler"})
                                               : text(one.replicas, one.replicas_at),
                                text(one.cores, one.cores_at)));
  }
  notes.push_back(fmt::format(
      "The manifests give a skeleton with {}. Its load, calls and times are placeholders, so plan "
      "names no capacity. Add --from-traces to measure them.",
      fmt::join(collected(deployed, &Deployed::name), ", ")));
  return {.scenario = valid_text(options, skeleton_text(deployed, name)),
          .report = paragraphs_of(notes)};
}

Imported import_traces(const ImportOptions& options, const std::string& name) {
  Requests requests = read_requests(options);
  const Facts facts = read_facts(options.facts, requests);
  find_queues(requests, facts);
  const auto [model, check] = best_model(requests, facts, options);
  const std::vector<std::string> read =
      joined(joined({fmt::format("Read {} spans in {} traces, recorded over {}.",
                                 reports::grouped(requests.spans),
                                 reports::grouped(requests.traces),
                                 reports::duration(requests.seconds * 1e9))},
                    requests.notes),
             facts.notes);
  std::vector<std::string> verdict = check.verdict();
  if (!check.rows.empty() &&
      check.before_span > 0.03 * check.rows.front().simulated.percentiles[0]) {
    verdict.push_back(fmt::format(
        "Users also wait for a core before a span starts: {} on average. The comparison "
        "leaves that out, and the results of a run include it.",
        reports::duration(check.before_span)));
  }
  EvidenceKeys evidence = check.evidence(rate_of(requests, facts));
  if (std::ranges::any_of(model.rows, [](const EntryRow& row) {
        return row.latencies.empty() && row.failed == 0;
      })) {
    evidence.traced.reset();  // a run also has users whose latency the traces lack
  }
  if (evidence.differs) {
    verdict.emplace_back(
        "plan names no capacity from a model that misses its traces. Check the facts.");
  }
  for (const OpenWait& wait : open_waits(requests, facts, model, rate_of(requests, facts))) {
    verdict.push_back(
        fmt::format("How many requests can wait in {0} at once? The traces show at least {1}, so a "
                    "capacity above {2} is an upper bound. Answer in the facts, as {0}: {{places: "
                    "NUMBER or none}}, or use napkin calibrate.",
                    requests.components[wait.component].name,
                    wait.fewest,
                    reports::with_unit(wait.enough_for, "1/s")));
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
                            check.table(),
                            paragraphs_of(verdict))};
  if (const std::vector<std::string> open = open_questions(facts, requests); !open.empty()) {
    imported.questions = facts_file_text(facts, requests);
    imported.report += "\nplan names no capacity without these facts:\n";
    for (const std::string& question : open) {
      imported.report += "  " + wrap(question, 80, 4, 2) + "\n";
    }
  }
  return imported;
}

}  // namespace

Imported import_system(const ImportOptions& options) {
  const std::string name = std::filesystem::path(options.file).stem().string();
  return options.traces.empty() ? import_manifests(options, name) : import_traces(options, name);
}

}  // namespace napkin::traced
