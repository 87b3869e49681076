#include "sim/model/lumps/step_rates.h"

#include <algorithm>
#include <map>

#include "sim/model/lumps/failure_chances.h"

namespace napkin {

StepRates::StepRates(const Exposures& system) : system_(system) {
  const Traffic& traffic = system.traffic();
  const std::vector<Traffic::Operation>& operations = traffic.operations();
  std::map<double, FailureChances> by_timeout;
  std::vector<std::vector<std::size_t>> callees(operations.size());
  failing_.resize(operations.size());
  requests_.reserve(operations.size());
  for (const Traffic::Operation& operation : operations) {
    requests_.push_back({operation.requests});
    for (const Traffic::Callee& callee : operation.callees) {
      const Exposure& part = system.of(*operations[callee.operation].part);
      FailureChances& chances =
          by_timeout.try_emplace(part.timeout, traffic, true, part.timeout).first->second;
      failing_[traffic.index_of(operation)] +=
          callee.calls * (chances.of(callee.operation) + chance_of_wait(part, part.timeout));
      callees[traffic.index_of(operation)].push_back(callee.operation);
    }
  }
  std::vector<int> sources(operations.size());
  for (const Traffic::Source& source : traffic.sources()) {
    std::vector<bool> is_reached(operations.size());
    std::vector<std::size_t> reached;
    add_depth_first(callees, source.callee, is_reached, reached);
    const bool is_job = source.profile->is_regular && source.per_second > 0;
    for (const std::size_t index : reached) {
      requests_[index].period = ++sources[index] == 1 && is_job ? 1 / source.per_second : 0;
    }
  }
  std::vector<bool> is_seen(operations.size());
  std::vector<std::size_t> order;
  for (const Traffic::Source& source : traffic.sources()) {
    add_depth_first(callees, source.callee, is_seen, order);
  }
  // Only an operation that has no usual requests gets those of the rare calls.
  std::ranges::reverse(order);
  for (const std::size_t index : order) {
    const Traffic::Operation& operation = operations[index];
    for (const Traffic::Callee& callee : operation.callees) {
      if (operations[callee.operation].requests == 0) {
        const StepRate calls =
            of(operation, operation.profile->calls[callee.call], callee.frequency.times);
        StepRate& sum = requests_[callee.operation];
        sum = {sum.per_second + callee.share * calls.per_second, true};
      }
    }
  }
}

}  // namespace napkin
