#include "models/components/balancer_rules.h"

#include <algorithm>

namespace napkin::components {

ClientKeys forwarding_keys(const Balancer::Options& options, const ClientKeys& section) {
  ClientKeys keys{.learns_after = options.learns_after,
                  .balance = options.fleet.balance.value_or("round_robin"),
                  .next_server = options.next_server,
                  .connect_timeout = options.connect_timeout
                                         ? std::optional(options.connect_timeout->time)
                                         : std::nullopt,
                  .keep_alive = options.keep_alive,
                  .eject_for = options.fleet.eject_for,
                  .counts_connecting = options.counts_connecting};
  if (section.connect_timeout && options.connect_timeout &&
      options.connect_timeout->node.mark().origin() == Origin::kProduct) {
    keys.connect_timeout.reset();  // the scenario wins over the product
  }
  if (keys.connect_timeout == options.timeout) {
    keys.connect_timeout = options.timeout - 1ns;  // on a tie, the request counts as not sent
  }
  if (options.check) {
    keys.check = options.check->rules();
  }
  if (options.eject) {
    keys.timeouts = 0;
    keys.probe = ClientKeys::Probing::kWithRequests;
  }
  return keys.over({.next_server = section.next_server,
                    .connect_timeout = section.connect_timeout,
                    .keep_alive = section.keep_alive,
                    .timeouts = section.timeouts,
                    .silent_for = section.silent_for,
                    .probe = section.probe,
                    .check = section.check});
}

ServerHealth::Rules health_rules(const Balancer::Options& options,
                                 const ClientKeys& keys,
                                 const Host& host) {
  ServerHealth::Rules rules{.eject_for = options.fleet.eject_for,
                            .timeouts = keys.timeouts_to_eject(),
                            .silent_for = keys.silent_for.value_or(0s),
                            .waits_for_probe = keys.probes_in_background(),
                            .keys = options.eject.value_or(EjectKeys{})};
  if (const std::optional<Duration> every = rules.keys.every) {
    RandomStream random(host.region().seed(), host.name(), "ejections");
    rules.phase = Duration{
        static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(every->count())))};
  }
  return rules;
}

bool evades(const Balancer::Options& options, ClientKeys keys, bool is_silent) {
  if (const std::optional<BalancerRetryKeys>& retry = options.retry) {
    keys.next_server = retry->retries > 0 && retry->to == BalancerRetryKeys::To::kUntried &&
                       std::ranges::count(retry->after, Status::kRefused) > 0;
  }
  if (options.cancels) {
    keys.timeouts = 0;  // an attempt may end before its timeout
  }
  const bool may_fail_open = options.panic_share() > 0.01;
  return !may_fail_open && keys.evades(is_silent);
}

}  // namespace napkin::components
