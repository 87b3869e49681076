// Limits of the simulator that a run can reach, such as the largest message.
//
// A constant that the scenario cannot show before the run is checked here. The component cuts the
// value, and reports the limit. The run goes on, but its result is incomplete and has no verdicts.
// docs/method.md lists all limits.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string_view>

#include "sim/component/resource.h"
#include "sim/net/host.h"

namespace napkin {

/// The first limit that a host has reached. The host keeps it, also through a crash.
class ReachedLimit final : public HostResource {
 public:
  ReachedLimit(Time time, std::string_view text) : time_(time), text_(text) {}

  /// Null if the host has reached no limit.
  [[nodiscard]] static const ReachedLimit* of(Host& host) {
    for (const auto& resource : host.resources()) {
      if (const auto* const limit = dynamic_cast<const ReachedLimit*>(resource.get())) {
        return limit;
      }
    }
    return nullptr;
  }

  [[nodiscard]] Time time() const { return time_; }

  [[nodiscard]] std::string_view text() const { return text_; }

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

 private:
  Time time_;
  std::string_view text_;
};

/// Reports that a limit of the simulator has changed the work of `host`. `text` is a literal that
/// names the limit and the remedy. An empty text reports nothing.
inline void report_limit(Host& host, std::string_view text) {
  if (!text.empty() && ReachedLimit::of(host) == nullptr) [[unlikely]] {
    host.resources().push_back(std::make_shared<ReachedLimit>(host.kernel().now(), text));
  }
}

/// `value`, or `most` and a report of the limit if the value is larger.
template <class Number>
[[nodiscard]] Number within_limit(Host& host, Number value, Number most, std::string_view text) {
  if (value > most) [[unlikely]] {
    report_limit(host, text);
  }
  return std::min(value, most);
}

inline constexpr std::uint64_t kMessageBytesMax = std::uint64_t{4095} << 20U;
inline constexpr std::string_view kMessageBytesLimit =
    "a message has at most 4095MiB; send the data in parts";

/// The size of a message that `host` sends.
[[nodiscard]] inline std::uint32_t message_bytes(Host& host, std::uint64_t bytes) {
  return static_cast<std::uint32_t>(
      within_limit(host, bytes, kMessageBytesMax, kMessageBytesLimit));
}

}  // namespace napkin
