// A correction can set the clock of a machine back. These algorithms then use the latest reading so
// far. They behave as if the clock had stopped until it catches up.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "models/algorithms/consensus/lease.h"
#include "models/algorithms/consensus/raft.h"
#include "models/algorithms/feed/active_followers.h"
#include "models/algorithms/limiters/limiter_registry.h"
#include "models/algorithms/membership/swim.h"
#include "models/algorithms/presence/connection_table.h"
#include "models/algorithms/presence/presence_table.h"
#include "models/algorithms/queue/deduplication_window.h"
#include "models/algorithms/queue/priority_queue.h"
#include "models/algorithms/resilience/adaptive_throttle.h"
#include "models/algorithms/resilience/circuit_breaker.h"
#include "models/algorithms/resilience/heartbeat_table.h"
#include "models/algorithms/resilience/retry_budget.h"
#include "models/algorithms/stampede/fill_leases.h"
#include "models/algorithms/transactions/two_phase_commit.h"
#include "tests/models/algorithms/nodes.h"
#include "tests/models/algorithms/random_words.h"

namespace napkin::algorithms {
namespace {

/// Uses an algorithm once at the time `now`, with a random number, and returns its answer.
using Use = std::function<double(Time now, std::uint64_t random)>;

struct Subject {
  std::string name;
  std::function<Use()> make;

