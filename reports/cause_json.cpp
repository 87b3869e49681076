#include "reports/cause_json.h"

#include "sim/base/ranges.h"
#include "sim/stats/decision_rules.h"

namespace napkin::reports {

Json cause_json(const RunResult& result, const Cause& cause) {
  const auto sender = [](const Sender& one) -> Json {
    return Json::Object{
        {"component", one.component}, {"operation", one.operation}, {"share", one.share}};
  };
  const auto other = [](const Cause& one) -> Json {
    return Json::Object{
        {"component", one.component}, {"kind", to_string(one.kind)}, {"share", one.share}};
  };
  const auto key = [](const CauseKey& one) -> Json {
    return Json::Object{{"is_default", one.is_default}, {"key", one.path}, {"value", one.value}};
  };
  const std::string reason(!cause.victim                ? ""
                           : cause.stop.failure.empty() ? to_string(cause.stop.cause)
                                                        : cause.stop.failure);
  return Json::Object{
      {"address", cause.address},
      {"advice", cause.advice},
      {"caller", cause.stop.caller.component},
      {"component", cause.component},
      {"decision", cause.decision ? to_string(cause.decision->type) : ""},
      {"event", cause.event ? cause.event->text : ""},
      {"hot_key", cause.limit ? cause.limit->hot_key : ""},
      {"keys", collected(cause.keys, key)},
      {"kind", to_string(cause.kind)},
      {"missed_cache", cause.missed_cache},
      {"objective", cause.objective ? result.expectations.at(*cause.objective).text : ""},
      {"operation", cause.victim ? cause.victim->operation : ""},
      {"others", collected(cause.others, other)},
      {"reason", reason},
      {"resource", cause.limit ? cause.limit->resource : ""},
      {"rule", cause.rule ? rule_of(*cause.rule)->name : ""},
      {"sample", cause.sample},
      {"senders", collected(cause.senders, sender)},
      {"share", cause.share},
      {"since_ns", cause.since.count()},
      {"until_ns", cause.until.count()}};
}

}  // namespace napkin::reports
