// The lumps that begin when chance crosses a threshold: a run of failures, or a crowd of requests.
#include <algorithm>
#include <cmath>

#include "sim/model/lumps/failure_chances.h"
#include "sim/model/lumps/lumps.h"
#include "sim/random/math.h"

namespace napkin {

namespace {

/// The chance that a call is the failure with which this share of so many calls has failed.
double chance_of_share(double share, double calls, double each) {
  const double count = std::max(std::ceil(share * calls), 1.0);
  return each >= share ? 1
                       : count / calls * chance_of_count(count, calls * each) / (1 - each / share);
}

/// How often a second the queue of any instance grows to this wait.
double crowds_at(const Exposure& part, double seconds) {
  return part.requests * (1 - part.busy) * (1 - part.busy) * chance_of_wait(part, seconds);
}

/// The time after which the rule counts a call as failed.
double timeout_of(const FailureThreshold& rule, const Exposure& watched) {
  return !rule.counts_timeouts ? kUnlimited
         : rule.period > 0s    ? to_seconds(rule.timeout)
                               : watched.timeout;
}

class ThresholdLumps {
 public:
  ThresholdLumps(const Exposures& system, const SeenService& seen)
      : system_(system), traffic_(system.traffic()), seen_(seen) {}

  std::vector<Lump> all() && {
    for (const Exposure& owner : system_.all()) {
      for (const FailureThreshold& rule : owner.model->thresholds) {
        for (const std::string& name : rule.watched) {
          if (const ScenarioPlan::Part* const watched = traffic_.plan().find_part(name)) {
            add_rule(rule, owner, system_.of(*watched));
          }
        }
      }
      for (const Profile::Limit& limit : owner.model->profile().limits) {
        if (limit.kills) {
          add_crowd(limit, owner);
        }
      }
    }
    return std::move(lumps_);
  }

 private:
  [[nodiscard]] SeenCalls seen_at(const Exposure& part) const {
    const auto own = seen_.components.find(part.model->name());
    return own == seen_.components.end() ? SeenCalls{} : own->second;
  }

  void add(const Exposure& part, double rate, double seconds, std::string clause) {
    if (rate >= kMonthly && seconds > 0) {
      lumps_.push_back({.subject = traffic_.plan().common_name(*part.model->part),
                        .clause = std::move(clause),
                        .per_second = rate,
                        .harm_seconds = seconds,
                        .delay_seconds = seconds,
                        .piled_up = seconds * part.requests,
                        .may_fail = true,
                        .may_be_rarer = true,
                        .spared = part.spared});
    }
  }

  /// The mean over the calls that the rule counts.
  [[nodiscard]] double written_chance(const FailureThreshold& rule,
                                      const Exposure& watched,
                                      double timeout) const {
    FailureChances chances(traffic_, rule.counts_errors, timeout);
    double sum = 0;
    for (const Traffic::Operation& operation : traffic_.operations_of(*watched.model->part)) {
      const double share = rule.period > 0s ? (operation.profile->name == rule.operation ? 1 : 0)
                           : watched.requests > 0 ? operation.requests / watched.requests
                                                  : 0;
      sum += share > 0 ? share * chances.of(traffic_.index_of(operation)) : 0;
    }
    return sum;
  }

  /// The requests in progress at one instance.
  [[nodiscard]] double mean_inside(const Exposure& part) const {
    double inside = 0;
    for (const Traffic::Operation& operation : traffic_.operations_of(*part.model->part)) {
      inside += operation.requests *
                system_.durations().mean_duration(traffic_.index_of(operation)) / 1e9;
    }
    return std::max(inside, seen_at(part).inside) / part.instances;
  }

  /// How often a second a chance crowd makes the part reject so many calls in a row. After a
  /// rejection, the next arrival must come before the next end of a request.
  [[nodiscard]] double rejections_at(const Exposure& part, double in_a_row) const {
    const double room = std::max(part.model->crowd.value_or(kUnlimited), 1.0);
    const double mean = room < kUnlimited ? mean_inside(part) : 0;
    return mean <= 0 ? 0
                     : part.requests * chance_of_at_least(room, mean) *
                           math::pow(mean / (mean + room), std::max(in_a_row, 1.0) - 1);
  }

