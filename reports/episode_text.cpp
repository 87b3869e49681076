#include "reports/episode_text.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <iterator>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/event_text.h"
#include "sim/base/numbers.h"
#include "sim/stats/event_match.h"
#include "sim/stats/outage.h"

namespace napkin::reports {

namespace {

std::vector<Episode> episodes_of(const RunResult& result, const OperationResult& operation) {
  std::vector<Episode> own;
  std::ranges::copy_if(result.episodes, std::back_inserter(own), [&operation](const Episode& one) {
    return one.operation == operation.name;
  });
  return own;
}

double harmed_in(const std::vector<Episode>& episodes) {
  double harmed = 0;
  for (const Episode& episode : episodes) {
    harmed += episode.harmed();
  }
  return harmed;
}

/// "37", or "about 1,300".
std::string rough_count(double requests) {
  constexpr double kExactMax = 100;
  const bool is_exact = requests < kExactMax;
  return (is_exact ? "" : "about ") +
         grouped(static_cast<std::uint64_t>(is_exact ? std::ceil(requests) : two_digits(requests)));
}

std::string open_end_text(const RunResult& result, const Episode& episode) {
  const auto older = std::ranges::find_if(result.overloads, [&episode](const Overload& one) {
    return !one.cause && one.since <= episode.since;
  });
  if (episode.state != EpisodeState::kEnded && older != result.overloads.end()) {
    return fmt::format(" But {} was already overloaded.", older->component);
  }
  switch (episode.state) {
    case EpisodeState::kRecovering:
      return " It is getting better, but has not ended with the run.";
    case EpisodeState::kLasting:
      return " This lasts to the end of the run.";
    case EpisodeState::kUndecided:
      return " The run ends too soon to tell whether that was all.";
    case EpisodeState::kEnded:
      break;
  }
  return "";
}

/// True if a component sends it to the users that measure it.
bool is_message(const RunResult& result, const OperationResult& operation) {
  return std::ranges::any_of(result.components, [&](const ComponentResult& users) {
    return users.sent.contains(operation.name) &&
           std::ranges::any_of(result.components, [&](const ComponentResult& sender) {
             return sender.calls.contains({users.name, operation.name}) ||
                    sender.calls.contains({users.common_name, operation.name});
           });
  });
}

/// The messages that are missing from `since` to `until`, by their earlier ratio to the requests.
/// 0 within four standard deviations, which the windows before `since` show.
double count_missing(const RunResult& result,
                     const OperationResult& messages,
                     std::chrono::nanoseconds since,
                     std::chrono::nanoseconds until) {
  struct Counts {
    double messages = 0;
    double requests = 0;
  };

  std::vector<const OperationResult*> requests;
  for (const OperationResult& operation : result.operations) {
    if (!operation.in_background && !is_message(result, operation)) {
      requests.push_back(&operation);
    }
  }
  std::vector<Counts> before;
  Counts usual;
  Counts after;
  double windows_after = 0;
  std::chrono::nanoseconds width{0};
  for (const OperationResult& operation : result.operations) {
    width = std::max(width, operation.arrivals.windows().width());
  }
  const auto first = (std::min(result.warm_up, since / 2) + width / 2) / width * width;
  for (auto begin = first; begin < std::min(until, result.duration); begin += width) {
    Counts counts{.messages = static_cast<double>(messages.arrivals.total(begin, begin + width))};
    for (const OperationResult* const operation : requests) {
      counts.requests += static_cast<double>(operation->arrivals.total(begin, begin + width));
    }
    Counts& sum = begin + width <= since ? usual : after;
    sum = {sum.messages + counts.messages, sum.requests + counts.requests};
    if (begin + width <= since) {
      before.push_back(counts);
    } else {
      ++windows_after;
    }
  }
  if (before.size() < 3 || usual.requests == 0) {
    return 0;
  }
  const double ratio = usual.messages / usual.requests;
  const auto windows_before = static_cast<double>(before.size());
  double variance = 1;  // of one window; a message may end in the next one
  for (const Counts& counts : before) {
    const double residual = counts.messages - ratio * counts.requests;
    variance += residual * residual / (windows_before - 1);
  }
  const double missing = ratio * after.requests - after.messages;
  const double chance =
      4 * std::sqrt(variance * windows_after * (1 + windows_after / windows_before));
  return missing > chance ? missing / result.replications : 0;
}

}  // namespace

const OperationResult* most_harmed_operation(const RunResult& result) {
  if (result.episodes.empty()) {
    return nullptr;
  }
  return &*std::ranges::max_element(result.operations, {}, [&result](const OperationResult& one) {
    return harmed_in(episodes_of(result, one));
  });
}

std::string outage_clause(const RunResult& result) {
  const OperationResult* const operation = most_harmed_operation(result);
  const std::vector<Episode> own =
      operation == nullptr ? std::vector<Episode>() : episodes_of(result, *operation);
  const bool is_felt =
      !own.empty() &&
      (operation->closed_loop || total_time(own, &Episode::down).count() > 0 ||
       100 * harmed_in(own) * result.replications > static_cast<double>(operation->tally.arrived));
  if (!is_felt) {
    return "";
  }
  const std::string run = result.replications > 1 ? " in the first run" : "";
  if (own.back().state == EpisodeState::kLasting) {
    return operation->name + " does not recover" + run;
  }
  const std::string length = length_text(total_time(own, &Episode::length)) +
                             (own.back().state == EpisodeState::kEnded ? "" : " or more") + run;
  return own.size() == 1
             ? fmt::format("{} has an outage of {}", operation->name, length)
             : fmt::format("{} has {} outages, together {}", operation->name, own.size(), length);
}

std::string harm_text(const RunResult& result,
                      const Episode& episode,
                      const std::vector<const Episode*>& others) {
  constexpr std::size_t kNamedMax = 2;
  const std::string limit =
      duration(two_digits(static_cast<double>(episode.slow_after_ns.value_or(0))));
  const bool is_failing = episode.failed >= episode.slow;
  const double rest = is_failing ? episode.slow : episode.failed;
  const auto verb = [&limit](bool fails) { return fails ? "failed" : "took over " + limit; };
  std::string text = fmt::format("For {}, {} {} request{} {}",
                                 length_text(episode.length()),
                                 rough_count(episode.harmed() - rest),
                                 episode.operation,
                                 episode.harmed() - rest > 1 ? "s" : "",
                                 verb(is_failing));
  if (rest >= 1) {
    text += fmt::format(", and {} {}", rough_count(rest), verb(!is_failing));
  }
  std::set<std::string> names;
  for (const Episode* const other : others) {
    names.insert(other->operation);
  }
  names.erase(episode.operation);
  if (names.size() > kNamedMax) {
    text += fmt::format("; {} more operations suffered", names.size());
  } else if (!names.empty()) {
    text += fmt::format("; {} suffered too", fmt::join(names, " and "));
  }
  return text + "." + open_end_text(result, episode);
}

std::string repeats_text(const std::vector<const Episode*>& episodes) {
  double harmed = 0;
  for (const Episode* const episode : episodes) {
    harmed += episode->harmed();
  }
  return fmt::format("{} more outages until {} harmed {} requests.",
                     episodes.size(),
                     length_text(episodes.back()->until),
                     rough_count(harmed));
}

std::string missing_messages_text(const RunResult& result, const TimelineEvent& event) {
  // Devices need some time to connect again.
  const auto until = end_of(result, event) + std::chrono::seconds{10};
  for (const OperationResult& operation : result.operations) {
    if (const double missing = is_message(result, operation)
                                   ? count_missing(result, operation, event.since, until)
                                   : 0;
        missing > 1) {
      return fmt::format("No request failed, but {} {} messages are missing afterwards.",
                         rough_count(missing),
                         operation.name);
    }
  }
  return "";
}

}  // namespace napkin::reports
