#include "planning/remedies/suspects.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <utility>

#include "planning/remedies/key_values.h"
#include "planning/remedies/lost_parts.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/measure/result_queries.h"
#include "sim/model/autoscaling.h"
#include "sim/model/levers.h"
#include "sim/model/timeline_moves.h"

namespace napkin::planning {

namespace {

// The weights only order the runs. Each fact multiplies that of a change.
constexpr double kAtTheCause = 1;     // the victims lost their time or failed at this component
constexpr double kOnTheirPath = 0.6;  // they passed it
constexpr double kNextToIt = 0.4;     // a component on their path calls it
constexpr double kElsewhere = 0.1;
constexpr double kByTheAuthor = 4;  // a value that someone chose is more often wrong than a default
constexpr double kByAProduct = 1.5;
constexpr double kWithoutSign = 0.1;
constexpr double kOfATrade = 0.7;
constexpr double kTellingShare = 0.02;  // of the run, for a timer
constexpr double kUndeclared = 0.25;    // a change that only the type of a setting suggests
constexpr double kOfABusyResource = 0.9;
constexpr double kOfADecision =
    26;  // above a written value of the bottleneck, and the rate of a copy

/// Below this use, a resource hardly makes a request wait.
constexpr double kBusyUse = 0.3;

/// The facts of a run that speak for a change.
class RunSigns {
 public:
  RunSigns(const SystemModel& model, const Shortfall& shortfall, const RunResult& result)
      : model_(model),
        result_(result),
        has_fault_(!result.timeline.empty() || shortfall.availability) {
    for (const Cause& cause : result.causes) {
      add_cause(cause);
    }
    for (const CalculatedLoad& one : shortfall.calculated) {
      add_wait(one.component, one.resource, one.resource);
      raise(one.component, kAtTheCause);
      overloaded_.push_back(one.component);
      has_failures_ = has_failures_ || one.load > 1;
    }
    for (const ExpectationResult& objective : result.expectations) {
      const std::string& target = objective.measure.target;
      raise(target.substr(0, target.find_first_of(".[")),
            objective.verdict == Verdict::kMissed ? kAtTheCause : 0);
    }
    raise(result.bottleneck ? result.bottleneck->component : "",
          result.overloads.empty() ? kNextToIt : kAtTheCause);
    for (const TimelineEvent& event : result.timeline) {
      for (const std::string& hit : event.components) {
        raise(hit, kOnTheirPath);
      }
    }
    // A name has no stop in a trace, but it decides where the requests go after a fault.
    for (const ComponentModel& component : model.components()) {
      raise(component.name(), has_fault_ && component.profile().spreads_users ? kAtTheCause : 0);
    }
    for (const ComponentResult& component : result.components) {
      for (const auto& [callee, operation] : component.calls) {
        raise(callee, nearness(component.name) >= kOnTheirPath ? kNextToIt : 0);
      }
      add_failures(component.caused);
    }
    for (const OperationResult& operation : result.operations) {
      add_failures(operation.tally.failed);
    }
    for (const Control& control : model.plan().controls) {
      raise(control.name, kAtTheCause);
    }
  }

  [[nodiscard]] bool is_in_chain(const Lever& lever, const LeverMove& move) const {
    return move.way == chain_way_ && find_in(chain_, lever.key) != nullptr;
  }

  [[nodiscard]] bool is_of_decision(const Lever& lever, const LeverMove& move) const {
    return move.is_declared && find_in(decisive_, lever.key) != nullptr;
  }

