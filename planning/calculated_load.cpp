#include "planning/calculated_load.h"

#include <utility>

namespace napkin::planning {

CalculatedLoad calculated_load(const ResourceForecast& forecast, std::string state) {
  CalculatedLoad one{.component = forecast.part == nullptr ? "" : forecast.part->name,
                     .resource = forecast.resource,
                     .name = forecast.name,
                     .load = forecast.load,
                     .state = std::move(state),
                     .requests_per_second = forecast.requests_per_second,
                     .needed = forecast.load * forecast.capacity,
                     .capacity = forecast.capacity};
  if (const std::optional<ForecastLoad>& cores = forecast.servers) {
    one.name = cores->name();
    one.requests_per_second = cores->requests_per_second;
    one.needed = cores->work_seconds_per_second;
    one.capacity = cores->servers->speed * static_cast<double>(cores->cores());
    one.is_of_cores = true;
    one.is_in_order = cores->in_order;
  }
  return one;
}

}  // namespace napkin::planning
