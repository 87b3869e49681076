#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace napkin {

/// What an event does to the hosts or lines that it hits.
enum class Harm : std::uint8_t {
  kOther,
  kStops,      ///< they answer no one
  kSlows,      ///< their work takes longer
  kFails,      ///< they answer with errors
  kDelays,     ///< their messages are late or lost
  kSeparates,  ///< some of them do not reach the others
  kRepairs,    ///< it ends an earlier fault
};

/// The facts that a timeline verb declares about itself. The texts are string literals.
struct VerbTraits {
  std::string_view past{};   ///< follows the target: "died"; empty: the verb has its own words
  std::string_view ended{};  ///< follows the target at the end of the event: "came back"
  std::string_view state{};  ///< follows the target while the event lasts: "is down"; may be empty
  bool is_moment = false;    ///< without an end, the event is an instant and not a lasting state
  bool is_planned = false;   ///< a change that operators plan, and not a fault
  Harm harm = Harm::kOther;
  bool is_partition = false;  ///< `heal` ends it

  friend bool operator==(const VerbTraits&, const VerbTraits&) = default;
};

/// An event in clauses. Empty ones follow from the traits of its verb.
struct EventWords {
  std::string began{};   ///< "east and west lost contact"
  std::string ended{};   ///< "east and west were connected again"
  std::string manner{};  ///< how its target has met callers: "refused connections"; may be empty

  friend bool operator==(const EventWords&, const EventWords&) = default;
};

enum class EventState : std::uint8_t { kDone, kUnderWay, kWaiting, kRefused };

[[nodiscard]] constexpr std::string_view to_string(EventState state) {
  constexpr std::string_view kTexts[] = {"done", "under_way", "waiting", "refused"};
  return kTexts[static_cast<std::size_t>(state)];
}

/// What has become of an event.
struct EventOutcome {
  EventState state = EventState::kDone;
  std::string reason{};  ///< why it waits or was refused

  /// True if the run has not tested the event as it is written.
  [[nodiscard]] bool is_missed() const {
    return state == EventState::kWaiting || state == EventState::kRefused;
  }

  friend bool operator==(const EventOutcome&, const EventOutcome&) = default;
};

/// Gives the present outcome of an operation, as long as its component lives. Only reports call it.
using EventProgress = std::function<EventOutcome()>;

[[nodiscard]] inline EventProgress refused_because(std::string reason) {
  return [outcome = EventOutcome{EventState::kRefused, std::move(reason)}] { return outcome; };
}

/// An event of the timeline: a fault, an added part, a change of load.
struct TimelineEvent {
  std::chrono::nanoseconds since{};
  std::optional<std::chrono::nanoseconds> until{};  // none: instantaneous, or until the end
  std::string text{};                               // "kill threads.shard[3].primary"
  std::size_t entry{};                              // index into the timeline of the scenario
  bool happened = true;                             // false if not even a part of it did
  std::string target{};                             // "threads.shard[3].primary"
  VerbTraits verb{};                                // in no result file
  std::string name{};                               // of the verb: "kill"
  EventWords words{};                               // in no result file
  // What it has hit; in no result file.
  std::set<std::string> hosts{};
  std::set<std::string> components{};
  std::set<std::string> regions{};  // at the ends of a line
  EventOutcome outcome{};           // at the end of the run
  std::string idle_because{};       // why it has changed nothing; in no result file

  /// Events without a target are notes, such as those of a controller.
  [[nodiscard]] bool is_fault() const { return happened && !verb.is_planned && !target.empty(); }

  friend bool operator==(const TimelineEvent&, const TimelineEvent&) = default;
};

}  // namespace napkin