  [[nodiscard]] double weight_of(const Lever& lever, const LeverMove& move) const {
    if (is_in_chain(lever, move) || is_of_decision(lever, move)) {
      return (move.weakens ? kOfATrade : 1) * kOfADecision;
    }
    if (is_advised(lever) && !move.weakens) {
      return kByTheAuthor;
    }
    const double place = place_of(lever);
    const double author = lever.is_written                   ? kByTheAuthor
                          : lever.origin == Origin::kProduct ? kByAProduct
                                                             : 1;
    const bool has_sign = move.signs.empty() || (has_fault_ && is_among("fault", move.signs)) ||
                          (has_timeouts_ && is_among("timeouts", move.signs)) ||
                          (has_failures_ && is_among("failures", move.signs)) ||
                          (is_among("busy", move.signs) && is_busy(lever));
    const ComponentModel* const owner = model_.find(lever.component);
    if (has_outage_ && place == kAtTheCause && owner != nullptr && !owner->load &&
        lever.key_class == KeyClass::kSetting && lever.unit == QuantityKind::kDuration &&
        move.signs == "fault" && move.way == LeverMove::Way::kLess && !move.weakens &&
        lever.origin != Origin::kDefault) {
      // The longest timer of the recovery has the largest part in an outage.
      const double seconds =
          parse_quantity(lever.text(), lever.unit).value_or(Quantity{}).value / 1e9;
      const double share = seconds / to_seconds(result_.duration);
      if (share > kTellingShare && share <= 1) {
        return kByTheAuthor + share;
      }
    }
    return (move.weakens ? kOfATrade : 1) * place * author *
           (!move.is_declared ? (author == kByTheAuthor ? kUndeclared : kUndeclared * kWithoutSign)
            : has_sign        ? 1
                              : kWithoutSign) *
           (is_awaited(lever.key) && move.way == LeverMove::Way::kMore ? kOfTheBottleneck : 1);
  }

  /// True for a protection against the dead server for which the victims have waited in vain.
  [[nodiscard]] bool guards_cause(const Lever& lever, const LeverMove& move) const {
    return move.guards == Danger::kDeadServer && find_in(silent_, lever.component) != nullptr;
  }

  /// Without a traced victim, each component may be on their path.
  [[nodiscard]] bool is_on_path(const Lever& lever) const {
    return !has_victims_ || place_of(lever) >= kNextToIt;
  }

 private:
  /// True if a notice about a component at the cause names this key, which the scenario lacks.
  [[nodiscard]] bool is_advised(const Lever& lever) const {
    const std::string word = lever.key.substr(lever.key.rfind('.') + 1);
    return !lever.value && word.find('_') != std::string::npos &&
           std::ranges::any_of(result_.notices.all, [&](const Notice& one) {
             return (one.subject == lever.component || one.subject == lever.callee) &&
                    nearness(one.subject) == kAtTheCause &&
                    one.text.find(" " + word) != std::string::npos;
           });
  }

  [[nodiscard]] double place_of(const Lever& lever) const {
    return lever.component.empty() ? kAtTheCause
           : lever.callee.empty()  ? nearness(lever.component)
                                   : (nearness(lever.component) + nearness(lever.callee)) / 2;
  }

  /// Without a resource of that name, the victims have waited for the `policy`.
  void add_wait(const std::string& component, const std::string& name, const std::string& policy) {
    const auto* const owner = find_in(result_.components, component, &ComponentResult::name);
    if (owner != nullptr && !owner->instances.empty()) {
      const auto* const resource =
          find_in(owner->instances.front().resources, name, &ResourceResult::name);
      awaited_.push_back(resource == nullptr ? "." + policy : resource->key.path);
    }
  }

  void add_cause(const Cause& cause) {
    has_outage_ = has_outage_ || (cause.event && cause.event->verb.harm == Harm::kStops);
    const ComponentModel* const hit = model_.find(cause.stop.at.component);
    if (cause.event && cause.event->verb.harm == Harm::kStops && cause.stop.failure == "time_out" &&
        hit != nullptr && hit->instances > 1) {
      silent_.push_back(hit->name());
    }
    has_victims_ = has_victims_ || cause.victim;
    for (const std::string& name : {cause.component,
                                    cause.stop.at.component,
                                    cause.stop.caller.component,
                                    cause.missed_cache}) {
      raise(name, kAtTheCause);
    }
    for (const Sender& sender : cause.senders) {
      raise(sender.component, kOnTheirPath);
    }
    for (const VictimStop& stop : cause.victim ? cause.victim->stops : std::vector<VictimStop>()) {
      raise(stop.at.component, kOnTheirPath);
      raise(stop.caller.component, kOnTheirPath);
    }
    add_wait(cause.limit ? cause.limit->component : cause.stop.at.component,
             cause.limit ? cause.limit->resource : cause.stop.resource,
             cause.stop.resource);
    add_keys(cause);
    for (const Cause& other : cause.others) {
      add_cause(other);
    }
  }

