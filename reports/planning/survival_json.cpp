// The JSON of `plan --survive`.

#include "reports/planning/search_text.h"
#include "reports/planning/survival_findings.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

using planning::Survival;

Json json_of(const planning::SurvivalReport& report) {
  const Json::Array cases = collected(report.cases, [](const Survival& one) -> Json {
    const planning::Outage& outage = one.outage;
    return Json::Object{
        {"cause",
         one.verdict == Verdict::kMissed || outage.is_long() ? why_not_text(one.shortfall) : ""},
        {"depends_on", one.decisive},
        {"down_seconds", to_seconds(outage.down)},
        {"failed_requests", outage.is_lasting ? Json() : Json(outage.failed)},
        {"outage_seconds", !outage.has_end() ? Json() : Json(to_seconds(outage.length))},
        {"slow_requests", outage.has_end() ? Json(outage.slow) : Json()},
        {"extrapolated_seconds", to_seconds(outage.drains_in)},
        {"fails_anyway", one.fails_anyway},
        {"runs", std::uint64_t{one.runs}},
        {"same_as", one.same_as},
        {"still_harmed", outage.still_harmed},
        {"failed", one.failed},
        {"warnings", one.notices.only(&Notice::is_warning).texts()},
        {"kills", one.failure.addresses},
        {"load_share", one.load_share},
        {"manner", planning::is_silent(one.experiment) ? "silent" : "refuses"},
        {"setting", one.experiment.as_change().text()},
        {"missed", trouble_text(one.shortfall)},
        {"service_returns", one.outage.is_known ? Json(!one.outage.is_lasting) : Json()},
        {"verdict", to_string(one.verdict)}};
  });
  const Json::Array samples = collected(report.samples, [](const InstanceSample& one) -> Json {
    return Json::Object{
        {"all", std::uint64_t{one.all}}, {"chosen", std::uint64_t{one.chosen}}, {"name", one.name}};
  });
  return versioned(
      {{"best_so_far", guess_json(report.best_so_far)},
       {"cases", cases},
       {"settled", report.settled},
       {"complete", report.stop_reason.empty()},
       {"incomplete_reason", report.stop_reason},
       {"samples", samples},
       {"without_failure", report.without_failure ? trouble_text(*report.without_failure) : ""},
       {"verdict", to_string(report.verdict())}},
      "survive",
      {{"down_seconds", "s"},
       {"extrapolated_seconds", "s"},
       {"failed", "ratio"},
       {"failed_requests", "requests"},
       {"load_share", "ratio"},
       {"outage_seconds", "s"},
       {"slow_requests", "requests"},
       {"still_harmed", "ratio"}});
}

}  // namespace napkin::reports
