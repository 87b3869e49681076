// The JSON of `plan --margins`.

#include <array>
#include <utility>

#include "reports/planning/margin_findings.h"
#include "reports/planning/search_text.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

Json disturbance_json(const planning::FaultMargin& fault) {
  static constexpr std::array kKinds{"pause", "slow", "spike", "empty_cache"};
  const auto seconds = [](std::optional<Duration> length) {
    return length ? Json(round_to_digits(to_seconds(*length), 6)) : Json();
  };
  return Json::Object{{"amount", fault.amount > 0 ? Json(fault.amount) : Json()},
                      {"collapses_after", seconds(fault.collapses)},
                      {"kind", kKinds.at(static_cast<std::size_t>(fault.kind))},
                      {"recovers_after", seconds(fault.recovers)},
                      {"target", fault.target}};
}

}  // namespace

Json margin_json(const planning::Margin& margin) {
  return Json::Object{{"beyond", trouble_text(margin.beyond)},
                      {"confirmed", margin.is_confirmed},
                      {"factor", round_to_digits(margin.factor, 4)},
                      {"input", margin.input.path},
                      {"settings", joined(margin.settings, margin.settled)},
                      {"value", margin.value},
                      {"written", margin.written}};
}

Json json_of(const planning::MarginReport& report) {
  const planning::InputMargins& inputs = report.inputs;
  const planning::Margin* const first = planning::margin_to_measure(inputs.nearest);
  return versioned(
      {{"all_cpu_times", inputs.all_cpu_times ? margin_json(*inputs.all_cpu_times) : Json()},
       {"best_so_far", guess_json(report.best_so_far)},
       {"complete", report.stop_reason.empty()},
       {"disturbances", collected(report.faults, disturbance_json)},
       {"far_inputs", inputs.far},
       {"fixed_inputs", inputs.fixed},
       {"incomplete_reason", report.stop_reason},
       {"margins", collected(inputs.nearest, margin_json)},
       {"measure_first", first == nullptr ? Json() : Json(first->input.path)},
       {"verdict", to_string(report.verdict())}},
      "margins",
      {{"amount", "ratio"},
       {"collapses_after", "s"},
       {"factor", "ratio"},
       {"recovers_after", "s"}});
}

}  // namespace napkin::reports
