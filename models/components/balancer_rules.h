// The rules of a balancer's own client, as they follow from its keys.
#pragma once

#include "models/common/client/client_keys.h"
#include "models/common/client/server_health.h"
#include "models/components/balancer.h"

namespace napkin::components {

/// The keys of the balancer override the section `client` of the component behind it.
[[nodiscard]] ClientKeys forwarding_keys(const Balancer::Options& options,
                                         const ClientKeys& section);

[[nodiscard]] ServerHealth::Rules health_rules(const Balancer::Options& options,
                                               const ClientKeys& keys,
                                               const Host& host);

/// True if no request fails at an instance that stays dead.
[[nodiscard]] bool evades(const Balancer::Options& options, ClientKeys keys, bool is_silent);

}  // namespace napkin::components
