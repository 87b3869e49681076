// The requests of a component or an instance as their senders count them, see SenderBook.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/run/counters.h"

namespace napkin {

/// True if a failed request changes the value: shares and counts of failures, and percentiles.
[[nodiscard]] bool counts_failures(const Measure& measure);

/// Makes the callers count what this measure needs. Call it before the run.
void count_at_senders(const Measure& measure,
                      World& world,
                      const std::vector<std::unique_ptr<Component>>& components);

/// The calls to the part of `component` that `target` names. An empty `operation` stands for all
/// that the scenario calls.
[[nodiscard]] Counter sent_to(const Component& component,
                              const Address& target,
                              const std::string& operation);

}  // namespace napkin
