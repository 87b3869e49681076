#include "planning/estimate/estimate.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/moves/move_forecast.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"

namespace napkin::planning {

namespace {

/// Callers read from the replicas of their own region, and the region of the primary has one less.
std::vector<ResourceForecast> replicas_by_region(const Traffic& traffic, const ForecastLoad& all) {
  const ScenarioPlan::Part& part = *all.part;
  const auto group = static_cast<std::size_t>(all.servers - part.plan.profile.servers.data());
  if (part.spread.size() < 2 || group == 0 || all.in_order) {
    return {};
  }
  std::map<std::size_t, ResourceForecast> regions;
  double read_seconds = 0;
  for (const Traffic::Operation& caller : traffic.operations()) {
    for (const Traffic::Callee& callee : caller.callees) {
      const Traffic::Operation& called = traffic.operations()[callee.operation];
      for (const Profile::Work& work : called.profile->works) {
        if (called.part == &part && work.servers == group && !work.in_order) {
          const double reads =
              caller.requests * caller.profile->calls[callee.call].times * callee.share;
          regions[callee.region].requests_per_second += reads;
          regions[callee.region].load += reads * work.time.mean() / 1e9;
          read_seconds += reads * work.time.mean() / 1e9;
        }
      }
    }
  }
  std::vector<ResourceForecast> busier;
  for (auto& [region, own] : regions) {
    const double share =
        static_cast<double>(std::count(part.spread.begin() + 1, part.spread.end(), region)) /
        static_cast<double>(part.spread.size() - 1);
    const double seconds = own.load + share * (all.work_seconds_per_second - read_seconds);
    const double cores = share * static_cast<double>(all.cores()) * all.servers->speed;
    if (cores > 0 && seconds / cores > 1.05 * all.load) {
      busier.push_back({all.name() + " in " + traffic.plan().regions[region].name,
                        seconds / cores,
                        own.requests_per_second,
                        1e9 * seconds / own.requests_per_second,
                        cores});
    }
  }
  return busier;
}

EstimateSection moves_section(const ScenarioPlan& plan) {
  EstimateSection section{"Moves", {}};
  for (const TimelineMove& move : moves_of(plan)) {
    const PlannedMove& own = move.plan;
    const CopyStream stream = calculated_stream(plan, move);
    const MoveDuration took = LoadDuringMove(plan, move).duration({{1, {stream}}});
    const auto add =
        [&](const char* name, double value, const char* unit, const std::string& formula) {
          if (value > 0 && std::isfinite(value)) {
            section.lines.push_back({move.component, name, value, unit, formula, move.component});
          }
        };
    add("moves",
        own.bytes,
        "B",
        own.size_key.empty()
            ? "to a server with a new disk"
            : fmt::format("from {} to {} {}", own.size_before, own.size_after, own.size_key));
    add("copy",
        1e9 * took.copy,
        "ns",
        fmt::format("{} / {}/s", amount(own.bytes, "B"), amount(own.rate, "B")));
    add("catch-up",
        1e9 * took.catch_up,
        "ns",
        fmt::format("writes take {} of its speed", amount(stream.write_load, "ratio")));
    add("duration",
        1e9 * (took.copy + took.catch_up + to_seconds(own.steps)),
        "ns",
        "until the cut-over");
    add("extra servers", static_cast<double>(own.servers), "", "");
    add("extra disks",
        own.disk_bytes,
        "B",
        own.kind == MoveKind::kReplicaCopy ? "" : "until the old copies are removed");
    if (!std::isfinite(took.catch_up)) {
      section.notes.push_back(
          fmt::format("The move of {} never ends: the writes need {} of the speed of its catch-up.",
                      move.component,
                      amount(stream.write_load, "ratio")));
    }
  }
  if (!section.lines.empty()) {
    section.notes.emplace_back(
        "Busy servers and narrow lines slow a move down; napkin plan --move measures it. The cost "
        "below is that before the move.");
  }
  return section;
}

}  // namespace

void add_simulated(const RunResult& result, std::vector<EstimateSection>& sections) {
  const auto add = [&](const std::string& subject, double value, const std::string& unit) {
    for (EstimateSection& section : sections) {
      const auto last = std::find_if(section.lines.rbegin(), section.lines.rend(), [&](auto& line) {
        return line.subject == subject;
      });
      if (last != section.lines.rend() && section.name != "Monthly cost" &&
          section.name != "Storage") {
        section.lines.insert(last.base(),
                             {subject, "simulated", value, unit, "in a run", last->component});
      }
    }
  };
  for (const OperationResult& operation : result.operations) {
    add(operation.name, result.per_second(operation.tally.arrived), "1/s");
  }
  for (const ComponentResult& component : result.components) {
    if (const auto busiest = busiest_hardware(component)) {
      add(component.name, busiest->resource->utilisation, "ratio");
    }
  }
}

std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario) {
  return estimate_of(scenario, monthly_bill(scenario, {}));
}

EstimateSection load_section(const Traffic& traffic) {
  std::vector<ForecastLoad> loads = joined(forecast_loads(traffic), forecast_logs(traffic));
  std::erase_if(loads, [](const ForecastLoad& one) {
    return one.requests_per_second >= Traffic::kEndless;  // a note names the reason
  });
  ResourceForecasts others = forecast_resources(traffic);
  std::vector<EstimateLine> lines =
      joined(load_lines(loads), resource_lines(traffic.plan(), others.known));
  for (const ForecastLoad& load : loads) {
    const std::vector<ResourceForecast> regions = replicas_by_region(traffic, load);
    for (EstimateLine& line : resource_lines(traffic.plan(), regions)) {
      line.component = load.part->name;
      line.resource = "cores";
      lines.push_back(std::move(line));
    }
    others.known = joined(std::move(others.known), regions);
  }
  EstimateSection section{
      "Load", std::move(lines), {first_limit(traffic, loads, others.known), missing_load(traffic)}};
  if (!others.unknown.empty()) {
    section.notes.push_back(
        fmt::format("Only a run shows the load of {}, which may be full earlier.",
                    fmt::join(others.unknown, ", ")));
  }
  std::erase(section.notes, "");
  return section;
}

std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario, const Bill& bill) {
  const auto stored_line = [](const auto& one) {
    return EstimateLine{one.first, "stored", one.second, "B", "all copies", one.first};
  };
  std::vector<EstimateSection> sections{{"Workload", workload_lines(*scenario.tree.workload)},
                                        load_section(Traffic(scenario.plan)),
                                        {"Storage", collected(bill.stored, stored_line)},
                                        moves_section(scenario.plan),
                                        {"Monthly cost", bill.lines, notes_of(bill)}};
  if (std::ranges::find(sections[0].lines, "hot 20%", &EstimateLine::name) !=
      sections[0].lines.end()) {
    sections[0].notes = {"hot 20%: the memory of a cache for the data that most requests ask for."};
  }
  std::erase_if(sections, [](const EstimateSection& section) {
    return section.lines.empty() && section.notes.empty();
  });
  return sections;
}

}  // namespace napkin::planning
