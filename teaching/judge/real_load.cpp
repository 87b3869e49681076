#include "teaching/judge/real_load.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/cache_model.h"
#include "sim/random/math.h"
#include "teaching/judge/real_data.h"
#include "teaching/questions/design_rules.h"

namespace napkin::planning {

namespace {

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

std::vector<RealLoad> real_loads(const SystemModel& fleet,
                                 const questions::Question& question,
                                 const questions::Round& round,
                                 const std::vector<CacheHits>& caches,
                                 const std::vector<std::shared_ptr<const RunResult>>& runs) {
  std::vector<RunShare> shares;
  for (std::size_t cold = 0; cold < runs.size(); ++cold) {
    const double share =
        (cold < caches.size() ? caches[cold].ratio : 1) - (cold > 0 ? caches[cold - 1].ratio : 0);
    shares.push_back({runs[cold].get(), share * round.times.value_or(1)});
  }
  std::vector<RealLoad> loads;
  for (const ComponentModel& component : fleet.components()) {
    if (questions::is_in_design(*component.part, question)) {
      loads = joined(std::move(loads), scaled_loads(component, shares, round.is_hot));
    }
  }
  sort_loads(loads);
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
