// The formats of access logs, one adapter each.
#pragma once

#include <optional>
#include <string_view>

#include "sim/table/json_stream.h"
#include "sim/table/request_record.h"

namespace napkin {

/// Reads the lines of nginx or Apache (common or combined format), of an Application or Classic
/// Load Balancer of AWS, of Envoy or Istio (default format), of HAProxy (HTTP format), and lines
/// of JSON. A container runtime or a collector may have put a prefix or an object around each.
class LogLineReader {
 public:
  /// The method is empty if the line is no valid request. The texts of the result are valid as long
  /// as `line`, and until the next call.
  [[nodiscard]] std::optional<RequestRecord> read(std::string_view line);

 private:
  JsonValue object_;
};

/// The same for an object of a log in JSON, whose keys are the variables of nginx or Envoy,
/// or those of Traefik or k6.
[[nodiscard]] std::optional<RequestRecord> read_log_object(const JsonValue& object);

}  // namespace napkin
