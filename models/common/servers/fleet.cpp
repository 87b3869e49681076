#include "models/common/servers/fleet.h"

#include <algorithm>
#include <numeric>

namespace napkin::components {

void declare(Declaration<FleetKeys>& keys) {
  keys.about("A group of identical instances");
  keys.count("replicas", &FleetKeys::replicas)
      .scales_as(Scaling::kInstances)
      .at_least(1)
      .at_most(10000)
      .otherwise("1")
      .help("instances")
      .capacity("busy fault");
  keys.key("balance", &FleetKeys::balance, policies::balance_value())
      .help(
          "how an instance is chosen; ip_hash hashes the user, url_hash the key; consistent_hash: "
          "the same, but a new instance takes over only its share of the keys; bounded_loads: the "
          "same, but a busy instance passes requests on; maglev: the same from a table, as in "
          "packet "
          "routers; least_connections_in_turn and the four that begin with ring: as in HAProxy; "
          "by_number: the key is the number of the "
          "instance, because the caller has chosen it; default: round_robin, but users who call a "
          "service directly choose at random")
      .setting()
      .structural("by_number");
  keys.list_of("weights", &FleetKeys::weights, values::count<std::int64_t>().at_most("1M"))
      .help("weight of each instance, in order; round_robin ignores all but 0; default: 1")
      .lumps(Lumping::kSteady);
  keys.duration("eject_for", &FleetKeys::eject_for)
      .role(KeyRole::kAvoidance)
      .otherwise("1s")
      .help("how long a failing instance is taken out of rotation; 0s: never")
      .setting()
      .less("fault", "a dead server is tried more often")
      .more("fault", "a healthy server returns later")
      .usual("", "1h");
  declare_client(keys, &FleetKeys::client);
  keys.include(&FleetKeys::host);
}

bool FleetKeys::has_affinity() const {
  return traits().affinity != algorithms::BalancerTraits::Affinity::kNone;
}

double busiest_share(const FleetKeys& keys) {
  const std::int64_t sum = std::reduce(keys.weights.begin(), keys.weights.end());
  return keys.traits().turns == algorithms::BalancerTraits::Turns::kWeighted && sum > 0
             ? static_cast<double>(std::ranges::max(keys.weights)) / static_cast<double>(sum)
             : 0;
}

void warn_of_unused_weights(const FleetKeys& keys, const std::string& component, Notices& notices) {
  const bool are_unused = keys.balance == "by_number" ||
                          (keys.is_round_robin() && std::ranges::count(keys.weights, 0) == 0);
  if (!keys.weights.empty() && are_unused) {
    notices.add(NoticeCode::kNoEffect,
                component,
                component + ".weights has no effect with balance: " +
                    keys.balance.value_or("round_robin").name + "; write balance: weighted");
  }
}

}  // namespace napkin::components
