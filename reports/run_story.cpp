#include "reports/run_story.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <ratio>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/decision_reasons.h"
#include "reports/episode_text.h"
#include "reports/event_text.h"
#include "reports/move_text.h"
#include "reports/story_chapters.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/stats/event_match.h"

namespace napkin::reports {

namespace {

using std::chrono::nanoseconds;

/// The first step of an address, or the first word of a clause.
std::string first_name(std::string_view text) {
  return std::string(text.substr(0, text.find_first_of(" .[:")));
}

std::set<std::string> names_in(const RunResult& result) {
  std::set<std::string> names;
  for (const ComponentResult& component : result.components) {
    names.insert(first_name(component.name));
  }
  for (const ComponentDecision& decision : result.decisions) {
    names.insert({first_name(decision.component), first_name(decision.instance)});
  }
  for (const TimelineEvent& event : result.timeline) {
    for (std::string_view rest = event.target; !rest.empty();) {
      names.insert(first_name(take_until(rest, " ")));
    }
  }
  return names;
}

/// Builds the lines of a story. The story mentions each event and each decision at most once.
class StoryTeller {
 public:
  explicit StoryTeller(const RunResult& result) : result_(result), names_(names_in(result)) {}

  std::vector<StoryLine> tell() {
    constexpr std::size_t kChaptersMax = 4;
    std::vector<Chapter> chapters = chapters_of(result_);
    std::multimap<std::pair<bool, double>, const Chapter*> by_harm;  // open ones first
    for (const Chapter& chapter : chapters) {
      const bool is_open = std::ranges::any_of(
          chapter.episodes, [](const Episode* one) { return one->state != EpisodeState::kEnded; });
      by_harm.emplace(std::pair(!is_open, -chapter.worst->harmed()), &chapter);
    }
    std::set<const Chapter*> worst;  // by time
    for (auto one = by_harm.begin(); one != by_harm.end() && worst.size() < kChaptersMax; ++one) {
      worst.insert(one->second);
    }
    for (const Chapter* const chapter : worst) {
      tell_chapter(*chapter, worst.size() > 1);
    }
    const std::string harmless = tell_other_events(worst.size() > 1);
    for (const StoryLine& line : move_lines(result_)) {
      add(line.time.value_or(result_.duration), line.text);
    }
    tell_outcomes();
    tell_scaling();
    if (worst.size() <= 1) {
      tell_decisions();
    }
    std::vector<StoryLine> story =
        collected(lines_, [](const auto& line) { return StoryLine{line.first, line.second}; });
    const std::size_t left_out = chapters.size() - worst.size();
    for (const std::string& text :
         {left_out == 0 ? "" : fmt::format("Smaller outages: {}, in result.json.", left_out),
          untold_faults_ == 0 ? ""
                              : fmt::format("Further faults: {}, in result.json.", untold_faults_),
          harmless,
          result_.replications > 1 && !story.empty()
              ? fmt::format("This is the first of {} runs.", result_.replications)
              : "",
          losses_text()}) {
      if (!text.empty()) {
        story.push_back({.text = text});
      }
    }
    return story;
  }

 private:
  static constexpr std::size_t kTimedLinesWanted = 5;

  /// Names of the scenario keep their case.
  [[nodiscard]] std::string as_sentence(std::string clause) const {
    if (!names_.contains(first_name(clause)) && clause.front() >= 'a' && clause.front() <= 'z') {
      clause.front() = static_cast<char>(clause.front() - 'a' + 'A');
    }
    return clause + ".";
  }

  [[nodiscard]] ServerName roles(bool is_former = false) const {
    return [this, is_former](const std::string& one) { return role_of(result_, one, is_former); };
  }

  [[nodiscard]] std::string clause_of(const TimelineEvent& event) const {
    return event_text(event, roles());
  }

  [[nodiscard]] std::string clause_of(const ComponentDecision& decision) const {
    return decision_text(decision, roles()) + decision_defaults(result_, decision);
  }

  /// Nothing if the event is a moment, or lasts to the end of the run.
  [[nodiscard]] std::optional<nanoseconds> end_time(const TimelineEvent& event) const {
    const nanoseconds end = end_of(result_, event);
    for (const ComponentResult& component : result_.components) {
      const auto tells_it = [end](const DataMove& move) {  // in lines of its own
        return move.since <= end && (!move.ended_at || move.switched_at == end);
      };
      if (event.verb.is_planned && !event.until && event.components.contains(component.name) &&
          std::ranges::any_of(component.moves, tells_it)) {
        return std::nullopt;
      }
    }
    return end > event.since && end < result_.duration ? std::optional(end) : std::nullopt;
  }

