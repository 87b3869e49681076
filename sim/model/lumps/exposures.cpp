#include "sim/model/lumps/exposures.h"

#include <algorithm>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/model/forecast.h"
#include "sim/random/math.h"
#include "sim/spec/lines.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

constexpr double kStormSeconds = 24 * 3600;  // of a harm that may last until someone ends it

/// True if the requests of several operations share something that a slow callee can use up.
bool shares_slots(const ComponentModel& component) {
  return std::ranges::any_of(component.profile().limits, [](const Profile::Limit& limit) {
    return limit.use == Profile::Use::kRequest || limit.use == Profile::Use::kBlock;
  });
}

}  // namespace

Exposures::Exposures(const SystemModel& model, const Traffic& traffic)
    : traffic_(traffic), durations_(traffic, Durations::Unknown::kNever) {
  all_.reserve(model.components().size());
  for (const ComponentModel& component : model.components()) {
    all_.push_back({.model = &component,
                    .instances = static_cast<double>(component.instances),
                    .callers = {all_.size()}});
  }
  for (const Traffic::Operation& operation : traffic.operations()) {
    all_[index_of(*operation.part)].requests += operation.requests;
  }
  for (const ForecastLoad& load : forecast_loads(traffic)) {
    if (Exposure& part = all_[index_of(*load.part)]; load.load >= part.busy) {
      part.instances = std::max(static_cast<double>(load.instances), 1.0);
      part.cores = static_cast<double>(load.each);
      part.busy = std::min(load.load, kBusyMost);
      part.remaining = load.remaining_ns / 1e9;
    }
  }
  add_callers();
  for (Exposure& part : all_) {
    add_limits(part);
    add_line(part);
    add_spared(part);
  }
}

std::size_t Exposures::index_of(const ScenarioPlan::Part& part) const {
  return static_cast<std::size_t>(&part - traffic_.plan().parts.data());
}

void Exposures::add_callers() {
  const std::vector<Traffic::Operation>& operations = traffic_.operations();
  std::vector<std::vector<std::size_t>> direct(all_.size());
  for (const Traffic::Operation& operation : operations) {
    for (const Traffic::Callee& callee : operation.callees) {
      add_once(direct[index_of(*operations[callee.operation].part)], index_of(*operation.part));
    }
  }
  for (const Traffic::Source& source : traffic_.sources()) {
    add_once(direct[index_of(*operations[source.callee].part)], index_of(*source.part));
  }
  for (std::size_t index = 0; index < all_.size(); ++index) {
    std::vector<bool> is_seen(all_.size());
    std::vector<std::size_t> reached;
    add_depth_first(direct, index, is_seen, reached);
    all_[index].callers.insert(reached.begin(), reached.end());
  }
}

void Exposures::add_limits(Exposure& part) const {
  for (const std::size_t index : part.callers) {
    const ComponentModel& caller = *all_[index].model;
    double attempts = 1;
    for (const CallModel& call : caller.calls) {
      const auto leads_there = [&](const std::string& name) {
        const ScenarioPlan::Part* const callee = traffic_.plan().find_part(name);
        return callee != nullptr && part.callers.contains(index_of(*callee));
      };
      if (!call.callees.empty() && std::ranges::none_of(call.callees, leads_there)) {
        continue;
      }
      if (call.timeout && call.timeout->value > 0s) {
        part.timeout = std::min(part.timeout, to_seconds(call.timeout->value));
      }
      attempts =
          std::max(attempts, call.may_storm() ? 1 + static_cast<double>(call.retries.value) : 1);
    }
    part.attempts *= attempts;
    part.crowd = std::min(part.crowd, caller.crowd.value_or(kUnlimited));
    for (const Profile::Limit& limit : caller.profile().limits) {
      part.crowd = limit.kills ? std::min(part.crowd, limit.size) : part.crowd;
    }
  }
}

void Exposures::add_line(Exposure& part) const {
  std::set<std::size_t> regions;
  for (const std::size_t index : part.callers) {
    const ScenarioPlan::Part& caller = *all_[index].model->part;
    regions.insert(caller.region);
    regions.insert(caller.spread.begin(), caller.spread.end());
  }
  for (const std::size_t one : regions) {
    for (const std::size_t other : regions) {
      const double bps = one < other ? line_between(traffic_.plan(), one, other).bandwidth_bps : 0;
      part.line_bps = bps > 0 ? std::min(part.line_bps, bps) : part.line_bps;
    }
  }
}

Exposure Exposures::behind_line(const Exposure& part) const {
  Exposure wide = part;
  wide.instances = 1;
  wide.spared.clear();
  wide.detached.clear();
  for (const Exposure& other : all_) {
    if (other.line_bps < kUnlimited) {
      wide.requests = std::max(wide.requests, other.requests);
      wide.timeout = std::min(wide.timeout, other.timeout);
    }
  }
  return wide;
}

Exposure Exposures::behind_reply(const Exposure& part) const {
  Exposure outbox = part;
  outbox.detached = users_apart_from(nullptr, true);
  return outbox;
}

