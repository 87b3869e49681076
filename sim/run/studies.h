#pragma once

// How each command studies a system: by which standard, how far it looks, and with what effort.
// Commands differ in nothing else, so a new slow process or finding reaches all of them.

#include <cstdint>

#include "sim/stats/verdict.h"

namespace napkin {

/// Further events for the verdict of a scenario: some seconds of work on one core.
inline constexpr int kCheckEffort = 20'000'000;
/// The same for one of the many variants of a search.
inline constexpr int kVariantEffort = 3'000'000;

/// A fault happens once in a run, so a run is one sample of it, however many requests it has.
enum class FaultRuns : std::uint8_t {
  kAsNeeded,  ///< only an undecided objective adds replications
  /// A scenario with a timeline, or with a value that is drawn once for each run, gets 5
  /// replications, or up to 20 cheap ones, if the effort allows.
  kSeveral,
  kOneAndOtherSeeds,  ///< as needed, and other seeds show whether it could end differently
};

/// The default is one plain run of the scenario.
struct Study {
  Standard standard = Standard::kRun;
  FaultRuns fault_runs = FaultRuns::kAsNeeded;
  /// The events for further replications, which run while an objective or a claim is undecided.
  int effort = 0;
  /// The events for running on past the written end, less those of the further replications. With
  /// 0, only arithmetic judges the later time. Each standard but that of `run` also simulates a
  /// peak of the load that the written run lacks, and the larger effort serves that.
  int later_effort = 0;
  /// Unless the scenario decides it, the written runs skip quiet time if the exact ones would
  /// exceed both the effort and `exact_events`.
  bool may_jump = false;
  int exact_events = kCheckEffort;

  /// The same study with other efforts.
  [[nodiscard]] constexpr Study with_effort(int events, int later_events = 0) const {
    Study other = *this;
    other.effort = events;
    other.later_effort = later_events;
    return other;
  }
};

inline constexpr Study kStudyOfRun{.fault_runs = FaultRuns::kOneAndOtherSeeds};

/// Also that of `why`.
inline constexpr Study kStudyOfCheck{.standard = Standard::kCheck,
                                     .fault_runs = FaultRuns::kSeveral,
                                     .effort = kCheckEffort,
                                     .later_effort = kCheckEffort,
                                     .may_jump = true};

/// The checks that napkin runs many times, or on its own scenarios: lessons, mutants and `trust`.
inline constexpr Study kStudyOfQuickCheck{.standard = Standard::kCheck, .effort = kCheckEffort};

/// `compare` adds the replications itself, because both sides need the same number.
inline constexpr Study kStudyOfComparison{.standard = Standard::kChange,
                                          .later_effort = kCheckEffort};

inline constexpr Study kStudyOfSweep{.standard = Standard::kPlan, .later_effort = kCheckEffort};

/// Only the runs that confirm an answer run on.
inline constexpr Study kStudyOfPlan{.standard = Standard::kPlan,
                                    .effort = kVariantEffort,
                                    .later_effort = kCheckEffort,
                                    .may_jump = true,
                                    .exact_events = kVariantEffort};

inline constexpr Study kStudyOfRound{.standard = Standard::kRound, .effort = 2'000'000};

}  // namespace napkin
