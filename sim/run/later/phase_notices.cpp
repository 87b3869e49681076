#include "sim/run/later/phase_notices.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/verdicts.h"
#include "sim/run/later/later_servers.h"

namespace napkin {

namespace {

/// A hint gives a longer run in whole hours, and lets it skip time.
constexpr Duration kLongRun = 10h;

struct PhaseWords {
  PhaseType type;
  std::string_view clause;  ///< It may use the subject, the detail and the time.
  NoticeCode doubt = NoticeCode::kLaterPhase;
  NoticeCode invalid = NoticeCode::kLaterOverload;
};

constexpr PhaseWords kPhaseWords[] = {
    {PhaseType::kCreditsEnd, "{subject} runs out of credits after {time}"},
    {PhaseType::kAllowanceEnds, "the allowance of {subject} is spent after {time}"},
    {PhaseType::kMemoryFills,
     "the leak of {subject} fills its memory after {time}",
     NoticeCode::kLeak},
    {PhaseType::kWaitsEnd, "the long waits at {subject} pile up for {time}"},
    {PhaseType::kCollection, "the garbage collector of {subject} pauses it after {time}"},
    {PhaseType::kEngineWrites, "the storage engine of {subject} rewrites its data after {time}"},
    {PhaseType::kCacheFades,
     "{subject} loses the objects of its start within {time}",
     NoticeCode::kFadingCache},
    {PhaseType::kWriteBack,
     "{subject} writes to its store only after {time}",
     NoticeCode::kLaterPhase,
     NoticeCode::kLoadNotReached},
    {PhaseType::kRareRequest, "{subject} calls {detail} within {time}"},
    {PhaseType::kTimer, "{detail} acts after {time}"},
    {PhaseType::kScaling, "{subject} changes {detail} after {time}"},
    {PhaseType::kRepeatedEvent, "\"{detail}\" happens again at {time}"},
    {PhaseType::kChangeEnds, "\"{detail}\" goes on until {time}", NoticeCode::kUnfinished},
    {PhaseType::kFaultEnds, "\"{detail}\" ends at {time}"},
    {PhaseType::kReaction, "the system reacts to \"{detail}\" until {time}"},
    {PhaseType::kAnswersExpire,
     "the cached answers of {subject} expire during the fault, after {time}",
     NoticeCode::kLaterPhase,
     NoticeCode::kEventNotReached},
    {PhaseType::kLevelGrows,
     "{subject} still grows, and reaches its limit after {time}",
     NoticeCode::kLaterPhase,
     NoticeCode::kCutOff},
    {PhaseType::kSlowRequests,
     "the slowest requests of {subject} take longer than the run",
     NoticeCode::kLaterPhase,
     NoticeCode::kCutOff},
    {PhaseType::kBacklogGrows, "{subject} hardly idles any more, so its backlog may keep growing"},
    {PhaseType::kOwnAlgorithm, "the algorithm of {subject} may have changed its behaviour"},
    {PhaseType::kScriptThreshold,
     "a counter or timer in the script of {subject} may reach {detail} after {time}"},
    {PhaseType::kDayPeak, "the load of the day {detail} after {time}"},
    {PhaseType::kOverload, "the steady state has too little capacity ({detail})"},
    {PhaseType::kLump, "{detail}"},
};
static_assert(std::size(kPhaseWords) == static_cast<std::size_t>(PhaseType::kLump) + 1);
static_assert(std::ranges::is_sorted(kPhaseWords, {}, &PhaseWords::type));

const PhaseWords& words_of(const SlowProcess& process) {
  return kPhaseWords[static_cast<std::size_t>(process.type)];
}

std::string rough_text(Duration time) {
  return reports::rough_duration(static_cast<double>(time.count()));
}

/// A duration as an option takes it: "15min" or "95s".
std::string option_text(Duration time) {
  return time % 1h == 0s && time > 0s ? fmt::format("{}h", time / 1h)
         : time % 1min == 0s          ? fmt::format("{}min", time / 1min)
         : time % 1s == 0s            ? fmt::format("{}s", time / 1s)
                                      : reports::exact_duration(time.count());
}

std::vector<NoticeValue> values_of_phase(const SlowProcess& process) {
  return {{"phase", std::string(to_string(process.type))},
          {"subject", process.subject},
          {"detail", process.detail},
          {"time", rough_text(process.next_phase)},
          {"time_ns", process.next_phase.count()}};
}

SourcePosition place_of_subject(const ScenarioPlan& plan, const std::string& subject) {
  const ScenarioPlan::Part* const part = plan.find_part(subject);
  return part == nullptr ? SourcePosition{} : position_of(part->mark());
}

/// "p99(read) is 310ms", or the share of the requests that fail.
std::string figure_text(const Measure& measure, const ExpectationResult& then) {
  if (then.value) {
    return fmt::format("{} is {}", then.measure.text, value_text(measure.kind, *then.value));
  }
  return fmt::format(
      "{} of {} requests fail",
      then.failed_share ? value_text(QuantityKind::kRatio, *then.failed_share) : "too many",
      then.measure.target);
}

std::string duration_text(const LaterMiss& miss) {
  const bool is_in_hours = miss.until > kLongRun && !miss.since;
  return option_text(is_in_hours ? std::chrono::ceil<std::chrono::hours>(miss.until) : miss.until);
}

}  // namespace

std::vector<std::string> settings_that_show(const LaterMiss& miss) {
  std::vector<std::string> settings{"run.duration=" + duration_text(miss)};
  if (miss.since) {
    settings.push_back("run.warm_up=" + option_text(*miss.since));
  }
  if (miss.has_skipped) {
    settings.emplace_back("run.skip_quiet=true");
  }
  return settings;
}

Notice notice_of_miss(const ScenarioPlan& plan, const RunResult& written, const LaterMiss& miss) {
  const Expectation& objective = plan.expectations.at(miss.objective);
  std::vector<NoticeValue> values =
      miss.cause ? values_of_phase(*miss.cause) : std::vector<NoticeValue>();
  const std::string until = duration_text(miss);
  const std::string warm_up = miss.since ? "run.warm_up=" + option_text(*miss.since) : "";
  values.insert(values.end(),
                {{"objective", objective.text},
                 {"written", option_text(written.duration)},
                 {"figure", figure_text(objective.measure, miss.then)},
                 {"until", until},
                 {"until_ns", miss.until.count()},
                 {"options",
                  "--duration " + until + (miss.since ? " --set " + warm_up : "") +
                      (miss.has_skipped ? " --skip-quiet" : "")}});
  if (miss.then.value) {
    values.emplace_back("value", *miss.then.value);
  }
  if (miss.then.verdict == Verdict::kMissed) {
    values.emplace_back("settings", fmt::format("{}", fmt::join(settings_that_show(miss), " ")));
  }
  std::string pattern = "it holds for the first {written}, but not for long: ";
  if (miss.cause) {
    const bool has_no_end = miss.cause->type == PhaseType::kChangeEnds && miss.cause->is_open_ended;
    pattern += has_no_end ? "\"{detail}\" goes on" : words_of(*miss.cause).clause;
    pattern += ", and ";
  }
  if (miss.overload) {
    values.emplace_back("overloaded", miss.overload->address);
    pattern += "{overloaded} is overloaded at {until}";
  } else {
    pattern += miss.since ? "then {figure}" : "over {until}, {figure}";
  }
  return notice_of(NoticeCode::kLaterOverload,
                   objective.text,
                   worded(pattern + ". To see it: {options}", std::move(values)),
                   position_of(objective.mark));
}

Notice notice_of_unreached(const ScenarioPlan& plan,
                           const RunResult& written,
                           const SlowProcess& process,
                           bool is_harmful) {
  const PhaseWords& words = words_of(process);
  const Time enough = std::max(process.next_phase, written.duration) / 2 * 3 + written.duration;
  const Duration unit = enough > kLongRun ? Duration{1h} : enough > 5min ? 1min : 1s;
  std::vector<NoticeValue> values = values_of_phase(process);
  values.emplace_back("written", option_text(written.duration));
  values.emplace_back("until", option_text((enough / unit + 1) * unit));
  std::string clause(words.clause);
  std::string hint = ". To include it: --duration {until}";
  if (enough > kLongRun && !plan.keys.run.skip_quiet &&
      process.type != PhaseType::kScriptThreshold) {
    hint += " --skip-quiet";
  }
  if (process.type == PhaseType::kCacheFades && process.is_open_ended) {
    clause = "{subject} is still losing the objects of its start";
    hint = "; warm: settled starts in its steady state";
  }
  if (process.type == PhaseType::kOverload && is_still_changing(written, process.subject)) {
    hint = "; napkin plan --move tests the whole change";
  }
  if (process.type == PhaseType::kChangeEnds) {
    const auto* const event = find_in(written.timeline, process.detail, &TimelineEvent::text);
    clause = process.is_open_ended ? "\"{detail}\" has not ended" : clause;
    hint = process.is_open_ended ? "" : "; napkin plan --move tests its cut-over";
    if (!process.objective.empty()) {
      clause = process.is_open_ended
                   ? "the new replica of {subject} never catches up with the writes"
                   : clause + ", and requests fail meanwhile";
    }
    if (event != nullptr && !event->outcome.reason.empty()) {
      values.emplace_back("reason", event->outcome.reason);
      hint = ": {reason}";
    }
  }
  return notice_of(is_harmful ? words.invalid : words.doubt,
                   process.subject,
                   worded("the run ends at {written}, but " + clause + hint, std::move(values)),
                   place_of_subject(plan, process.subject));
}

}  // namespace napkin
