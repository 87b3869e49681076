#include "planning/remedies/suspects.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <utility>

#include "planning/remedies/key_values.h"
#include "planning/remedies/lost_parts.h"
#include "planning/remedies/run_signs.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/measure/result_queries.h"
#include "sim/model/autoscaling.h"
#include "sim/model/levers.h"
#include "sim/model/timeline_moves.h"

namespace napkin::planning {

namespace {

constexpr double kOfABusyResource = 0.9;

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
