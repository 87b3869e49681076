// The formats of access logs, one adapter each.
#pragma once

#include <optional>
#include <string_view>

#include "sim/table/json_stream.h"
#include "sim/table/request_record.h"

namespace napkin {

/// Reads a line of nginx or Apache (common or combined format), of an Application or Classic Load
/// Balancer of AWS, of Envoy or Istio (default format), or of HAProxy (HTTP format). The method is
/// empty if the line is no valid request.
[[nodiscard]] std::optional<RequestRecord> read_log_line(std::string_view line);

/// The same for an object of a log in JSON, whose keys are the variables of nginx or Envoy.
[[nodiscard]] std::optional<RequestRecord> read_log_object(const JsonValue& object);

}  // namespace napkin
