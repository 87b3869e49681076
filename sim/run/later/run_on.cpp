#include "sim/run/later/run_on.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/run/later/later_objectives.h"
#include "sim/run/later/pending_phases.h"
#include "sim/run/stability.h"

namespace napkin {

namespace {

/// A process that may never end is followed for so many times the written duration.
constexpr std::int64_t kOpenEndedTimes = 32;
/// A user's algorithm always has such a process, so it gets less time.
constexpr std::int64_t kAlgorithmTimes = 12;
/// A later run is cheap until it has used this fraction of the effort.
constexpr std::uint64_t kCheapPartOfEffort = 16;
/// A stretch whose figures are close to their limits is doubled so often.
constexpr int kDoublingsMax = 4;

/// Rounds a time up to one that reads well in a command.
Time in_round_units(Time time) {
  const Duration unit = time > 10h ? Duration{1h} : time > 10min ? 1min : time > 10s ? 1s : 100ms;
  return (time + unit - Duration{1}) / unit * unit;
}

bool is_beyond_limit(const ExpectationResult& one) {
  return one.verdict == Verdict::kMissed || one.failed || used_of_limit(one).value_or(0) > 1;
}

/// True if a jump of the calendar brings the phase nearer.
bool advances_in_jumps(const SlowProcess& process) {
  using enum PhaseType;
  return process.type == kCreditsEnd || process.type == kAllowanceEnds ||
         process.type == kMemoryFills || process.type == kScaling || process.type == kFaultEnds ||
         process.type == kReaction || process.type == kRepeatedEvent ||
         (process.type == kChangeEnds && !process.is_open_ended);
}

/// Chooses the pauses of the later run, and judges its stretches.
class PhaseFollower {
 public:
  PhaseFollower(const ScenarioPlan& plan,
                const RunResult& written,
                const std::vector<std::size_t>& tested,
                std::uint64_t effort)
      : plan_(plan), written_(written), later_(plan), effort_(effort) {
    later_.expectations.clear();
    later_.claims.clear();
    later_.until.reset();
    later_.keys.run.trace = false;
    period_ = repeating_day(plan, written);
    later_.load_stays_from = period_ > 0s ? kTimeMax : written.duration;
    const auto most = static_cast<std::int64_t>(effort);
    later_.keys.run.budget.events = std::min(later_.keys.run.budget.events.value_or(most), most);
    for (TimelineEntry& entry : later_.keys.timeline) {
      if (entry.when.mtbf) {
        entry.when.until = std::min(entry.when.until.value_or(kTimeMax), written.duration);
      }
    }
    std::ranges::for_each(tested, [this](std::size_t index) { watch(index); });
  }

  LaterCourse run(std::vector<SlowProcess> pending, Replications::Options options) && {
    course_.unreached = std::move(pending);
    const Pace pace{written_.duration, written_.replicated.front().events, written_.simulated()};
    const auto needs_jumps = [&](const SlowProcess& one) {
      return advances_in_jumps(one) && matters(one) && !one.is_likely_harmless &&
             !is_in_reach(one, pace);
    };
    has_skipped_ = written_.skipping.skipped > 0s;
    skips_ = options.jumps.may_jump &&
             (has_skipped_ || std::ranges::any_of(course_.unreached, needs_jumps));
    options.jumps = {.may_jump = skips_};
    if (!next_phase(course_.unreached, pace)) {
      return std::move(course_);
    }
    const std::vector<SlowProcess> first = course_.unreached;
    const Pacing pacing{
        .first_pause = written_.duration,
        .next_pause =
            [&](Time now, const Pacing::Look& look) {
              return now == written_.duration ? begin(look(), first) : go_on(look());
            },
        .is_total = [](const Measure& measure) { return measure.window.start.has_value(); }};
    options.pacing = &pacing;
    options.warm_up = written_.warm_up;
    Replications replications(later_, options);
    replications.run(1);
    const RunResult& last = replications.results().front();
    course_.audit = last.audit;
    course_.run.events = last.events + last.skipping.pilot_events;
    if (!last.complete) {
      end_with_suspects();
    }
    return std::move(course_);
  }

 private:
  /// An objective in the later run. Its copies there are indices into the objectives of `later_`.
  struct Watched {
    std::size_t index = 0;
    LaterUse use = LaterUse::kNone;
    std::size_t whole = 0;                 // covers all stretches
    std::optional<std::size_t> stretch{};  // covers the last one
    double at_written_end = 0;             // the value of `whole`
    std::optional<LaterMiss> suspect{};    // the miss of the last stretch
  };

  /// The events that a run has needed until a time.
  struct Pace {
    Time now{0};
    std::uint64_t events = 0;
    Duration simulated{0};
  };

