#include "reports/teaching/step_hints.h"

#include <fmt/format.h>

#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using questions::RiskyStep;

/// Each text may use the fields of a step by their names.
struct StepWords {
  RiskyStep::Risk risk;
  const char* harm;
  const char* remedy;
};

using enum RiskyStep::Risk;

constexpr StepWords kStepWords[] = {
    {kGivesUp,
     "{component} gives a message for {call} up after its attempts{line}, so accepted work is "
     "never done.",
     "The attempts times retry_delay must outlast an outage, which may last an hour. Or keep the "
     "message in a further queue, with dead_letters."},
    {kIgnoredResult,
     "When {call} {event}, {operation} goes on as if the call had succeeded, because of "
     "{key}{line}.",
     "The later steps need this call, so let its result end the request. The caller can then try "
     "again."},
    {kInventedAnswer,
     "When {call} {event}, {operation} answers {value}, because of {key}{line}. That answer may be "
     "false.",
     "Pass the result on instead. The caller can try again after a failure, but must believe an "
     "answer."},
    {kEarlyReply,
     "{operation} replies with respond{line} before {call} has succeeded. If that call fails, or "
     "the server dies first, the confirmed work is lost.",
     "Reply only after {call}, or after a step that has stored the work safely."},
    {kOneWay,
     "{operation} sends {call} with publish{line}, which does not wait for the result. If that "
     "message is late or lost, nobody notices.",
     "Use call, so that the request waits for {call}, and fails with it."},
    {kConstantKey,
     "{operation} calls {call} with a constant key{line}, so all requests share one entry.",
     "Call it with key: {value}."},
    {kRandomKey,
     "{operation} calls {call} with a random key{line}, so requests that belong together never "
     "meet.",
     "Call it with key: {value}."},
    {kExpires,
     "{component} drops a message at the end of its retention{line}, even if no consumer has "
     "handled it.",
     "The retention must outlast an outage."},
    {kFallback,
     "When {call} {event}, {operation} falls back on {value}, because of {key}{line}. These "
     "requests break the promise.",
     "A fallback must keep the same promise as the call that it replaces. If none can, let the "
     "request fail."},
    {kLongPause,
     "A message for {call} that fails several times is late, because {component} waits for its "
     "retry_delay{line} each time.",
     "Shorten retry_delay, or let the consumer retry its own call."},
    {kNoPause,
     "{component} repeats a failed call after a pause of {value}, because of its {key}. That "
     "floods {call} while it is down.",
     "Let a retry back off exponentially, and give a consumer a retry_delay of at least 200ms."}};

}  // namespace

std::vector<std::string> hints_about(const RiskyStep& step) {
  const StepWords& words = *find_in(kStepWords, step.risk, &StepWords::risk);
  const std::string operation = step.component + "." + step.operation;
  const std::string line = step.line == 0 ? "" : fmt::format(" (line {})", step.line);
  const std::string event = step.result.empty() ? "fails" : "ends with " + step.result;
  return collected(std::vector{words.harm, words.remedy}, [&](const char* text) {
    return fmt::format(fmt::runtime(text),
                       fmt::arg("component", step.component),
                       fmt::arg("operation", operation),
                       fmt::arg("call", step.call),
                       fmt::arg("key", step.key),
                       fmt::arg("value", step.value),
                       fmt::arg("line", line),
                       fmt::arg("event", event));
  });
}

}  // namespace napkin::reports
