// The JSON of `plan --max`.

#include <utility>

#include "reports/planning/capacity_findings.h"
#include "reports/planning/first_miss.h"
#include "reports/planning/plan_charts.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

Json json_of(const planning::CapacityReport& report) {
  const planning::CapacityAnswer& answer = report.answer;
  const Json::Array parts = collected(report.limits, [&](const planning::PartLimit& limit) -> Json {
    return Json::Object{{"busy", limit.busy},
                        {"forecast", limit.forecast},
                        {"full_at", report.scales_load ? Json(limit.full_at) : Json()},
                        {"name", limit.name()},
                        {"state", limit.state}};
  });
  Json::Object units{{"busy", "ratio"}, {"forecast", "ratio"}};
  for (const char* const name : {"advised_load",
                                 "asked",
                                 "full_at",
                                 "highest",
                                 "holds",
                                 "likely",
                                 "load",
                                 "load_with_reserve",
                                 "lowest",
                                 "recovers"}) {
    units.emplace(name, answer.parameter.unit());
  }
  const Json::Array tried = collected(answer.trials, [&units](const auto& one) -> Json {
    return Json::Object{{"load", one.first},
                        {"measures", measures_json(one.second.point.row, units)},
                        {"verdict", to_string(one.second.judged.verdict)}};
  });
  Json::Object document{{"advised_load", advised_load(report)},
                        {"asked", report.wanted},
                        {"best_so_far", guess_json(report.best_so_far)},
                        {"breaks_first", breaks_first_text(report)},
                        {"complete", report.stop_reason.empty()},
                        {"empty_caches",
                         collected(report.empty_caches,
                                   [](const auto& one) -> Json {
                                     return Json::Object{{"cache", one.cache},
                                                         {"full_at", one.load},
                                                         {"name", one.resource}};
                                   })},
                        {"highest", report.too_high()},
                        {"holds", report.confirmed},
                        {"incomplete_reason", report.stop_reason},
                        {"likely", answer.capacity.load},
                        {"load", report.load()},
                        {"load_with_reserve", load_with_reserve(report)},
                        {"lowest", report.load()},
                        {"recovers", report.recovery ? report.recovery->load : std::nullopt},
                        {"tried", tried},
                        {"verdict", to_string(report.verdict())},
                        {"parts", parts}};
  if (report.uncertain) {
    document["uncertain"] = json_of(*report.uncertain);
  }
  for (const auto& [load, trial] : answer.trials) {
    if (trial.is_short && load == answer.capacity.lowest.value_or(load)) {
      document["searched_on"] = fmt::format("{}the system for {}",
                                            report.slice.empty() ? "" : report.slice + " of ",
                                            exact_duration(trial.run->duration.count()));
    }
  }
  if (const planning::Confirmation* const full = report.confirmation()) {
    document["full_run"] = Json::Object{{"load", full->load},
                                        {"trouble", trouble_text(full->shortfall)},
                                        {"verdict", to_string(full->verdict)}};
  }
  return versioned(std::move(document), "max", std::move(units));
}

}  // namespace napkin::reports
