#pragma once

#include <cstdint>     // int64_t
#include <functional>  // function
#include <memory>      // unique_ptr
#include <optional>
#include <string>  // string
#include <vector>  // vector

#include "sim/component/planned_move.h"
#include "sim/schema/declaration.h"
#include "sim/schema/value_info.h"
#include "sim/spec/occurrences.h"
#include "sim/stats/run_result.h"

namespace napkin {

class Region;
class RunningSystem;
class TimelineCheck;

/// Follows one event from just before its start, to see whether it acts on anything.
struct EventWatch {
  /// Why it has changed nothing so far, with what would; empty if it has acted.
  std::function<std::string()> idle_because{};
  bool outlasts_end = false;  ///< the event may still act after it is undone, as a crash does

  /// For an event that acts whenever `count` changes.
  template <class Count>
  [[nodiscard]] static EventWatch of(Count count, std::string reason) {
    return {[count, first = count(), reason] { return count() == first ? reason : ""; }};
  }

  /// For an event whose start shows it.
  [[nodiscard]] static EventWatch known(bool is_idle, std::string reason) {
    return {[is_idle, reason] { return is_idle ? reason : ""; }};
  }
};

/// The effect of a timeline event in one region.
struct Effect {
  Region* region = nullptr;
  /// Starts it. May set `happened` and `outcome`, or `text` to a note such as " (2 of them)".
  std::function<void(TimelineEvent&)> start;
  std::function<void()> end{};  ///< undoes it; empty: it cannot be undone
  std::string host{};           ///< a host with its own times; empty: the times of the entry
  /// Where `start` leaves the progress of an operation; null if its outcome is known at once.
  std::shared_ptr<EventProgress> progress{};
  std::function<EventWatch()> watch{};  ///< empty if its outcome says all
};

using Effects = std::vector<Effect>;

/// The action of a timeline entry: a verb with the values of its keys.
///
/// Each verb is one file in `verbs/`: a class, its function `declare`, and a `VerbRegistration`.
/// Its first key has the name of the verb, and the value of this key is the target.
class TimelineVerb {
 public:
  virtual ~TimelineVerb() = default;

  /// Checks the target, written at `given`, and completes its addresses.
  virtual void check(const Node& given, TimelineCheck& check) = 0;

  /// The target as results name it: "api[0]", "2 to api".
  [[nodiscard]] virtual std::string target() const = 0;

  /// For a verb whose clauses are more than its target and its traits.
  [[nodiscard]] virtual EventWords words() const { return {}; }

  /// They refer to this verb and to `system`.
  [[nodiscard]] virtual Effects effects(RunningSystem& system,
                                        const OccurrenceKeys& when) const = 0;

  /// The number of instances that it adds to a component.
  [[nodiscard]] virtual std::int64_t added_to(const Address&) const { return 0; }

  /// Nothing if it cannot move the data of this component.
  [[nodiscard]] virtual std::optional<MoveCause> move_at(const Address&) const {
    return std::nullopt;
  }

  /// True if the system is the same as before once it has ended, as after a plain restart.
  [[nodiscard]] virtual bool leaves_no_change() const { return false; }

  /// True if it changes this setting of the component.
  [[nodiscard]] virtual bool sets(const Address&, const std::string& /*setting*/) const {
    return false;
  }

  /// The number of parts, such as shards, that it gives a component; 0: it does not set it.
  [[nodiscard]] virtual std::int64_t parts_of(const Address&, const std::string& /*part*/) const {
    return 0;
  }
};

/// Declares that a verb needs one of its keys. A rule instead of `required`, because all verbs
/// share one map.
template <class Verb, class Member>
void require_with(Declaration<Verb>& keys,
                  const char* verb,
                  Member Verb::* member,
                  const char* message,
                  const char* hint) {
  keys.check([=](const Verb& given, const KeyPlaces& places) {
    if (!(given.*member)) {
      places.error(verb, message, hint);
    }
  });
}

/// A linked verb: its keys, and how an entry is read.
struct VerbKind {
  const DeclarationInfo& (*keys)() = nullptr;
  /// `other_keys` are those that belong to the entry but not to the verb.
  std::unique_ptr<TimelineVerb> (*read)(const Node& entry,
                                        const ReadContext& context,
                                        const std::vector<std::string>& other_keys) = nullptr;
  VerbTraits traits{};

  [[nodiscard]] const std::string& name() const { return keys().keys.front().name; }
};

/// All linked verbs in alphabetical order. The registrations add them before main().
[[nodiscard]] const std::vector<VerbKind>& timeline_verbs();
void add_timeline_verb(VerbKind verb);

/// Registers the class `Verb` when constructed:
///
///     const VerbRegistration<Kill> registration({.past = "died", .state = "is down"});
template <class Verb>
class VerbRegistration {
 public:
  explicit VerbRegistration(VerbTraits traits = {}) {
    add_timeline_verb({
        .keys = +[]() -> const DeclarationInfo& { return declaration_of<Verb>().info(); },
        .read = +[](const Node& entry,
                    const ReadContext& context,
                    const std::vector<std::string>& other_keys) -> std::unique_ptr<TimelineVerb> {
          return std::make_unique<Verb>(declaration_of<Verb>().read(entry, context, other_keys));
        },
        .traits = traits,
    });
  }
};

/// Adds the keys of a verb or an action to those of others that share the map. The help names the
/// owners: "with slow: relative speed". The bounds of a shared key include those of each owner.
void join_keys(std::vector<KeyInfo>& joined,
               const std::string& owner,
               const std::vector<KeyInfo>& own);

}  // namespace napkin
