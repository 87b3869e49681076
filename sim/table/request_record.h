#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

namespace napkin {

/// One request in a log or in the results of a load test. Times are in nanoseconds. The texts are
/// valid until the next record.
struct RequestRecord {
  std::uint32_t line = 0;
  std::int64_t start = 0;
  std::optional<std::int64_t> duration{};
  std::string_view method{};  ///< empty if `target` is a label
  std::string_view target{};  ///< an address, or the label of a load test
  bool has_failed = false;
  bool is_inbound = false;  ///< at a sidecar of Istio, which also logs the calls of its pod
  bool is_outbound = false;
  bool is_dropped = false;     ///< the load generator could not send it in time
  bool is_connection = false;  ///< a WebSocket or a tunnel, which is logged when it closes
  bool is_probe = false;
  bool is_other_metric = false;  ///< k6 writes a line for each metric of a request

  /// For a program that stamps the end. Whole seconds stay whole, so that they are spread later.
  void set_end(std::int64_t end) {
    constexpr std::int64_t kWholeSecond = 1'000'000'000;
    const std::int64_t length = duration.value_or(0);
    start =
        end - (end % kWholeSecond == 0 ? (length + kWholeSecond / 2) / kWholeSecond * kWholeSecond
                                       : length);
  }
};

using RecordTaker = std::function<void(const RequestRecord&)>;

}  // namespace napkin
