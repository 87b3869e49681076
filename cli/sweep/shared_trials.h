// Trials on all cores, or on all ranks of MPI.
#pragma once

#include <cstdint>
#include <functional>

#include "planning/faults/survival.h"
#include "sim/swarm/swarm.h"

namespace napkin::cli {

/// Runs the seeds on the processes of the crew, or else on threads. A helping process gets an empty
/// report.
[[nodiscard]] SwarmReport run_shared_swarm(
    const std::function<TrialOutcome(std::uint64_t seed)>& trial, SwarmOptions options);

/// The same for the failures of a plan. Fewer of them run at once if they might exceed the
/// `memory`.
[[nodiscard]] planning::JudgeCases shared_cases(int threads, std::int64_t memory);

}  // namespace napkin::cli
