#include "planning/remedies/experiments.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/stats/fullness.h"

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

/// The use of the bottleneck, if that is the resource which the candidate relieves; else 0.
double level_at(const RunResult& run, const Candidate& candidate) {
  const auto& limit = run.bottleneck;
  return limit && limit->component + "." + limit->resource == candidate.relieves ? limit->level : 0;
}

/// True if a cut-over has held up the writes, and the variant's run ends before that cut-over.
bool postpones_cut_over(const RunResult& before, const RunResult& after) {
  constexpr Duration kNoticedPause = 200ms;
  for (const ComponentResult& store : before.components) {
    const auto* const same = find_in(after.components, store.name, &ComponentResult::name);
    for (std::size_t index = 0; same != nullptr && index < store.moves.size(); ++index) {
      const DataMove& move = store.moves[index];
      const Time end = move.switched_at.value_or(before.duration);
      if (move.switched_at && end - move.stopped_at.value_or(end) > kNoticedPause &&
          (index >= same->moves.size() || !same->moves[index].switched_at)) {
        return true;
      }
    }
  }
  return false;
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

Experiments::Experiments(Bench bench, Observation base, Goals missed)
    : bench_(std::move(bench)), missed_(std::move(missed)), base_(seen_[{}] = std::move(base)) {
  NAPKIN_ASSERT(base_.run != nullptr && !missed_.empty() && missed_.back() < base_.excess.size());
}

bool Experiments::has_unconfirmed(std::size_t goal) const {
  return find_in(unconfirmed_, goal) != nullptr;
}

std::optional<Candidate> Experiments::best_help(std::size_t goal) {
  constexpr double kHarmAfterClearHelp = 0.5;  // no other seed confirms it
  std::optional<Candidate> best;
  double least = kHarmAfterClearHelp * base_.excess[goal];
  for (const Candidate& candidate : helpers_) {
    if (Remedy remedy{.changes = {{candidate, ""}}};
        !candidate.weakens && take_large_step(remedy) && screen(remedy).excess[goal] < least &&
        screen(remedy).excess[goal] > 1 && side_effects(*base_.run, *screen(remedy).run).empty()) {
      least = screen(remedy).excess[goal];
      best = candidate;
    }
  }
  return best;
}

const Observation& Experiments::screen(const Remedy& remedy) {
  const std::vector<std::string> settings = remedy.settings();
  auto known = seen_.find(settings);
  if (known == seen_.end()) {
    known = seen_.emplace(settings, bench_.screen(settings)).first;
    variants_ += known->second.run ? 1 : 0;
  }
  return known->second;
}

/// None if it breaks an objective that held.
Experiments::Goals Experiments::turned_in(const Observation& seen) const {
  if (seen.run && postpones_cut_over(*base_.run, *seen.run)) {
    return {};
  }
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
bool Experiments::take_large_step(Remedy& remedy) {
  Remedy::Change& change = remedy.changes.back();
  for (std::size_t count = change.candidate.values.size(); count > 0; count = count * 2 / 3) {
    change.value = change.candidate.values[count - 1];
    if (!screen(remedy).excess.empty()) {
      return true;
    }
  }
  return false;
}

std::optional<Remedy> Experiments::try_alone(const Candidate& candidate, bool goes_far) {
  NAPKIN_ASSERT(!candidate.values.empty());
  Remedy remedy{.changes = {{candidate, candidate.advised}}};
  if (!candidate.advised.empty() && !goes_far && turned_in(screen(remedy)) == missed_ &&
      std::ranges::all_of(missed_, [&](std::size_t goal) {
        return screen(remedy).excess[goal] <= kUseWithMargin;
      })) {
    if (std::optional<Remedy> advised = confirm(remedy)) {
      return advised;
    }
  }
  if (!take_large_step(remedy)) {
    return std::nullopt;
  }
  const Observation& large = screen(remedy);
  const bool helps = std::ranges::any_of(missed_, [&](std::size_t goal) {
    return large.excess[goal] < kHarmAfterHelp * base_.excess[goal];
  });
  // The step may have been too small, or so large that it did another harm.
  std::vector<std::string> others;
  if (helps || candidate.is_of_cause || goes_far) {
    others = {candidate.further.empty() ? remedy.changes[0].value
                                        : candidate.further[candidate.further.size() / 2]};
  }
  if (helps && candidate.key_class != KeyClass::kCapacity) {
    others.push_back(candidate.values[candidate.values.size() / 3]);
    others.push_back(candidate.further.empty() ? others.back() : candidate.further.back());
  }
  for (const std::string& value : others) {
    remedy.changes[0].value = has_gone_far_enough(screen(remedy)) ? remedy.changes[0].value : value;
  }
  if (has_gone_far_enough(screen(remedy))) {
    // The right value may lie between two objectives, or between two misses of one.
    const bool is_far = find_in(candidate.further, remedy.changes[0].value) != nullptr;
    for (const std::string& value : is_far ? candidate.further : candidate.values) {
      remedy.changes[0].value = turned_in(screen(remedy)).empty() ? value : remedy.changes[0].value;
    }
  }
  remedy.turned = turned_in(screen(remedy));
  if (helps && !goes_far && candidate.key_class != KeyClass::kGiven) {
    helpers_.push_back(candidate);
  }
  std::optional<Remedy> found = remedy.turned.empty() ? std::nullopt : finish(remedy);
  if (!found && !remedy.turned.empty() && !candidate.further.empty() &&
      remedy.changes[0].value == candidate.values.back()) {
    // The large step was only just enough, and only for this seed.
    remedy.changes[0].value = candidate.further[candidate.further.size() / 2];
    remedy.turned = turned_in(screen(remedy));
    found = remedy.turned.empty() ? std::nullopt : finish(remedy);
  }
  return found;
}

/// Bisects the values below the present one of a change.
void Experiments::moderate(Remedy& remedy, std::size_t index) {
  const Observation& generous = screen(remedy);
  const std::size_t effects = side_effects(*base_.run, *generous.run).size();
  constexpr double kSameUse = 0.05;
  const auto use_of = [&](const Observation& seen) {
    return level_at(*seen.run, remedy.changes[index].candidate);
  };
  const auto works = [&](const Observation& seen) {
    const auto has_margin = [&](std::size_t goal) {
      return seen.excess[goal] <= std::max(kUseWithMargin, (1 + 2 * generous.excess[goal]) / 3);
    };
    return !turned_in(seen).empty() && std::ranges::all_of(remedy.turned, has_margin) &&
           use_of(seen) <= std::max(kUseWithMargin, use_of(generous) + kSameUse) &&
           side_effects(*base_.run, *seen.run).size() <= effects;
  };
  Remedy::Change& change = remedy.changes[index];
  const std::vector<std::string> values = joined(change.candidate.values, change.candidate.further);
  auto high = static_cast<std::size_t>(std::ranges::find(values, change.value) - values.begin());
  NAPKIN_ASSERT(high < values.size());
  const std::size_t first = high;
  for (std::size_t low = 0; low < high;) {
    // The values for a busy resource begin at its need, so the first one often works.
    const std::size_t middle =
        low == 0 && change.candidate.is_of_busy_resource ? 0 : (low + high - 1) / 2;
    change.value = values[middle];
    if (works(screen(remedy))) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  // A timer acts at a threshold, which one run does not place exactly, and more margin is free.
  if (high < first && change.candidate.key_class == KeyClass::kSetting &&
      !change.candidate.weakens && parse_quantity(values[high], QuantityKind::kDuration)) {
    change.value = values[high + 1];
    high += works(screen(remedy)) ? 1 : 0;
  }
  change.value = values[high];
}

std::optional<Remedy> Experiments::confirm(Remedy proposal) {
  proposal.turned = turned_in(screen(proposal));
  if (proposal.turned.empty()) {
    return std::nullopt;
  }
  const std::vector<std::string> settings = proposal.settings();
  if (!confirmed_.contains(settings)) {
    confirmed_.emplace(settings, bench_.confirm(settings));
  }
  proposal.confirmed = confirmed_.at(settings);
  const Goals certain = turned_in(proposal.confirmed);
  std::erase_if(proposal.turned,
                [&](std::size_t goal) { return find_in(certain, goal) == nullptr; });
  proposal.effects = side_effects(*base_.run, *screen(proposal).run);
  proposal.variants = variants_;
  proposal.events = bench_.events();
  return proposal.turned.empty() ? std::nullopt : std::optional(std::move(proposal));
}

std::optional<Remedy> Experiments::try_together(const std::vector<Candidate>& candidates) {
  // A key can be a candidate for several reasons, and takes one value.
  Remedy remedy;
  std::set<std::string> paths;
  for (const Candidate& candidate : candidates) {
    if (paths.insert(candidate.path).second) {
      remedy.changes.push_back({candidate, candidate.values.back()});
    }
  }
  if (remedy.changes.size() < 2) {
    return std::nullopt;
  }
  remedy.turned = turned_in(screen(remedy));
  return remedy.turned.empty() ? std::nullopt : finish(remedy);
}

/// The seed of the search may have been lucky. The next value of a free setting often mends that.
Remedy Experiments::with_margin(Remedy remedy) {
  const auto has_margin = [&remedy](const Observation& seen) {
    return !seen.excess.empty() && std::ranges::all_of(remedy.turned, [&seen](std::size_t goal) {
      return seen.excess[goal] <= kUseWithMargin;
    });
  };
  NAPKIN_ASSERT(!remedy.changes.empty());
  Remedy safer = remedy;
  Remedy::Change& change = safer.changes.back();
  const std::vector<std::string> values = joined(change.candidate.values, change.candidate.further);
  const auto present = std::ranges::find(values, change.value);
  if (has_margin(remedy.confirmed) || change.candidate.key_class != KeyClass::kSetting ||
      values.end() - present < 2) {
    return remedy;
  }
  change.value = *std::next(present);
  const std::optional<Remedy> next = has_margin(screen(safer)) ? confirm(safer) : std::nullopt;
  return next && has_margin(next->confirmed) && next->harm() <= remedy.harm() ? *next : remedy;
}

/// If other seeds do not confirm the moderate values, the next ones and then the generous ones get
/// their chance.
std::optional<Remedy> Experiments::finish(const Remedy& generous) {
  Remedy mild = generous;
  for (std::size_t index = 0; index < mild.changes.size(); ++index) {
    moderate(mild, index);
  }
  Remedy safer = mild;
  for (std::size_t index = 0; index < safer.changes.size(); ++index) {
    Remedy::Change& change = safer.changes[index];
    const std::vector<std::string> values =
        joined(change.candidate.values, change.candidate.further);
    if (change.value != generous.changes[index].value) {
      const auto milder = std::ranges::find(values, change.value);
      NAPKIN_ASSERT(values.end() - milder > 1);  // the generous value comes later
      change.value = *std::next(milder);
    }
  }
  std::optional<Remedy> best;
  for (const Remedy& proposal : {mild, safer, generous}) {
    if (!best || best->turned.size() < generous.turned.size()) {
      std::optional<Remedy> remedy = confirm(proposal);
      if (remedy && (!best || remedy->turned.size() > best->turned.size())) {
        best = std::move(remedy);
      }
    }
  }
  if (best) {
    return with_margin(std::move(*best));
  }
  if (generous.changes.front().candidate.key_class != KeyClass::kGiven) {
    unconfirmed_ = joined(std::move(unconfirmed_), generous.turned);
  }
  return std::nullopt;
}

/// Behind one full resource there may be another, so the remedy of the cause counts even if it
/// shows no gain yet.
bool Experiments::add_best_change(Remedy& remedy, const Goals& goals) {
  const Observation& present = screen(remedy);
  std::vector<Candidate> next = bench_.suspects(remedy.settings(), *present.run);
  std::erase_if(next, [](const Candidate& one) { return one.key_class == KeyClass::kGiven; });
  next.resize(std::min(next.size(), kTriesInRound));
  std::optional<Remedy> best;
  double least = kHarmAfterHelp * harm(present, goals);
  for (const Candidate& candidate : joined(std::move(next), helpers_)) {
    Remedy larger = remedy;
    larger.changes.push_back({candidate, ""});
    const auto is_same = [&candidate](const Remedy::Change& one) {
      return one.candidate.key == candidate.key;
    };
    if (candidate.weakens || std::ranges::any_of(remedy.changes, is_same) ||
        !take_large_step(larger)) {
      continue;
    }
    const double left = harm(screen(larger), goals);
    const bool is_as_good_and_free =
        best && left == least && candidate.key_class == KeyClass::kSetting &&
        best->changes.back().candidate.key_class == KeyClass::kCapacity;
    if (left < least || is_as_good_and_free ||
        (!best && candidate.is_of_cause &&
         (!present.run->overloads.empty() || is_full(level_at(*present.run, candidate)) ||
          (candidate.is_hardware && remedy.changes.empty())))) {
      least = std::min(least, left);
      best = std::move(larger);
    }
  }
  remedy = best.value_or(remedy);
  return best.has_value();
}

bool Experiments::turns_one(const Remedy& remedy, const Goals& goals) {
  const Goals turned = turned_in(screen(remedy));
  return std::ranges::find_first_of(turned, goals) != turned.end();
}

/// Each change has been tried alone, so two of them stay.
std::optional<Remedy> Experiments::finish_fewest(Remedy remedy, const Goals& goals) {
  for (auto index = std::ssize(remedy.changes) - 1; index >= 0 && remedy.changes.size() > 2;
       --index) {
    Remedy fewer = remedy;
    fewer.changes.erase(fewer.changes.begin() + index);
    remedy = turns_one(fewer, goals) ? fewer : remedy;
  }
  remedy.turned = turned_in(screen(remedy));
  return finish(remedy);
}

std::optional<Remedy> Experiments::combine(const Goals& goals) {
  Remedy remedy;
  while (remedy.changes.size() < 2 || !turns_one(remedy, goals)) {
    if (remedy.changes.size() == kCombinedMax || !add_best_change(remedy, goals)) {
      return std::nullopt;
    }
  }
  return finish_fewest(std::move(remedy), goals);
}

std::optional<Remedy> Experiments::try_best_of_each(const std::vector<Candidate>& candidates) {
  const auto harm_alone = [this](const Remedy::Change& change) {
    return harm(screen({.changes = {change}}), missed_);
  };
  Remedy remedy;
  for (const Candidate& candidate : candidates) {
    Remedy alone{.changes = {{candidate, ""}}};
    if (!take_large_step(alone) || turns_one(alone, missed_)) {
      continue;
    }
    const auto same = std::ranges::find(
        remedy.changes, candidate.key, [](const Remedy::Change& one) { return one.candidate.key; });
    if (same == remedy.changes.end() && remedy.changes.size() < kCombinedMax) {
      remedy.changes.push_back(alone.changes.front());
    } else if (same != remedy.changes.end() &&
               harm_alone(alone.changes.front()) < harm_alone(*same)) {
      *same = alone.changes.front();
    }
  }
  return remedy.changes.size() > 1 && turns_one(remedy, missed_)
             ? finish_fewest(std::move(remedy), missed_)
             : std::nullopt;
}

}  // namespace napkin::planning
