#include "sim/run/later/phase_notices.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/verdicts.h"
#include "sim/run/later/later_servers.h"
#include "sim/run/later/phase_text.h"
#include "sim/stats/clock_turns.h"

namespace napkin {

namespace {

/// A hint gives a longer run in whole hours, and lets it skip time.
constexpr Duration kLongRun = 10h;

NoticeCode code_of_doubt(PhaseType type) {
  return type == PhaseType::kMemoryFills  ? NoticeCode::kLeak
         : type == PhaseType::kCacheFades ? NoticeCode::kFadingCache
         : type == PhaseType::kChangeEnds ? NoticeCode::kUnfinished
                                          : NoticeCode::kLaterPhase;
}

NoticeCode code_of_harm(PhaseType type) {
  const bool is_cut_off = type == PhaseType::kLevelGrows || type == PhaseType::kSlowRequests;
  return type == PhaseType::kWriteBack       ? NoticeCode::kLoadNotReached
         : type == PhaseType::kAnswersExpire ? NoticeCode::kEventNotReached
         : is_cut_off                        ? NoticeCode::kCutOff
                                             : NoticeCode::kLaterOverload;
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
                 {"figure", later_figure_text(objective.measure.kind, miss.then)},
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
  if (miss.overload) {
    values.emplace_back("overloaded", miss.overload->address);
  }
  const std::string pattern = pattern_of({.cause = miss.cause,
                                          .is_overload = miss.overload.has_value(),
                                          .has_later_window = miss.since.has_value()});
  return notice_of(NoticeCode::kLaterOverload,
                   objective.text,
                   worded(pattern, std::move(values)),
                   position_of(objective.mark));
}

Notice notice_of_unreached(const ScenarioPlan& plan,
                           const RunResult& written,
                           const SlowProcess& process,
                           bool is_harmful) {
  // A run stands for the state after a turn only if that lies in its first fifth.
  const Time enough =
      std::max(std::max(process.next_phase, written.duration) / 2 * 3 + written.duration,
               is_turn(process) ? 5 * std::min(process.next_phase, kNever / 5) : Time{0});
  const Duration unit = enough > kLongRun ? Duration{1h} : enough > 5min ? 1min : 1s;
  std::vector<NoticeValue> values = values_of_phase(process);
  values.emplace_back("written", option_text(written.duration));
  values.emplace_back("until", option_text((enough / unit + 1) * unit));
  const TimelineEvent* const event =
      process.type == PhaseType::kChangeEnds
          ? find_in(written.timeline, process.detail, &TimelineEvent::text)
          : nullptr;
  const bool has_reason = event != nullptr && !event->outcome.reason.empty();
  if (has_reason) {
    values.emplace_back("reason", event->outcome.reason);
  }
  const std::string pattern =
      pattern_of(process,
                 {.should_skip = enough > kLongRun && !plan.keys.run.skip_quiet &&
                                 process.type != PhaseType::kScriptThreshold && !is_turn(process),
                  .is_still_changing = is_still_changing(written, process.subject),
                  .has_reason = has_reason,
                  .has_begun = process.next_phase < written.duration});
  return notice_of(is_harmful ? code_of_harm(process.type) : code_of_doubt(process.type),
                   process.subject,
                   worded(pattern, std::move(values)),
                   place_of_subject(plan, process.subject));
}

}  // namespace napkin
