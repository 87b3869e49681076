#include "sim/run/operation_results.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "sim/component/operation_recorder.h"
#include "sim/net/world.h"

namespace napkin {

namespace {

Mishaps undelivered_to(const Component& users, const std::string& operation) {
  World& world = users.region().world();
  Mishaps all;
  for (const auto& region : world.regions()) {
    all.merge(region->one_way().undelivered(users.serial(), world.operations().id(operation)));
  }
  return all;
}

/// Recorders with the same name form one operation, even in different components. Work in the
/// background comes last, and is left out if an operation of users has its name.
std::vector<OperationResult> operations_of(
    const std::vector<std::unique_ptr<Component>>& components) {
  std::vector<OperationResult> operations;
  std::size_t of_users = 0;  // complete in the second round
  const auto add = [&](const Component& owner, const OperationRecorder& recorder) {
    OperationResult result = recorder.result();
    if (!result.in_background) {
      result.undelivered = undelivered_to(owner, result.name);
    }
    const auto same = std::ranges::find(operations, result.name, &OperationResult::name);
    if (same == operations.end()) {
      operations.push_back(std::move(result));
    } else if (static_cast<std::size_t>(same - operations.begin()) >= of_users) {
      same->merge(result);
    }
  };
  for (const bool in_background : {false, true}) {
    of_users = operations.size();
    for (const auto& component : components) {
      for (const auto& recorder : component->recorders()) {
        if (recorder->is_background() == in_background) {
          add(*component, *recorder);
        }
      }
    }
  }
  return operations;
}

/// Several groups of clients may share an operation. The requests near its percentile are taken
/// from the group that has most requests with this latency.
std::optional<TimeSpent> time_spent_of(const std::vector<const OperationRecorder*>& groups,
                                       const OperationResult& operation,
                                       double quantile) {
  if (groups.size() == 1) {
    return groups.front()->time_spent(quantile);
  }
  const double rank = quantile * static_cast<double>(operation.tally.finished());
  const auto completed = static_cast<double>(operation.tally.completed);
  const bool is_failed = completed <= rank;
  const std::int64_t latency =
      is_failed ? 0 : operation.latency.value_at_quantile(rank / completed);
  std::optional<TimeSpent> spent;
  std::int64_t most = 0;
  for (const OperationRecorder* const group : groups) {
    const OperationResult own = group->result();
    const std::int64_t finished = own.tally.finished();
    const std::int64_t below =
        is_failed ? own.tally.completed : own.latency.count_at_or_below(latency - latency / 20);
    const std::int64_t near =
        (is_failed ? finished : own.latency.count_at_or_below(latency + latency / 20)) - below;
    if (near > most) {
      most = near;
      spent = group->time_spent(static_cast<double>(2 * below + near) /
                                static_cast<double>(2 * finished));
    }
  }
  if (spent) {
    spent->quantile = quantile;
  }
  return spent;
}

/// For the median, p99, and the percentiles that the scenario judges.
void add_time_spent(const ScenarioPlan& plan,
                    const std::vector<std::unique_ptr<Component>>& components,
                    std::vector<OperationResult>& operations) {
  for (OperationResult& operation : operations) {
    std::set<double> quantiles{0.5, 0.99};
    for (const Expectation& expectation : plan.expectations) {
      const Measure& measure = expectation.measure;
      if (measure.quantile && measure.target.text() == operation.name) {
        quantiles.insert(*measure.quantile);
      }
    }
    std::vector<const OperationRecorder*> groups;
    for (const auto& component : components) {
      for (const auto& recorder : component->recorders()) {
        if (recorder->name() == operation.name &&
            recorder->is_background() == operation.in_background && recorder->time_spent(0.5)) {
          groups.push_back(&*recorder);
        }
      }
    }
    for (const double quantile : quantiles) {
      if (std::optional<TimeSpent> spent = time_spent_of(groups, operation, quantile)) {
        operation.time_spent.push_back(std::move(*spent));
      }
    }
  }
}

}  // namespace

std::vector<OperationResult> collect_operations(
    const ScenarioPlan& plan, const std::vector<std::unique_ptr<Component>>& components) {
  std::vector<OperationResult> operations = operations_of(components);
  for (OperationResult& operation : operations) {
    operation.mean_withheld = plan.mean_withheld(operation.name);
  }
  add_time_spent(plan, components, operations);
  return operations;
}

}  // namespace napkin