/// The operations whose requests reach neither the part, nor a caller whose slots the part's
/// requests can fill. Without a part, these are all of them.
std::vector<std::string> Exposures::users_apart_from(const Exposure* part,
                                                     bool only_awaited) const {
  const std::vector<Traffic::Operation>& operations = traffic_.operations();
  std::vector<std::vector<std::size_t>> callees(operations.size());
  for (const Traffic::Operation& operation : operations) {
    for (const Traffic::Callee& callee : operation.callees) {
      if (!only_awaited || operation.profile->calls[callee.call].is_awaited) {
        callees[traffic_.index_of(operation)].push_back(callee.operation);
      }
    }
  }
  const auto is_held_up = [&](std::size_t operation) {
    const std::size_t index = index_of(*operations[operation].part);
    return part != nullptr && (&all_[index] == part ||
                               (part->callers.contains(index) && shares_slots(*all_[index].model)));
  };
  std::vector<std::string> apart;
  std::vector<std::string> harmed;
  for (const Traffic::Source& source : traffic_.sources()) {
    const Profile& users = source.part->plan.profile;
    const auto number = static_cast<std::size_t>(source.profile - users.sources.data());
    if (number < users.measured.size()) {
      std::vector<bool> is_seen(operations.size());
      std::vector<std::size_t> reached;
      add_depth_first(callees, source.callee, is_seen, reached);
      add_once(std::ranges::any_of(reached, is_held_up) ? harmed : apart, users.measured[number]);
    }
  }
  std::erase_if(apart, [&](const auto& name) { return find_in(harmed, name) != nullptr; });
  return apart;
}

/// A part that shares its machines with others can harm every operation.
void Exposures::add_spared(Exposure& part) const {
  if (part.model->part->machines.empty()) {
    part.spared = users_apart_from(&part, false);
    part.detached = users_apart_from(&part, true);
  }
  for (const std::size_t index : part.callers) {
    part.room = std::min(part.room, all_[index].model->profile().backlog_most);
  }
}

/// The harm that the system adds once requests have failed after this delay, as in a Holdback.
double Exposures::reaction_to(const Exposure& part, double delay) const {
  constexpr double kTriedPause = 1;  // see pause_trial.h
  if (is_full(part.attempts * part.busy) && part.attempts > 1 && delay > kTriedPause &&
      delay > part.timeout) {
    return kStormSeconds;
  }
  double longest = 0;
  for (const std::size_t index : part.callers) {
    const Exposure& caller = all_[index];
    for (const FailureThreshold& rule : caller.model->thresholds) {
      const bool is_noticed =
          rule.period == 0s ||
          delay > to_seconds(rule.timeout) + (rule.in_a_row - 1) * to_seconds(rule.period);
      for (const std::string& name : rule.watched) {
        const ScenarioPlan::Part* const watched = traffic_.plan().find_part(name);
        if (is_noticed && watched != nullptr && part.callers.contains(index_of(*watched))) {
          const bool is_of_one =
              rule.effect != FailureThreshold::Effect::kStopsCalls && &of(*watched) == &part;
          longest = std::max(longest,
                             seconds_of_effect(rule, *caller.model, *of(*watched).model) /
                                 (is_of_one ? part.instances : 1));
        }
      }
    }
    for (const Profile::Limit& limit : caller.model->profile().limits) {
      if (limit.kills && 2 * delay * part.requests / part.instances > limit.size) {
        longest = std::max(longest, restart_seconds(*caller.model));
      }
    }
  }
  return longest;
}

std::optional<Lump> Exposures::lump_at(const Exposure& part,
                                       const Holdback& held,
                                       double per_second,
                                       std::string clause) const {
  const double piled_up = held.delay * part.requests / part.instances;
  const bool may_fail = held.rejects || 2 * held.delay > part.timeout || 2 * piled_up > part.crowd;
  const double seconds = held.seconds + (may_fail ? reaction_to(part, held.delay) : 0);
  const double victims = seconds * part.requests + held.brought;
  if (victims < kLumpVictims) {
    return std::nullopt;
  }
  return Lump{.subject = traffic_.plan().common_name(*part.model->part),
              .clause = std::move(clause),
              .per_second = per_second,
              .harm_seconds = seconds,
              .delay_seconds = held.delay,
              .piled_up = piled_up + held.brought,
              .may_fail = may_fail,
              .spared = 2 * victims < part.room ? part.detached : part.spared};
}

Holdback stall_of(const Exposure& part, double seconds) {
  return {seconds / (part.instances * (1 - part.busy)), seconds};
}

double restart_seconds(const ComponentModel& component) {
  constexpr double kDetectionAndBackOff = 10;
  double longest = 0;
  for (const Fact<Duration>& delay : component.delays) {
    longest = std::max(longest, to_seconds(delay.value));
  }
  return longest + kDetectionAndBackOff;
}

double seconds_of_effect(const FailureThreshold& rule,
                         const ComponentModel& owner,
                         const ComponentModel& watched,
                         double failing) {
  constexpr double kChecksUntilSound = 4;
  // The mean number of attempts until enough of them succeed in a row.
  const double attempts = math::pow(std::max(1 - failing, 0.01), -rule.successes);
  const double seconds =
      rule.effect == FailureThreshold::Effect::kRestarts ? restart_seconds(watched)
      : rule.period > 0s ? (kChecksUntilSound + rule.successes * attempts) * to_seconds(rule.period)
                         : attempts * to_seconds(rule.lasts > 0s ? rule.lasts : owner.avoidance);
  return std::min(seconds, kStormSeconds);
}

}  // namespace napkin
