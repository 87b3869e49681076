#include "planning/cost/exclusions.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

std::optional<Exclusion> lack_of_cores(const ScenarioPlan& plan,
                                       const SurvivalTest& survival,
                                       bool must_be_certain) {
  for (const ResourceForecast& overload : forecast_overloads(plan)) {
    if (overload.servers) {
      return calculated_load(overload);
    }
  }
  const std::optional<ForecastLoad> busiest = survival.busiest_forecast(plan);
  const bool adds_cores =
      busiest && (busiest->servers->are_added ||
                  std::ranges::count(plan.controls, false, &Control::is_size) > 0);
  if (!busiest || adds_cores || busiest->work_bound.may_be_less ||
      busiest->load < (must_be_certain ? kBusyMost : 1)) {
    return std::nullopt;
  }
  const double healthy = busiest->work_seconds_per_second / static_cast<double>(busiest->cores());
  return BusyCores{
      busiest->name(), busiest->load, busiest->load > healthy / busiest->servers->speed * 1.0001};
}

std::optional<Exclusion> lack_of_room(const ScenarioPlan& plan,
                                      const DataGrowth& growth,
                                      double reserve) {
  for (const StoredData& data : stored_data(plan, growth)) {
    if (const double level = data.level() * (1 + reserve); level > 1) {
      return FullDisk{data.name(), level * data.room.value_or(0), data.room.value_or(0)};
    }
  }
  return std::nullopt;
}

bool is_extension(const ScenarioPlan& plan, const ScenarioPlan& before, bool only_data) {
  const SystemModel model(plan);
  const SystemModel earlier(before);
  for (const ComponentModel& now : model.components()) {
    const ComponentModel* const old = earlier.find(now.name());
    const bool is_stateless = (now.profile().are_instances_interchangeable && !now.is_database) ||
                              now.part->kind == Machines::kKind;
    if (old != nullptr && !(only_data && is_stateless) &&
        (now.instances < old->instances ||
         now.instances / now.copies.value < old->instances / old->copies.value)) {
      return false;
    }
  }
  const std::vector<StoredData> data = stored_data(plan);
  const std::vector<StoredData> old = stored_data(before);
  for (std::size_t index = 0; index < std::min(data.size(), old.size()); ++index) {
    if (data[index].room < old[index].room) {
      return false;
    }
  }
  return true;
}

std::optional<Exclusion> changed_fixed_value(const ScenarioPlan& plan, const SystemModel& written) {
  for (const ComponentModel& before : written.components()) {
    for (const std::string& key : before.fixed_keys) {
      const ScenarioPlan::Part* const part = plan.find_part(before.name());
      const ComponentModel now =
          part == nullptr ? before : model_of(plan, plan.part_index(), *part);
      const bool has_value =
          find_in(before.written_keys, key.substr(before.key.size() + 1)) != nullptr;
      // The loader has put the fixed value in the place of a larger one.
      const auto is_cap = [&before](const Diagnostic& one) {
        return one.code == NoticeCode::kFixedValue && one.subject == before.product;
      };
      const bool is_capped = std::ranges::count_if(plan.warnings, is_cap) >
                             std::ranges::count_if(written.plan().warnings, is_cap);
      if (has_value && now.product == before.product &&
          (is_capped || find_in(now.fixed_keys, key) == nullptr)) {
        return FixedByProduct{before.product, key, written.value_text(key)};
      }
    }
  }
  return std::nullopt;
}

}  // namespace napkin::planning
