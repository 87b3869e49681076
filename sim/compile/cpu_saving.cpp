#include "sim/compile/cpu_saving.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/first_traffic.h"
#include "sim/model/forecast.h"
#include "sim/random/math.h"
#include "sim/scenario/input_basis.h"

namespace napkin {

std::optional<Setting> saving_at_load(const ScenarioPlan& plan) {
  const std::string name = plan.root.at("evidence").at("saving_follows").text();
  const std::vector<LowLoadCpu> all = measured_cpus(plan.root);
  const LowLoadCpu* const measured = find_in(all, name, &LowLoadCpu::component);
  const Parsed<Quantity> whole = parse_any_quantity(plan.root.at("params").at("cpu_saving").text());
  // A rising cost stays as written, which is on the safe side.
  if (measured == nullptr || measured->utilisation <= 0 || measured->utilisation >= 1 || !whole ||
      whole->value <= 0 || whole->value >= 1) {
    return std::nullopt;
  }
  const double left = 1 - whole->value;
  double busy = left * measured->utilisation;  // with the whole saving
  for (const ForecastLoad& load : forecast_loads(first_traffic(plan))) {
    busy = load.part->name == name ? std::clamp(load.load, busy, 1.0) : busy;
  }
  const double exponent = math::log(left) / math::log(left * measured->utilisation);
  return Setting{
      "params.cpu_saving",
      fmt::format("{:.2f}%", std::max(100 * (1 - left * math::pow(busy, -exponent)), 0.0))};
}

}  // namespace napkin
