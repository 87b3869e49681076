#include "sim/model/settled_keys.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/autoscaling.h"
#include "sim/model/first_traffic.h"

namespace napkin {

namespace {

/// The smallest fleet that has each written instance that an event names.
double named_size(const ScenarioPlan& plan, const ComponentModel& fleet) {
  for (std::int64_t size = fleet.instances; size > 0 && !plan.keys.timeline.empty(); --size) {
    const std::string last = fleet.address_of(size - 1);
    if (std::ranges::any_of(plan.keys.timeline, [&last](const TimelineEntry& one) {
          return is_among(last, one.verb->target());
        })) {
      return static_cast<double>(size);
    }
  }
  return 0;
}

}  // namespace

std::vector<std::string> settled_sizes(const ScenarioPlan& plan) {
  if (plan.controls.empty()) {
    return {};
  }
  const Traffic first(plan, [](const LoadShape& load, const Profile::Source& source) {
    return rate_without_spikes(load, source, Time{0});
  });
  const SystemModel model(plan);
  std::map<std::string, double> sizes;  // the copies in several regions may share a key
  std::map<std::string, bool> are_changed;
  for (const ComponentModel& component : model.components()) {
    const Control* const control = autoscaler_of(plan, component.name());
    if (control == nullptr || !control->keep || component.sizes.empty()) {
      continue;
    }
    const double size =
        std::max(first.instances(*component.part).times, named_size(plan, component));
    if (const Fact<double>& written = component.sizes.front(); !written.key.empty()) {
      are_changed[written.key] = are_changed[written.key] || size != written.value;
      sizes[written.key] = std::max(sizes[written.key], size);
    }
  }
  std::erase_if(sizes, [&](const auto& one) { return !are_changed[one.first]; });
  return collected(sizes,
                   [](const auto& one) { return fmt::format("{}={:.0f}", one.first, one.second); });
}

std::vector<std::string> settled_settings(const ScenarioPlan& plan) {
  std::vector<std::string> settings = settled_sizes(plan);
  const Traffic traffic = first_traffic(plan);
  const SystemModel model(plan);
  for (const Traffic::Cache& cache : traffic.caches()) {
    const CacheProfile& own = *cache.profile;
    if (cache.contents && !own.starts_settled) {
      add_once(settings,
               model.of(*cache.part).key + (own.name.empty() ? "" : ".holds." + own.name) +
                   ".warm=settled");
    }
  }
  return settings;
}

}  // namespace napkin
