#pragma once

#include <optional>  // optional
#include <string>    // string
#include <utility>   // pair
#include <vector>    // vector

#include "models/common/calls/call_keys.h"
#include "sim/component/call_reference.h"
#include "sim/component/profile.h"
#include "sim/net/request.h"
#include "sim/schema/number_key.h"

namespace napkin::components {

struct Step;
using Steps = std::vector<Step>;

/// One way of a branch.
struct Way;

/// A condition as text, such as `value > 3` or `reply is time_out`.
struct ConditionKey {
  std::string text;
  Node node;
};

/// One of several changes that happen together or not at all.
struct ChangeKeys {
  NumberKey key;
  std::optional<NumberKey> add;
  std::optional<NumberKey> value;
  std::optional<NumberKey> at_least;
  std::optional<NumberKey> if_version;
  std::optional<PartReference> table;
};

void declare(Declaration<ChangeKeys>& keys);

/// A step as the scenario writes it: exactly one of the actions, and its arguments.
struct Step {
  std::optional<NumberKey> work;         ///< CPU time
  std::optional<double> contention;      ///< of `work`, see algorithms::ScalabilityLaw
  std::optional<double> coherency;       ///< of `work`
  std::optional<NumberKey> wait;         ///< delay without a core
  std::optional<CallReference> call;     ///< waits for the reply
  std::optional<CallReference> publish;  ///< sent without waiting for a reply
  std::optional<Steps> parallel;         ///< at the same time, until all have ended
  std::vector<Way> branch;               ///< one of them, by chance or by condition
  std::optional<NumberKey> repeat;       ///< number of repetitions of `steps`
  std::optional<ConditionKey> while_true;
  std::optional<NumberKey> for_each;   ///< once for each number below this one
  std::vector<NumberKey> for_each_of;  ///< numbers, and names of lists
  std::vector<std::pair<std::string, NumberKey>> set;
  std::optional<Status> respond;      ///< replies now and continues
  std::optional<Status> fail;         ///< fails with this result; a block around it may handle it
  std::optional<Status> finish;       ///< `return`: ends the request with this reply
  Steps steps;                        ///< in sequence: the body of a loop, or a block
  std::optional<PartReference> hold;  ///< a resource that the block holds

  // Arguments of the actions above.
  std::optional<NumberKey> key;
  std::optional<NumberKey> user;
  std::optional<NumberKey> value;
  std::optional<NumberKey> bytes;
  std::vector<ChangeKeys> changes;
  std::vector<NumberKey> keys;  ///< numbers, and names of lists
  Node all_shards;              ///< of `shards: all`; absent without it
  std::optional<std::size_t> first;
  std::optional<std::string> as;  ///< name of the reply, or of the number
  std::optional<std::int64_t> at_once;
  std::optional<bool> is_shared;  ///< of `hold`, as the next one
  std::optional<NumberKey> amount;
  std::optional<NumberKey> timeout;  ///< of one attempt
  PolicyKeys policy;
  bool ignore_failure = false;
  Steps not_found;
  Steps otherwise;
  std::vector<std::pair<std::string, Steps>> on;
};

void declare(Declaration<Step>& keys);

struct Way {
  std::optional<double> share;
  std::optional<ConditionKey> when;
  Steps steps;
};

void declare(Declaration<Way>& keys);

/// The result with this name in `on`; nothing for an unknown name.
[[nodiscard]] std::optional<Status> find_result(std::string_view name);

/// The names of all results, for messages.
[[nodiscard]] std::vector<std::string> result_names();

/// The number of steps, including inner ones.
[[nodiscard]] std::size_t count_written(const Steps& steps);

/// The work and calls caused by one request that runs the steps. Branches count by their shares.
/// Steps that depend on a failure, on "not found" or on a condition count 0 times.
[[nodiscard]] Profile::Operation operation_of(const std::string& name, const Steps& steps);

}  // namespace napkin::components
