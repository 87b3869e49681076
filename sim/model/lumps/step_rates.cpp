#include "sim/model/lumps/step_rates.h"

#include <map>
#include <ranges>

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
  std::vector<bool> is_seen(operations.size());
  std::vector<std::size_t> order;
  for (const Traffic::Source& source : traffic.sources()) {
    add_depth_first(callees, source.callee, is_seen, order);
  }
  // Only an operation that has no usual requests gets those of the rare calls.
  for (const std::size_t index : order | std::views::reverse) {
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
