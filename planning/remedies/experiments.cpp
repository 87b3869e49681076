#include "planning/remedies/experiments.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"

namespace napkin::planning {

namespace {

/// A moderate value uses at most this share of each limit, if a generous one does. Other seeds and
/// a little more load should not undo it.
constexpr double kUseWithMargin = 0.8;

/// A change helps if it leaves at most this share of the harm. Chance explains smaller gains.
constexpr double kHarmAfterHelp = 0.9;

/// More changes at once explain nothing.
constexpr std::size_t kCombinedMax = 4;

/// In each round of a combination, so many of the likeliest changes get a run.
constexpr std::size_t kTriesInRound = 6;

/// True if an objective that demands an exact value is missed on opposite sides.
bool overshoots(const Observation& before, const Observation& after, std::size_t goal) {
  const auto distance = [goal](const Observation& seen) {
    const bool is_exact = seen.run && goal < seen.run->expectations.size() &&
                          seen.run->expectations[goal].comparison == "==";
    const ExpectationResult* const objective = is_exact ? &seen.run->expectations[goal] : nullptr;
    return is_exact ? objective->value.value_or(objective->limit) - objective->limit : 0;
  };
  return distance(before) * distance(after) < 0;
}

}  // namespace

double excess_over(const ExpectationResult& objective) {
  constexpr double kFailed = 1e4;  // worse than any slow answer
  constexpr double kUnknown = 1e7;
  if (objective.failed && objective.verdict == Verdict::kInconclusive) {
    return kFailed;  // so few requests fail that the objective may hold
  }
  if (objective.failed || !objective.value) {
    return objective.verdict == Verdict::kMet
               ? 0
               : std::min(kFailed * used_of_limit(objective).value_or(kUnknown), kUnknown);
  }
  const double used = used_of_limit(objective).value_or(0);
  if (objective.verdict != Verdict::kMissed && holds(objective)) {
    return std::min(used, 1.0);
  }
  return std::isfinite(used) && used > 1 ? used : 2 + std::abs(*objective.value - objective.limit);
}

std::vector<std::string> Cure::settings() const {
  std::vector<std::string> all;
  for (const Change& change : changes) {
    all = joined(std::move(all), change.remedy.settings(change.value));
  }
  return all;
}

bool Cure::switches_off() const {
  return std::ranges::any_of(
      changes, [](const Change& one) { return one.value == "null" || one.value == "0"; });
}

bool Cure::gives_up() const {
  return !effects.empty() ||
         std::ranges::any_of(changes, [](const Change& one) { return one.remedy.weakens; });
}

std::optional<double> extra_cost_of(const Cure& cure, const Bill& before, const Bill& after) {
  for (const Cure::Change& change : cure.changes) {
    const auto is_bought = [&remedy = change.remedy](const std::string& part) {
      return remedy.key_class == KeyClass::kCapacity &&
             (remedy.key.starts_with(part + ".") ||
              remedy.key.starts_with("machines." + part + "."));
    };
    if (!change.remedy.has_price ||
        std::ranges::any_of(joined(before.without_price, after.without_price), is_bought)) {
      return std::nullopt;
    }
  }
  return after.fixed_dollars() - before.fixed_dollars();
}

Experiments::Experiments(Bench bench, Observation base, Goals missed)
    : bench_(std::move(bench)), missed_(std::move(missed)), base_(seen_[{}] = std::move(base)) {}

bool Experiments::has_unconfirmed(std::size_t goal) const {
  return find_in(unconfirmed_, goal) != nullptr;
}

std::optional<Remedy> Experiments::best_help(std::size_t goal) {
  constexpr double kHarmAfterClearHelp = 0.5;  // no other seed confirms it
  std::optional<Remedy> best;
  double least = kHarmAfterClearHelp * base_.excess[goal];
  for (const Remedy& remedy : helpers_) {
    if (Cure cure{.changes = {{remedy, ""}}};
        !remedy.weakens && take_large_step(cure) && screen(cure).excess[goal] < least &&
        screen(cure).excess[goal] > 1 && side_effects(*base_.run, *screen(cure).run).empty()) {
      least = screen(cure).excess[goal];
      best = remedy;
    }
  }
  return best;
}

const Observation& Experiments::screen(const Cure& cure) {
  const std::vector<std::string> settings = cure.settings();
  auto known = seen_.find(settings);
  if (known == seen_.end()) {
    known = seen_.emplace(settings, bench_.screen(settings)).first;
    variants_ += known->second.run ? 1 : 0;
  }
  return known->second;
}

/// None if it breaks an objective that held.
Experiments::Goals Experiments::turned_in(const Observation& seen) const {
  Goals turned;
  for (std::size_t index = 0; index < seen.excess.size(); ++index) {
    const bool is_goal = find_in(missed_, index) != nullptr;
    if (!is_goal && base_.excess[index] <= 1 && seen.excess[index] > 1) {
      return {};
    }
    if (is_goal && seen.excess[index] <= 1) {
      turned.push_back(index);
    }
  }
  return turned;
}

double Experiments::harm(const Observation& seen, const Goals& goals) {
  double product = 1;
  for (const std::size_t goal : goals) {
    product *= seen.excess.empty() ? HUGE_VAL : std::max(seen.excess[goal], kUseWithMargin);
  }
  return product;
}

/// True if a missed objective holds or was overshot, whatever happens to the others.
bool Experiments::has_gone_far_enough(const Observation& seen) const {
  return !seen.excess.empty() && std::ranges::any_of(missed_, [&](std::size_t goal) {
    return seen.excess[goal] <= 1 || overshoots(base_, seen, goal);
  });
}

/// Gives the last change its largest value that can run. False if there is none.
bool Experiments::take_large_step(Cure& cure) {
  Cure::Change& change = cure.changes.back();
  for (std::size_t count = change.remedy.values.size(); count > 0; count = count * 2 / 3) {
    change.value = change.remedy.values[count - 1];
    if (!screen(cure).excess.empty()) {
      return true;
    }
  }
  return false;
}

std::optional<Cure> Experiments::try_alone(const Remedy& remedy, bool goes_far) {
  Cure cure{.changes = {{remedy, ""}}};
  if (!take_large_step(cure)) {
    return std::nullopt;
  }
  const Observation& large = screen(cure);
  const bool helps = std::ranges::any_of(missed_, [&](std::size_t goal) {
    return large.excess[goal] < kHarmAfterHelp * base_.excess[goal];
  });
  // The step may have been too small, or so large that it did another harm.
  std::vector<std::string> others;
  if (helps || remedy.is_of_cause || goes_far) {
    others = {remedy.further.empty() ? cure.changes[0].value
                                     : remedy.further[remedy.further.size() / 2]};
  }
  if (helps && remedy.key_class != KeyClass::kCapacity) {
    others.push_back(remedy.values[remedy.values.size() / 3]);
    others.push_back(remedy.further.empty() ? others.back() : remedy.further.back());
  }
  for (const std::string& value : others) {
    cure.changes[0].value = has_gone_far_enough(screen(cure)) ? cure.changes[0].value : value;
  }
  if (has_gone_far_enough(screen(cure))) {
    // The right value may lie between two objectives, or between two misses of one.
    const bool is_far = find_in(remedy.further, cure.changes[0].value) != nullptr;
    for (const std::string& value : is_far ? remedy.further : remedy.values) {
      cure.changes[0].value = turned_in(screen(cure)).empty() ? value : cure.changes[0].value;
    }
  }
  cure.turned = turned_in(screen(cure));
  if (helps && !goes_far && remedy.key_class != KeyClass::kGiven) {
    helpers_.push_back(remedy);
  }
  std::optional<Cure> found = cure.turned.empty() ? std::nullopt : finish(cure);
  if (!found && !cure.turned.empty() && !remedy.further.empty() &&
      cure.changes[0].value == remedy.values.back()) {
    // The large step was only just enough, and only for this seed.
    cure.changes[0].value = remedy.further[remedy.further.size() / 2];
    cure.turned = turned_in(screen(cure));
    found = cure.turned.empty() ? std::nullopt : finish(cure);
  }
  return found;
}

/// Bisects the values below the present one of a change.
void Experiments::moderate(Cure& cure, std::size_t index) {
  const Observation& generous = screen(cure);
  const std::size_t effects = side_effects(*base_.run, *generous.run).size();
  const auto works = [&](const Observation& seen) {
    const auto has_margin = [&](std::size_t goal) {
      return seen.excess[goal] <= std::max(kUseWithMargin, (1 + 2 * generous.excess[goal]) / 3);
    };
    return !turned_in(seen).empty() && std::ranges::all_of(cure.turned, has_margin) &&
           side_effects(*base_.run, *seen.run).size() <= effects;
  };
  Cure::Change& change = cure.changes[index];
  const std::vector<std::string> values = joined(change.remedy.values, change.remedy.further);
  auto high = static_cast<std::size_t>(std::ranges::find(values, change.value) - values.begin());
  for (std::size_t low = 0; low < high;) {
    // The values for a busy resource begin at its need, so the first one often works.
    const std::size_t middle =
        low == 0 && change.remedy.is_of_busy_resource ? 0 : (low + high - 1) / 2;
    change.value = values[middle];
    if (works(screen(cure))) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  change.value = values[high];
}

/// If other seeds do not confirm the moderate values, the generous ones get their chance.
std::optional<Cure> Experiments::finish(const Cure& generous) {
  Cure mild = generous;
  for (std::size_t index = 0; index < mild.changes.size(); ++index) {
    moderate(mild, index);
  }
  for (Cure cure :
       mild.settings() == generous.settings() ? std::vector{mild} : std::vector{mild, generous}) {
    cure.confirmed = bench_.confirm(cure.settings());
    const Goals certain = turned_in(cure.confirmed);
    std::erase_if(cure.turned, [&](std::size_t goal) { return find_in(certain, goal) == nullptr; });
    if (!cure.turned.empty()) {
      cure.effects = side_effects(*base_.run, *screen(cure).run);
      cure.variants = variants_;
      return cure;
    }
  }
  if (generous.changes.front().remedy.key_class != KeyClass::kGiven) {
    unconfirmed_ = joined(std::move(unconfirmed_), generous.turned);
  }
  return std::nullopt;
}

/// Behind one full resource there may be another, so the remedy of the cause counts even if it
/// shows no gain yet.
bool Experiments::add_best_change(Cure& cure, const Goals& goals) {
  const Observation& present = screen(cure);
  std::vector<Remedy> next = bench_.suspects(cure.settings(), *present.run);
  std::erase_if(next, [](const Remedy& one) { return one.key_class == KeyClass::kGiven; });
  next.resize(std::min(next.size(), kTriesInRound));
  std::optional<Cure> best;
  double least = kHarmAfterHelp * harm(present, goals);
  for (const Remedy& remedy : joined(std::move(next), helpers_)) {
    Cure larger = cure;
    larger.changes.push_back({remedy, ""});
    const auto is_same = [&remedy](const Cure::Change& one) {
      return one.remedy.key == remedy.key;
    };
    if (remedy.weakens || std::ranges::any_of(cure.changes, is_same) || !take_large_step(larger)) {
      continue;
    }
    const double left = harm(screen(larger), goals);
    const bool is_as_good_and_free = best && left == least &&
                                     remedy.key_class == KeyClass::kSetting &&
                                     best->changes.back().remedy.key_class == KeyClass::kCapacity;
    if (left < least || is_as_good_and_free ||
        (!best && remedy.is_of_cause && !present.run->overloads.empty())) {
      least = std::min(least, left);
      best = std::move(larger);
    }
  }
  cure = best.value_or(cure);
  return best.has_value();
}

std::optional<Cure> Experiments::combine(const Goals& goals) {
  const auto turns_one = [&](const Cure& cure) {
    const Goals turned = turned_in(screen(cure));
    return std::ranges::find_first_of(turned, goals) != turned.end();
  };
  Cure cure;
  while (cure.changes.size() < 2 || !turns_one(cure)) {
    if (cure.changes.size() == kCombinedMax || !add_best_change(cure, goals)) {
      return std::nullopt;
    }
  }
  for (auto index = std::ssize(cure.changes) - 1; index >= 0 && cure.changes.size() > 2; --index) {
    Cure fewer = cure;
    fewer.changes.erase(fewer.changes.begin() + index);
    cure = turns_one(fewer) ? fewer : cure;
  }
  cure.turned = turned_in(screen(cure));
  return finish(cure);
}

}  // namespace napkin::planning
