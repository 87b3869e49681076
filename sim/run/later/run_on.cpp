// The later run gets the part of the effort that the replications have left, but at least a quarter
// of it. A daily load repeats in it if the written run has covered a whole day, unless the timeline
// changes a component and then changes it again, as a schedule for that day would. Any other curve
// keeps its last value. A spike that is under way ends, and no new one begins.

#include "sim/run/later/run_on.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"
#include "sim/run/later/pending_phases.h"

namespace napkin {

namespace {

/// A process that may never end is followed for so many times the written duration.
constexpr std::int64_t kOpenEndedTimes = 32;
/// A user's algorithm always has such a process, so it gets less time.
constexpr std::int64_t kAlgorithmTimes = 12;
/// A later run is cheap until it has used this fraction of the effort.
constexpr std::uint64_t kCheapPartOfEffort = 16;
/// A stretch that leaves an objective open is doubled so often, and a worse one as far as the
/// effort allows, because the objective would be inconclusive.
constexpr int kDoublingsMax = 4;

/// Rounds a time up to one that reads well in a command.
Time in_round_units(Time time) {
  const Duration unit = time > 10h ? Duration{1h} : time > 10min ? 1min : time > 10s ? 1s : 100ms;
  return (time + unit - Duration{1}) / unit * unit;
}

/// True if a jump of the calendar brings the phase nearer.
bool advances_in_jumps(const SlowProcess& process) {
  using enum PhaseType;
  return process.type == kCreditsEnd || process.type == kAllowanceEnds ||
         process.type == kMemoryFills || process.type == kScaling || process.type == kFaultEnds ||
         process.type == kReaction || process.type == kRepeatedEvent ||
         (process.type == kChangeEnds && !process.is_open_ended);
}

/// Chooses the pauses of the later run. A StretchJudge judges the stretches between them.
class PhaseFollower {
 public:
  PhaseFollower(const ScenarioPlan& plan,
                const RunResult& written,
                const std::vector<std::size_t>& tested,
                std::uint64_t effort)
      : written_(written),
        later_(plan_after_end(plan, written)),
        effort_(effort),
        judge_(plan, written, tested) {
    later_.expectations = judge_.objectives();
    period_ = repeating_day(plan, written);
    const auto most = static_cast<std::int64_t>(effort);
    later_.keys.run.budget.events = std::min(later_.keys.run.budget.events.value_or(most), most);
  }

  LaterCourse run(std::vector<SlowProcess> pending, Replications::Options options) && {
    course_.unreached = std::move(pending);
    const Pace pace{written_.duration, written_.replicated.front().events, written_.simulated()};
    const auto needs_jumps = [&](const SlowProcess& one) {
      return advances_in_jumps(one) && judge_.matters(one) && !one.is_likely_harmless &&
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
    course_.misses = judge_.misses();
    course_.unreached = joined(std::move(course_.unreached), judge_.undecided());
    return std::move(course_);
  }

 private:
  /// The events that a run has needed until a time.
  struct Pace {
    Time now{0};
    std::uint64_t events = 0;
    Duration simulated{0};
  };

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

  [[nodiscard]] bool is_in_reach(const SlowProcess& process, const Pace& pace) const {
    const Time phase = std::max(process.next_phase, pace.now);
    return judge_.matters(process) &&
           is_affordable(add_saturating(phase, std::min(written_.measured(), written_.simulated())),
                         pace,
                         process) &&
           (!process.is_open_ended || is_worth_following(process, phase, pace));
  }

  [[nodiscard]] bool is_cheap(const Pace& pace) const {
    return pace.events < effort_ / kCheapPartOfEffort;
  }

  /// An algorithm or a change may act at any time, so it is also followed while that is cheap.
  [[nodiscard]] bool is_worth_following(const SlowProcess& process,
                                        Time phase,
                                        const Pace& pace) const {
    const bool is_algorithm = process.type == PhaseType::kOwnAlgorithm;
    const bool may_act =
        is_algorithm || (process.type == PhaseType::kChangeEnds && !process.is_likely_harmless);
    return (may_act && is_cheap(pace)) ||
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
    judge_.begin(run);
    length_ = written_.measured();
    return next_pause(pending, {run.duration, run.events, run.simulated()}, false);
  }

  std::optional<Time> go_on(const RunResult& stretch) {
    NAPKIN_ASSERT(stretch.duration > written_.duration);
    course_.run.until = stretch.duration;
    has_skipped_ = has_skipped_ || stretch.skipping.skipped > 0s;
    skips_ = skips_ && has_skipped_;
    const bool is_open =
        judge_.judge(stretch, {.exists = period_ > 0s, .is_cut = has_part_of_period_});
    if (judge_.has_lost_all()) {
      course_.unreached.clear();
      return std::nullopt;
    }
    return next_pause(pending_phases(later_, stretch),
                      {stretch.duration, stretch.events, stretch.simulated()},
                      is_open);
  }

  /// A stretch leads to the next phase, or measures the state after the last one. With a cycle, it
  /// has whole periods, so that the cycle counts with its share of the time.
  std::optional<Time> next_pause(std::vector<SlowProcess> pending, const Pace& pace, bool is_open) {
    const Time now = pace.now;
    std::erase_if(pending,
                  [&](const SlowProcess& one) { return judge_.is_always_reset(one, now); });
    const std::optional<Time> phase = next_phase(pending, pace);
    // A process disappears from the list after its phase, so `awaits_state_` remembers that the
    // next stretch must measure its effect.
    const bool has_passed = awaits_state_;
    for (const SlowProcess& one : pending) {
      if (judge_.matters(one) && is_affordable(add_saturating(now, one.period), pace, one)) {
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
      const bool is_worth_more = !judge_.undecided().empty() && now < kNever / 4;
      if (!is_open || (doublings_ >= kDoublingsMax && !is_worth_more)) {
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
      if (judge_.matters(one) && one.next_phase <= now + length) {
        judge_.note_followed(one, in_round_units(one.next_phase) + length_);
        awaits_state_ = awaits_state_ || one.next_phase > now;
      }
    }
    return now + length;
  }

  const RunResult& written_;
  ScenarioPlan later_;
  std::uint64_t effort_;
  StretchJudge judge_;
  LaterCourse course_;
  Duration length_{0};         // of a stretch that measures a state
  Duration period_{0};         // of the slowest cycle in reach
  bool awaits_state_ = false;  // the last stretch had a phase, so the next one measures its state
  bool has_part_of_period_ = false;  // the last stretch misstates the share of a cycle
  int doublings_ = 0;
  bool skips_ = false;  // the later run may skip quiet time
  bool has_skipped_ = false;
};

}  // namespace

ScenarioPlan plan_after_end(const ScenarioPlan& plan, const RunResult& written) {
  ScenarioPlan later(plan);
  later.claims.clear();
  later.until.reset();
  later.compared.reset();
  later.keys.run.trace = false;
  later.load_stays_from = repeating_day(plan, written) > 0s ? kTimeMax : written.duration;
  for (TimelineEntry& entry : later.keys.timeline) {
    if (entry.when.mtbf) {
      entry.when.until = std::min(entry.when.until.value_or(kTimeMax), written.duration);
    }
  }
  return later;
}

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
