// A storage engine starts with empty buffers. Until they are full, changes cost its disk less than
// they will for the rest of its life.
#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/component/resource.h"

namespace napkin::components {

/// Declares the beginning of an engine's writes in the background as a slow process.
class DeferredWrites final : public HostResource {
 public:
  struct Options {
    double changes = 1;       ///< The engine begins to rewrite its data after so many changes.
    double disk_seconds = 0;  ///< Each change then takes the disk for so long.
    bool in_bursts = false;   ///< The writes come together, and take the whole disk meanwhile.
  };

  DeferredWrites(const Options& options, Time since) : options_(options), since_(since) {}

  void count_change() { ++changes_; }

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

  void report_slow_processes(SlowProcesses& processes) const override {
    constexpr double kFillingsToSettle = 3;
    constexpr double kSuspectShare = 0.05;
    if (changes_ == 0 || processes.now() <= since_) {
      return;
    }
    const double rate = static_cast<double>(changes_) / to_seconds(processes.now() - since_);
    const double busy = std::min(rate * options_.disk_seconds, 1.0);
    const bool has_begun = static_cast<double>(changes_) >= options_.changes;
    const double filling = options_.changes / rate;
    // A burst harms the requests of its time. An even load harms only those that find a queue.
    const double harm = options_.in_bursts ? busy : busy * busy;
    processes.add(
        {.type = PhaseType::kEngineWrites,
         .next_phase = time_after(since_, has_begun ? kFillingsToSettle * filling : filling),
         .period = options_.in_bursts ? time_after(Time{0}, filling) : Duration{0},
         .harm_most = harm,
         .is_likely_harmless = has_begun || harm < kSuspectShare});
  }

 private:
  Options options_;
  Time since_;
  std::int64_t changes_ = 0;
};

}  // namespace napkin::components
