#pragma once

#include <memory>   // unique_ptr
#include <string>   // string
#include <utility>  // pair
#include <vector>   // vector

#include "models/common/calls/caller.h"
#include "models/common/embedded/holds.h"
#include "models/common/locks/resource_keys.h"
#include "models/common/steps/step.h"
#include "models/common/steps/step_program.h"
#include "models/common/steps/step_runner.h"
#include "sim/component/directory.h"
#include "sim/component/jump_limit.h"
#include "sim/component/profile.h"
#include "sim/stats/slow_process.h"

namespace napkin::components {

/// `on` of a component: the steps of each operation.
using OnKeys = std::vector<std::pair<std::string, Steps>>;

/// The compiled steps of each operation.
using StepPrograms = std::vector<std::pair<std::string, StepProgram>>;

/// Includes the inner ones.
[[nodiscard]] std::vector<const Step*> all_steps(const OnKeys& on);

/// Reports the mistakes in the steps of a component that holds some structures.
void check_operations(const OnKeys& on,
                      const HoldsKeys& holds,
                      const SettingKeys& settings,
                      const ResourceList& resources,
                      const KeyPlaces& places);

/// Adds the operations, and the resources that `hosts` hosts need to run them.
void add_operations(const OnKeys& on,
                    const HoldsKeys& holds,
                    const SettingKeys& settings,
                    std::int64_t hosts,
                    Profile& profile);

/// Requires: they were checked. `on` must outlive the result.
[[nodiscard]] StepPrograms compile_operations(const OnKeys& on,
                                              const HoldsKeys& holds,
                                              const SettingKeys& settings);

/// Refuses a jump if the steps of the component `owner` depend on the time, or on a held structure
/// other than a cache.
void limit_jump_of_steps(const std::string& owner,
                         const StepPrograms& programs,
                         const HoldsKeys& holds,
                         JumpLimit& limit);

/// Runs the operations of a component on one of its hosts.
class StepRunners {
 public:
  /// The arguments except `directory` must outlive it; `held` is null if nothing is held.
  void connect(Host& host, Held* held, const StepPrograms& programs, const Directory& directory);

  /// True if steps are written for this operation.
  [[nodiscard]] bool knows(OperationId operation) const {
    const auto number = static_cast<std::size_t>(operation);
    return number < runners_.size() && runners_[number] != nullptr;
  }

  /// Requires: it knows the operation. `request` must stay in place until the reply.
  [[nodiscard]] Task<Reply> run(const Request& request, Packet& packet) const {
    return runners_.at(static_cast<std::size_t>(request.operation))->run(request, packet);
  }

  /// The calls of all steps.
  [[nodiscard]] Caller::Counts calls() const;
  void restart_statistics();

  /// Declares the end of the waits that formulas have given, and the steps that go by the clock.
  void report_slow_processes(SlowProcesses& processes) const;

 private:
  std::vector<std::unique_ptr<StepRunner>> runners_;  // by operation; null if it has none
};

}  // namespace napkin::components
