#include "sim/table/prometheus_series.h"

#include <algorithm>

namespace napkin {

PrometheusSeries prometheus_series(const JsonValue& object) {
  PrometheusSeries series{.is_range = object.find("values") != nullptr};
  for (const JsonValue& label : object["metric"].members) {
    series.labels[label.key] = label.text;
  }
  const auto add = [&series](const JsonValue& pair) {
    if (pair.members.size() == 2) {
      series.samples.push_back({pair.members[0], pair.members[1]});
    }
  };
  add(object["value"]);
  std::ranges::for_each(object["values"].members, add);
  return series;
}

std::string prometheus_error(const JsonValue& object) {
  return object["status"].text == "error" ? "the query has failed: " + object["error"].text : "";
}

std::string prometheus_warning(const JsonValue& object) {
  const std::vector<JsonValue>& warnings = object["warnings"].members;
  return warnings.empty() || object["status"].text != "success"
             ? ""
             : "the data may be incomplete, because Prometheus warns: " + warnings.front().text;
}

}  // namespace napkin
