// The experiments that change several keys at once.

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "planning/remedies/experiments.h"
#include "planning/remedies/suspects.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

/// More changes at once explain nothing, unless each has a cause of its own.
constexpr std::size_t kCombinedMax = 4;

/// In each round of a combination, so many of the likeliest changes get a run.
constexpr std::size_t kTriesInRound = 6;

/// So many causes are removed one after the other.
constexpr std::size_t kCausesMax = 10;

/// Any other change may hide a cause behind a harm of its own, as a tiny timeout does.
bool addresses_cause(const Candidate& one) {
  return one.is_of_cause || one.is_of_decision || one.weight >= kOfTheBottleneck;
}

/// The changes that may remove a cause: first those at its own component, and in each place the
/// direct ones before the merely likely ones. For the first cause, these get a trial alone anyway.
/// A weaker guarantee comes last.
std::vector<Candidate> changes_for(const std::string& cause,
                                   const std::vector<Candidate>& suspects,
                                   bool is_first) {
  const std::string part = cause.substr(0, cause.find_first_of(".:")) + ".";
  std::array<std::vector<Candidate>, 5> tiers;
  for (const Candidate& one : suspects) {
    const bool is_direct = addresses_cause(one);
    std::vector<Candidate>& tier =
        tiers[one.weakens ? 4 : (one.key.starts_with(part) ? 0 : 2) + (is_direct ? 0 : 1)];
    if (one.key_class != KeyClass::kGiven && tier.size() < kTriesInRound &&
        (is_direct || (!is_first && !one.weakens && one.weight >= kLikelyWeight))) {
      tier.push_back(one);
    }
  }
  std::vector<Candidate> all;
  for (const std::vector<Candidate>& tier : tiers) {
    all = joined(std::move(all), tier);
  }
  return all;
}

/// A capacity that is full once more, because more load reaches it, grows in the same change. False
/// if the key has another change.
bool add_last(const Candidate& candidate, Remedy& remedy) {
  const auto same = std::ranges::find(
      remedy.changes, candidate.key, [](const Remedy::Change& one) { return one.candidate.key; });
  if (same == remedy.changes.end()) {
    remedy.changes.push_back({candidate, ""});
    return true;
  }
  Candidate larger = same->candidate;
  if (!larger.is_hardware || !candidate.is_hardware || same->value != larger.values.back()) {
    return false;
  }
  larger.values = joined(std::move(larger.values), candidate.values);
  larger.companions.insert(candidate.companions.begin(), candidate.companions.end());
  remedy.changes.erase(same);
  remedy.changes.push_back({std::move(larger), ""});
  return true;
}

}  // namespace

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

bool Experiments::mends_all(const Observation& seen) const {
  return turned_in(seen) == missed_ &&
         std::ranges::all_of(seen.run->overloads, &Overload::is_expected);
}

/// `removed` has the earlier causes. One may come back once, when more load reaches it.
bool Experiments::remove_cause(Remedy& remedy,
                               std::vector<std::string>& removed,
                               const std::function<bool()>& has_time) {
  const Observation present = screen(remedy);
  if (present.causes.empty()) {
    return false;
  }
  for (const Candidate& candidate : changes_for(present.causes.front(),
                                                bench_.suspects(remedy.settings(), *present.run),
                                                remedy.changes.empty())) {
    if (!has_time()) {
      break;
    }
    Remedy larger = remedy;
    if (!add_last(candidate, larger) || !take_large_step(larger)) {
      continue;
    }
    const Observation& after = screen(larger);
    const bool is_new =
        !after.causes.empty() && std::ranges::count(removed, after.causes.front()) < 2;
    const bool is_gain = addresses_cause(candidate) ||
                         harm(after, missed_) < kHarmAfterHelp * harm(present, missed_);
    if (mends_all(after) || (removes_cause(present, after) && is_new && is_gain)) {
      removed.push_back(present.causes.front());
      remedy = std::move(larger);
      return true;
    }
  }
  return false;
}

std::optional<Remedy> Experiments::follow_causes(Remedy remedy,
                                                 const std::function<bool()>& has_time) {
  for (Remedy::Change& change : remedy.changes) {
    change.candidate.values = {change.value};  // it is mild already
    change.candidate.further.clear();
  }
  std::vector<std::string> removed;
  while (removed.size() < kCausesMax && remove_cause(remedy, removed, has_time)) {
    if (!first_step_ && remedy.changes.size() == 1) {
      first_step_ = remedy;
    }
    if (mends_all(screen(remedy))) {
      std::optional<Remedy> found = finish_fewest(remedy);
      if (found || mends_all(screen(remedy))) {
        return found;
      }
      // Its confirmation has met a further cause.
    }
  }
  return remedy.changes.size() > 1 && !removed.empty() && turns_one(remedy, missed_)
             ? finish_fewest(std::move(remedy))
             : std::nullopt;
}

std::optional<Remedy> Experiments::first_step() {
  if (!first_step_ || mends_all(screen(*first_step_))) {
    return std::nullopt;
  }
  Remedy step = *first_step_;
  Remedy::Change& change = step.changes.front();
  const auto is_too_mild = [&](const std::string& value) {
    change.value = value;
    const Observation& seen = screen(step);
    return !removes_cause(base_, seen) || level_at(*seen.run, change.candidate) > kUseWithMargin;
  };
  if (change.candidate.advised.empty() || is_too_mild(change.candidate.advised)) {
    const std::vector<std::string>& values = change.candidate.values;
    const auto generous = std::ranges::find(values, first_step_->changes.front().value);
    change.value = *std::partition_point(values.begin(), generous, is_too_mild);
  }
  step.confirmed = screen(step);
  return step;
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

std::optional<Remedy> Experiments::finish_fewest(Remedy remedy) {
  for (auto index = std::ssize(remedy.changes) - 1; index >= 0 && remedy.changes.size() > 1;
       --index) {
    Remedy fewer = remedy;
    fewer.changes.erase(fewer.changes.begin() + index);
    const bool is_as_good =
        std::ranges::includes(turned_in(screen(fewer)), turned_in(screen(remedy))) &&
        mends_all(screen(fewer)) == mends_all(screen(remedy));
    remedy = is_as_good ? fewer : remedy;
  }
  remedy.turned = turned_in(screen(remedy));
  return remedy.turned.empty() ? std::nullopt : finish(remedy);
}

std::optional<Remedy> Experiments::combine(const Goals& goals) {
  Remedy remedy;
  while (remedy.changes.size() < 2 || !turns_one(remedy, goals)) {
    if (remedy.changes.size() == kCombinedMax || !add_best_change(remedy, goals)) {
      return std::nullopt;
    }
  }
  return finish_fewest(std::move(remedy));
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
  return remedy.changes.size() > 1 && turns_one(remedy, missed_) ? finish_fewest(std::move(remedy))
                                                                 : std::nullopt;
}

}  // namespace napkin::planning
