#include "planning/cost/exclusions.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "planning/estimate_lines.h"
#include "sim/base/numbers.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

std::string lack_of_cores(const ScenarioPlan& plan,
                          const SurvivalTest& survival,
                          bool must_be_certain) {
  if (const std::vector<ForecastLoad> overloads = forecast_overloads(plan); !overloads.empty()) {
    return overloads.front().in_words();
  }
  const std::optional<ForecastLoad> busiest = survival.busiest_forecast(plan);
  const bool adds_cores = busiest && (busiest->servers->are_added || !plan.controls.empty());
  if (!busiest || adds_cores || busiest->load < (must_be_certain ? kBusyMost : 1)) {
    return "";
  }
  const double healthy = busiest->work_seconds_per_second / static_cast<double>(busiest->cores());
  return fmt::format(
      "{}{} would be {:.0f}% busy",
      busiest->load > healthy / busiest->servers->speed * 1.0001 ? "after a failure, " : "",
      busiest->name(),
      100 * busiest->load);
}

std::string lack_of_room(const ScenarioPlan& plan, const DataGrowth& growth, double reserve) {
  for (const StoredData& data : stored_data(plan, growth)) {
    if (const double level = data.level() * (1 + reserve); level > 1) {
      return fmt::format("{} needs {} on each instance, and has {}",
                         data.name(),
                         amount(level * data.room.value_or(0), "B"),
                         amount(data.room.value_or(0), "B"));
    }
  }
  return "";
}

bool is_extension(const ScenarioPlan& plan, const ScenarioPlan& before) {
  const SystemModel model(plan);
  const SystemModel earlier(before);
  for (const ComponentModel& now : model.components()) {
    const ComponentModel* const old = earlier.find(now.name());
    if (old != nullptr && (now.instances < old->instances ||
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

}  // namespace napkin::planning
