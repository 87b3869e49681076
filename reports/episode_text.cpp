#include "reports/episode_text.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/event_text.h"
#include "sim/base/numbers.h"
#include "sim/stats/outage.h"

namespace napkin::reports {

namespace {

/// The outages of an operation, by time. Repeated work is none, and a push that found no connection
/// may be one of the late ones.
std::vector<Episode> episodes_of(const RunResult& result, const OperationResult& operation) {
  std::vector<Episode> own;
  for (const Episode& one : result.episodes) {
    if (one.operation != operation.name || one.kind == EpisodeKind::kRepeated) {
      continue;
    }
    if (own.empty() || own.back().kind == one.kind || own.back().until < one.since) {
      own.push_back(one);
    } else if (one.length() > own.back().length()) {
      own.back() = one;
    }
  }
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

/// "about 180 deliver messages found no working connection".
std::string mishap_clause(const Episode& episode, double count) {
  return fmt::format("{} {} messages {}",
                     rough_count(count),
                     episode.operation,
                     episode.kind == EpisodeKind::kRepeated ? "were delivered again"
                                                            : "found no working connection");
}

/// "about 1,300 view requests failed, and 25 took over 230ms".
std::string harm_clause(Episode episode) {
  episode.failed = std::round(episode.failed + episode.usually_failed);
  if (episode.kind != EpisodeKind::kRequests) {
    return mishap_clause(episode, episode.failed);
  }
  const std::string limit =
      duration(two_digits(static_cast<double>(episode.slow_after_ns.value_or(0))));
  const bool is_failing = episode.failed >= episode.slow;
  const double rest = is_failing ? episode.slow : episode.failed;
  const auto verb = [&limit](bool fails) { return fails ? "failed" : "took over " + limit; };
  return fmt::format(
      "{} {}request{} {}{}",
      rough_count(episode.harmed() - rest),
      episode.operation == "request" ? "" : episode.operation + " ",
      episode.harmed() - rest > 1 ? "s" : "",
      verb(is_failing),
      rest < 1 ? "" : fmt::format(", and {} {}", rough_count(rest), verb(!is_failing)));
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
  const bool is_partial = std::ranges::all_of(own, [](const Episode& one) {
    return one.length() > std::chrono::seconds{2} && 2 * one.down < one.length();
  });
  return own.size() == 1 ? fmt::format("{} has {} outage of {}",
                                       operation->name,
                                       is_partial ? "a partial" : "an",
                                       length)
                         : fmt::format("{} has {} {}outages, together {}",
                                       operation->name,
                                       own.size(),
                                       is_partial ? "partial " : "",
                                       length);
}

std::string harm_text(const RunResult& result,
                      const Episode& episode,
                      const std::vector<const Episode*>& others) {
  constexpr std::size_t kNamedMax = 2;
  // Requests that fail together are no outage with a length.
  std::string text =
      episode.length() < std::chrono::milliseconds(10)
          ? "At that moment, " + harm_clause(episode)
          : fmt::format("For {}, {}", length_text(episode.length()), harm_clause(episode));
  std::set<std::string> names;
  const Episode* repeats = nullptr;
  double repeated = 0;
  for (const Episode* const other : others) {
    if (other->kind != EpisodeKind::kRepeated) {
      names.insert(other->operation);
    } else if (other != &episode &&
               (repeats == nullptr || repeats->operation == other->operation)) {
      repeats = other;
      repeated += other->failed;
    }
  }
  names.erase(episode.operation);
  if (names.size() > kNamedMax) {
    text += fmt::format("; {} more operations also failed or were slow", names.size());
  } else if (!names.empty()) {
    text += fmt::format("; {} also failed or slowed down", fmt::join(names, " and "));
  }
  if (repeats != nullptr) {
    text += "; " + mishap_clause(*repeats, repeated);
  }
  return text + "." + open_end_text(result, episode);
}

std::string repeats_text(const std::vector<const Episode*>& episodes) {
  double harmed = 0;
  for (const Episode* const episode : episodes) {
    harmed += episode->harmed() + episode->usually_failed;
  }
  return fmt::format("{} more outages until {} harmed {} requests.",
                     episodes.size(),
                     length_text(episodes.back()->until),
                     rough_count(harmed));
}

}  // namespace napkin::reports
