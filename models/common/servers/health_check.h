#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "sim/component/directory.h"
#include "sim/net/endpoint.h"
#include "sim/random/random.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// Active health checks: a host calls a server from time to time, whether or not requests go there.
struct HealthCheckKeys {
  enum class CountedFrom : std::uint8_t { kStart, kEnd };

  std::optional<CallReference> call{};  ///< empty: the check needs only a live process
  Duration every{0};
  CountedFrom counted_from = CountedFrom::kStart;
  Duration timeout{0};
  bool waits_a_period = false;
  std::int64_t failures = 1;   ///< in a row
  std::int64_t successes = 1;  ///< in a row
  double fail_open_below = 0;  ///< share of healthy instances

  /// Reports a `call` to a component that is none of `checked`.
  void check_call(const std::vector<CallReference>& checked, const KeyPlaces& places) const;
};

void declare(Declaration<HealthCheckKeys>& keys);

/// Checks servers until the run ends, with processes of one host.
class HealthChecker {
 public:
  /// Gets the state of a server after each check.
  using Report = std::function<void(bool is_up)>;

  /// `host` and `keys` must outlive the checker.
  HealthChecker(Host& host, const HealthCheckKeys& keys, const Directory& directory);
  ~HealthChecker();
  HealthChecker(const HealthChecker&) = delete;
  HealthChecker& operator=(const HealthChecker&) = delete;

  /// The first check comes at a random time within one period. Until then the server is up.
  void watch(Endpoint& server, Report report);

 private:
  class Watch;

  Host& host_;
  const HealthCheckKeys& keys_;
  OperationId operation_;
  RandomStream phases_;
  std::vector<std::unique_ptr<Watch>> watches_;
};

}  // namespace napkin::components
