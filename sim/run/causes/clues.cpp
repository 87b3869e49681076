// What a run records for the search of causes.
#include <algorithm>
#include <map>
#include <tuple>

#include "sim/component/witness.h"
#include "sim/net/world.h"
#include "sim/run/causes/causes.h"

namespace napkin {

void watch_victims(const ScenarioPlan& plan,
                   const std::vector<std::unique_ptr<Component>>& components) {
  constexpr std::size_t kObjectivesMax = 100;
  for (const auto& component : components) {
    for (const auto& recorder : component->recorders()) {
      recorder->watch({});
      for (std::size_t index = 0; index < std::min(plan.expectations.size(), kObjectivesMax);
           ++index) {
        const Expectation& objective = plan.expectations[index];
        const Measure& measure = objective.measure;
        const bool is_of_requests = measure.info.source == MeasureSource::kRequests &&
                                    measure.target.text() == recorder->name();
        const bool is_of_messages = recorder->is_background() &&
                                    (measure.function == "lag" || measure.function == "dead") &&
                                    component->is_named_by(measure.target);
        const bool is_time = measure.kind == QuantityKind::kDuration;
        if (is_of_requests || is_of_messages) {
          recorder->watch(
              {.objective = index,
               .since = measure.window.start.value_or(Time{0}),
               .until = measure.window.end.value_or(kTimeMax),
               .slower_than = is_time ? Law::to_duration(objective.limit.value) : kNever,
               .counts_failed =
                   !is_time || is_of_messages || (measure.quantile && !measure.successful_only)});
        }
      }
    }
  }
}

std::vector<std::int64_t> count_victims(const ScenarioPlan& plan,
                                        const std::vector<std::unique_ptr<Component>>& components) {
  std::vector<std::int64_t> counts(plan.expectations.size());
  for (const auto& component : components) {
    for (const auto& recorder : component->recorders()) {
      recorder->victim_sample().add_counts(counts);
    }
  }
  return counts;
}

void collect_clues(const ScenarioPlan& plan,
                   const std::vector<std::unique_ptr<Component>>& components,
                   World& world,
                   RunResult& result) {
  std::map<const Target*, std::size_t> indices;  // never iterated
  for (std::size_t index = 0; index < components.size(); ++index) {
    indices.emplace(components[index].get(), index);
    for (const Host* const host : components[index]->hosts()) {
      if (components[index]->is_replaceable(*host)) {
        result.components[index].replaceable.push_back(host->name());
      }
    }
    for (const auto& recorder : components[index]->recorders()) {
      std::ranges::move(recorder->victims(), std::back_inserter(result.victims));
    }
    const auto* const witness = dynamic_cast<const Witness*>(components[index].get());
    std::optional<Victim> victim = witness == nullptr ? std::nullopt : witness->first_victim();
    for (std::size_t objective = 0; victim && objective < plan.expectations.size(); ++objective) {
      const Measure& measure = plan.expectations[objective].measure;
      if (measure.window.start.value_or(Time{0}) <= victim->end &&
          measure.function.starts_with("wrong_") &&
          components[index]->is_named_by(measure.target)) {
        victim->objective = objective;
        result.victims.push_back(*victim);
      }
    }
  }
  std::map<std::tuple<std::size_t, std::size_t, OperationId>, CounterSeries> samples;
  for (const auto& region : world.regions()) {
    for (const auto& [ends, sample] : region->senders()) {
      const auto& [receiver, sender, operation] = ends;
      if (receiver != sender && indices.contains(receiver) && indices.contains(sender)) {
        samples[{indices[receiver], indices[sender], operation}].merge(sample);
      }
    }
    for (const auto& [ends, time] : region->waits().waits()) {
      const auto& [caller, callee] = ends;
      if (caller != callee && indices.contains(caller) && indices.contains(callee)) {
        result.components[indices[caller]].awaited[result.components[indices[callee]].name].merge(
            time);
      }
    }
  }
  for (const auto& [ends, sample] : samples) {
    const auto& [receiver, sender, operation] = ends;
    const std::string name(world.operations().name(operation));
    const ComponentResult& caller = result.components[sender];
    // Health checks and the like are no calls of the scenario.
    if (std::ranges::any_of(caller.calls,
                            [&name](const auto& call) { return call.second == name; })) {
      result.components[receiver].senders.push_back({caller.name, name, sample});
    }
  }
}

}  // namespace napkin
