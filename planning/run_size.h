// How long the runs of a search are. `size_of_run` decides that for every search.
//
// A run always has the whole fleet and its whole load. It saves events only by being short, and by
// staying at the peak of a curve.
#pragma once

#include <cstdint>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// Enough to use two cores. A fixed number, so that the answer is the same on every machine.
inline constexpr std::uint32_t kReplicationsFirst = 2;

enum class RunPurpose : std::uint8_t {
  kTrial,         ///< It guides a search, so it may pass what a verdict would refuse.
  kVerdict,       ///< It has all that the scenario's own run could miss.
  kConfirmation,  ///< The same, and up to ten times as long if that is cheap.
};

/// The requirements on the length of a run that the earlier runs of a search have found.
struct RunNeeds {
  Duration slowest{0};  ///< of the requests in a run that was not overloaded
  Duration cycle{0};    ///< the longest period of a job or a pause that may do harm
  /// A trial has lacked what decides, so each later one is as long as a verdict.
  bool has_full_trials = false;
  bool follows_curve = false;  ///< the peak alone does not decide

  friend bool operator==(const RunNeeds&, const RunNeeds&) = default;
};

/// The shortest run that can judge a system whose load and servers stay as they are.
struct LeastRun {
  Duration warm_up{0};  ///< at most the written one
  Duration duration{0};
};

[[nodiscard]] LeastRun least_run(const ScenarioPlan& plan, const RunNeeds& needs);

struct RunSize {
  Duration warm_up{0};
  Duration duration{0};
  std::uint32_t replications = 1;  ///< before the effort adds further ones
  bool holds_peaks = false;        ///< each curve of load stays at its highest rate
  bool is_short = false;           ///< it lacks a part of the written run
  bool drops_events = false;  ///< it has neither faults nor windows, nor changes that end in it
  bool is_affordable = true;

  /// Requires: the plan has the overrides for `holds_peaks`, see `peak_settings`.
  void apply_to(ScenarioPlan& plan) const;

  friend bool operator==(const RunSize&, const RunSize&) = default;
};

/// `events_per_second` is the measured cost of the variant; with 0, arithmetic estimates it.
[[nodiscard]] RunSize size_of_run(const ScenarioPlan& plan,
                                  RunPurpose purpose,
                                  const RunNeeds& needs = {},
                                  double events_per_second = 0);

/// The needs after a run of this size. If they ask for another size, that run has not counted.
[[nodiscard]] RunNeeds needs_after(RunNeeds needs,
                                   const ScenarioPlan& plan,
                                   const RunSize& size,
                                   const RunResult& result);

/// True if a run of this plan has so many requests that a second replication adds little.
[[nodiscard]] bool has_enough_requests(const ScenarioPlan& plan);

/// The events of one exact run, by arithmetic. Users who wait for replies do not count.
[[nodiscard]] double events_of_run(const ScenarioPlan& plan);

/// The events in a simulated second of one replication.
[[nodiscard]] double events_per_second(const RunResult& result);

}  // namespace napkin::planning
