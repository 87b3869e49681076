// The policy that a client library brings with it.
//
// A Kafka producer repeats a message although its program says nothing about retries. A component
// can describe such a library. Its callers then use these values for the keys that they leave out.
#pragma once

#include <optional>

#include "models/common/calls/call_keys.h"
#include "sim/component/component.h"

namespace napkin::components {

struct CallerDefaults {
  std::optional<Duration> timeout;
  std::optional<Duration> deadline;
  std::optional<RetryKeys> retry;
};

void declare(Declaration<CallerDefaults>& keys);

/// A component that may give defaults to its callers.
class GivesCallerDefaults {
 public:
  /// Null if the scenario gives none.
  [[nodiscard]] virtual const CallerDefaults* caller_defaults() const = 0;

 protected:
  GivesCallerDefaults() = default;
  virtual ~GivesCallerDefaults() = default;
};

/// Null if the callee gives no defaults.
[[nodiscard]] const CallerDefaults* defaults_of(const Component& callee);

/// `policy`, with the defaults of the callee for the keys that it lacks.
[[nodiscard]] PolicyKeys with_defaults(PolicyKeys policy, const Component& callee);

/// The `timeout` of a caller.
struct CallTimeout {
  Duration time{0};
  Node node{};  ///< in the scenario, or the default of the key

  /// The timeout of the callee's library, unless the scenario gives one to the caller.
  [[nodiscard]] Duration for_calls_to(const Component& callee) const;
};

[[nodiscard]] Value<CallTimeout> call_timeout_value();

template <class Options>
void declare_timeout(Declaration<Options>& keys, CallTimeout Options::* member) {
  keys.key("timeout", member, call_timeout_value())
      .more_than("0s")
      .otherwise("1s")
      .role(KeyRole::kTimeout)
      .help(std::string(kTimeoutHelp));
}

}  // namespace napkin::components
