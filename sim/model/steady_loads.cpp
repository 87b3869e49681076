#include "sim/model/steady_loads.h"

#include <algorithm>
#include <cmath>

#include "sim/base/ranges.h"
#include "sim/model/busiest_instances.h"

namespace napkin {
namespace {

ResourceForecast row_of(const ForecastLoad& load) {
  return {.name = load.name(),
          .load = load.load,
          .requests_per_second = load.requests_per_second,
          .hold_ns = 1e9 * load.work_seconds_per_second / load.requests_per_second,
          .capacity = load.servers->speed * static_cast<double>(load.cores()),
          .part = load.part,
          .resource = load.in_order ? "log" : "cores",
          .bound = load.bound,
          .servers = load};
}

/// The busiest resource besides those in `known`; nothing if all others are idle.
std::optional<ResourceForecast> busiest_besides(const Traffic& traffic,
                                                const std::vector<FullResource>& known) {
  std::optional<ResourceForecast> busiest;
  for (ResourceForecast& one : steady_loads(traffic).known) {
    const bool is_known = std::ranges::any_of(known, [&one](const FullResource& full) {
      // The mean of some servers fills after the busiest of them, which says nothing new.
      return full.resource.name == one.name ||
             (one.servers && full.resource.part == one.part &&
              full.resource.resource == one.resource && !full.resource.servers);
    });
    if (!is_known && one.is_worth_telling() &&
        (!busiest || std::pair(-one.load, one.name) < std::pair(-busiest->load, busiest->name))) {
      busiest = std::move(one);
    }
  }
  return busiest;
}

/// False if caches or batches make the work grow more slowly than the load.
bool has_proportional_work(const Traffic& traffic) {
  return traffic.caches().empty() &&
         std::ranges::none_of(traffic.operations(), [](const Traffic::Operation& one) {
           return find_in(one.profile->works, true, &Profile::Work::is_batched) != nullptr;
         });
}

/// Most loads grow in proportion, so the first step is usually the last one.
std::optional<FullResource> next_full(const Traffic& traffic,
                                      const std::vector<FullResource>& known) {
  constexpr int kStepsMax = 40;
  constexpr double kPrecision = 0.003;
  constexpr double kTimesMax = 1e6;
  const bool is_linear = has_proportional_work(traffic) && traffic.plan().controls.empty();
  double low = 0;
  double high = HUGE_VAL;
  double times = 1;
  for (int step = 0; step < kStepsMax && times < kTimesMax; ++step) {
    const auto busiest = busiest_besides(step == 0 ? traffic : traffic.scaled(times), known);
    if (!busiest) {
      break;
    }
    (busiest->load < 1 ? low : high) = times;
    if (is_linear || std::abs(busiest->load - 1) < kPrecision || high < (1 + kPrecision) * low) {
      return FullResource{*busiest, times / busiest->load};
    }
    const double guess = times / busiest->load;
    if (step % 2 == 0 && guess > low && guess < high) {
      times = guess;
    } else {
      times = low == 0 ? high / 4 : high == HUGE_VAL ? 4 * low : std::sqrt(low * high);
    }
  }
  return std::nullopt;
}

}  // namespace

ResourceForecasts steady_loads(const Traffic& traffic) {
  std::vector<ForecastLoad> servers = joined(forecast_loads(traffic), forecast_logs(traffic));
  std::erase_if(servers, [](const ForecastLoad& one) { return one.load <= 0; });
  const KeyFlows flows(traffic, traffic.key_space());
  ResourceForecasts all = forecast_resources(traffic, flows);
  all.known = joined(collected(servers, row_of), all.known);
  for (const ForecastLoad& load : servers) {
    all.known = joined(std::move(all.known), busier_instances(traffic, flows, load));
  }
  return all;
}

std::vector<ResourceForecast> forecast_overloads(const ScenarioPlan& plan) {
  std::vector<ResourceForecast> full;
  for (ResourceForecast& one : steady_loads(Traffic(plan)).known) {
    const bool is_told =
        !one.servers && find_in(full, one.part, &ResourceForecast::part) != nullptr;
    if (one.load >= 1 && !one.bound.may_be_less && !one.rejects && !is_told) {
      full.push_back(std::move(one));
    }
  }
  return full;
}

std::vector<FullResource> first_full(const Traffic& traffic, std::size_t count) {
  std::vector<FullResource> found;
  while (found.size() < count) {
    std::optional<FullResource> next = next_full(traffic, found);
    if (!next) {
      break;
    }
    found.push_back(std::move(*next));
  }
  return found;
}

std::optional<double> times_until_full(const Traffic& traffic,
                                       const std::string& component,
                                       const std::string& resource,
                                       double busy) {
  constexpr int kStepsMax = 12;
  constexpr double kPrecision = 0.02;
  constexpr double kGainMax = 100;
  const auto work_at = [&](const Traffic& load) {
    double work = 0;
    for (const ResourceForecast& one : steady_loads(load).known) {
      const bool is_it =
          one.part != nullptr && one.part->name == component && one.resource == resource;
      work = std::max(work,
                      is_it && !one.bound.may_be_more ? one.requests_per_second * one.hold_ns : 0);
    }
    return work;
  };
  const double now = has_proportional_work(traffic) || busy >= 1 ? 0 : work_at(traffic);
  double times = 1 / busy;
  double low = 1;
  double high = HUGE_VAL;
  for (int step = 0; now > 0 && step < kStepsMax; ++step) {
    const double level = busy * work_at(traffic.scaled(times)) / now;
    if (std::abs(level - 1) < kPrecision) {
      return times;
    }
    if (level <= 0 || times * busy > kGainMax) {
      break;
    }
    (level < 1 ? low : high) = times;
    times = high == HUGE_VAL ? 2 * times / level : std::sqrt(low * high);
  }
  return now > 0 ? std::nullopt : std::optional(times);
}

}  // namespace napkin