  /// A window with a start marks the copy that keeps its evidence at a pause.
  void watch(std::size_t index) {
    Expectation copy = plan_.expectations[index];
    Watched& watched = watched_.emplace_back(Watched{.index = index,
                                                     .use = later_use_of(copy, written_.steady),
                                                     .whole = later_.expectations.size()});
    copy.measure.window.start = copy.measure.window.start.value_or(Time{0});
    later_.expectations.push_back(copy);
    if (watched.use == LaterUse::kShare) {
      watched.stretch = later_.expectations.size();
      copy.measure.window = {};
      later_.expectations.push_back(std::move(copy));
    }
  }

  /// The simulated time that the rest of the effort allows.
  [[nodiscard]] Duration reach(const Pace& pace) const {
    const auto events = static_cast<double>(pace.events);
    return time_after(Time{0},
                      to_seconds(pace.simulated) * (static_cast<double>(effort_) / events - 1));
  }

  /// With jumps, any time costs about as much as the written run.
  [[nodiscard]] bool is_affordable(Time until, const Pace& pace, bool skips) const {
    return std::min(until - pace.now, skips ? written_.simulated() : kNever) <= reach(pace);
  }

  [[nodiscard]] bool is_affordable(Time until, const Pace& pace, const SlowProcess& process) const {
    return is_affordable(until, pace, skips_ && advances_in_jumps(process));
  }

  [[nodiscard]] bool matters(const SlowProcess& process) const {
    return std::ranges::any_of(watched_, [&](const Watched& one) {
      return may_turn(process, plan_.expectations[one.index], one.use);
    });
  }

  [[nodiscard]] bool is_in_reach(const SlowProcess& process, const Pace& pace) const {
    const Time phase = std::max(process.next_phase, pace.now);
    return matters(process) &&
           is_affordable(add_saturating(phase, std::min(written_.measured(), written_.simulated())),
                         pace,
                         process) &&
           (!process.is_open_ended || is_worth_following(process, phase, pace));
  }

  /// An algorithm or a change may act at any time, so it is also followed while that is cheap.
  [[nodiscard]] bool is_worth_following(const SlowProcess& process,
                                        Time phase,
                                        const Pace& pace) const {
    const bool is_algorithm = process.type == PhaseType::kOwnAlgorithm;
    const bool is_cheap =
        (is_algorithm || (process.type == PhaseType::kChangeEnds && !process.is_likely_harmless)) &&
        pace.events < effort_ / kCheapPartOfEffort;
    return is_cheap ||
           phase / (is_algorithm ? kAlgorithmTimes : kOpenEndedTimes) <= written_.duration;
  }

  /// The time of the first phase in reach.
  [[nodiscard]] std::optional<Time> next_phase(const std::vector<SlowProcess>& pending,
                                               const Pace& pace) const {
    const auto first = std::ranges::find_if(
        pending, [&](const SlowProcess& one) { return is_in_reach(one, pace); });
    return first == pending.end() ? std::nullopt : std::optional(first->next_phase);
  }

  std::optional<Time> begin(const RunResult& run, const std::vector<SlowProcess>& pending) {
    for (Watched& watched : watched_) {
      watched.at_written_end = run.expectations.at(watched.whole).value.value_or(0);
    }
    length_ = written_.measured();
    faults_end_ = run.duration;
    return next_pause(pending, {run.duration, run.events, run.simulated()}, false);
  }

  std::optional<Time> go_on(const RunResult& stretch) {
    course_.run.until = stretch.duration;
    has_skipped_ = has_skipped_ || stretch.skipping.skipped > 0s;
    skips_ = skips_ && has_skipped_;
    const auto overload = std::ranges::find_if(stretch.overloads, [&](const Overload& one) {
      return !is_described(plan_, stretch, one) &&
             find_in(written_.overloads, one.component, &Overload::component) == nullptr;
    });
    bool is_open = false;
    std::erase_if(watched_, [&](Watched& watched) {
      if (std::optional<LaterMiss> miss = miss_in(stretch, watched)) {
        course_.misses.push_back(std::move(*miss));
        return true;
      }
      if (overload != stretch.overloads.end() && !watched.suspect &&
          watched.use != LaterUse::kFaultCount) {
        watched.suspect = miss_of(stretch, watched, watched.whole);
        watched.suspect->overload = *overload;
      }
      is_open = is_open || watched.suspect || is_close(stretch, watched);
      return false;
    });
    if (watched_.empty()) {
      course_.unreached.clear();
      return std::nullopt;
    }
    const std::optional<Time> next =
        next_pause(pending_phases(later_, stretch),
                   {stretch.duration, stretch.events, stretch.simulated()},
                   is_open);
    if (!next) {
      end_with_suspects();
    }
    return next;
  }

