#include "sim/component/trials.h"

#include "models/components/key_value/key_value.h"

namespace napkin::components {

namespace {

/// The store tolerates any number of faults that do not affect disks or clocks. With vector clocks,
/// it also tolerates clock faults. Alternatively, it tolerates one lost disk, of which other nodes
/// have copies. Nodes may join meanwhile, unless the ring spreads by gossip.
std::vector<Tolerance> tolerances_of(const KeyValueOptions& options) {
  const bool has_control = options.topology == KeyValueOptions::Topology::kControlGroup;
  const std::vector<std::string> joins(has_control ? 1 : 0, R"(add: {{to: "{}", nodes: 1}})");
  const bool promises_order = options.promised() != KeyValueOptions::Promise::kAuto;
  std::vector<std::string> all_promises(promises_order ? 1 : 0, "violations({}) == 0");
  all_promises.emplace_back("lost({}) == 0");
  std::vector<HostFault> faults = harmless_faults();
  if (options.has_siblings()) {
    faults.insert(faults.end(), {HostFault::kClockStep, HostFault::kClockDrift});
  }
  std::vector<Tolerance> tolerances{
      {.faults = std::move(faults), .more = joins, .promises = all_promises}};
  if (options.w.copies > 1) {
    tolerances.push_back({.faults = {HostFault::kLostDisk},
                          .total = 1,
                          .all_hosts = false,
                          .promises = {"lost({}) == 0"}});
  }
  return tolerances;
}

const TrialRegistration<KeyValue> registration;

}  // namespace

void declare(Trials<KeyValue>& trials) {
  trials.key("nodes", {"3", "1", "4", "5", "7"});
  trials.key("n", {"", "1", "2", "5"});
  trials.key_by_region("copies", {"", "1", "2"});
  trials.key("r", {"2", "1", "3", "local"});
  trials.key("w", {"2", "1", "3", "local"});
  trials.key("quorum", {"strict", "sloppy"});
  trials.key("read_repair", {"after_answer", "before_answer"});
  trials.key("compare_every", {"0s", "1s", "100ms"});
  trials.key("membership", {"calls", "swim", "heartbeats", "all_to_all"});
  trials.key("heartbeat", {"100ms"});  // so that all nodes know each other again at the end
  trials.key("topology", {"control_group", "gossip"});
  trials.key("dead_after", {"", "500ms"});  // so that nodes join without those that are down
  trials.key("versions", {"last_writer", "vector_clock"});
  trials.key("shard_by", {"ring", "rendezvous", "jump", "maglev"});
  trials.key("read_from", {"", "quorum"});
  trials.key("speculate_after", {"", "p99", "2ms"});
  trials.key("read_timeout", {"", "200ms"});
  trials.tolerates(&tolerances_of);
}

}  // namespace napkin::components