  [[nodiscard]] std::string end_clause(const TimelineEvent& event) const {
    if (event.verb.is_planned && !event.until) {
      for (const ComponentDecision& step : result_.decisions) {
        if ((step.type == DecisionType::kPhaseBegun || step.type == DecisionType::kRingChanged ||
             step.type == DecisionType::kHandedOver) &&
            step.time == end_of(result_, event) && event.components.contains(step.component)) {
          return decision_headline(step);
        }
      }
      return fmt::format("the change of {} was complete", fmt::join(event.components, " and "));
    }
    const bool was_replaced = std::ranges::any_of(result_.decisions, [&](const auto& decision) {
      return decision.type == DecisionType::kPromoted && decision.time >= event.since &&
             decision.time <= end_of(result_, event) &&
             event.components.contains(decision.component);
    });
    return event_end_text(event, roles(was_replaced));
  }

  /// Only an overload that no event has caused counts.
  [[nodiscard]] bool is_overloaded_before(nanoseconds time) const {
    return std::ranges::any_of(
        result_.overloads, [time](const Overload& one) { return !one.cause && one.since < time; });
  }

  /// Why service has not returned at the end of an episode; empty if it has.
  [[nodiscard]] std::string remaining_harm(const Episode& episode) const {
    constexpr double kFailedMin = 0.05;
    return is_overloaded_before(episode.since) ? ", but not the overload"
           : episode.failed_share_after > kFailedMin
               ? fmt::format(", but {} still failed", whole_percent(episode.failed_share_after))
               : "";
  }

  /// The changes that were refused or have not ended. A move of data has lines of its own.
  void tell_outcomes() {
    constexpr std::size_t kToldMax = 3;
    std::set<std::size_t> entries;
    for (const TimelineEvent& event : result_.timeline) {
      const bool has_move = std::ranges::any_of(result_.components, [&event](const auto& one) {
        return event.components.contains(one.name) && !one.moves.empty();
      });
      const bool is_open = event.outcome.state == EventState::kUnderWay && !has_move;
      if ((is_open || !event.happened) && entries.size() < kToldMax &&
          entries.insert(event.entry).second) {
        add(is_open ? result_.duration : event.since,
            is_open ? fmt::format("\"{}\" was still under way.", event.text)
                    : event_text(event) + ".");
      }
    }
  }

  /// Adds a sentence to the line of this time.
  void add(nanoseconds time, const std::string& sentence) {
    std::string& text = lines_[std::chrono::round<Tenths>(time)];
    text += (text.empty() ? "" : " ") + sentence;
  }

  /// One of several chapters is brief: it has a single line, and no line for its end.
  void tell_chapter(const Chapter& chapter, bool is_brief) {
    const Episode& episode = *chapter.worst;
    const TimelineEvent* const event =
        episode.began_with ? &result_.timeline.at(*episode.began_with) : nullptr;
    const bool is_new = event != nullptr && told_events_.insert(event).second;
    const std::optional<nanoseconds> end = event == nullptr ? std::nullopt : end_time(*event);
    if (is_new) {
      add(event->since,
          as_sentence(clause_of(*event) + (is_brief && end ? ", until " + length_text(*end) : "")));
    }
    // The first harmed request comes a moment after its event.
    const bool is_at_once = is_new && episode.since - event->since <=
                                          std::max<nanoseconds>(kSameMoment, episode.length() / 4);
    const nanoseconds start = is_at_once ? event->since : episode.since;
    add(start, harm_text(result_, episode, chapter.episodes));
    if (!chapter.repeats.empty()) {
      repeated_entries_.insert(event->entry);
      add(chapter.repeats.front()->since, repeats_text(chapter.repeats));
    }
    if (is_brief) {
      if (episode.ended_after) {
        const ComponentDecision& decision = result_.decisions.at(*episode.ended_after);
        if (told_decisions_.emplace(decision.type, decision.component).second) {
          add(start,
              as_sentence(decision_text(decision, roles()) + " at " + length_text(decision.time)));
        }
      }
      return;
    }
    const bool has_ended = episode.state == EpisodeState::kEnded;
    const bool ends_with_event = has_ended && end && *end > episode.since &&
                                 std::chrono::abs(episode.until - *end) <= kSameMoment;
    const std::string rest = remaining_harm(episode);
    const auto over_after = [&](nanoseconds time) {
      constexpr std::chrono::milliseconds kVisible{200};  // the times have one decimal
      const nanoseconds delay = episode.until - time;
      return fmt::format(", and {}{}{}",
                         rest.empty() ? "service returned" : "the outage ended",
                         delay < kVisible ? "" : " " + length_text(delay) + " later",
                         rest);
    };
    if (ends_with_event) {
      add(*end, as_sentence(end_clause(*event) + over_after(*end)));
      return;
    }
    if (is_new && end) {
      add(*end, as_sentence(end_clause(*event)));
    }
    if (episode.ended_after) {
      const ComponentDecision& decision = result_.decisions.at(*episode.ended_after);
      told_decisions_.emplace(decision.type, decision.component);
      const bool is_prompt = episode.until - decision.time <= kSameMoment;
      add(decision.time,
          as_sentence(clause_of(decision) + (is_prompt ? over_after(decision.time) : "")));
      if (is_prompt) {
        return;
      }
    }
    if (has_ended && episode.length() > kSameMoment && chapter.repeats.empty()) {
      add(episode.until, rest.empty() ? "Service returned." : "The outage ended" + rest + ".");
    }
  }

