#include "models/algorithms/consensus/lease.h"
#include "models/algorithms/consensus/raft.h"
#include "tests/models/algorithms/nodes.h"
#include "tests/models/algorithms/refusal.h"

namespace napkin::algorithms {
namespace {

TEST(Consensus, RefusesWhatCannotWork) {
  expect_refusals({
      {"lease: duration", [] { LeaseGrantor(0s); }},
      {"lease: drift ratio", [] { LeaseHolder(-0.1); }},
      {"lease: drift ratio", [] { LeaseHolder(1.1); }},
      {"raft: self", [] { Raft(kA, {kB, kC}, {}, 1, 0s); }},
      {"raft: heartbeat_period", [] { Raft(kA, kServers, {.heartbeat_period = 150ms}, 1, 0s); }},
      {"raft: election_timeout_min",
       [] { Raft(kA, kServers, {.election_timeout_max = 100ms}, 1, 0s); }},
      {"raft: entries_per_message", [] { Raft(kA, kServers, {.entries_per_message = 0}, 1, 0s); }},
      {"raft: entries_in_flight_max",
       [] { Raft(kA, kServers, {.entries_in_flight_max = 0}, 1, 0s); }},
  });
}

}  // namespace
}  // namespace napkin::algorithms