  /// The timeout that has ended a long wait in a queue or an outage is no suspect of its own, and
  /// neither is a breaker that protects a full resource.
  void add_keys(const Cause& cause) {
    const std::vector<std::string> paths = collected(cause.keys, &CauseKey::path);
    if (cause.use_of_others || (cause.rule && (!cause.limit || Holdup::is_decision(*cause.rule)))) {
      decisive_ = joined(std::move(decisive_), paths);
    } else if (chain_.empty() &&
               (cause.kind == CauseKind::kTimeout || cause.kind == CauseKind::kRetries)) {
      chain_ = paths;
      chain_way_ =
          cause.kind == CauseKind::kTimeout ? LeverMove::Way::kMore : LeverMove::Way::kLess;
    }
  }

  void add_failures(const FailureCounts& counts) {
    has_failures_ = has_failures_ || !counts.empty();
    has_timeouts_ = has_timeouts_ || counts.contains("time_out");
  }

  /// The copies of a component share their keys.
  [[nodiscard]] std::string entry_of(const std::string& name) const {
    const ComponentModel* const component = model_.find(name);
    return component == nullptr ? name : component->key.substr(component->key.rfind('.') + 1);
  }

  void raise(const std::string& name, double weight) {
    double& known = nearness_[entry_of(name)];
    known = std::max(known, weight);
  }

  [[nodiscard]] double nearness(const std::string& name) const {
    const auto found = nearness_.find(entry_of(name));
    return std::max(kElsewhere, found == nearness_.end() ? 0 : found->second);
  }

  [[nodiscard]] bool is_awaited(const std::string& key) const {
    // A policy is recorded by the last word of its key.
    return std::ranges::any_of(awaited_, [&key](const std::string& one) {
      return one.starts_with('.') ? key.ends_with(one) : key == one;
    });
  }

  /// Its own resource, or if it has none, any one of its component.
  [[nodiscard]] bool is_busy(const Lever& lever) const {
    bool has_own = false;
    bool is_own_busy = is_awaited(lever.key);
    bool is_any_busy = find_in(overloaded_, lever.component) != nullptr;
    const auto* const owner = find_in(result_.components, lever.component, &ComponentResult::name);
    for (std::size_t index = 0; owner != nullptr && index < owner->instances.size(); ++index) {
      for (const ResourceResult& resource : owner->instances[index].resources) {
        const bool is_loaded = level_of(result_, resource) >= kBusyUse || resource.refused > 0;
        has_own = has_own || resource.key.path == lever.key;
        is_own_busy = is_own_busy || (is_loaded && resource.key.path == lever.key);
        is_any_busy = is_any_busy || is_loaded;
      }
    }
    return has_own || lever.unit == QuantityKind::kBandwidth ? is_own_busy : is_any_busy;
  }

