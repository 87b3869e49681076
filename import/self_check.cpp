#include "import/self_check.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/formats/input_file.h"
#include "import/writing/steps_text.h"
#include "reports/text/table.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/scenario/places.h"
#include "sim/yaml/loader.h"

namespace napkin::traced {

namespace {

constexpr std::array kCheckedShares{0.5, 0.9, 0.99};
constexpr double kBeyondMin = 10;  // traced requests above a percentile

/// If half of the requests are slow, a few more or fewer of them move the median across the gap.
std::optional<std::pair<double, double>> gap_near(Samples times, double share) {
  constexpr double kSimulatedRequests = 2000;  // of a short run
  const double noise = 3 * std::sqrt(share * (1 - share) / kSimulatedRequests);
  const double low = quantile_of(times, share - noise);
  const double high = quantile_of(times, share + noise);
  std::erase_if(times, [&](double time) { return time < low || time > high; });
  std::ranges::sort(times);
  const auto is_gap = [](double time, double next) { return next > 2 * time; };
  return std::ranges::adjacent_find(times, is_gap) == times.end()
             ? std::nullopt
             : std::optional(std::pair(low, high));
}

Latencies latencies_of(const EntryRow& row) {
  Latencies result{.requests = row.latencies.size() + row.failed};
  for (std::size_t index = 0; index < kCheckedShares.size(); ++index) {
    result.percentiles[index] = quantile_of(row.latencies, kCheckedShares[index]);
    result.gaps[index] = gap_near(row.latencies, kCheckedShares[index]);
  }
  result.failed = static_cast<double>(row.failed) /
                  static_cast<double>(std::max<std::size_t>(result.requests, 1));
  return result;
}

/// Relative to the traced value. A few microseconds are the cost of simulated messages.
double difference_of(const CheckedRow& row, std::size_t index) {
  const auto& gap = row.traced.gaps[index];
  const double traced = gap ? std::clamp(row.simulated.percentiles[index], gap->first, gap->second)
                            : row.traced.percentiles[index];
  const double distance = row.simulated.percentiles[index] - traced;
  return traced == 0 || row.simulated.requests == 0 || std::abs(distance) < 5000
             ? 0
             : distance / traced;
}

bool failures_differ(const CheckedRow& row) {
  const double traced = row.traced.failed;
  const double noise =
      3 * std::sqrt(traced / static_cast<double>(std::max<std::size_t>(row.simulated.requests, 1)));
  return row.simulated.requests > 0 && std::abs(row.simulated.failed - traced) >
                                           std::max({kDifferenceMax * traced, 0.002, noise});
}

/// The time of a simulated request before it first has a core. A server span cannot show it.
double time_before_span(const Trace& trace,
                        const std::map<std::string, const Operation*>& entries) {
  const auto nanoseconds = [](std::chrono::nanoseconds time) {
    return static_cast<double>(time.count());
  };
  for (const TraceSpan& span : trace.spans) {
    const auto entry = entries.find(span.component + "." + span.operation);
    if (entry == entries.end()) {
      continue;
    }
    const TraceSpan* const probe = find_in(trace.spans, kProbe, &TraceSpan::component);
    if (entry->second->first_work == 0 || probe == nullptr) {
      return entry->second->has_calls() ? 0 : nanoseconds(span.queue_wait);
    }
    return nanoseconds(probe->end - span.start - span.network / 2) - entry->second->first_work;
  }
  return 0;
}

std::vector<CheckedRow> compared(const std::vector<EntryRow>& traced,
                                 const std::map<std::string, EntryRow>& simulated) {
  std::vector<CheckedRow> rows;
  std::array<EntryRow, 2> all;
  for (const EntryRow& row : traced) {
    const auto found = simulated.find(row.name);
    const std::array<EntryRow, 2> both{row, found == simulated.end() ? EntryRow() : found->second};
    if (row.latencies.empty() && row.failed == 0) {
      continue;
    }
    rows.push_back({row.name, latencies_of(both[0]), latencies_of(both[1])});
    for (std::size_t side = 0; side < all.size(); ++side) {
      all[side].latencies = joined(std::move(all[side].latencies), both[side].latencies);
      all[side].failed += both[side].failed;
    }
  }
  if (rows.size() > 1) {
    rows.insert(rows.begin(), {"all", latencies_of(all[0]), latencies_of(all[1])});
  }
  std::ranges::sort(rows, {}, [](const CheckedRow& row) {
    return std::pair(kNoIndex - row.traced.requests, row.name);
  });
  return rows;
}

/// The paths of the values that contain a position, from the outermost one: "components",
/// "components.db", "components.db.replicas".
std::vector<std::string> paths_to(Node node, const Mark& mark) {
  const auto is_reached = [&mark](const Mark& start) {
    return std::pair(start.line, start.column) <= std::pair(mark.line, mark.column);
  };
  std::vector<std::string> paths;
  for (std::string path; node;) {
    const auto keys = std::ranges::count_if(node.entries(), is_reached, &NodeEntry::mark);
    const auto items = std::ranges::count_if(node.items(), is_reached, &Node::mark);
    if (keys > 0) {
      const NodeEntry entry = node.entries()[static_cast<std::size_t>(keys - 1)];
      path += (path.empty() ? "" : ".") + entry.key;
      node = entry.value;
    } else if (items > 0) {
      path += fmt::format("[{}]", items - 1);
      node = Node(node.items()[static_cast<std::size_t>(items - 1)]);
    } else {
      break;
    }
    paths.push_back(path);
  }
  return paths;
}

}  // namespace

double SelfCheck::worst_difference() const {
  double worst = 0;
  for (const CheckedRow& row : rows) {
    for (std::size_t index = 0; index < kCheckedShares.size(); ++index) {
      if (static_cast<double>(row.traced.requests) * (1 - kCheckedShares[index]) >= kBeyondMin) {
        worst = std::max(worst, std::abs(difference_of(row, index)));
      }
    }
  }
  return worst;
}

std::vector<std::string> SelfCheck::verdict() const {
  std::vector<std::string> sentences;
  if (!trouble.empty()) {
    sentences.push_back(trouble);
  }
  std::size_t unchecked = 0;
  for (const CheckedRow& row : rows) {
    std::vector<std::string> parts;
    for (std::size_t index = 0; index < kCheckedShares.size(); ++index) {
      if (const double difference = difference_of(row, index);
          std::abs(difference) > kDifferenceMax) {
        parts.push_back(
            fmt::format("p{:.0f} by {:+.0f}%", 100 * kCheckedShares[index], 100 * difference));
      }
    }
    if (failures_differ(row)) {
      parts.emplace_back("the share of failed requests");
    }
    if (!parts.empty()) {
      sentences.push_back(fmt::format("The simulation of {} differs from its {} traces: {}.",
                                      row.name,
                                      reports::grouped(row.traced.requests),
                                      fmt::join(parts, ", ")));
    }
    unchecked += row.simulated.requests == 0 ? 1U : 0U;
  }
  if (sentences.empty()) {
    sentences.emplace_back(
        rows.empty() ? "The traces have no requests of users to compare."
                     : "The simulated p50, p90 and p99 are within 15% of the traced ones.");
  }
  for (const CheckedRow& row : rows) {
    for (std::size_t index = 0; index < kCheckedShares.size(); ++index) {
      if (row.traced.gaps[index]) {
        sentences.push_back(
            fmt::format("p{:.0f} of {} lies at a gap between fast and slow requests, so either "
                        "side counts as right.",
                        100 * kCheckedShares[index],
                        row.name));
      }
    }
  }
  if (unchecked > 0) {
    sentences.push_back(fmt::format("Operations without a simulated request: {}.", unchecked));
  }
  return sentences;
}

EvidenceKeys SelfCheck::evidence(double load, double latency_limit) const {
  constexpr std::array kMembers{&MeasuredLoad::p50, &MeasuredLoad::p90, &MeasuredLoad::p99};
  EvidenceKeys evidence;
  for (const CheckedRow& row : rows) {
    const bool is_whole = &row == &rows.front();
    MeasuredLoad traced{.load = load,
                        .errors = is_whole ? std::optional(row.traced.failed) : std::nullopt,
                        .unseen = std::min(std::round(100 * row.unseen) / 100, 100.0)};
    Samples errors;
    for (std::size_t index = 0; index < kMembers.size(); ++index) {
      const double real = row.traced.percentiles[index];
      const std::size_t requests =
          is_whole ? row.traced.requests : std::min(row.traced.requests, row.simulated.requests);
      if (real < 1 || row.traced.gaps[index] ||
          static_cast<double>(requests) * (1 - kCheckedShares[index]) < kBeyondMin) {
        continue;
      }
      const double simulated = real * (1 + difference_of(row, index));
      traced.*kMembers[index] = Law::to_duration(real);
      errors.push_back(error_that_matters(real, simulated, latency_limit));
      if (!is_whole && !evidence.differs && are_far_apart(real, simulated)) {
        evidence.differs = fmt::format("its p{:.0f} of {} is {:.2g} times the traced one",
                                       100 * kCheckedShares[index],
                                       row.name,
                                       simulated / real);
      }
    }
    if (is_whole && mean_of(errors) > kEvidenceErrorMax) {
      evidence.differs =
          fmt::format("its latencies differ from the traces by {:.0f}%", 100 * mean_of(errors));
    }
    if (!errors.empty()) {
      (is_whole ? evidence.traced.emplace()
                : evidence.routes.emplace_back(row.name, MeasuredLoad()).second) = traced;
    }
  }
  return evidence;
}

std::string SelfCheck::table() const {
  using reports::Table;
  constexpr Table::Align kRight = Table::Align::kRight;
  Table result({{"traced/simulated", Table::Align::kLeft, 16},
                {"traces", kRight},
                {"p50 ms", kRight},
                {"p90 ms", kRight},
                {"p99 ms", kRight},
                {"failed", kRight}});
  for (const CheckedRow& row : rows) {
    std::vector<Table::Cell> cells{{row.name}, {reports::grouped(row.traced.requests)}};
    const auto text = [](double time) { return time > 0 ? reports::significant(time / 1e6) : "-"; };
    for (std::size_t index = 0; index < kCheckedShares.size(); ++index) {
      cells.push_back(
          {text(row.traced.percentiles[index]) + "/" + text(row.simulated.percentiles[index])});
    }
    cells.push_back({fmt::format("{:.3g}/{:.3g}%",
                                 std::round(1000 * row.traced.failed) / 10,
                                 std::round(1000 * row.simulated.failed) / 10)});
    result.add_row(std::move(cells));
  }
  return rows.empty() ? "" : result.render({.lines_max = 12});
}

CompiledScenario load_written(const ImportOptions& options,
                              const WrittenScenario& written,
                              const std::vector<std::string>& settings) {
  const auto source =
      std::make_shared<const Source>(Source{.name = options.file, .text = written.text});
  std::vector<Diagnostic> mistakes;
  try {
    return options.runner.load({.source = source, .settings = settings});
  } catch (const ScenarioError& error) {
    mistakes = error.diagnostics();
  }
  Diagnostics placed;
  Diagnostics known;
  const Node root = load_text(source, known);
  const Node input =
      whole_file(options.traces.empty() ? options.facts.front() : options.traces.front());
  for (const Diagnostic& mistake : mistakes) {
    Node place = input;
    std::string subject = "the new scenario";
    for (const std::string& path :
         paths_to(mistake.mark.source == source ? root : Node(), mistake.mark)) {
      const auto found = written.places.find(path);
      place = found != written.places.end() && found->second ? found->second : place;
      subject = path + " of the new scenario";
    }
    placed.add(moved_to(place, mistake, subject));
  }
  throw ScenarioError(placed);
}

SelfCheck check_model(const Requests& requests,
                      const Facts& facts,
                      const Model& model,
                      const ImportOptions& options) {
  // The run keeps all spans, so its length depends on the spans of a request.
  const double spans =
      1 + static_cast<double>(requests.all.size()) / static_cast<double>(requests.entries);
  const double wanted =
      std::clamp(std::min(200'000 / spans, 50 * static_cast<double>(requests.entries) + 2000),
                 200.0,
                 30'000.0);
  const CompiledScenario scenario =
      load_written(options,
                   scenario_text(requests, facts, model, {.name = "check", .has_probe = true}),
                   {fmt::format("run={{{}, budget: {{events: 20M, memory: 900MiB}}}}",
                                run_length(requests, model, rate_of(requests, facts), wanted))});
  const RunResult result = options.runner.run(scenario, {}, {});
  std::map<std::string, const Operation*> entries;
  for (const Operation& operation : model.operations) {
    if (operation.entries > 0) {
      entries[requests.components[operation.component].name + "." + operation.name] = &operation;
    }
  }
  SelfCheck check;
  std::map<std::string, EntryRow> simulated;
  std::map<std::string, Samples> whole;  // all operations have the empty name
  for (const Trace& trace : result.traces) {
    const double before = time_before_span(trace, entries);
    check.before_span += before / static_cast<double>(result.traces.size());
    if (trace.failed) {
      ++simulated[trace.operation].failed;
    } else {
      simulated[trace.operation].latencies.push_back(static_cast<double>(trace.latency.count()) -
                                                     before);
      for (const std::string& name : {std::string(), trace.operation}) {
        whole[name].push_back(static_cast<double>(trace.latency.count()));
      }
    }
  }
  check.rows = compared(model.rows, simulated);
  for (CheckedRow& row : check.rows) {
    for (std::size_t index = 0; index < kCheckedShares.size(); ++index) {
      row.unseen = std::max(
          row.unseen,
          quantile_of(whole[&row == check.rows.data() ? "" : row.name], kCheckedShares[index]) /
                  std::max(row.simulated.percentiles[index], 1.0) -
              1);
    }
  }
  if (!result.overloads.empty()) {
    check.trouble =
        fmt::format("At the traced load, {} is overloaded in the simulation. Check its facts.",
                    result.overloads.front().component);
  } else if (!result.complete) {
    check.trouble = "A budget has stopped the simulation, so the comparison is incomplete.";
  }
  return check;
}

}  // namespace napkin::traced
