#pragma once

#include <cstdint>
#include <string_view>

namespace napkin {

/// Why a request spent time at a component.
enum class TimeCause : std::uint8_t {
  kWaiting,      ///< waiting in a queue for a core, a connection or a worker
  kWork,         ///< processing by the component
  kNetwork,      ///< messages to the component and back
  kRetry,        ///< failed attempts, and the back-off before the next one
  kTimeout,      ///< waiting for a reply until the timeout
  kDelay,        ///< a `wait` step: time that uses no resource of the component
  kUnexplained,  ///< time at the component that no span covers
};
inline constexpr int kTimeCauseCount = 7;

/// "waiting", "work", "network", "retry", "timeout", "delay" or "unexplained".
[[nodiscard]] constexpr std::string_view to_string(TimeCause cause) {
  constexpr std::string_view kTexts[] = {
      "waiting", "work", "network", "retry", "timeout", "delay", "unexplained"};
  return kTexts[static_cast<std::size_t>(cause)];
}

}  // namespace napkin
