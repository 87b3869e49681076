#include "teaching/judge/real_load.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "planning/changing_load.h"
#include "planning/judgement.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/cache_model.h"
#include "sim/model/steady_loads.h"
#include "sim/random/math.h"
#include "teaching/judge/real_data.h"
#include "teaching/questions/design_rules.h"

namespace napkin::planning {

namespace {

bool is_saturated(const std::shared_ptr<const RunResult>& run) {
  return run->steady && (!run->overloads.empty() || full_part(*run));
}

Traffic real_traffic(const ScaledRuns& scaled) {
  std::map<std::string, double> misses;
  for (const CacheHits& cache : scaled.caches) {
    misses[cache.name] = 1 - cache.ratio;
  }
  const RunKeys& run = scaled.plan->keys.run;
  return traffic_between(
             *scaled.plan, run.warm_up.length, run.duration, scaled.round->times.value_or(1))
      .with_misses(misses);
}

/// True if an unknown number of requests share some work, as the messages of a batch do.
bool shares_work(const Profile& profile) {
  return std::ranges::any_of(profile.operations, [](const Profile::Operation& operation) {
    return std::ranges::any_of(operation.works, [](const Profile::Work& work) {
      return work.is_batched && work.times == 0;
    });
  });
}

/// Shared work does not grow with the load, because the batches grow. So it counts as in the run,
/// and arithmetic scales the rest.
void unscale_shared_work(const ComponentModel& component,
                         const ScaledRuns& scaled,
                         std::vector<RealLoad>& loads) {
  const double times = scaled.round->times.value_or(1);
  const Traffic traffic = real_traffic(scaled);
  for (const ResourceForecast& steady : steady_loads(traffic).known) {
    for (RealLoad& load : loads) {
      if (steady.servers && steady.part != nullptr && steady.part->name == component.name() &&
          load.resource == "cores") {
        load.busy = std::min(load.busy, steady.load + (load.busy - steady.load) / times);
      }
    }
  }
}

/// A full server does less work than it gets, and so do all behind it.
void raise_to_steady_state(const ScaledRuns& scaled, std::vector<RealLoad>& loads) {
  const Traffic traffic = real_traffic(scaled);
  for (const ResourceForecast& steady : steady_loads(traffic).known) {
    for (RealLoad& load : loads) {
      // The few keys of the run make single instances busier than the story does.
      const bool counts = (steady.servers || steady.resource != "cores" || scaled.round->is_hot) &&
                          !steady.bound.may_be_less && load.busy > 0;
      if (counts && steady.part != nullptr && steady.part->name == load.component &&
          steady.resource == load.resource) {
        load.busy = std::max(load.busy, steady.load);
      }
    }
  }
}

std::vector<KeyBand> bands_of(const questions::RealKeys& real) {
  std::vector<KeyBand> bands;
  double total = 0;
  double rank = 1;
  while (rank <= real.keys) {
    const double keys = std::min(std::ceil(rank / 20), std::floor(real.keys - rank) + 1);
    bands.push_back({keys, keys * math::pow(rank + (keys - 1) / 2, -real.zipf)});
    total += bands.back().share;
    rank += keys;
  }
  for (KeyBand& band : bands) {
    band.share /= total;
  }
  return bands;
}

}  // namespace

std::vector<CacheHits> real_hit_ratios(const SystemModel& fleet,
                                       const FleetCost& cost,
                                       const questions::Question& question,
                                       double per_second) {
  const questions::RealKeys& real = question.real.value();
  const std::vector<KeyBand> bands = bands_of(real);
  std::vector<CacheHits> all;
  for (const ComponentModel& component : fleet.components()) {
    if (!questions::is_in_design(*component.part, question)) {
      continue;
    }
    const double memory = memory_of(cost, component.name());
    for (const questions::DesignCache& cache : questions::caches_of(component, question, memory)) {
      const CacheLoad load{.reads = per_second * cache.share,
                           .ttl_seconds = cache.ttl_seconds.value_or(to_seconds(kNever)),
                           .room = cache.objects};
      all.push_back({cache.name, cache.ttl_key, std::max(1 - steady_miss_share(bands, load), 0.0)});
    }
  }
  std::ranges::sort(all, {}, [](const CacheHits& one) { return std::pair(one.ratio, one.name); });
  return all;
}

std::vector<RunShare> ScaledRuns::shares() const {
  std::vector<RunShare> all;
  double hits = 0;
  for (std::size_t cold = 0; cold < runs.size(); ++cold) {
    const double more = std::max((cold < caches.size() ? caches[cold].ratio : 1) - hits, 0.0);
    hits += more;
    all.push_back({runs[cold].get(), more * round->times.value_or(1)});
  }
  return all;
}

double ScaledRuns::requests(const std::string& component, const std::string& operation) const {
  double sum = 0;
  for (const auto& [run, times] : shares()) {
    const ComponentResult* const part = find_in(run->components, component, &ComponentResult::name);
    for (const InstanceResult& instance :
         part == nullptr ? std::span<const InstanceResult>() : part->instances) {
      for (const InstanceOperation& one : instance.operations) {
        sum += operation.empty() || one.name == operation
                   ? times * run->per_second(one.tally.arrived)
                   : 0;
      }
    }
  }
  return sum;
}

std::vector<RealLoad> real_loads(const SystemModel& fleet,
                                 const questions::Question& question,
                                 const ScaledRuns& scaled) {
  std::vector<RealLoad> loads;
  for (const ComponentModel& component : fleet.components()) {
    if (questions::is_in_design(*component.part, question)) {
      std::vector<RealLoad> own = scaled_loads(component, scaled.shares(), scaled.round->is_hot);
      if (shares_work(component.profile())) {
        unscale_shared_work(component, scaled, own);
      }
      loads = joined(std::move(loads), own);
    }
  }
  if (std::ranges::any_of(scaled.runs, is_saturated)) {
    raise_to_steady_state(scaled, loads);
  }
  sort_loads(loads);
  return loads;
}

std::vector<RealLoad> full_structures(const SystemModel& fleet,
                                      const questions::Question& question,
                                      const ScaledRuns& scaled) {
  const questions::RealKeys& real = question.real.value();
  const double items = real.data ? real.data->items : real.keys;
  std::vector<RealLoad> loads;
  for (const ComponentModel& component : fleet.components()) {
    for (const questions::DesignRoom& room : questions::rooms_of(component)) {
      const double rate = scaled.requests(component.name(), room.operation);
      if (rate > 0 && items > room.items && questions::is_in_design(*component.part, question)) {
        loads.push_back({.component = component.name(),
                         .resource = room.key,
                         .busy = items / room.items,
                         .is_room = true,
                         .full_after = room.items / rate});
      }
    }
  }
  return loads;
}

std::vector<RealLoad> real_connections(const SystemModel& fleet,
                                       const FleetCost& cost,
                                       const questions::Question& question) {
  std::vector<RealLoad> loads;
  for (const ComponentModel& component : fleet.components()) {
    const auto each =
        parse_quantity(fleet.value_text(component.key + ".connection_bytes"), QuantityKind::kBytes);
    if (each && component.profile().connection_bytes > 0 &&
        questions::is_in_design(*component.part, question)) {
      const double room =
          static_cast<double>(component.instances) * memory_of(cost, component.name());
      loads.push_back({.component = component.name(),
                       .resource = "memory",
                       .busy = question.real.value().online * each->value / room,
                       .is_room = true});
    }
  }
  return loads;
}

std::vector<RealLoad> real_backlogs(const SystemModel& fleet,
                                    const questions::Question& question,
                                    const RunResult& run,
                                    double times) {
  std::vector<RealLoad> loads;
  for (const ComponentModel& component : fleet.components()) {
    const auto count = [&](const char* key) {
      return parse_quantity(fleet.value_text(component.key + key), QuantityKind::kNumber);
    };
    const NamedValue* const longest =
        find_in(run.values, "queue_max(" + component.name() + ")", &NamedValue::name);
    const auto length = count(".length");
    const auto partitions = count(".partitions");
    if (longest != nullptr && length && partitions &&
        questions::is_in_design(*component.part, question)) {
      loads.push_back({.component = component.name(),
                       .resource = "length",
                       .busy = times * longest->value / (length->value * partitions->value),
                       .is_room = true});
    }
  }
  return loads;
}

void sort_loads(std::vector<RealLoad>& loads) {
  std::erase_if(loads, [](const RealLoad& load) { return load.busy == 0; });
  std::ranges::sort(loads, {}, [](const RealLoad& one) {
    return std::tuple(-one.busy, one.component, one.resource);
  });
}

}  // namespace napkin::planning
