#include "sim/run/calendar/skipped_work.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/stats/weighting.h"

namespace napkin {

namespace {

/// How a change between two states counts.
struct Weights {
  double work = 1;
  /// The times that the averages of the two states cover, in seconds.
  double before = 1;
  double after = 1;
  bool adds_entries = true;  ///< else it leaves out what the sum does not have
};

/// Calls `add(sum, before, after)` for the entries with the same name. They usually have the same
/// index, too.
template <class Item, class Add>
void add_named(std::vector<Item>& sums,
               const std::vector<Item>& before,
               const std::vector<Item>& after,
               std::string Item::* name,
               const Weights& weights,
               Add add) {
  const Item none{};
  for (std::size_t index = 0; index < after.size(); ++index) {
    const std::string& wanted = after[index].*name;
    const auto find = [&](auto& all) {
      return index < all.size() && all[index].*name == wanted ? &all[index]
                                                              : find_in(all, wanted, name);
    };
    Item* sum = find(sums);
    if (sum == nullptr && weights.adds_entries) {
      sum = &sums.emplace_back();
      sum->*name = wanted;
    }
    if (const Item* const earlier = find(before); sum != nullptr) {
      add(*sum, earlier == nullptr ? none : *earlier, after[index], weights);
    }
  }
}

template <class Count>
void add_count(Count& sum, Count before, Count after, const Weights& weights) {
  const auto change = static_cast<std::int64_t>(after) - static_cast<std::int64_t>(before);
  sum += static_cast<Count>(weighted(std::max<std::int64_t>(change, 0), weights.work));
}

template <class Map>
void add_each_count(Map& sums, const Map& before, const Map& after, const Weights& weights) {
  for (const auto& [name, count] : after) {
    const auto earlier = before.find(name);
    add_count(sums[name], earlier == before.end() ? 0 : earlier->second, count, weights);
  }
}

/// An entry with another pooling is new, and has counted nothing yet.
void add_value(NamedValue& sum,
               const NamedValue& before,
               const NamedValue& after,
               const Weights& weights) {
  const auto terms = [&after](const NamedValue& one) {
    return one.pooling == after.pooling ? Fraction{one.value * one.size, one.size} : Fraction{};
  };
  if (after.pooling == Pooling::kTotal) {
    sum.value += weights.work * (after.value - before.value);
  } else if (after.pooling == Pooling::kRatio) {
    Fraction all = terms(after);
    all -= terms(before);
    all = {weights.work * all.amount, weights.work * all.size};
    all += terms(sum);
    sum.value = all.value();
    sum.size = all.size;
  }
  sum.pooling = after.pooling;
}

void add_resource(ResourceResult& sum,
                  const ResourceResult& before,
                  const ResourceResult& after,
                  const Weights& weights) {
  sum.busy_time += Duration{weighted((after.busy_time - before.busy_time).count(), weights.work)};
  for (double ResourceResult::* const mean :
       {&ResourceResult::utilisation, &ResourceResult::queue_mean}) {
    sum.*mean +=
        weights.work * std::max(after.*mean * weights.after - before.*mean * weights.before, 0.0);
  }
}

void add_operation(InstanceOperation& sum,
                   const InstanceOperation& before,
                   const InstanceOperation& after,
                   const Weights& weights) {
  sum.tally.merge(weighted_change(before.tally, after.tally, weights.work));
  Histogram latency = after.latency;
  if (!before.latency.empty()) {
    latency.subtract(before.latency);
  }
  sum.latency.merge(weighted(latency, weights.work));
  for (std::uint64_t Volume::* const bytes :
       {&Volume::request_bytes, &Volume::reply_bytes, &Volume::further_blocks}) {
    add_count(sum.volume.*bytes, before.volume.*bytes, after.volume.*bytes, weights);
  }
}

void add_instance(InstanceResult& sum,
                  const InstanceResult& before,
                  const InstanceResult& after,
                  const Weights& weights) {
  add_named(sum.resources,
            before.resources,
            after.resources,
            &ResourceResult::name,
            weights,
            add_resource);
  add_named(sum.operations,
            before.operations,
            after.operations,
            &InstanceOperation::name,
            weights,
            add_operation);
  add_named(sum.values, before.values, after.values, &NamedValue::name, weights, add_value);
}

void add_cache(CacheFill& sum,
               const CacheFill& before,
               const CacheFill& after,
               const Weights& weights) {
  const double reads = sum.reads + weights.work * (after.reads - before.reads);
  if (reads > 0) {
    const double misses = after.reads * after.miss_share - before.reads * before.miss_share;
    sum.miss_share = (sum.reads * sum.miss_share + weights.work * misses) / reads;
    sum.growth_share *= sum.reads / reads;
    sum.reads = reads;
  }
}

void add_component(ComponentResult& sum,
                   const ComponentResult& before,
                   const ComponentResult& after,
                   const Weights& weights) {
  add_named(sum.instances,
            before.instances,
            after.instances,
            &InstanceResult::address,
            weights,
            add_instance);
  add_named(sum.caches, before.caches, after.caches, &CacheFill::name, weights, add_cache);
  add_each_count(sum.caused, before.caused, after.caused, weights);
  add_each_count(sum.sent, before.sent, after.sent, weights);
  for (std::uint64_t Transfers::* const bytes :
       {&Transfers::to_zones, &Transfers::to_regions, &Transfers::to_users}) {
    add_count(sum.transfers.*bytes, before.transfers.*bytes, after.transfers.*bytes, weights);
  }
  sum.one_way.merge(weighted_change(before.one_way, after.one_way, weights.work));
  add_count(sum.handouts.messages, before.handouts.messages, after.handouts.messages, weights);
  add_count(sum.handouts.fetches, before.handouts.fetches, after.handouts.fetches, weights);
}

/// Multiplies the averages of the resources that the components report themselves. The LoadWatch
/// has estimated all others.
void scale_averages(const std::vector<ComponentResult>& own, double factor, RunResult& result) {
  const Weights unused{.adds_entries = false};
  const auto scale = [factor](ResourceResult& one, const auto&, const auto&, const Weights&) {
    one.utilisation *= factor;
    one.queue_mean *= factor;
    one.demand = one.utilisation;
    if (one.windows.empty()) {  // its series follow the event clock
      one.busy = GaugeSeries();
      one.queue = GaugeSeries();
    }
  };
  const auto in_instance =
      [&](InstanceResult& one, const auto&, const InstanceResult& known, const Weights&) {
        add_named(one.resources, {}, known.resources, &ResourceResult::name, unused, scale);
      };
  const auto in_component =
      [&](ComponentResult& one, const auto&, const ComponentResult& known, const Weights&) {
        add_named(
            one.instances, {}, known.instances, &InstanceResult::address, unused, in_instance);
      };
  add_named(result.components, {}, own, &ComponentResult::name, unused, in_component);
}

/// A jump multiplies the chance differences between equal instances, so the busiest one would seem
/// too busy. This removes the part of the differences that chance explains (James and Stein, 1961).
/// Each simulated request stands for `weight` of those that the component has counted.
void even_out_cores(double weight, ComponentResult& component) {
  constexpr double kVarianceOfRequest = 2;  // random arrivals and exponential work, relatively
  constexpr double kDeviationsMax = 4;
  std::vector<ResourceResult*> cores;
  Fraction use;
  double requests = 0;
  for (InstanceResult& instance : component.instances) {
    if (auto* const own = find_in(instance.resources, "cores", &ResourceResult::name);
        own != nullptr && own->utilisation > 0) {
      cores.push_back(own);
      use += {own->utilisation, 1};
      requests += static_cast<double>(instance.tally().finished());
    }
  }
  if (cores.size() < 2 || requests == 0) {
    return;
  }
  const double mean = use.value();
  const double chance = mean * mean * kVarianceOfRequest * weight * use.size / requests;
  double seen = 0;
  for (const ResourceResult* const one : cores) {
    seen += (one->utilisation - mean) * (one->utilisation - mean) / (use.size - 1);
  }
  const double kept = seen > chance ? 1 - chance / seen : 0;
  for (ResourceResult* const one : cores) {
    if (std::abs(one->utilisation - mean) < kDeviationsMax * std::sqrt(chance)) {
      const double factor = (mean + kept * (one->utilisation - mean)) / one->utilisation;
      one->utilisation *= factor;
      one->busy_time = Duration{weighted(one->busy_time.count(), factor)};
    }
  }
}

}  // namespace

void SkippedWork::add(const Jump& jump, const Counts& before, const Counts& after) {
  const Weights weights{jump.work(), to_seconds(before.simulated), to_seconds(after.simulated)};
  add_named(components_,
            before.all.components,
            after.all.components,
            &ComponentResult::name,
            weights,
            add_component);
  add_named(values_, before.all.values, after.all.values, &NamedValue::name, weights, add_value);
  skipped_ += jump.skipped;
  weight_ += {jump.work() * to_seconds(jump.skipped), to_seconds(jump.skipped)};
}

void SkippedWork::add_to_components(const Counts& now, RunResult& result) const {
  if (const double all = to_seconds(now.simulated + skipped_); all > 0) {
    std::vector<ComponentResult> skipped = components_;
    for (ComponentResult& component : skipped) {
      even_out_cores(weight_.value(), component);
    }
    scale_averages(now.all.components, to_seconds(now.simulated), result);
    add_named(result.components,
              {},
              skipped,
              &ComponentResult::name,
              {.adds_entries = false},
              add_component);
    scale_averages(now.all.components, 1 / all, result);
  }
}

void SkippedWork::add_to_values(std::vector<NamedValue>& values) const {
  add_named(values, {}, values_, &NamedValue::name, {.adds_entries = false}, add_value);
}

}  // namespace napkin
