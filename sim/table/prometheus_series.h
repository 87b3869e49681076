// The answers of the HTTP interface of Prometheus: for curves of the load, and for the facts of
// `init`.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/table/json_stream.h"

namespace napkin {

/// An item of `data.result`. It refers to the JSON that it was read from.
struct PrometheusSeries {
  struct Sample {
    const JsonValue& time;  ///< seconds since 1970
    const JsonValue& value;
  };

  std::map<std::string, std::string> labels{};  ///< with its name as `__name__`
  std::vector<Sample> samples{};
  bool is_range = false;  ///< of a range query; an instant query has one sample
};

/// Has no samples if the object is no series.
[[nodiscard]] PrometheusSeries prometheus_series(const JsonValue& object);

/// The reason if the object is the answer to a query that has failed; else empty.
[[nodiscard]] std::string prometheus_error(const JsonValue& object);

/// The same if its data may be incomplete.
[[nodiscard]] std::string prometheus_warning(const JsonValue& object);

}  // namespace napkin
