#include "models/common/servers/health_check.h"

#include "sim/net/timeouts/timed_call.h"

namespace napkin::components {

void declare(Declaration<HealthCheckKeys>& keys) {
  keys.about("Active health checks: calls the first operation of `to` from time to time");
  keys.duration("every", &HealthCheckKeys::every)
      .more_than("0s")
      .otherwise("5s")
      .help("time between two checks");
  keys.duration("timeout", &HealthCheckKeys::timeout)
      .more_than("0s")
      .otherwise("1s")
      .help("how long a check waits for its reply");
  keys.count("failures", &HealthCheckKeys::failures)
      .at_least(1)
      .at_most(1000)
      .otherwise("3")
      .help("failed checks in a row after which no requests go there, until a check succeeds");
}

Task<void> check_health(Host& host,
                        HealthCheckKeys keys,
                        Endpoint& server,
                        OperationId operation,
                        std::function<void(bool is_up)> report) {
  std::int64_t failures = 0;
  while (true) {
    co_await host.sleep(keys.every);
    const Time end = add_checked(host.kernel().now(), keys.timeout);
    const Reply reply = co_await TimedCall(host, server, {.operation = operation}, end);
    failures = is_answer(reply.status) ? 0 : failures + 1;
    report(failures < keys.failures);
  }
}

}  // namespace napkin::components
