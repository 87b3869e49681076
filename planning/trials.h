#pragma once

#include <algorithm>
#include <cstdint>  // uint64_t
#include <functional>
#include <map>
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "planning/judgement.h"
#include "planning/runner.h"
#include "planning/variants.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// The facts of a run from which a longer run is planned.
struct RunSize {
  bool is_steady = true;
  double events_per_second = 0;  ///< of simulated time, in one replication
};

[[nodiscard]] RunSize size_of(const RunResult& result);

struct FirstLook {
  Reduction reduction;
  RunResult result;
};

/// Runs variants of one scenario and judges them. All variants draw the same random numbers, so
/// they differ only by their settings.
///
/// A variant runs twice, and a large one at first only once. Only if noise hides its verdict, it
/// gets more replications. Each function that runs a variant throws SearchStopped if the run is
/// incomplete, and a ScriptError that names the variant if a script fails.
class Trials : public Variants {
 public:
  struct Options {
    LoadRequest scenario;
    Runner runner;
    Study study = {.standard = Standard::kPlan};  ///< of each variant
    bool may_reduce = false;                      ///< run a smaller version of a large system
  };

  /// Throws ScenarioError, also for a slice that does not stand for the whole system.
  explicit Trials(Options options);

  /// Runs it and adds the cost to the totals.
  [[nodiscard]] RunResult run(CompiledScenario& scenario);

  [[nodiscard]] RunResult run(CompiledScenario&& scenario) { return run(scenario); }

  /// A run that pauses. Further replications run only while its verdict is open, and unless
  /// `is_decided` is true after the first one. If it `confirms`, it runs on through the phases that
  /// may do harm.
  [[nodiscard]] RunResult follow(const CompiledScenario& scenario,
                                 const Pacing& pacing,
                                 const std::function<bool()>& is_decided,
                                 bool confirms);

  /// One replication, which runs on past its end as `check` does. `pacing` may be null.
  [[nodiscard]] RunResult run_on(CompiledScenario& scenario, const Pacing* pacing);

  /// A stretch of a run without the limiters that are meant to reject, like the result of a trial.
  [[nodiscard]] RunResult as_trial(const ScenarioPlan& plan, RunResult stretch) const;

  /// A run without further replications, for values that decide nothing.
  [[nodiscard]] RunResult measure(const CompiledScenario& scenario);

  /// One replication. The result may be incomplete after `events_max`.
  [[nodiscard]] RunResult run_once(CompiledScenario& scenario,
                                   std::int64_t events_max,
                                   const Pacing* pacing);

  [[nodiscard]] RunResult run_once(CompiledScenario&& scenario, std::int64_t events_max) {
    return run_once(scenario, events_max, nullptr);
  }

  /// Runs a fifth of a large steady variant. Returns that run if it has already spent the whole
  /// allowance of an objective.
  [[nodiscard]] std::optional<RunResult> early_miss(CompiledScenario scenario);

  /// From now on, also a large variant with a timeline gets its second replication only if the
  /// first one does not decide.
  void save_events() { saves_events_ = true; }

  /// A first look at a large variant, in one run of a small slice. It also finds how long the later
  /// runs must be. Nothing if the variant is not large.
  [[nodiscard]] std::optional<FirstLook> first_look(const std::vector<std::string>& settings);

  /// Tells the caller an answer that is better than the last one.
  void announce(Guess guess);

  /// The same for an answer that `tell` has given the caller already. False if it is no news.
  bool note_answer(Guess guess);

  /// The announced answers, in their order.
  [[nodiscard]] const std::vector<Guess>& guesses() const { return guesses_; }

  /// The last of them if the search was stopped; else nothing.
  [[nodiscard]] std::optional<Guess> best_so_far() const;

  /// Tells the caller that the next work takes about so many events, if that is long.
  void expect(const std::string& work, double events) const;

  void tell(const std::string& subject, Verdict verdict) const { runner_.tell(subject, verdict); }

  /// Keeps the notices of a trial on which the answer rests. They replace the figures of earlier
  /// ones.
  void keep(const Notices& notices);

  /// Keeps a notice that names a trial which a script has ended, and returns its shortfall.
  [[nodiscard]] Shortfall failed_in_script(const std::string& trial, const ScriptError& error);

  [[nodiscard]] const Notices& notices() const { return notices_; }

  /// The events that a variant may spend on an open verdict.
  [[nodiscard]] std::uint64_t further_events() const {
    return static_cast<std::uint64_t>(study_.effort);
  }

  /// Tests an answer on the whole system with its faults, other random numbers, and up to ten times
  /// the length. `size` is that of the variant, and `subject` its name. Nothing if the run would
  /// take too long.
  [[nodiscard]] std::optional<RunResult> confirm(const std::vector<std::string>& settings,
                                                 const RunSize& size,
                                                 const std::string& subject);

  /// A copy for another thread, whose effort begins at zero.
  [[nodiscard]] Trials branch() const {
    Trials copy = *this;
    copy.earlier_events_ += std::exchange(copy.effort_, {}).events;
    return copy;
  }

  /// Gives each job a branch, on the threads of the runner. The jobs count in their order, up to
  /// the first one that returns false, so the threads change no result.
  void run_side_by_side(std::size_t count, const std::function<bool(Trials&, std::size_t)>& job);

  /// Counts the runs of a branch.
  void add_runs(const SearchEffort& effort, double highest_load) {
    effort_ += effort;
    highest_load_ = std::max(highest_load_, highest_load);
  }

  /// Calls `search`. If it is stopped, `stop_reason` has the reason afterwards.
  void until_stopped(const std::function<void()>& search);

  /// The real system has failed at this load. So from there on, a variant misses its objectives
  /// unless it has more servers or larger limits than the scenario.
  void refuse_from(double requests_per_second);

  /// The most requests of users per second in a run so far.
  [[nodiscard]] double highest_load() const { return highest_load_; }

  /// The cost of all runs so far.
  [[nodiscard]] const SearchEffort& effort() const { return effort_; }

  /// False if the caller wants the search to end.
  [[nodiscard]] bool go_on() const { return runner_.go_on(); }

  /// Why the search was stopped; empty if it was not.
  [[nodiscard]] const std::string& stop_reason() const { return stop_reason_; }

 private:
  [[nodiscard]] Study study_with(int effort) const { return study_.with_effort(effort); }

  /// The study of a run that confirms an answer. It runs on, unless the user allows no effort.
  [[nodiscard]] Study study_of_confirmation() const;
  [[nodiscard]] Steering steering_for(const ScenarioPlan& plan) const;
  [[nodiscard]] RunResult run(const CompiledScenario& scenario,
                              const Study& study,
                              const Steering& steering);

  Runner runner_;
  Study study_;
  std::vector<std::string> full_limiters_;
  bool saves_events_ = false;
  std::optional<double> failed_load_;
  std::map<std::string, double> failed_sizes_;
  double highest_load_ = 0;
  SearchEffort effort_;
  std::uint64_t earlier_events_ = 0;  // of the trials that this is a branch of
  std::vector<Guess> guesses_;
  std::string stop_reason_;
  Notices notices_;
};

}  // namespace napkin::planning
