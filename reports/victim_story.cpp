#include "reports/victim_story.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/bottleneck_text.h"
#include "reports/event_text.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/stats/cause_queries.h"

namespace napkin::reports {

namespace {

std::string stop_place(const RunResult& result, const CallEnd& end) {
  return end.address.empty() ? end.component : resource_text(result, end.address);
}

/// From the user to the place of the cause.
std::string route_to(const RunResult& result, const Victim& victim, const VictimStop& last) {
  std::vector<CallEnd> ends{last.at};
  for (const VictimStop* stop = &last; stop != nullptr && find_in(ends, stop->caller) == nullptr;
       stop = find_in(victim.stops, stop->caller, &VictimStop::at)) {
    ends.insert(ends.begin(), stop->caller);
  }
  return fmt::format(
      "{}{}",
      ends.size() == 1 ? "no further than " : "",
      fmt::join(collected(ends, [&result](const CallEnd& end) { return stop_place(result, end); }),
                " → "));
}

/// The three largest parts of its time.
std::string time_of_victim(const RunResult& result, const Victim& victim) {
  static constexpr std::string_view kWords[] = {"waiting at",
                                                "of work at",
                                                "on the network to",
                                                "in back-off after failures of",
                                                "waiting in vain for an answer from",
                                                "in the response time (wait) of",
                                                "at"};
  std::map<std::string, std::chrono::nanoseconds> parts;
  for (const VictimStop& stop : victim.stops) {
    parts[fmt::format(
        "{} {}", kWords[static_cast<std::size_t>(stop.cause)], stop_place(result, stop.at))] +=
        stop.time;
  }
  std::multimap<std::chrono::nanoseconds, std::string> by_time;
  for (const auto& [words, time] : parts) {
    by_time.emplace(-time, duration(static_cast<double>(time.count())) + " " + words);
  }
  std::vector<std::string> texts;
  for (const auto& [time, text] : by_time) {
    if (texts.size() < 3 && -time > (victim.end - victim.start) / 20) {
      texts.push_back(text);
    }
  }
  return fmt::format("{}", fmt::join(texts, ", "));
}

}  // namespace

std::vector<std::string> victim_story(const RunResult& result, const Cause& cause) {
  if (!cause.victim || cause.stop.at.component.empty()) {
    return {};
  }
  const Victim& victim = *cause.victim;
  const VictimStop& stop = cause.stop;
  std::vector<std::string> lines{fmt::format("For example, one {} request at {} went {}.",
                                             victim.operation,
                                             moment_text(victim.start),
                                             route_to(result, victim, stop))};
  if (victim.failure == kWrongAnswer) {
    return lines;
  }
  if (const std::string time = time_of_victim(result, victim);
      stop.time.count() > 0 && !time.empty()) {
    lines.push_back("It spent " + time + ".");
  }
  const std::string took = duration(static_cast<double>((victim.end - victim.start).count()));
  if (victim.failure.empty()) {
    lines.push_back(fmt::format("It was answered after {}.", took));
  } else if (victim.timed_out) {
    lines.push_back(fmt::format("{} gave up on {}, and it failed after {}.",
                                stop_place(result, victim.timed_out->caller),
                                stop_place(result, victim.timed_out->at),
                                took));
  } else {
    lines.push_back(fmt::format("It failed there as \"{}\" after {}.",
                                stop.failure.empty() ? victim.failure : stop.failure,
                                took));
  }
  return lines;
}

}  // namespace napkin::reports