  /// Nothing has refuted the misses of the last stretch.
  void end_with_suspects() {
    for (Watched& watched : watched_) {
      if (watched.suspect) {
        course_.misses.push_back(*std::exchange(watched.suspect, std::nullopt));
      }
    }
  }

  [[nodiscard]] static bool is_close(const RunResult& stretch, const Watched& watched) {
    constexpr double kClose = 0.7;
    if (!watched.stretch) {
      return false;
    }
    const ExpectationResult& own = stretch.expectations.at(*watched.stretch);
    return own.verdict == Verdict::kInconclusive && used_of_limit(own).value_or(0) > kClose;
  }

  /// A single missed stretch may hold a harm that passes, such as a cut-over. It is only a suspect,
  /// and counts if the next stretch is missed too.
  std::optional<LaterMiss> miss_in(const RunResult& stretch, Watched& watched) const {
    const ExpectationResult& whole = stretch.expectations.at(watched.whole);
    if (watched.use == LaterUse::kFaultCount) {
      return exceeds_count(stretch, watched)
                 ? std::optional(miss_of(stretch, watched, watched.whole))
                 : std::nullopt;
    }
    const bool was_missed = watched.suspect && watched.suspect->then.verdict == Verdict::kMissed;
    watched.suspect.reset();
    if (whole.verdict == Verdict::kMissed) {
      return miss_of(stretch, watched, watched.whole);
    }
    if (!watched.stretch || has_part_of_period_ ||
        !is_beyond_limit(stretch.expectations.at(*watched.stretch))) {
      if (is_beyond_limit(whole) && period_ > 0s) {  // a few cycles give too wide an interval
        watched.suspect = miss_of(stretch, watched, watched.whole);
      }
      return std::nullopt;
    }
    LaterMiss miss = miss_of(stretch, watched, *watched.stretch);
    miss.since = stretch.warm_up;
    if (was_missed && miss.then.verdict == Verdict::kMissed) {
      return miss;
    }
    watched.suspect = std::move(miss);
    return std::nullopt;
  }

  /// The failures that the system also has without a fault count only within the written run.
  [[nodiscard]] bool exceeds_count(const RunResult& stretch, const Watched& watched) const {
    const Expectation& objective = plan_.expectations[watched.index];
    double usual = 0;
    const auto* const operation =
        find_in(written_.operations, objective.measure.target.text(), &OperationResult::name);
    const auto fault = std::ranges::find_if(written_.timeline, &TimelineEvent::is_fault);
    if (operation != nullptr && fault != written_.timeline.end() && fault->since > 0s) {
      usual = static_cast<double>(operation->failures.total(Time{0}, fault->since)) /
              to_seconds(fault->since) / written_.replications;
    }
    const double added = stretch.expectations.at(watched.whole).value.value_or(0) -
                         watched.at_written_end -
                         usual * to_seconds(stretch.duration - written_.duration);
    return stretch.warm_up <= faults_end_ &&
           written_.expectations[watched.index].value.value_or(0) + added > objective.limit.value &&
           is_beyond_limit(stretch.expectations.at(watched.whole));
  }

  /// The cause is the last suspicious process that had acted by then. A backlog that has begun
  /// after the written end is only a symptom.
  [[nodiscard]] LaterMiss miss_of(const RunResult& stretch,
                                  const Watched& watched,
                                  std::size_t copy) const {
    const auto rank = [&](const SlowProcess& one) {
      const bool is_symptom =
          one.type == PhaseType::kBacklogGrows &&
          find_in(written_.slow_processes, one.type, &SlowProcess::type) == nullptr;
      return std::tuple(!is_symptom,
                        !one.is_likely_harmless,
                        one.type != PhaseType::kOverload,
                        one.period > 0s || one.next_phase + 1s < stretch.duration,
                        one.next_phase);
    };
    LaterMiss miss{watched.index, stretch.expectations.at(copy), stretch.duration};
    miss.has_skipped = stretch.skipping.skipped > 0s;
    for (const SlowProcess& one : followed_) {
      if (may_turn(one, plan_.expectations[watched.index], watched.use) &&
          (!miss.cause || rank(one) > rank(*miss.cause))) {
        miss.cause = one;
      }
    }
    return miss;
  }

  /// Keeps the first known phase of each process for `miss_of`.
  void note_followed(const SlowProcess& process) {
    const auto same = std::ranges::find_if(followed_, [&process](const SlowProcess& one) {
      return one.type == process.type && one.subject == process.subject;
    });
    if (same == followed_.end()) {
      followed_.push_back(process);
    } else if (same->is_open_ended) {
      same->next_phase = process.next_phase;
      same->is_open_ended = process.is_open_ended;
    }
    if (is_of_fault(process)) {
      faults_end_ = std::max(faults_end_, in_round_units(process.next_phase) + length_);
    }
  }

