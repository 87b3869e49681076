// The keys for the failover of a shard.
#include <chrono>
#include <string_view>

#include <fmt/format.h>

#include "models/common/calls/call_timeout.h"
#include "models/common/control/election_timing.h"
#include "models/common/control/membership.h"
#include "models/common/replication/replication_keys.h"
#include "sim/base/quantity.h"

namespace napkin::components {

namespace {

void declare_heartbeats(Declaration<ReplicationKeys>& keys) {
  using Keys = ReplicationKeys;
  keys.duration("heartbeat_every", &Keys::heartbeat_every)
      .at_least("1ms")
      .help(
          "time between the heartbeats of a server; the silence counts from the last one; default: "
          "a twentieth of fail_over_after, with raft a quarter")
      .setting()
      .less("fault")
      .usual("10ms", "1min");
  keys.boolean("heartbeats_wait", &Keys::heartbeats_wait)
      .otherwise("false")
      .acts_unless("replication", {"raft"})
      .acts_unless("replicas", {"1"})
      .except_with("needs_all_shards", "true")
      .help(
          "heartbeats wait for a free core, as in a program with one thread; so a long command can "
          "cause a failover")
      .design();
}

void declare_recovery_times(Declaration<ReplicationKeys>& keys) {
  using Keys = ReplicationKeys;
  keys.law("promotion_takes", &Keys::promotion_takes)
      .otherwise("0s")
      .help("time until a chosen replica, or a demoted primary, works as the primary")
      .given()
      .lumps(Lumping::kOfEvent);
  keys.law("discovery_takes", &Keys::discovery_takes)
      .otherwise("0s")
      .help("time after a promotion until callers reach the new primary, by DNS or a proxy")
      .given()
      .lumps(Lumping::kOfEvent);
  keys.law("restart_takes", &Keys::restart_takes)
      .otherwise("0s")
      .help(
          "time in which a restarted server refuses calls; without raft, it keeps its role "
          "meanwhile; after the "
          "verb crash, the time begins at the next heartbeat of heartbeat_every")
      .given()
      .lumps(Lumping::kOfEvent);
}

/// Reports the keys that cannot act with the others.
void check_places(const ReplicationKeys& keys, const KeyPlaces& places) {
  const auto refuse = [&places](std::initializer_list<std::string_view> names, const char* why) {
    for (const std::string_view name : names) {
      if (places.given(name)) {
        places.error(name, why, "remove it");
      }
    }
  };
  const std::initializer_list<std::string_view> of_promotions{
      "promotion_takes", "discovery_takes", "step_down_after", "empty_primary"};
  if (keys.replicas == 1) {
    refuse(of_promotions, "a shard without replicas does not fail over");
    refuse({"ship"}, "no replica receives the log");
    if (!keys.needs_control()) {
      refuse({"heartbeat_every", "demote_after"}, "a server without replicas sends no heartbeats");
    }
    if (!keys.replication) {
      refuse({"needs_all_shards"}, "raft has no control group that watches the shards");
    }
  } else if (!keys.replication) {
    refuse(of_promotions, "with raft, the members elect their primary themselves");
    refuse({"demote_after", "needs_all_shards"}, "raft has no control group, which this key needs");
  } else if (!keys.fails_over()) {
    refuse(of_promotions, "with fail_over_after: never, no replica is promoted");
  } else if (keys.fencing) {
    refuse({"step_down_after"}, "with fencing, a primary stops before it is replaced");
  }
  if (keys.needs_control() && !keys.fails_over()) {
    refuse({"heartbeat_every", "demote_after", "needs_all_shards"},
           "with fail_over_after: never, no silence has an effect");
  } else if (keys.needs_control() && !keys.fencing) {
    refuse({"demote_after"}, "without fencing, a primary does not stop by itself");
  }
}

void check_times(const ReplicationKeys& keys, const KeyPlaces& places) {
  if (keys.replicas > 1 && !keys.replication && !keys.fails_over()) {
    places.error("fail_over_after", "raft always elects a new leader", "write a time, such as 2s");
  }
  // Two heartbeats must fit into the shortest silence that has an effect.
  if (!keys.replication) {
    ElectionTiming{keys.fail_over_after, keys.election_jitter, keys.heartbeat_every}.check(places);
  } else if (keys.heartbeat_every && *keys.heartbeat_every > keys.fail_over_after / 2) {
    places.conflict(
        fmt::format(
            "expected a heartbeat_every of at most half of fail_over_after, found {} and {}",
            format_quantity(*keys.heartbeat_every),
            format_quantity(keys.fail_over_after)),
        {"heartbeat_every",
         std::chrono::floor<std::chrono::milliseconds>(keys.fail_over_after / 2)},
        {"fail_over_after", *keys.heartbeat_every * 2});
  }
  if (keys.demote_after && *keys.demote_after > keys.fail_over_after) {
    places.conflict(
        fmt::format(
            "with fencing, expected a demote_after of at most fail_over_after, found {} and {}",
            format_quantity(*keys.demote_after),
            format_quantity(keys.fail_over_after)),
        {"demote_after", keys.fail_over_after},
        {"fail_over_after", *keys.demote_after});
  }
}

}  // namespace

void declare_fail_over(Declaration<ReplicationKeys>& keys) {
  using Keys = ReplicationKeys;
  keys.key("fail_over_after", &Keys::fail_over_after, duration_or("never"))
      .otherwise("5s")
      .help(
          "silence of a primary until the group NAME.control, three hosts, promotes a replica; "
          "without the following keys also the lease of the primary, and the whole outage; never: "
          "the shard waits for its primary; with raft: longest time without a message of the "
          "leader until a replica starts an election, less election_jitter")
      .setting()
      .less("fault", "a short pause causes a failover")
      .more("fault", "a dead primary is replaced later")
      .usual("1s", "10min");
  declare_election_jitter(keys, &Keys::election_jitter);

  declare_heartbeats(keys);
  keys.duration("demote_after", &Keys::demote_after)
      .more_than("0s")
      .help(
          "with fencing: time from the first heartbeat without an answer until a primary stops; "
          "default: it stops just before a replica is promoted")
      .setting()
      .less("", "a short pause stops the primary")
      .more("", "two primaries may accept writes")
      .weakens()
      .usual("100ms", "10min");
  declare_recovery_times(keys);
  keys.duration("step_down_after", &Keys::step_down_after)
      .otherwise("0s")
      .help(
          "without fencing: how long a replaced primary accepts writes after the others reach it "
          "again")
      .given();
  keys.choice<bool>(
          "empty_primary", &Keys::replaces_empty_primary, {{"replaced", true}, {"stays", false}})
      .otherwise("replaced")
      .help(
          "a primary that returns without its data before a failover; replaced: a replica is "
          "promoted at once; stays: the replicas drop their data")
      .setting()
      .ranked("stays replaced", "an empty primary can erase its replicas");
  keys.boolean("needs_all_shards", &Keys::needs_all_shards)
      .otherwise("false")
      .help(
          "true: when a primary has been silent for fail_over_after, all shards refuse calls until "
          "its shard has a primary again")
      .setting()
      .to("false", "fault", "the store answers while some keys are missing")
      .weakens();
  for (const char* const key :
       {"promotion_takes", "discovery_takes", "step_down_after", "empty_primary"}) {
    keys.included(key)
        .acts_unless("replicas", {"1"})
        .acts_unless("replication", {"raft"})
        .acts_unless("fail_over_after", {"never"});
  }
  keys.included("fail_over_after")
      .acts_unless("replicas", {"1"})
      .except_with("needs_all_shards", "true");
  keys.included("step_down_after").acts_with("fencing", {"false"});
  keys.included("needs_all_shards")
      .acts_unless("replication", {"raft"})
      .acts_unless("fail_over_after", {"never"});
}

void check_fail_over(const ReplicationKeys& keys, const KeyPlaces& places) {
  check_places(keys, places);
  check_times(keys, places);
}

/// Without failovers, heartbeats only tell a restarted member its role.
HeartbeatTimes ReplicationKeys::heartbeat_times() const {
  HeartbeatTimes times(fails_over() ? fail_over_after : 5s);
  times.period = heartbeat_every.value_or(times.period);
  times.demote_after = demote_after;
  return times;
}

}  // namespace napkin::components
