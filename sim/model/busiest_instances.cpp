#include "sim/model/busiest_instances.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

#include "sim/base/ranges.h"
#include "sim/component/cache_profile.h"
#include "sim/model/busiest_member.h"
#include "sim/model/component_model.h"
#include "sim/model/popularity.h"

namespace napkin {

namespace {

/// A smaller difference from the mean gets no line.
constexpr double kClearlyBusier = 1.05;

/// Calls `add` with each operation of a part, a region of its callers, and their requests a second.
template <class Add>
void for_each_caller(const Traffic& traffic, const ScenarioPlan::Part& part, Add add) {
  const auto add_own = [&](std::size_t operation, std::size_t region, double requests) {
    if (const Traffic::Operation& called = traffic.operations()[operation]; called.part == &part) {
      add(*called.profile, region, requests);
    }
  };
  for (const Traffic::Source& source : traffic.sources()) {
    add_own(source.callee, source.part->region, source.per_second);
  }
  for (const Traffic::Operation& caller : traffic.operations()) {
    for (const Traffic::Callee& callee : caller.callees) {
      add_own(callee.operation, callee.region, caller.requests * callee.calls);
    }
  }
}

/// The forecast for the cores in one region, if they are clearly busier than the mean.
void add_region(const ForecastLoad& all,
                const std::string& region,
                double requests,
                double seconds,
                double cores,
                std::vector<ResourceForecast>& busier) {
  if (cores > 0 && seconds / cores > kClearlyBusier * all.load) {
    busier.push_back({all.name() + " in " + region,
                      seconds / cores,
                      requests,
                      1e9 * seconds / requests,
                      cores,
                      all.part,
                      "cores",
                      all.bound});
  }
}

/// Callers read from the replicas of their own region, and the region of the primary has one less.
std::vector<ResourceForecast> replicas_by_region(const Traffic& traffic, const ForecastLoad& all) {
  const ScenarioPlan::Part& part = *all.part;
  const auto group = static_cast<std::size_t>(all.servers - part.plan.profile.servers.data());
  if (part.spread.size() < 2 || group == 0 || all.in_order) {
    return {};
  }
  std::map<std::size_t, ResourceForecast> regions;
  double read_seconds = 0;
  for_each_caller(
      traffic, part, [&](const Profile::Operation& called, std::size_t region, double reads) {
        for (const Profile::Work& work : called.works) {
          if (work.servers == group && !work.in_order) {
            regions[region].requests_per_second += reads;
            regions[region].load += reads * work.time.mean() / 1e9;
            read_seconds += reads * work.time.mean() / 1e9;
          }
        }
      });
  std::vector<ResourceForecast> busier;
  for (auto& [region, own] : regions) {
    const double share =
        static_cast<double>(std::count(part.spread.begin() + 1, part.spread.end(), region)) /
        static_cast<double>(part.spread.size() - 1);
    const double seconds = own.load + share * (all.work_seconds_per_second - read_seconds);
    const double cores = share * static_cast<double>(all.cores()) * all.servers->speed;
    add_region(
        all, traffic.plan().regions[region].name, own.requests_per_second, seconds, cores, busier);
  }
  return busier;
}

/// The instances of a part in a region, after the changes of the traffic.
double instances_in(const Traffic& traffic, const ForecastLoad& all, std::size_t region) {
  const std::vector<std::size_t>& spread = all.part->spread;
  const double share =
      static_cast<double>(std::ranges::count(spread, region)) / static_cast<double>(spread.size());
  std::int64_t spread_evenly = all.instances;
  std::int64_t own = 0;
  if (const FleetSize* const size = traffic.given_size(*all.part)) {
    for (const auto& [name, added] : size->added_in) {
      spread_evenly -= added;
      own += name == traffic.plan().regions[region].name ? added : 0;
    }
  }
  return share * static_cast<double>(spread_evenly) + static_cast<double>(own);
}

/// The work of a region with its own copies of all keys, each second.
struct WorkOfRegion {
  RegionOfCopies place;
  double requests = 0;
  double seconds = 0;
  double cores = 0;
};

/// A request uses the copies of its own region first, and those of the others evenly. Empty unless
/// the scenario places the copies.
std::vector<WorkOfRegion> copies_by_region(const Traffic& traffic, const ForecastLoad& all) {
  const auto& placed = all.part->plan.profile.copies_by_region;
  const std::vector<ScenarioPlan::Region>& regions = traffic.plan().regions;
  if (placed.empty() || all.part->spread.size() < 2 || all.in_order) {
    return {};
  }
  std::vector<double> copies(regions.size());
  double total = 0;
  for (std::size_t region = 0; region < regions.size(); ++region) {
    for (const auto& [name, count] : placed) {
      copies[region] += name == regions[region].name ? static_cast<double>(count) : 0;
    }
    total += copies[region];
  }
  std::vector<WorkOfRegion> works;
  for (std::size_t region = 0; region < regions.size(); ++region) {
    double requests = 0;
    double seconds = 0;
    const auto add = [&](const Profile::Operation& called, std::size_t from, double rate) {
      for (const Profile::Work& work : called.works) {
        const double near = std::min(work.times, copies[from]);
        const double pieces = from == region ? near
                                             : (work.times - near) * copies[region] /
                                                   std::max(total - copies[from], 1.0);
        requests += pieces > 0 ? rate : 0;
        seconds += rate * pieces * work.time.mean() / 1e9;
      }
    };
    for_each_caller(traffic, *all.part, add);
    const double each = static_cast<double>(all.each) * all.servers->speed;
    works.push_back({{region, static_cast<std::int64_t>(copies[region])},
                     requests,
                     seconds,
                     each * instances_in(traffic, all, region)});
  }
  return works;
}

/// The member to which the placement of a store gives the most work, if it is clearly busier than
/// the mean of its region.
std::vector<ResourceForecast> busiest_by_placement(const Traffic& traffic,
                                                   const KeyFlows& flows,
                                                   const ForecastLoad& all,
                                                   const std::vector<WorkOfRegion>& regions) {
  Frequency load;
  const auto consider = [&](double mean, const std::optional<RegionOfCopies>& only) {
    const Frequency member = busiest_member(traffic, flows, all, only);
    if (member.times > kClearlyBusier && mean * member.times > load.times) {
      load = {mean * member.times, member.bound};
    }
  };
  if (regions.empty()) {
    consider(all.load, std::nullopt);
  }
  for (const WorkOfRegion& region : regions) {
    if (region.seconds > 0 && region.cores > 0) {
      consider(region.seconds / region.cores, region.place);
    }
  }
  if (load.times <= kClearlyBusier * all.load) {
    return {};
  }
  const double cores = static_cast<double>(all.in_order ? 1 : all.each) * all.servers->speed;
  const double each = all.work_seconds_per_second / all.requests_per_second;
  return {{all.in_order ? "the busiest log of " + all.part->name : "the busiest of " + all.name(),
           load.times,
           load.times * cores / each,
           1e9 * each,
           cores,
           all.part,
           all.in_order ? "log" : "cores",
           all.bound | load.bound}};
}

/// The whole partitions that the instances of a component share; 0 if it has none.
double partitions_of(const ScenarioPlan::Part& part) {
  const auto* const setting = find_in(part.plan.profile.settings, "partitions", &SettingInfo::name);
  return setting == nullptr ? 0 : setting->least;
}

/// The share of an operation's requests that one instance of a group gets beyond the even spread of
/// the others.
double concentrated_share(const Traffic& traffic,
                          const KeyFlows& flows,
                          const Traffic::Operation& operation,
                          double instances) {
  if (operation.profile->shard_key == Profile::ShardKey::kKey) {
    const ScenarioPlan& plan = traffic.plan();
    const ComponentModel model = model_of(plan, plan.part_index(), *operation.part);
    const double holders =
        instances * static_cast<double>(model.copies.value) / static_cast<double>(model.instances);
    return traffic.key_space().hottest_share(flows.keys(operation)) *
           (1 / std::clamp(holders, 1.0, instances) - 1 / instances);
  }
  if (const double partitions = partitions_of(*operation.part); partitions > 0) {
    return std::ceil(partitions / instances) / partitions - 1 / instances;
  }
  double surplus = 0;
  for (const Traffic::Operation& caller : traffic.operations()) {
    for (const Traffic::Callee& callee : caller.callees) {
      const double share = caller.profile->calls[callee.call].busiest_share;
      if (share > 0 && &traffic.operations()[callee.operation] == &operation) {
        surplus += caller.requests * callee.calls * (share - 1 / instances);
      }
    }
  }
  return surplus / operation.requests;
}

/// The card of a cache server that has the most keys, and the object with the most bytes a second.
std::vector<ResourceForecast> busiest_card(const Traffic& traffic,
                                           const KeyFlows& flows,
                                           const ForecastLoad& all) {
  const Traffic::Cache* const cache = traffic.find_cache(*all.part, "");
  const Profile::Limit* const card =
      find_in(all.part->plan.profile.limits, Profile::Use::kBytes, &Profile::Limit::use);
  if (cache == nullptr || !cache->contents || card == nullptr || cache->reads <= 0) {
    return {};
  }
  const SettledCache& contents = *cache->contents;
  const KeyMix& keys = flows.keys(traffic.operations_of(*all.part).front());
  double hottest = 0;  // bytes for each read of any key
  for (std::size_t band = 0; band < contents.bands.size(); ++band) {
    const SettledCache::Band& own = contents.bands[band];
    double bytes = 0;
    for (std::size_t way = 0; way < own.size_shares.size(); ++way) {
      bytes += own.size_shares[way] * contents.sizes[way].mean();
    }
    hottest = std::max(hottest, bytes * (1 - cache->fetches[band]) * keys.shares[band] / own.keys);
  }
  const auto instances = static_cast<double>(all.instances);
  const double mean = (1 - cache->fetch_share) * cache->object_bytes / instances;
  const double bytes = mean * largest_key_share(traffic, *all.part) +
                       hottest * (1 / std::min(cache->profile->copies, instances) - 1 / instances);
  const double load = cache->reads * bytes * card->each / 1e9 / card->size;
  if (constexpr double kWorthALine = 0.01; bytes <= kClearlyBusier * mean || load < kWorthALine) {
    return {};
  }
  const double requests = cache->reads / instances;
  return {{"the busiest of " + all.name() + "." + card->name,
           load,
           requests,
           1e9 * load / requests,
           card->size,
           all.part,
           card->name,
           all.bound | Leeway{true, true}}};
}

}  // namespace

std::vector<ResourceForecast> busier_instances(const Traffic& traffic,
                                               const KeyFlows& flows,
                                               const ForecastLoad& all) {
  std::vector<ResourceForecast> busier = replicas_by_region(traffic, all);
  const std::vector<WorkOfRegion> regions = copies_by_region(traffic, all);
  for (const WorkOfRegion& one : regions) {
    const std::string& name = traffic.plan().regions[one.place.region].name;
    add_region(all, name, one.requests, one.seconds, one.cores, busier);
  }
  const auto instances = static_cast<double>(all.instances);
  if (instances < 2 || all.requests_per_second >= Traffic::kEndless) {
    return busier;
  }
  if (!all.in_order) {
    busier = joined(std::move(busier), busiest_card(traffic, flows, all));
  }
  if (all.part->plan.profile.key_shares) {
    return joined(std::move(busier), busiest_by_placement(traffic, flows, all, regions));
  }
  if (all.in_order) {
    return busier;
  }
  const auto group = static_cast<std::size_t>(all.servers - all.part->plan.profile.servers.data());
  double seconds = all.work_seconds_per_second / instances;
  for (const Traffic::Operation& operation : traffic.operations_of(*all.part)) {
    double each = 0;
    for (const Profile::Work& work : operation.profile->works) {
      each += work.servers == group ? work.times * work.time.mean() / 1e9 : 0;
    }
    if (each > 0 && operation.requests > 0) {
      seconds +=
          operation.requests * each * concentrated_share(traffic, flows, operation, instances);
    }
  }
  const double cores = static_cast<double>(all.each) * all.servers->speed;
  if (seconds / cores > kClearlyBusier * all.load) {
    // The hash decides which other keys share the instance of a popular one.
    const bool is_hashed = !all.part->plan.profile.are_instances_interchangeable;
    const double each = all.work_seconds_per_second / all.requests_per_second;
    busier.push_back({"the busiest of " + all.name(),
                      seconds / cores,
                      seconds / each,
                      1e9 * each,
                      cores,
                      all.part,
                      "cores",
                      all.bound | Leeway{is_hashed, is_hashed && partitions_of(*all.part) == 0}});
  }
  return busier;
}

}  // namespace napkin