  /// True for a leak that has not filled the memory long after it was due, because the replicas
  /// restart in time, for example with each deployment.
  [[nodiscard]] bool is_always_reset(const SlowProcess& process, Time now) const {
    return process.type == PhaseType::kMemoryFills && process.next_phase > now &&
           std::ranges::any_of(followed_, [&](const SlowProcess& first) {
             return first.type == process.type && first.subject == process.subject &&
                    first.next_phase < now - first.period / 2;
           });
  }

  /// A stretch leads to the next phase, or measures the state after the last one. With a cycle, it
  /// has whole periods, so that the cycle counts with its share of the time.
  std::optional<Time> next_pause(std::vector<SlowProcess> pending, const Pace& pace, bool is_open) {
    const Time now = pace.now;
    std::erase_if(pending, [&](const SlowProcess& one) { return is_always_reset(one, now); });
    const std::optional<Time> phase = next_phase(pending, pace);
    // The process that has just had its phase may no longer declare it.
    const bool has_passed = awaits_state_;
    for (const SlowProcess& one : pending) {
      if (matters(one) && is_affordable(add_saturating(now, one.period), pace, one)) {
        period_ = std::max(period_, in_round_units(one.period));
      }
    }
    if (!has_passed) {
      course_.unreached.clear();
    }
    std::erase_if(course_.unreached,
                  [now](const SlowProcess& one) { return one.next_phase > now; });
    course_.unreached = joined(std::move(course_.unreached), pending);
    if (!phase && !has_passed) {
      if (!is_open || doublings_ == kDoublingsMax) {
        return std::nullopt;
      }
      ++doublings_;
      length_ *= 2;
    }
    const bool leads = phase && *phase > now;
    // The stretches grow with the time, so that a phase which recedes needs only few of them.
    Duration length = leads ? std::max(*phase - now, now / 8) : length_;
    length = period_ > 0s ? (length + period_ - Duration{1}) / period_ * period_
                          : in_round_units(now + length) - now;
    // A first short stretch shows whether the system allows jumps at all.
    if (skips_ && !has_skipped_ && length > reach(pace)) {
      has_part_of_period_ = period_ > 0s;
      period_ = 0s;
      return in_round_units(now + std::max(reach(pace) / 4, Duration{1}));
    }
    // If the effort ends within a period, a part of it still shows the rest of the cycle's harm.
    has_part_of_period_ = !is_affordable(now + length, pace, skips_) && has_passed && period_ > 0s;
    if (has_part_of_period_) {
      constexpr double kShareOfEffort = 0.97;  // the events of a second vary
      const double most =
          kShareOfEffort * static_cast<double>(effort_) / static_cast<double>(pace.events);
      const Time end = time_after(now - pace.simulated, most * to_seconds(pace.simulated));
      length = std::chrono::floor<std::chrono::seconds>(end) - now;
    }
    if ((has_part_of_period_ && length < length_) || !is_affordable(now + length, pace, skips_)) {
      return std::nullopt;
    }
    awaits_state_ = false;
    for (const SlowProcess& one : pending) {
      if (matters(one) && one.next_phase <= now + length) {
        note_followed(one);
        awaits_state_ = awaits_state_ || one.next_phase > now;
      }
    }
    return now + length;
  }

  const ScenarioPlan& plan_;
  const RunResult& written_;
  ScenarioPlan later_;
  std::uint64_t effort_;
  std::vector<Watched> watched_;  // the objectives that have held so far
  std::vector<SlowProcess> followed_;
  LaterCourse course_;
  Duration length_{0};         // of a stretch that measures a state
  Duration period_{0};         // of the slowest cycle in reach
  Time faults_end_{0};         // stretches that begin later have no harm of a fault
  bool awaits_state_ = false;  // the last stretch had a phase, so the next one measures its state
  bool has_part_of_period_ = false;  // the last stretch misstates the share of a cycle
  int doublings_ = 0;
  bool skips_ = false;  // the later run may skip quiet time
  bool has_skipped_ = false;
};

}  // namespace

LaterCourse run_on(const ScenarioPlan& plan,
                   const RunResult& written,
                   const std::vector<std::size_t>& tested,
                   std::vector<SlowProcess> pending,
                   const Replications::Options& options,
                   std::uint64_t effort) {
  NAPKIN_ASSERT(written.complete && !written.replicated.empty());
  return PhaseFollower(plan, written, tested, effort).run(std::move(pending), options);
}

}  // namespace napkin
