#include "models/common/sharded_store/replication_trials.h"

#include <algorithm>
#include <utility>

namespace napkin::components {

using algorithms::ReplicationMode;

namespace {

/// The time in which a primary connects a replica again: it tries every 200 ms, and waits 1 s for
/// an answer.
constexpr Duration kReconnection = 1200ms;

/// Several elections fit into the last part of a trial, because votes can be split. With a longer
/// time, requests may fail up to the end.
constexpr Duration kFailOverMax = 1s;

/// A key that one trial in seven has.
TrialChoice rare(std::string name, std::string value) {
  constexpr std::size_t kWithout = 6;
  TrialChoice choice{std::move(name), std::vector<std::string>(kWithout)};
  choice.values.push_back(std::move(value));
  return choice;
}

Duration longest_of(const Law& law) {
  return Duration{static_cast<std::int64_t>(
      std::min(law.quantile(0.999), static_cast<double>(Law::kDurationMax.count())))};
}

bool recovers_soon(const ReplicationKeys& keys) {
  const Duration delays = longest_of(keys.promotion_takes) + longest_of(keys.discovery_takes) +
                          longest_of(keys.restart_takes) + keys.step_down_after +
                          keys.fail_over_pause + keys.silent_timeout + keys.reconnect_every;
  return (!keys.fails_over() || keys.fail_over_after <= kFailOverMax) && delays <= kFailOverMax;
}

}  // namespace

/// Most of the rare keys cannot act with raft or without replicas, and such a trial is drawn again.
/// So these two values are listed twice.
std::vector<TrialChoice> replication_trials() {
  return {{"replicas", {"3", "1", "2", "5", "1"}},
          {"replication", {"semi_sync", "sync", "async", "raft", "raft"}},
          {"acknowledgements", {"1", "2"}},
          {"acknowledge_timeout", {"100s", "1s", "never"}},
          {"fail_over_after", {"300ms", "100ms", "200ms", "500ms", "1s", "never"}},
          {"log_length", {"", "10"}},  // a short one: members often need a copy of all data
          rare("ship", "100us"),
          rare("heartbeat_every", "50ms"),
          rare("demote_after", "80ms"),
          rare("promotion_takes", "200ms"),
          rare("discovery_takes", "200ms"),
          rare("restart_takes", "300ms"),
          rare("empty_primary", "stays"),
          rare("needs_all_shards", "true")};
}

/// Raft survives any faults that keep the disks. With other modes, a write is safe if the primary
/// never continues alone: it must wait for longer than its lease lasts. A write that several
/// replicas have confirmed is safe from as many faults at a time. A lost disk is replaced as long
/// as other members have the data, unless an empty primary keeps its role. A primary that is never
/// replaced has all writes.
std::vector<Tolerance> tolerances_of(const ReplicationKeys& replication,
                                     const std::vector<std::string>& promises) {
  if (!replication.resyncs && (replication.log_length || replication.log_size)) {
    return {{.recovers = false}};  // any absence may leave a replica behind for good
  }
  if (replication.replicas > 1 && replication.acknowledgements >= replication.replicas) {
    return {{.recovers = false}};  // no write ends even without a fault
  }
  Tolerance any_faults{.faults = harmless_faults(), .recovers = recovers_soon(replication)};
  if (replication.replicas > 1) {
    any_faults.promises = {"lag({}, end) < 1s"};  // the replicas have caught up
  }
  Tolerance keeps_all = any_faults;
  keeps_all.promises.insert(keeps_all.promises.end(), promises.begin(), promises.end());
  Tolerance lost_disk = keeps_all;
  lost_disk.faults = {HostFault::kLostDisk};
  lost_disk.total = 1;
  lost_disk.all_hosts = false;
  if (replication.replicas == 1 || !replication.fails_over()) {
    return {keeps_all};
  }
  if (!replication.needs_control()) {
    return replication.replicas < 3 ? std::vector{keeps_all} : std::vector{keeps_all, lost_disk};
  }
  if (!replication.fencing || replication.replication == ReplicationMode::kAsynchronous ||
      replication.acknowledge_timeout <= 2 * replication.fail_over_after) {
    return {any_faults};
  }
  keeps_all.hosts = 1;
  keeps_all.recovery = kReconnection + longest_of(replication.restart_takes) +
                       replication.heartbeat_every.value_or(Duration{0});
  std::vector<Tolerance> tolerances{keeps_all};
  if (replication.replaces_empty_primary) {
    tolerances.push_back(lost_disk);
  }
  if (replication.replication == ReplicationMode::kSemiSynchronous &&
      replication.acknowledgements > 1) {
    keeps_all.hosts = static_cast<std::size_t>(replication.acknowledgements);
    keeps_all.all_hosts = false;
    keeps_all.roles = false;
    tolerances.push_back(keeps_all);
  }
  return tolerances;
}

}  // namespace napkin::components