  const SystemModel& model_;
  const RunResult& result_;
  bool has_fault_;
  bool has_outage_ = false;
  bool has_victims_ = false;
  bool has_timeouts_ = false;
  bool has_failures_ = false;
  std::map<std::string, double> nearness_;  // to the victims, by the entry of a component
  std::vector<std::string> awaited_;        // the keys of the resources for which they waited
  std::vector<std::string> overloaded_;     // components, by arithmetic
  std::vector<std::string> silent_;         // components with a dead server that callers still call
  std::vector<std::string> decisive_;       // those of the decisions that have stopped them
  std::vector<std::string> chain_;          // the timeouts or the retries on their way
  LeverMove::Way chain_way_ = LeverMove::Way::kMore;
};

/// A resource knows the values that its load needs, and the machines that more instances need.
void add_capacity_suspect(const SystemModel& model,
                          Candidate capacity,
                          Candidate* same,
                          std::vector<Candidate>& all) {
  const double weight = capacity.is_of_cause ? kByTheAuthor : kOfABusyResource;
  (same == nullptr ? capacity : *same).is_of_busy_resource = true;
  if (same == nullptr) {
    capacity.key = capacity.path;
    capacity.present = model.value_text(capacity.path);
    capacity.weight = weight;
    all.push_back(std::move(capacity));
    return;
  }
  same->weight = std::max(same->weight, weight);
  same->relieves = capacity.relieves;
  same->is_of_cause = capacity.is_of_cause;
  if (capacity.is_hardware) {
    same->path = capacity.companions.empty() ? same->path : capacity.path;
    same->is_hardware = true;
    same->values = std::move(capacity.values);
    same->companions = std::move(capacity.companions);
    same->further.clear();
  } else if (const auto needed = parse_number<double>(capacity.values.front())) {
    while (same->values.size() > 1 &&
           parse_number<double>(same->values.front()).value_or(HUGE_VAL) < *needed) {
      same->values.erase(same->values.begin());
    }
  }
}

/// The value that a cause proposes gets the first run of its key.
void add_advised(const SystemModel& model, const std::string& advice, std::vector<Candidate>& all) {
  const std::size_t sign = advice.find('=');
  if (sign == std::string::npos) {
    return;
  }
  const std::string key = advice.substr(0, sign);
  auto same = std::ranges::find(all, key, &Candidate::key);
  if (same == all.end()) {
    same = all.insert(same,
                      {.path = key,
                       .values = {advice.substr(sign + 1)},
                       .relieves = key.substr(0, key.find('.')),
                       .key_class = KeyClass::kSetting,
                       .key = key,
                       .present = model.value_text(key)});
  } else if (same->present.empty()) {
    same->values = {advice.substr(sign + 1)};
  }
  same->advised = same->values.front() == "null" ? "" : advice.substr(sign + 1);
  same->weight = std::max(same->weight, kOfTheBottleneck);
  same->is_of_cause = true;
}

/// No setting mends the loss of the only instance, so a second one comes before all of them.
void put_replicas_first(const ScenarioPlan& plan,
                        const RunResult& result,
                        std::vector<Candidate>& all) {
  for (const LostPart& part : lost_parts(plan, result)) {
    Candidate* const more = find_in(all, part.replica.key, &Candidate::key);
    if (more != nullptr && part.is_lone && !part.is_named_whole) {
      more->weight = part.replica.weight;
      more->is_of_cause = true;
      add_servers_for_copies(*SystemModel(plan).find(part.component), *more);
    }
  }
}

/// The rate of a copy comes first. The size before a move is no remedy: it would need another move.
void put_moves_first(const ScenarioPlan& plan,
                     const RunResult& result,
                     std::vector<Candidate>& all) {
  constexpr double kOfACopy = kByTheAuthor * kOfTheBottleneck + 1;
  for (const TimelineMove& move : moves_of(plan)) {
    const auto* const store = find_in(result.components, move.component, &ComponentResult::name);
    const DataMove* const copy = store == nullptr || !move.copies()
                                     ? nullptr
                                     : find_in(store->moves, move.plan.kind, &DataMove::kind);
    if (copy == nullptr || copy->rate() <= 0) {
      continue;
    }
    std::erase_if(all, [&](const Candidate& one) {
      return !move.size_path.empty() && one.key == move.size_path;
    });
    const Candidate* const known = find_in(all, move.rate_path, &Candidate::key);
    Candidate slower{
        .path = known == nullptr ? move.rate_path : known->path,
        .values = {},
        .relieves = "the move of " + move.component,
        .is_of_cause = true,
        .weight = kOfACopy,
        .key_class = KeyClass::kSetting,
        .key = move.rate_path,
        .present = known == nullptr || known->present.empty() ? "unlimited" : known->present,
        .word = move.method == nullptr ? "" : move.method->throttle,
        .risk = "the move takes longer",
        .slows_copy_of = move.component};
    for (const double times : {1.5, 2.0, 3.0, 4.0, 8.0, 16.0, 64.0}) {
      const double rate =
          move.plan.streams * round_to_digits(copy->rate() / move.plan.streams / times, 2);
      (times <= 8 ? slower.values : slower.further)
          .push_back(move.setting_for(rate).substr(move.rate_path.size() + 1));
    }
    // Its values follow from the measured rate, and replace the guesses for a key without a number.
    std::erase_if(all, [&](const Candidate& one) {
      return one.key == slower.key && slower.present == "unlimited";
    });
    all.push_back(std::move(slower));
  }
}

/// Many more instances of a part that is not busy would only dilute the fault of one of them.
void limit_idle_fleets(const SystemModel& model,
                       const RunResult& result,
                       std::vector<Candidate>& all) {
  const bool is_all_idle = !result.bottleneck || result.bottleneck->level < kBusyUse;
  for (const ComponentModel& component : model.components()) {
    for (Candidate& one : all) {
      const Fact<double>* const size = find_in(component.sizes, one.key, &Fact<double>::key);
      if (size != nullptr && one.key_class == KeyClass::kCapacity &&
          (is_all_idle || !one.is_of_busy_resource)) {
        one.further.clear();
        while (one.values.size() > 1 &&
               parse_quantity(one.values.back(), QuantityKind::kCount).value_or(Quantity{}).value >
                   2 * size->value + 2) {
          one.values.pop_back();
        }
      }
    }
  }
}

}  // namespace

std::vector<Candidate> suspects_for(const ScenarioPlan& plan,
                                    const Shortfall& shortfall,
                                    const RunResult& calm) {
  const RunResult& result = shortfall.run ? *shortfall.run : calm;
  const SystemModel model(plan);
  const RunSigns signs(model, shortfall, result);
  const TimesOfRun times = TimesOfRun::of(result);
  std::vector<Candidate> all;
  for (const Lever& lever : levers_of(model)) {
    for (const LeverMove& move : lever.moves) {
      // The words of a long list come after the other changes.
      const auto words = std::ranges::count(lever.moves, LeverMove::Way::kTo, &LeverMove::way);
      const double share = move.is_declared || words <= 3 ? 1 : 3 / static_cast<double>(words);
      for (Candidate& candidate : candidates_of(lever, move, times)) {
        candidate.weight = share * signs.weight_of(lever, move);
        candidate.is_of_cause = signs.guards_cause(lever, move);
        candidate.is_on_path = signs.is_on_path(lever);
        candidate.is_in_chain = signs.is_in_chain(lever, move);
        candidate.is_of_decision = signs.is_of_decision(lever, move);
        all.push_back(std::move(candidate));
      }
    }
  }
  for (Candidate& capacity : capacities_for(plan, shortfall, calm)) {
    const auto same = std::ranges::find(all, capacity.path, &Candidate::key);
    add_capacity_suspect(model, std::move(capacity), same == all.end() ? nullptr : &*same, all);
  }
  if (shortfall.calculated.empty() &&
      std::ranges::any_of(result.timeline, &TimelineEvent::is_fault)) {
    limit_idle_fleets(model, result, all);
  }
  add_advised(model, shortfall.availability ? shortfall.availability->check : "", all);
  for (const Cause& cause : result.causes) {
    add_advised(model, cause.advice, all);
  }
  std::erase_if(all, [&model](const Candidate& one) {
    return is_overridden(model, one.key) || is_overridden(model, one.path);
  });
  put_moves_first(plan, result, all);
  put_replicas_first(plan, result, all);
  std::multimap<double, Candidate, std::greater<>> by_weight;
  for (Candidate& candidate : all) {
    const double weight = candidate.weight;
    by_weight.emplace(weight, std::move(candidate));
  }
  all.clear();
  for (auto& entry : by_weight) {
    const auto repeats = [&entry](const Candidate& one) {
      return one.path == entry.second.path && one.values == entry.second.values;
    };
    if (std::ranges::none_of(all, repeats)) {
      all.push_back(std::move(entry.second));
    }
  }
  return all;
}

}  // namespace napkin::planning