  /// A later episode without an event may be a late effect of this one.
  [[nodiscard]] bool meets_episode(const TimelineEvent& event) const {
    return std::ranges::any_of(result_.episodes, [&](const Episode& episode) {
      return episode.until >= event.since &&
             (!episode.began_with || &result_.timeline.at(*episode.began_with) == &event ||
              episode.since <= end_of(result_, event));
    });
  }

  /// Planned changes get lines of their own, and so do faults that may have had a part in an
  /// outage, unless the story is brief. Returns the sentence about the harmless faults.
  std::string tell_other_events(bool is_brief) {
    constexpr std::size_t kOwnLinesMax = 3;
    constexpr std::size_t kNamedMax = 3;
    std::vector<const TimelineEvent*> harmless;
    std::set<std::size_t> entries;
    for (const TimelineEvent& event : result_.timeline) {
      if (!event.happened || event.target.empty() || event.verb.harm == Harm::kRepairs ||
          event.since >= result_.duration || told_events_.contains(&event) ||
          repeated_entries_.contains(event.entry)) {
        continue;
      }
      // The long waits of an overload count as usual, and so hide an outage.
      const bool is_judged = result_.episodes_since && event.since >= *result_.episodes_since &&
                             !is_overloaded_before(event.since);
      const bool is_calm = is_judged && !meets_episode(event) && event.idle_because.empty();
      const ExpectationResult* const missed = is_calm ? missed_at_target(result_, event) : nullptr;
      if (missed != nullptr && entries.size() < kOwnLinesMax &&
          entries.insert(event.entry).second) {
        add(event.since,
            fmt::format("{} Calls to {} failed, but users had no outage.",
                        as_sentence(clause_of(event)),
                        missed->measure.target));
      } else if (is_calm && event.is_fault()) {
        harmless.push_back(&event);
      } else if (is_brief && event.is_fault()) {
        ++untold_faults_;
      } else if (event.since.count() > 0 && entries.size() < kOwnLinesMax &&
                 entries.insert(event.entry).second) {
        const std::optional<nanoseconds> end =
            event.verb.is_planned ? end_time(event) : std::nullopt;
        add(event.since,
            as_sentence(clause_of(event) +
                        (end && is_brief ? ", until " + length_text(*end) : "")));
        if (is_calm) {
          add(event.since, "It caused no outage.");
        } else if (!event.idle_because.empty()) {
          add(event.since, "That changed nothing.");
        }
        if (end && !is_brief) {
          add(*end, as_sentence(end_clause(event)));
        }
      }
    }
    if (harmless.size() == 1) {
      // `plan --survive` also tests the other manner of death, which may end otherwise.
      const std::string& manner = harmless.front()->words.manner;
      add(harmless.front()->since,
          fmt::format("{} It {}caused no outage.",
                      as_sentence(clause_of(*harmless.front())),
                      manner.empty() ? "" : manner + ", and "));
    }
    if (harmless.size() <= 1) {
      return "";
    }
    std::vector<std::string> clauses = collected(harmless, [this](const TimelineEvent* event) {
      return clause_of(*event) + " at " + length_text(event->since);
    });
    if (clauses.size() > kNamedMax + 1) {
      clauses.resize(kNamedMax);
      clauses.push_back(fmt::format("and {} more", harmless.size() - kNamedMax));
    }
    return fmt::format("These faults caused no outage: {}.", fmt::join(clauses, "; "));
  }

