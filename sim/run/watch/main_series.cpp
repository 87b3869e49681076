#include "sim/run/watch/main_series.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>

#include "sim/component/roster.h"
#include "sim/run/counters.h"
#include "sim/run/instances.h"

namespace napkin {

namespace {

constexpr const char* kInstancesSeries = "instances";

}  // namespace

void MainSeries::look(const Component& component, Time now) {
  for (const PartMeasure& measure : component.measures()) {
    if (!measure.is_series) {
      continue;
    }
    const std::optional<Reading> reading =
        measure.now ? measure.now(component) : read_component(component, measure);
    if (reading && measure.info.pooling == Pooling::kRatio) {
      const Fraction before =
          std::exchange(before_[measure.info.name], {reading->amount, reading->size});
      if (reading->size > before.size) {
        add(measure.info.name,
            unit_of(measure.info),
            now,
            (reading->amount - before.amount) / (reading->size - before.size));
      }
    } else if (reading) {
      add(measure.info.name, unit_of(measure.info), now, reading->amount);
    }
  }
  double live = 0;
  for (std::size_t index = 0; index < component.endpoints().size(); ++index) {
    live += is_member(component, index) && is_live(component.endpoints()[index]->host()) ? 1 : 0;
  }
  add(kInstancesSeries, "instances", now, live);
}

void MainSeries::add_estimates(const MainSeries& stretch, Time date) {
  for (const auto& [name, series] : stretch.series_) {
    const double sum = std::accumulate(series.values.begin(), series.values.end(), 0.0);
    add(name, series.unit, date, sum / static_cast<double>(series.values.size()));
  }
}

void MainSeries::add(const std::string& name, std::string unit, Time now, double value) {
  NamedSeries& series = series_.try_emplace(name, NamedSeries{name, std::move(unit)}).first->second;
  series.times_ns.push_back(now.count());
  series.values.push_back(value);
}

std::vector<NamedSeries> MainSeries::all() const {
  std::vector<NamedSeries> all;
  for (const auto& [name, series] : series_) {
    const double usual = name == kInstancesSeries ? series.values.front() : 0;
    if (std::ranges::any_of(series.values, [usual](double value) { return value != usual; })) {
      all.push_back(series);
    }
  }
  return all;
}

}  // namespace napkin
