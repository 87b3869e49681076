#include "planning/slice_choice.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/compile/slice.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

namespace {

/// Requests between components in a simulated second. Each takes about four events.
constexpr double kRateWanted = 25'000;
constexpr double kRateOfBurst = 10'000;  // its runs are long
constexpr double kRateOfRoughMax = 60'000;

/// Requests wait much longer in a smaller fleet.
constexpr std::int64_t kFleetLeast = 12;

/// The share by which the load of a resource may be lower in the slice. Twice the load overwhelms
/// such a difference.
double load_tolerance(Likeness likeness) {
  return likeness == Likeness::kBusyParts ? 0.04 : 0.02;
}

std::vector<ResourceForecast> resources_to_match(const Traffic& traffic, Likeness likeness) {
  constexpr double kNearlyAsBusy = 0.9;
  constexpr double kFillsInBurst = 0.45;
  std::vector<ResourceForecast> all = steady_loads(traffic).known;
  double least = 0;
  for (const ResourceForecast& one : all) {
    least = std::max(least, kNearlyAsBusy * one.load);
  }
  least = likeness == Likeness::kBusyParts ? std::min(least, kFillsInBurst) : least;
  std::erase_if(all,
                [least](const ResourceForecast& one) { return one.load < least || one.load <= 0; });
  return all;
}

/// A cheap test before the slice is read.
bool divides_well(const SystemModel& model,
                  const std::vector<ResourceForecast>& resources,
                  std::int64_t parts,
                  Likeness likeness) {
  return std::ranges::all_of(resources, [&](const ResourceForecast& one) {
    if (!one.servers || one.part->plan.profile.instance_steps.empty() ||
        autoscaler_of(model.plan(), one.part->name) != nullptr) {
      return true;
    }
    const Profile& profile = one.part->plan.profile;
    const std::int64_t all = profile.instance_steps.front().count;
    const std::int64_t kept = instances_in_slice(model.plan(), model.of(*one.part), all, parts);
    const bool is_large_enough = kept >= kFleetLeast || !profile.are_instances_interchangeable ||
                                 likeness == Likeness::kBusyParts;
    return is_large_enough && static_cast<double>(kept * parts) <=
                                  (1 + load_tolerance(likeness)) * static_cast<double>(all);
  });
}

/// False also if the slice cannot be read, such as with fewer servers than another key needs.
bool is_alike(const SliceReader& read,
              std::int64_t parts,
              const std::vector<ResourceForecast>& resources,
              Likeness likeness) {
  constexpr double kOfCaches = 0.02;  // the hits in a slice differ a little
  try {
    const ScenarioPlan slice = read(parts);
    const std::vector<ResourceForecast> own = steady_loads(Traffic::at_peak(slice)).known;
    return std::ranges::all_of(resources, [&](const ResourceForecast& one) {
      const ResourceForecast* const same = find_in(own, one.name, &ResourceForecast::name);
      return same != nullptr &&
             std::abs(same->load / one.load - 1) <= load_tolerance(likeness) + kOfCaches;
    });
  } catch (const ScenarioError&) {
    return false;
  }
}

}  // namespace

std::int64_t parts_for(const ScenarioPlan& whole, Likeness likeness, const SliceReader& read) {
  constexpr int kReadingsMax = 4;
  const Traffic traffic = Traffic::at_peak(whole);
  const double rate = std::min(requests_of(traffic), 1e9);
  const SystemModel model(whole);
  const std::vector<ResourceForecast> resources = resources_to_match(traffic, likeness);
  const std::int64_t wanted =
      std::llround(rate / (likeness == Likeness::kBusyParts ? kRateOfBurst : kRateWanted));
  const std::int64_t least = std::max<std::int64_t>(
      2, likeness == Likeness::kRough ? std::llround(std::ceil(rate / kRateOfRoughMax)) : 0);
  int readings = 0;
  for (std::int64_t parts = wanted; parts >= least && readings < kReadingsMax; --parts) {
    if (divides_well(model, resources, parts, likeness)) {
      ++readings;
      if (is_alike(read, parts, resources, likeness)) {
        return parts;
      }
    }
  }
  const bool is_rough = likeness == Likeness::kRough && rate > kRateOfRoughMax;
  return is_rough && is_alike(read, wanted, {}, likeness) ? wanted : 1;
}

}  // namespace napkin::planning
