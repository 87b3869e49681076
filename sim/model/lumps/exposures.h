// What follows when an instance is held up for a while: who waits, who fails, and what reacts.
#pragma once

#include <cstddef>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/model/durations.h"
#include "sim/model/system_model.h"
#include "sim/model/traffic.h"
#include "sim/stats/lump.h"

namespace napkin {

inline constexpr double kUnlimited = std::numeric_limits<double>::infinity();

/// An event that harms fewer requests is no lump, because the interval of a run covers it.
inline constexpr double kLumpVictims = 20;

/// One component in the steady state. Times are in seconds.
struct Exposure {
  const ComponentModel* model = nullptr;
  double requests = 0;  ///< per second, in all instances
  double instances = 1;
  double cores = kUnlimited;  ///< of an instance
  double busy = 0;
  double remaining = 0;             ///< of a piece of work in progress, on average
  std::set<std::size_t> callers{};  ///< the parts from which requests reach it, and itself
  /// The next ones cover all of these parts.
  double timeout = kUnlimited;        ///< the shortest
  double crowd = kUnlimited;          ///< the fewest requests that an instance may have at once
  double attempts = 1;                ///< to which retries without a budget can multiply a request
  double line_bps = kUnlimited;       ///< the narrowest line between their regions
  std::vector<std::string> spared{};  ///< see Lump
  /// The operations of users that do not wait for it, including those above. They are spared until
  /// `room` messages wait.
  std::vector<std::string> detached{};
  double room = kUnlimited;
};

/// The requests that an event keeps waiting.
struct Holdback {
  double seconds = 0;  ///< as Lump::harm_seconds
  double delay = 0;
  double brought = 0;    ///< the messages of the event itself that wait
  bool rejects = false;  ///< they fail at once, however short the delay is
};

class Exposures {
 public:
  /// The arguments must outlive it.
  Exposures(const SystemModel& model, const Traffic& traffic);

  [[nodiscard]] const Traffic& traffic() const { return traffic_; }

  [[nodiscard]] const Durations& durations() const { return durations_; }

  /// In the order of the plan's parts.
  [[nodiscard]] const std::vector<Exposure>& all() const { return all_; }

  [[nodiscard]] const Exposure& of(const ScenarioPlan::Part& part) const {
    return all_[index_of(part)];
  }

  [[nodiscard]] std::size_t index_of(const ScenarioPlan::Part& part) const;

  /// The part as the users see it if a line to it is blocked: any of them may need that line.
  [[nodiscard]] Exposure behind_line(const Exposure& part) const;

  /// The same if only the messages that it passes on are held up, as by the consumer of a queue.
  [[nodiscard]] Exposure behind_reply(const Exposure& part) const;

  /// Adds the time for which breakers, restarts and retries prolong the harm. Returns nothing if it
  /// has fewer than kLumpVictims victims.
  [[nodiscard]] std::optional<Lump> lump_at(const Exposure& part,
                                            const Holdback& held,
                                            double per_second,
                                            std::string clause) const;

 private:
  void add_callers();
  void add_limits(Exposure& part) const;
  void add_line(Exposure& part) const;
  void add_spared(Exposure& part) const;
  [[nodiscard]] std::vector<std::string> users_apart_from(const Exposure* part,
                                                          bool only_awaited) const;
  [[nodiscard]] double reaction_to(const Exposure& part, double delay) const;

  const Traffic& traffic_;
  Durations durations_;
  std::vector<Exposure> all_;
};

/// One instance stands still for this time, and then works off its backlog.
[[nodiscard]] Holdback stall_of(const Exposure& part, double seconds);

/// The time from the end of an instance until it serves again.
[[nodiscard]] double restart_seconds(const ComponentModel& component);

/// The time for which the rule of a component keeps up its effect on the watched one, if
/// each check or test call fails with this chance.
[[nodiscard]] double seconds_of_effect(const FailureThreshold& rule,
                                       const ComponentModel& owner,
                                       const ComponentModel& watched,
                                       double failing = 0);

}  // namespace napkin
