#include "sim/run/later/phase_text.h"

#include <algorithm>
#include <iterator>
#include <string_view>

#include <fmt/format.h>

#include "sim/measure/verdicts.h"
#include "sim/stats/clock_turns.h"

namespace napkin {

namespace {

struct PhaseWords {
  PhaseType type;
  std::string_view clause;  ///< It may use the subject, the detail and the time.
};

constexpr PhaseWords kPhaseWords[] = {
    {PhaseType::kCreditsEnd, "{subject} runs out of credits after {time}"},
    {PhaseType::kAllowanceEnds, "the allowance of {subject} is spent after {time}"},
    {PhaseType::kMemoryFills, "the leak of {subject} fills its memory after {time}"},
    {PhaseType::kWaitsEnd, "the long waits at {subject} pile up for {time}"},
    {PhaseType::kCollection, "the garbage collector of {subject} pauses it after {time}"},
    {PhaseType::kEngineWrites, "the storage engine of {subject} rewrites its data after {time}"},
    {PhaseType::kCacheFades, "{subject} loses the objects of its start within {time}"},
    {PhaseType::kCacheFills, "{subject} evicts nothing, so it refuses writes after {time}"},
    {PhaseType::kWriteBack, "{subject} writes to its store only after {time}"},
    {PhaseType::kRareRequest, "{subject} calls {detail} within {time}"},
    {PhaseType::kTimer, "{detail} acts after {time}"},
    {PhaseType::kScaling, "{subject} changes {detail} after {time}"},
    {PhaseType::kRepeatedEvent, "\"{detail}\" happens again at {time}"},
    {PhaseType::kChangeEnds, "\"{detail}\" goes on until {time}"},
    {PhaseType::kFaultEnds, "\"{detail}\" ends at {time}"},
    {PhaseType::kReaction, "the system reacts to \"{detail}\" until {time}"},
    {PhaseType::kAnswersExpire,
     "the cached answers of {subject} expire during the fault, after {time}"},
    {PhaseType::kLevelGrows, "{subject} still grows, and reaches its limit after {time}"},
    {PhaseType::kSlowRequests, "the slowest requests of {subject} take longer than the run"},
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

std::string_view clause_of(const SlowProcess& process) {
  return is_drift(process) ? "the steps of {subject} change with {detail}"
                           : kPhaseWords[static_cast<std::size_t>(process.type)].clause;
}

std::string_view unreached_clause(const SlowProcess& process, const UnreachedFacts& facts) {
  if (is_turn(process) && facts.has_begun) {
    return "{detail} acts only after {time}, so the figures mix two states";
  }
  if (process.type == PhaseType::kCacheFades && process.is_open_ended) {
    return "{subject} is still losing the objects of its start";
  }
  if (process.type == PhaseType::kChangeEnds && process.is_open_ended) {
    return process.objective.empty()
               ? "\"{detail}\" has not ended"
               : "the new replica of {subject} never catches up with the writes";
  }
  if (process.type == PhaseType::kChangeEnds && !process.objective.empty()) {
    return "\"{detail}\" goes on until {time}, and requests fail meanwhile";
  }
  return clause_of(process);
}

std::string_view unreached_hint(const SlowProcess& process, const UnreachedFacts& facts) {
  if (process.type == PhaseType::kChangeEnds) {
    return facts.has_reason        ? ": {reason}"
           : process.is_open_ended ? ""
                                   : "; napkin plan --move tests its cut-over";
  }
  if (process.type == PhaseType::kCacheFades && process.is_open_ended) {
    return "; warm: settled starts in its steady state";
  }
  if (is_drift(process)) {
    return ". Test their last state with constant numbers";
  }
  if (process.type == PhaseType::kOverload && facts.is_still_changing) {
    return "; napkin plan --move tests the whole change";
  }
  return facts.should_skip ? ". To include it: --duration {until} --skip-quiet"
                           : ". To include it: --duration {until}";
}

}  // namespace

std::string pattern_of(const LaterMissFacts& miss) {
  // An overload may leave the figure of this objective as it is.
  std::string pattern = miss.is_overload
                            ? "it holds for the first {written}, but the system does not last: "
                            : "it holds for the first {written}, but not for long: ";
  if (miss.cause) {
    const bool has_no_end = miss.cause->type == PhaseType::kChangeEnds && miss.cause->is_open_ended;
    pattern += has_no_end ? "\"{detail}\" goes on" : clause_of(*miss.cause);
    pattern += ", and ";
  }
  pattern += miss.is_overload        ? "{overloaded} is overloaded at {until}"
             : miss.has_later_window ? "then {figure}"
                                     : "over {until}, {figure}";
  return pattern + ". To see it: {options}";
}

std::string pattern_of(const SlowProcess& process, const UnreachedFacts& facts) {
  return fmt::format("the run ends at {{written}}, but {}{}",
                     unreached_clause(process, facts),
                     unreached_hint(process, facts));
}

std::string later_figure_text(QuantityKind unit, const ExpectationResult& then) {
  if (then.value) {
    return fmt::format("{} is {}", then.measure.text, value_text(unit, *then.value));
  }
  return fmt::format(
      "{} of {} requests fail",
      then.failed_share ? value_text(QuantityKind::kRatio, *then.failed_share) : "too many",
      then.measure.target);
}

}  // namespace napkin
