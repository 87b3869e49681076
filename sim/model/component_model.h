// One component of the SystemModel.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/component/tolerance.h"
#include "sim/script/script_text.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/resource_result.h"

namespace napkin {

/// A value of a system, with the key that changes it.
template <class Value>
struct Fact {
  Value value{};
  std::string key{};        ///< a path for `--set`; empty if no single key changes the value
  bool is_written = false;  ///< by the scenario or its product; false for a default
};

/// Calls that share a timeout and a way of retrying. The wait for a pool and a probe count as calls
/// without a callee.
struct CallModel {
  std::vector<std::string> callees{};       ///< components
  std::optional<Fact<Duration>> timeout{};  ///< of one attempt; nothing if it is no constant
  Fact<std::int64_t> retries{};             ///< without a key if the calls have no retry
  Fact<std::optional<double>> budget{};     ///< without a key if their retry can have no budget
  std::string retry_key{};                  ///< of the whole retry; empty if they can have none

  /// True if nothing limits the retries of all calls together.
  [[nodiscard]] bool may_storm() const { return retries.value > 0 && !budget.value; }
};

/// The ends of a uniform distribution.
struct DrawnRange {
  double low = 0;
  double high = 0;
};

/// A rule that acts after some failures: a breaker, an ejection or a health check.
struct FailureThreshold {
  enum class Effect : std::uint8_t { kStopsCalls, kTakesOut, kRestarts };

  std::string key{};  ///< of its map
  Effect effect = Effect::kTakesOut;
  std::vector<std::string> watched{};  ///< the components whose failures it counts
  double in_a_row = 0;                 ///< 0: it has no such rule
  double share = 0;                    ///< of the calls in `window`; likewise
  Duration window{0};
  double calls_min = 0;
  bool counts_errors = true;  ///< the replies of a live server
  bool counts_timeouts = true;
  Duration period{0};       ///< of its checks; 0: it counts the calls of requests
  Duration timeout{0};      ///< of a check
  std::string operation{};  ///< that a check calls; may be empty
  Duration lasts{0};        ///< 0 if its map does not say how long the effect lasts
  double successes = 1;     ///< in a row, which end the effect
  double holders = 1;       ///< the users of an instance that each have this rule for themselves
};

struct ComponentModel {
  const ScenarioPlan::Part* part = nullptr;
  std::string key{};  ///< of its entry: "web", "groups.cell.components.web", "machines.small"

  std::vector<CallModel> calls{};  ///< in the order of the scenario
  /// All resources besides the cores, also those of single calls.
  std::vector<Fact<const Profile::Limit*>> limits{};
  std::vector<Fact<Duration>> delays{};  ///< the written times, except the lifetimes of data
  /// The written lifetimes of data and pauses of steps; without a value if they are no constants.
  std::vector<Fact<std::optional<Duration>>> lifetimes{};
  std::vector<Fact<std::optional<Duration>>> pauses{};
  std::vector<Fact<Duration>> periods{};  ///< the timers that act without a fault, also by default
  std::vector<Fact<Duration>> dated_periods{};  ///< the same, if they follow the calendar
  std::vector<Fact<DrawnRange>> draws{};  ///< the plain numbers that it draws; the key is of `high`
  /// The longest time after which it sends requests to a failed server again, or its callers do so
  /// to one of its own.
  Duration avoidance{0};
  Duration detection{0};  ///< the longest time that its health checks need to take a server out

  std::vector<FailureThreshold> thresholds{};
  Duration retry_wait{0};  ///< the longest written time before a retry or a repeated delivery
  std::vector<Fact<Law>> stalls{};            ///< the written distributions with Lumping::kStall
  std::vector<Fact<Law>> amounts{};           ///< the same for counts and sizes
  std::optional<double> crowd{};              ///< the smallest of its limits with Lumping::kCrowd
  std::vector<std::string> undecided_keys{};  ///< written ones without a Lumping

  std::int64_t instances = 1;
  /// The numbers that spread its load, such as replicas, shards or partitions. The first one adds
  /// instances.
  std::vector<Fact<double>> sizes{};
  std::optional<Fact<double>> machines{};  ///< the number of those that it runs on

  std::vector<Fact<double>> buffers{};  ///< the bytes of each cache and buffer of an instance
  std::optional<Fact<double>> memory_limit{};  ///< bytes of an instance; the buffers are inside

  bool is_database = false;
  Fact<std::int64_t> copies{1};  ///< the instances that have each piece of its data
  Fact<double> shards{1};
  std::optional<Fact<double>> row_bytes{};
  std::optional<Fact<double>> transfer_price{};  ///< dollars for each GB

  std::vector<Fact<Duration>> check_periods{};  ///< of its health checks and probes

  /// The keys that name a script, or another algorithm that declares too little for arithmetic.
  std::vector<std::string> unknown_policies{};
  std::vector<ScriptThresholds> scripts{};  ///< of those that name a script

  std::optional<LoadShape> load{};          ///< of users
  std::string product{};                    ///< the name in `like`; may be empty
  std::vector<std::string> written_keys{};  ///< those of its kind, by their present names
  std::map<std::string, double> bounds{};   ///< the largest value of a key, by its path
  std::vector<std::string> fixed_keys{};    ///< paths whose values its product does not let change

  [[nodiscard]] const std::string& name() const { return part->name; }

  [[nodiscard]] const Profile& profile() const { return part->plan.profile; }

  /// The bytes that one instance needs.
  [[nodiscard]] double memory_bytes() const;

  /// The address of an index of the first step: "web[2]", "rows.shard[2]". Requires: it has steps.
  [[nodiscard]] std::string address_of(std::int64_t index) const;

  /// The key of a resource with its whole path, which is empty if the component has no such key.
  /// The given path starts at `anchor`, or without one at the component.
  [[nodiscard]] CapacityKey resolved(CapacityKey given, const Node& anchor = {}) const;

  /// The faults that its kind promises to survive with these keys.
  [[nodiscard]] std::vector<Tolerance> tolerances(const ReadContext& context) const;
};

/// `parts` is the index of `plan`. The plan must outlive the result.
[[nodiscard]] ComponentModel model_of(const ScenarioPlan& plan,
                                      const PartIndex& parts,
                                      const ScenarioPlan::Part& part);

}  // namespace napkin
