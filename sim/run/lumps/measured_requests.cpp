#include "sim/run/lumps/measured_requests.h"

#include <algorithm>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"

namespace napkin {

MeasuredRequests::MeasuredRequests(const ScenarioPlan& plan,
                                   const Measure& measure,
                                   const RunResult& result) {
  const auto add = [&](const auto& operation) {
    latencies_.push_back(&operation.latency);
    per_second_ += result.per_second(operation.tally.finished());
  };
  const std::string target = measure.target.text();
  const bool is_operation = find_in(result.operations, target, &OperationResult::name) != nullptr;
  for (const ComponentResult& component : result.components) {
    const ScenarioPlan::Part* const part = plan.find_part(component.name);
    if (is_operation || measure.target.empty() || part == nullptr ||
        !part->plan.profile.sources.empty() ||
        (measure.target.root() != component.name &&
         measure.target.root() != plan.common_name(*part))) {
      continue;
    }
    const std::string& last = measure.target.steps().back().name;
    const bool names_one =
        measure.target.steps().size() > 1 &&
        find_in(part->plan.profile.operations, last, &Profile::Operation::name) != nullptr;
    for (const InstanceResult& instance : component.instances) {
      for (const InstanceOperation& operation : instance.operations) {
        if (!names_one || operation.name == last) {
          add(operation);
        }
      }
    }
  }
  if (!latencies_.empty()) {
    return;
  }
  for (const OperationResult& operation : result.operations) {
    if (!is_operation || operation.name == target) {
      add(operation);
      operations_.push_back(operation.name);
    }
  }
}

double MeasuredRequests::share_slower_than(double limit_ns) const {
  const auto limit = Law::to_duration(std::max(limit_ns, 0.0)).count();
  Fraction slower;
  for (const Histogram* const latency : latencies_) {
    if (!latency->empty()) {
      slower += {static_cast<double>(latency->count() - latency->count_at_or_below(limit)),
                 static_cast<double>(latency->count())};
    }
  }
  return limit_ns <= 0 || slower.size == 0 ? 1 : slower.value();
}

bool MeasuredRequests::are_among(const std::vector<std::string>& operations) const {
  return !operations_.empty() && std::ranges::all_of(operations_, [&](const std::string& name) {
    return find_in(operations, name) != nullptr;
  });
}

}  // namespace napkin
