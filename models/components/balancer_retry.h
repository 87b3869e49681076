#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/common/client/server_health.h"
#include "sim/component/call_reference.h"
#include "sim/net/request.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// `retry` of a balancer: after which failures a request is sent again, and to which instance.
struct BalancerRetryKeys {
  enum class To : std::uint8_t { kUntried, kOther, kAny, kSame };

  std::vector<Status> after{};
  HttpStatuses statuses{};
  std::int64_t retries = 0;
  To to = To::kUntried;
  bool stays = false;  ///< `to` applies only to the last retry, or after an ejection
  Duration wait{0};
  std::optional<Duration> within{};
  std::vector<std::string> not_idempotent{};  ///< operations, as "order" or as "web.order"
  std::optional<std::int64_t> at_once{};

  /// The state of a request after a failed attempt.
  struct Failure {
    Status status = Status::kRefused;
    std::int64_t attempts = 1;
    Duration age{0};  ///< since the first attempt began
    bool is_idempotent = true;
  };

  [[nodiscard]] bool allows_retry(const Failure& failure) const;
};

void declare(Declaration<BalancerRetryKeys>& keys);

/// True if an entry of `not_idempotent` means this operation.
[[nodiscard]] inline bool names_operation(const std::string& name, const CallReference& call) {
  return name == call.operation || name == call.text();
}

}  // namespace napkin::components