  /// How often a second a queue behind the rule grows until the calls fail one after the other.
  [[nodiscard]] double crowds_behind(const FailureThreshold& rule,
                                     const Exposure& watched,
                                     double timeout) const {
    const std::size_t index = system_.index_of(*watched.model->part);
    const double noticed = (rule.in_a_row - 1) * to_seconds(rule.period);
    double sum = 0;
    for (const Exposure& part : system_.all()) {
      if (part.callers.contains(index) && rule.counts_errors && rule.period == 0s) {
        sum += rejections_at(part, rule.in_a_row > 0 ? rule.in_a_row : rule.share * rule.calls_min);
      }
      if (part.callers.contains(index) && part.cores < kUnlimited) {
        const double full = rule.counts_errors
                                ? (part.crowd + rule.in_a_row) * part.remaining / part.cores
                                : timeout;
        // A queue has to stay that long until the last check has failed.
        sum += crowds_at(part, std::min(timeout, full) + (1 - part.busy) * noticed / 4);
      }
    }
    return sum;
  }

  /// How often a second the rule acts on any instance.
  [[nodiscard]] double rate_of(const FailureThreshold& rule,
                               const Exposure& owner,
                               const Exposure& watched) const {
    constexpr double kUnseen = 3;   // failures that a sample may lack by chance
    constexpr double kRefuted = 5;  // so many expected cases would have shown in the sample
    const bool checks = rule.period > 0s;
    const double timeout = timeout_of(rule, watched);
    const double checkers = &owner == &watched ? 1 : owner.instances;
    const double calls =
        checks ? checkers * watched.instances / to_seconds(rule.period) : watched.requests;
    double each = written_chance(rule, watched, timeout);
    double in_rows = crowds_behind(rule, watched, timeout);
    if (const SeenCalls seen = seen_at(watched); seen.calls > 0 && !checks) {
      const double failed =
          (rule.counts_errors ? seen.errors : 0) + (rule.counts_timeouts ? seen.timeouts : 0);
      // Failures that no step explains come from the load, so the next call often fails too.
      const double related = calls * std::max(failed / seen.calls - 2 * each, 0.0) *
                             math::pow(0.5, std::max(rule.in_a_row, rule.share * rule.calls_min));
      in_rows += related * seen_.seconds < kRefuted ? related : 0;
      each = std::clamp(each, failed / seen.calls, (failed + kUnseen) / seen.calls);
    }
    const double judged =
        std::max(rule.calls_min, calls / owner.instances / rule.holders * to_seconds(rule.window));
    const double by_row = rule.in_a_row > 0 && each > 0 ? math::pow(each, rule.in_a_row) : 0;
    const double by_share = rule.share > 0 ? chance_of_share(rule.share, judged, each) : 0;
    return in_rows + calls * (by_row + by_share);
  }

  void add_rule(const FailureThreshold& rule, const Exposure& owner, const Exposure& watched) {
    using enum FailureThreshold::Effect;
    const double seconds =
        seconds_of_effect(rule,
                          *owner.model,
                          *watched.model,
                          written_chance(rule, watched, timeout_of(rule, watched)));
    const double rate = rate_of(rule, owner, watched);
    if (rule.effect == kStopsCalls) {
      add(watched, rate / rule.holders, 2 * seconds, rule.key + " opens by chance");
      return;
    }
    // The others take over, until so many are out at once that the rest is full.
    const double fleet = watched.instances;
    const double out = std::clamp(std::ceil(fleet * (1 - watched.busy / 0.85)), 1.0, fleet);
    const double together = std::min(rate * seconds, 1.0);
    add(watched,
        out > 1 && together > 0 ? rate * math::pow(together, out - 1) : rate,
        2 * seconds,
        rule.key + " takes servers out by chance");
    if (rule.effect == kRestarts && out > 1) {
      add(watched, rate, seconds / fleet, rule.key + " restarts a server by chance");
    }
  }

  /// The requests in progress are about Poisson, with the tail of a queue if cores are scarce.
  void add_crowd(const Profile::Limit& limit, const Exposure& part) {
    const double mean = mean_inside(part);
    const double room = std::max(limit.size, 1.0);
    double rate = part.requests * (mean < room ? chance_of_count(room, mean) : 1);
    const std::size_t index = system_.index_of(*part.model->part);
    for (const Exposure& behind : system_.all()) {
      if (behind.callers.contains(index) && behind.cores < kUnlimited && mean < room) {
        rate += crowds_at(behind, (room - mean) * behind.remaining / behind.cores);
      }
    }
    // The survivors get its requests, so their memory may fill next.
    add(part,
        rate,
        restart_seconds(*part.model),
        "a chance crowd of requests exceeds " + part.model->key + "." + limit.key);
  }

  const Exposures& system_;
  const Traffic& traffic_;
  const SeenService& seen_;
  std::vector<Lump> lumps_;
};

}  // namespace

std::vector<Lump> lumps_of_thresholds(const Exposures& system, const SeenService& seen) {
  return system.traffic().is_finite() ? ThresholdLumps(system, seen).all() : std::vector<Lump>();
}

}  // namespace napkin
