#include "sim/run/compared_values.h"

#include <algorithm>
#include <map>
#include <string>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/measure/comparison.h"
#include "sim/measure/verdicts.h"
#include "sim/spec/timeline_entry.h"
#include "sim/stats/run_episodes.h"

namespace napkin {

namespace {

/// Only the first replication has traced victims, so the episodes of each are found without them.
std::vector<Episode> episodes_in(const RunResult& replication) {
  RunResult frame;
  frame.duration = replication.duration;
  frame.warm_up = replication.warm_up;
  frame.timeline = replication.timeline;
  frame.decisions = replication.decisions;
  find_episodes(replication, frame);
  std::erase_if(frame.episodes,
                [](const Episode& one) { return one.kind == EpisodeKind::kRepeated; });
  return std::move(frame.episodes);
}

/// The time in which at least one of them goes on. Requires: they are sorted by their starts.
Duration time_covered(const std::vector<Episode>& episodes) {
  Duration sum{0};
  Time reached{0};
  for (const Episode& one : episodes) {
    sum += std::max(one.until - std::max(one.since, reached), Duration{0});
    reached = std::max(reached, one.until);
  }
  return sum;
}

/// For each entry of the timeline, such as "kill web[0]"; empty for a repair.
std::vector<std::string> compared_event_names(const ScenarioPlan& plan) {
  std::map<std::string, int> seen;
  return collected(plan.keys.timeline, [&seen](const TimelineEntry& written) {
    if (written.kind->traits.harm == Harm::kRepairs) {
      return std::string();
    }
    const std::string name = fmt::format("{} {}", written.kind->name(), written.verb->target());
    const int number = ++seen[name];
    return number > 1 ? fmt::format("{}, {}", name, number) : name;
  });
}

void add_events(const ScenarioPlan& plan,
                const RunResult& replication,
                const std::vector<Episode>& episodes,
                std::vector<NamedValue>& values) {
  const std::vector<std::string> names = compared_event_names(plan);
  for (std::size_t entry = 0; entry < names.size(); ++entry) {
    const std::string& name = names[entry];
    if (name.empty()) {
      continue;
    }
    std::vector<Episode> own = episodes;
    std::erase_if(own, [&](const Episode& one) {
      return !one.began_with || replication.timeline[*one.began_with].entry != entry;
    });
    double harmed = 0;
    for (const Episode& one : own) {
      harmed += one.harmed();
    }
    values.push_back({fmt::format("{}({})", kOutage, name),
                      static_cast<double>(time_covered(own).count()),
                      "ns"});
    values.push_back({fmt::format("{}({})", kHarmed, name), harmed, "requests"});
  }
}

/// An episode is known to one window of the series, so its neighbours are left out too.
void add_calm_times(const RunResult& replication,
                    const OperationResult& operation,
                    const std::vector<Episode>& episodes,
                    std::vector<NamedValue>& values) {
  const Duration width =
      std::max(operation.latencies.windows().width(), operation.failures.windows().width());
  Histogram answers = operation.latencies.total(Time{0}, Time{0});
  std::int64_t failed = 0;
  for (Time since = (replication.warm_up + width - Duration{1}) / width * width;
       since < replication.duration;
       since += width) {
    const auto touches = [&](const Episode& one) {
      return one.since < since + width && since < one.until + width;
    };
    if (std::ranges::none_of(episodes, touches)) {
      answers.merge(operation.latencies.total(since, since + width));
      failed += operation.failures.total(since, since + width);
    }
  }
  if (answers.empty()) {
    return;
  }
  const auto add = [&](const char* function, double value, const char* unit) {
    values.push_back(
        {fmt::format("{}({}{})", function, operation.name, kOutsideOutages), value, unit});
  };
  add("p50", static_cast<double>(answers.value_at_quantile(0.5)), "ns");
  add("p99", static_cast<double>(answers.value_at_quantile(0.99)), "ns");
  add("error_rate",
      static_cast<double>(failed) / static_cast<double>(failed + answers.count()),
      "ratio");
}

}  // namespace

void add_compared_values(const ScenarioPlan& plan,
                         const RunResult& replication,
                         std::vector<NamedValue>& values) {
  if (replication.evidence.empty() && !replication.complete) {
    return;
  }
  for (const Expectation& one : plan.compared.value()) {
    if (find_in(values, one.name.text, &NamedValue::name) != nullptr) {
      continue;
    }
    if (const std::optional<double> value = value_in(replication, one)) {
      values.push_back({one.name.text, *value, std::string(unit_of(one.measure.kind))});
    }
  }
  if (plan.keys.timeline.empty()) {
    return;
  }
  const std::vector<Episode> episodes = episodes_in(replication);
  add_events(plan, replication, episodes, values);
  for (const OperationResult& operation : replication.operations) {
    add_calm_times(replication, operation, episodes, values);
  }
}

std::vector<std::string> operations_harmed_by(const std::string& event,
                                              const ScenarioPlan& plan,
                                              const RunResult& result) {
  const std::vector<std::string> names = compared_event_names(plan);
  const auto entry = static_cast<std::size_t>(std::ranges::find(names, event) - names.begin());
  std::vector<std::string> operations;
  for (const Episode& one : result.episodes) {
    if (one.kind != EpisodeKind::kRepeated && one.began_with &&
        result.timeline[*one.began_with].entry == entry) {
      add_once(operations, one.operation);
    }
  }
  return operations;
}

}  // namespace napkin
