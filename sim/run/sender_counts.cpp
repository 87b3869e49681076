#include "sim/run/sender_counts.h"

#include <map>
#include <set>

#include <fmt/format.h>

#include "sim/run/instances.h"

namespace napkin {

bool counts_failures(const Measure& measure) {
  if (measure.info.source != MeasureSource::kRequests || measure.quantile) {
    return measure.quantile && !measure.successful_only;
  }
  Evidence with_failure;
  with_failure.failed = 1;
  return measure.info.read(with_failure) != measure.info.read(Evidence());
}

void count_at_senders(const Measure& measure,
                      World& world,
                      const std::vector<std::unique_ptr<Component>>& components) {
  if (!counts_failures(measure)) {
    return;
  }
  for (const Address& part : measure.parts.empty() ? std::vector{measure.target} : measure.parts) {
    for (const auto& component : components) {
      if (component->is_named_by(part)) {
        component->set_judged();
        for (const auto& region : world.regions()) {
          region->sender_book().open();
        }
      }
    }
  }
}

Counter sent_to(const Component& component, const Address& target, const std::string& operation) {
  World& world = component.region().world();
  const bool is_whole = matches(target, component.name());
  std::map<OperationId, Evidence> by_operation;
  std::set<OperationId> called;  // the others belong to protocols between servers
  for (const auto& region : world.regions()) {
    for (const auto& [key, counts] : region->sender_book().all()) {
      const auto& [callee, server, id] = key;
      if (callee == component.serial() && server == nullptr) {
        called.insert(id);
      }
      if (callee == component.serial() &&
          (server == nullptr ? is_whole : !is_whole && matches(target, server->address()))) {
        Evidence& sum = by_operation[id];
        sum.arrived += counts.sent;
        sum.completed += counts.answered.count();
        sum.failed += counts.failed;
        sum.latency.merge(counts.answered);
      }
    }
  }
  Counter counter{fmt::format("{} {} sent", component.name(), target.text()), {}};
  for (const auto& [id, evidence] : by_operation) {
    if (operation.empty() ? called.contains(id) : world.operations().name(id) == operation) {
      counter.evidence.merge(evidence);
    }
  }
  for (const Endpoint* const instance : component.endpoints()) {
    if (is_whole || matches(target, instance->address())) {
      counter.is_down = !is_live(instance->host());
      if (!counter.is_down) {
        break;
      }
    }
  }
  return counter;
}

}  // namespace napkin
