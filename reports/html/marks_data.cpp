#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/cause_text.h"
#include "reports/decision_reasons.h"
#include "reports/event_text.h"
#include "reports/html/replay_data.h"
#include "reports/victim_story.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports::html {

namespace {

/// Empty if the address names no component, such as a zone.
std::string component_at(const RunResult& result, const std::string& address) {
  for (const ComponentResult& component : result.components) {
    if (address == component.name || address.starts_with(component.name + ".") ||
        address.starts_with(component.name + "[")) {
      return component.name;
    }
  }
  return "";
}

/// Replaces the first address in a text by its name.
std::string with_place(const RunResult& result, std::string text, const std::string& address) {
  const std::size_t at = address.empty() ? std::string::npos : text.find(address);
  return at == std::string::npos ? text
                                 : text.replace(at, address.size(), place_name(result, address));
}

std::string event_clause(const RunResult& result, const TimelineEvent& event) {
  const bool is_note = event.target.empty() && event.words.began.empty();
  return is_note ? event.text : with_place(result, event_text(event), event.target);
}

/// "3.02s after rows primary died", for the last fault in the component before a decision.
std::string since_fault(const RunResult& result, const ComponentDecision& decision) {
  const TimelineEvent* last = nullptr;
  for (const TimelineEvent& event : result.timeline) {
    if (event.is_fault() && !event.verb.past.empty() && event.since <= decision.time &&
        (last == nullptr || event.since > last->since) &&
        event.components.contains(decision.component)) {
      last = &event;
    }
  }
  return last == nullptr
             ? ""
             : fmt::format("{} after {}",
                           duration(static_cast<double>((decision.time - last->since).count())),
                           event_clause(result, *last));
}

/// The victim of the main cause, and the first wrong answer of each checker.
void add_harm(const RunResult& result, std::multimap<std::chrono::nanoseconds, Json>& marks) {
  const auto add = [&marks](std::chrono::nanoseconds time,
                            const std::string& component,
                            const std::string& headline,
                            const std::string& detail) {
    marks.emplace(time,
                  Json::Object{{"time", page_seconds(time)},
                               {"type", "event"},
                               {"component", printable(component)},
                               {"text", printable(headline)},
                               {"headline", printable(headline)},
                               {"detail", printable(detail)}});
  };
  const Cause* const cause = main_cause(result);
  if (cause != nullptr && cause->victim && cause->objective && cause->sample > 0) {
    add(cause->victim->end,
        cause->component,
        fmt::format("A typical {} request {}",
                    cause->victim->operation,
                    cause->victim->failure.empty() ? "was slow" : "failed"),
        fmt::format("{} {}",
                    fmt::join(victim_story(result, *cause), " "),
                    cause_text(result, *cause, false)));
  }
  for (const Cause& one : result.causes) {
    const std::string checker =
        one.objective ? result.expectations.at(*one.objective).measure.target : "";
    const auto* const first =
        find_in(result.values, "first_wrong_at(" + checker + ")", &NamedValue::name);
    if (first != nullptr && result.replications == 1) {
      add(std::min(std::chrono::nanoseconds{static_cast<std::int64_t>(first->value)},
                   result.duration),
          "",
          checker + " found the first wrong answer",
          cause_text(result, one, false));
    }
  }
}

Json decision_mark(const RunResult& result, const ComponentDecision& decision) {
  std::string detail = since_fault(result, decision) + decision_defaults(result, decision);
  if (decision.count > 1) {
    detail += fmt::format("{}{} times until {}",
                          detail.empty() ? "" : "; ",
                          grouped(static_cast<std::uint64_t>(decision.count)),
                          moment_text(decision.last_time));
  }
  return Json::Object{
      {"time", page_seconds(decision.time)},
      {"type", to_string(decision.type)},
      {"component", printable(decision.component)},
      {"text", printable(with_place(result, decision_with_reason(decision), decision.instance))},
      {"headline", printable(with_place(result, decision_headline(decision), decision.instance))},
      {"detail", printable(detail)}};
}

}  // namespace

Json marks_json(const RunView& view) {
  const RunResult& result = *view.result;
  std::multimap<std::chrono::nanoseconds, Json> marks;  // keeps the order of equal times
  for (const TimelineEvent& event : result.timeline) {
    const auto add = [&](std::chrono::nanoseconds time, const char* type, const std::string& text) {
      if (event.happened && time < result.duration) {
        marks.emplace(time,
                      Json::Object{{"time", page_seconds(time)},
                                   {"type", type},
                                   {"component", printable(component_at(result, event.target))},
                                   {"text", printable(text)},
                                   {"headline", printable(text)},
                                   {"detail", ""}});
      }
    };
    const bool is_fault = !event.verb.is_planned && !event.target.empty();
    add(event.since, is_fault ? "fault" : "event", event_clause(result, event));
    // An event without a target is the setting of a controller, which ends with its next one.
    if (event.until && *event.until > event.since && !event.target.empty()) {
      add(*event.until, "event", with_place(result, event_end_text(event), event.target));
    }
  }
  for (const ComponentDecision& decision : result.decisions) {
    marks.emplace(decision.time, decision_mark(result, decision));
  }
  add_harm(result, marks);
  Json::Array all;
  for (auto& [time, mark] : marks) {
    all.push_back(std::move(mark));
  }
  return all;
}

}  // namespace napkin::reports::html
