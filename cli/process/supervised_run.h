#pragma once

#include <atomic>    // atomic
#include <cstdint>   // uint32_t
#include <mutex>     // mutex
#include <optional>  // optional
#include <string>
#include <utility>
#include <vector>  // vector

#include "cli/process/interrupt.h"
#include "cli/process/machine.h"
#include "cli/process/progress.h"
#include "cli/process/watchdog.h"
#include "sim/run/simulation.h"
#include "sim/spec/scenario_plan.h"

namespace napkin::cli {

/// Connects a simulation to the program: shows its progress, and stops it at a signal or when a
/// budget is spent. Thread-safe.
class SupervisedRun {
 public:
  /// `plan` and `machine` must outlive this object. Time is counted from the creation of `machine`.
  SupervisedRun(const ScenarioPlan& plan, const Machine& machine, bool shows_progress);

  /// Reports the simulated time that a replication has reached. Returns false if it must stop.
  [[nodiscard]] bool go_on(std::uint32_t replication, Time reached);

  /// Options of a single simulation that this object supervises, as its run `number`.
  [[nodiscard]] Simulation::Options options(std::uint64_t seed, std::uint32_t number = 0);

  /// See Progress::advise_if_slow. Call it before the run.
  void advise_if_slow(std::string advice) { line_.advise_if_slow(std::move(advice)); }

  void forget_end() { line_.forget_end(); }

  /// The cost of the run so far.
  [[nodiscard]] MachineUse use();

  /// True if the run must stop at once; see Simulation::Options.
  [[nodiscard]] const std::atomic<bool>& alarm() const { return watchdog_.alarm(); }

 private:
  const Machine& machine_;
  std::mutex mutex_;
  std::optional<Interrupt::AtOnce> nothing_to_save_;
  std::size_t replications_;
  std::vector<Time> reached_;     // by replication
  double simulated_seconds_ = 0;  // sum over all replications
  Progress line_;
  Watchdog watchdog_;
};

}  // namespace napkin::cli