  friend std::ostream& operator<<(std::ostream& out, const Subject& subject) {
    return out << subject.name;
  }
};

/// A subject that answers with `call(algorithm, now, random)`. `options` make the algorithm.
template <class Algorithm, class... Options, class Call>
Subject subject(std::string name, Call call, Options... options) {
  return {std::move(name), [=] {
            return [=, algorithm = std::make_shared<Algorithm>(options...)](Time now,
                                                                            std::uint64_t random) {
              return static_cast<double>(call(*algorithm, now, random));
            };
          }};
}

std::uint32_t seconds(Time now) {
  return static_cast<std::uint32_t>(now / 1s);
}

double decide(Limiter& limiter, Time now) {
  const Decision decision = limiter.take(now);
  return static_cast<double>((decision.admitted ? 0s : decision.retry_after + 1ns).count());
}

double call_through(CircuitBreaker& breaker, Time now, std::uint64_t random) {
  const auto permit = breaker.admit(now);
  if (permit && random % 2 == 0) {
    breaker.on_failure(*permit, now);
  } else if (permit) {
    breaker.on_success(*permit, now);
  }
  return static_cast<double>(breaker.retry_after(now).count());
}

std::vector<Subject> tables() {
  return {
      subject<ActiveFollowers>(
          "ActiveFollowers",
          [](auto& followers, Time now, std::uint64_t random) {
            followers.touch(random % 20, seconds(now));
            return followers.drop_silent(seconds(now));
          },
          ActiveFollowers::Options{.active_for_ticks = 5}),
      subject<ConnectionTable>(
          "ConnectionTable",
          [](auto& table, Time now, std::uint64_t random) {
            table.connect(random % 20, 1, seconds(now));
            table.touch(random % 7, seconds(now));
            return table.expire_idle(seconds(now)).size();
          },
          ConnectionTable::Options{.idle_limit_ticks = 5}),
      subject<DeduplicationWindow>(
          "DeduplicationWindow",
          [](auto& seen, Time now, std::uint64_t random) {
            return seen.first_sight(random % 20, now) + 2 * seen.contains(random % 7, now);
          },
          DeduplicationWindow::Options{.window = 10s}),
      subject<HeartbeatTable>(
          "HeartbeatTable",
          [](auto& table, Time now, std::uint64_t random) {
            table.beat(random % 20, now);
            return table.expire(now).size();
          },
          HeartbeatTable::Options{.timeout = 5s}),
      subject<PresenceTable>(
          "PresenceTable",
          [](auto& presence, Time now, std::uint64_t random) {
            presence.heart_beat(static_cast<std::uint32_t>(random % 20), seconds(now));
            return presence.online_count(seconds(now));
          },
          PresenceTable::Options{.timeout_ticks = 5}),
      subject<PriorityQueue<std::uint64_t>>(
          "PriorityQueue",
          [](auto& queue, Time now, std::uint64_t random) {
            queue.push(random % 3, now, random);
            return random % 2 == 0 ? *queue.pop() : 0;
          },
          PriorityQueue<std::uint64_t>::Options{.level_worth = 2s}),
  };
}

std::vector<Subject> protocols() {
  return {
      subject<FillLeases>(
          "FillLeases",
          [](auto& leases, Time now, std::uint64_t random) {
            return leases.on_miss(random % 5, now).value_or(0);
          },
          Duration(5s)),
      subject<LeaseGrantor>(
          "LeaseGrantor",
          [](auto& grantor, Time now, std::uint64_t random) {
            const auto lease = grantor.acquire(NodeId{static_cast<std::uint32_t>(random % 3)}, now);
            return lease ? grantor.renew(*lease, now)->expires.count() : 0;
          },
          Duration(5s)),
      subject<Raft>(
          "Raft",
          [](auto& server, Time now, std::uint64_t /*random*/) { return server.tick(now).size(); },
          kA,
          std::set{kA, kB, kC},
          RaftOptions{},
          1,
          Time(0s)),
      subject<Swim>(
          "Swim",
          [](auto& node, Time now, std::uint64_t random) {
            const MemberUpdate update{
                kC, MemberState::kSuspect, static_cast<std::uint32_t>(random)};
            node.receive({SwimMessage::Kind::kPing, kB, kA, kA, 1, {update}}, now);
            node.tick(now);
            return node.next_deadline().count();
          },
          kA,
          SwimOptions{},
          1),
      subject<CommitCoordinator>(
          "TwoPhaseCommitCoordinator",
          [](auto& coordinator, Time now, std::uint64_t random) {
            coordinator.begin(random, {kB}, now);
            coordinator.tick(now);
            return coordinator.next_deadline().count();
          },
          kA,
          CommitOptions{},
          Time(0s)),
      subject<CommitParticipant>(
          "TwoPhaseCommitParticipant",
          [](auto& participant, Time now, std::uint64_t random) {
            const CommitMessage prepare{CommitMessage::Kind::kPrepare, random % 20, kA, kB};
            participant.vote(prepare, random % 3 == 0, now);
            return participant.tick(now).size() + 100 * participant.log().size();
          },
          kB,
          CommitOptions{.retention = 5s},
          Time(0s)),
  };
}

std::vector<Subject> guards() {
  std::vector<Subject> all = {
      subject<AdaptiveThrottle>(
          "AdaptiveThrottle",
          [](auto& throttle, Time now, std::uint64_t random) {
            if (throttle.admit(now, 0.5) && random % 4 == 0) {
              throttle.on_accepted(now);
            }
            return throttle.rejection_probability(now);
          },
          AdaptiveThrottle::Options{.window = 10s}),
      subject<CircuitBreaker>("CircuitBreaker",
                              call_through,
                              CircuitBreaker::Options{.failures_max = 2, .open_for = 5s}),
      subject<RetryBudget>(
          "RetryBudget",
          [](auto& budget, Time now, std::uint64_t random) {
            budget.on_request(now);
            return budget.balance(now) + (random % 9 == 0 && budget.try_retry(now) ? 100 : 0);
          },
          RetryBudget::Options{}),
  };
  for (const std::string_view name : limiter_names()) {
    all.push_back({std::string(name), [name] {
                     const std::shared_ptr<Limiter> limiter =
                         make_limiter(name, {.rate = {3, 4s}, .burst = 3});
                     return [limiter](Time now, std::uint64_t) { return decide(*limiter, now); };
                   }});
  }
  return all;
}

class ClockThatGoesBack : public ::testing::TestWithParam<Subject> {};

TEST_P(ClockThatGoesBack, CountsAsStandingStill) {
  const Use corrected = GetParam().make();
  const Use still = GetParam().make();
  fixtures::RandomWords random(1);
  std::set<double> answers;
  Time now = 100s;
  Time latest = now;
  for (int i = 0; i < 2'000; ++i) {
    now += random.below(8) == 0 ? -Time(random.below(20'000'000'000))
                                : Time(random.below(4'000'000'000));
    now = std::max(now, Time(1s));
    latest = std::max(latest, now);
    const std::uint64_t word = random.below(1'000'000);
    const double answer = still(latest, word);
    ASSERT_EQ(corrected(now, word), answer)
        << "at " << now.count() << " ns, after " << latest.count();
    answers.insert(answer);
  }
  EXPECT_GT(answers.size(), 1U);
}

std::string name_of(const ::testing::TestParamInfo<Subject>& info) {
  return info.param.name;
}

INSTANTIATE_TEST_SUITE_P(Tables, ClockThatGoesBack, ::testing::ValuesIn(tables()), name_of);
INSTANTIATE_TEST_SUITE_P(Protocols, ClockThatGoesBack, ::testing::ValuesIn(protocols()), name_of);
INSTANTIATE_TEST_SUITE_P(Guards, ClockThatGoesBack, ::testing::ValuesIn(guards()), name_of);

}  // namespace
}  // namespace napkin::algorithms