  /// One line for the first component that has changed its size, which also names the others.
  void tell_scaling() {
    constexpr std::size_t kNamedMax = 2;
    std::vector<const ComponentDecision*> steps;
    std::set<std::string> others;
    for (const ComponentDecision& decision : result_.decisions) {
      if (decision.type != DecisionType::kScaled) {
        continue;
      }
      told_decisions_.emplace(decision.type, decision.component);
      if (steps.empty() || steps.front()->component == decision.component) {
        steps.push_back(&decision);
      } else {
        others.insert(decision.component);
      }
    }
    if (steps.empty()) {
      return;
    }
    std::string text = as_sentence(decision_text(*steps.front()));
    if (steps.size() > 1) {
      const auto [least, most] = std::ranges::minmax(collected(steps, &ComponentDecision::value));
      text += fmt::format(
          " It then had {} to {}, and {} at the end.", least, most, steps.back()->value);
    }
    if (others.size() > kNamedMax) {
      text += fmt::format(" {} more components scaled too.", others.size());
    } else if (!others.empty()) {
      text += fmt::format(" {} scaled too.", fmt::join(others, " and "));
    }
    add(steps.front()->time, text);
  }

  /// These steps of a store or a tool explain a harm that no event shows, so they need no room.
  [[nodiscard]] static bool is_of_procedure(const ComponentDecision& decision) {
    using enum DecisionType;
    return decision.type == kRefusedWrites || decision.type == kBeganFullCopy ||
           decision.type == kPutOffCutOver || decision.type == kGaveUpCutOver;
  }

  /// Without a fault, an ejection takes a live server from users who already suffer there.
  [[nodiscard]] bool is_of_cause(const ComponentDecision& decision) const {
    return decision.type == DecisionType::kEjected &&
           std::ranges::any_of(result_.causes, [&decision](const Cause& cause) {
             return cause.objective && cause.component == decision.component && !cause.decision;
           });
  }

  /// Fills the room that is left with the most important decisions after the first fault.
  void tell_decisions() {
    nanoseconds first = nanoseconds::max();
    for (const TimelineEvent& event : result_.timeline) {
      first = event.is_fault() ? std::min(first, event.since) : first;
    }
    std::multimap<std::size_t, const ComponentDecision*> by_rank;
    for (const ComponentDecision& decision : result_.decisions) {
      // A new primary has no replica to wait for, and the story tells when a server comes back.
      const bool is_idle = decision.type == DecisionType::kReturned ||
                           (decision.type == DecisionType::kContinuedAlone && decision.value == 0);
      if (const auto rank = rank_in_story(decision);
          rank && (decision.time >= first || is_of_procedure(decision) || is_of_cause(decision)) &&
          !is_idle) {
        by_rank.emplace(*rank, &decision);
      }
    }
    constexpr std::size_t kDecisionsMax = 2;
    std::size_t told = 0;
    for (const auto& [rank, decision] : by_rank) {
      if (told < kDecisionsMax &&
          (lines_.size() < kTimedLinesWanted || is_of_procedure(*decision)) &&
          told_decisions_.emplace(decision->type, decision->component).second) {
        add(decision->time, as_sentence(clause_of(*decision)));
        ++told;
      }
    }
  }

  [[nodiscard]] std::string losses_text() const {
    for (const ComponentResult& component : result_.components) {
      const NamedValue* const lost =
          find_in(result_.values, "lost(" + component.name + ")", &NamedValue::name);
      if (lost != nullptr && lost->value > 0 &&
          std::ranges::any_of(result_.timeline, &TimelineEvent::is_fault)) {
        return fmt::format("Acknowledged and lost at {}: {}{}.",
                           component.name,
                           with_unit(lost->value, lost->unit),
                           result_.replications > 1 ? " in a mean run" : "");
      }
    }
    return "";
  }

  using Tenths = std::chrono::duration<std::int64_t, std::deci>;
  static constexpr std::chrono::seconds kSameMoment{1};

  const RunResult& result_;
  std::set<std::string> names_;
  std::map<nanoseconds, std::string> lines_;
  std::size_t untold_faults_ = 0;
  std::set<const TimelineEvent*> told_events_;
  std::set<std::size_t> repeated_entries_;  // one line stands for all their events
  std::set<std::pair<DecisionType, std::string>> told_decisions_;
};

}  // namespace

std::vector<StoryLine> run_story(const RunResult& result) {
  return StoryTeller(result).tell();
}

std::string time_of_line(const StoryLine& line) {
  return line.time ? fmt::format("{:.1f}s", std::chrono::duration<double>(*line.time).count()) : "";
}

}  // namespace napkin::reports
