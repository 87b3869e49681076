#include "planning/remedies/experiments.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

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

bool is_time(const Candidate& candidate) {
  return static_cast<bool>(parse_quantity(candidate.values.back(), QuantityKind::kDuration));
}

/// Losing data may be the price of a setting that the user has chosen. No other change may do it.
bool loses_data_unasked(const Remedy& remedy) {
  const auto is_loss = [](const SideEffect& one) { return one.subject.starts_with("lost("); };
  const auto is_unasked = [](const Remedy::Change& one) {
    return one.candidate.key_class == KeyClass::kSetting &&
           one.candidate.author != Candidate::Author::kUser;
  };
  return std::ranges::any_of(remedy.effects, is_loss) &&
         std::ranges::any_of(remedy.changes, is_unasked);
}

/// True if the variant only escapes the harm of a move: its copy has stalled, or its run ends
/// before a cut-over that has held up the writes.
bool evades_move(const RunResult& before, const RunResult& after) {
  constexpr Duration kNoticedPause = 200ms;
  constexpr Duration kStartOfCopy = 5s;
  for (const ComponentResult& store : before.components) {
    const auto* const same = find_in(after.components, store.name, &ComponentResult::name);
    for (std::size_t index = 0; same != nullptr && index < store.moves.size(); ++index) {
      const DataMove& move = store.moves[index];
      const Time end = move.switched_at.value_or(before.duration);
      const DataMove* const other = index < same->moves.size() ? &same->moves[index] : nullptr;
      const bool has_paused =
          move.switched_at && end - move.stopped_at.value_or(end) > kNoticedPause;
      // A copy that has just begun has no rate yet.
      const bool stalls = other != nullptr && move.has_forecast() && !other->has_forecast() &&
                          after.duration - other->since > kStartOfCopy;
      if ((has_paused || stalls) && (other == nullptr || !other->switched_at)) {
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

/// The use of the bottleneck, if that is the resource which the candidate relieves; else 0.
double Experiments::level_at(const RunResult& run, const Candidate& candidate) {
  const auto& limit = run.bottleneck;
  return limit && limit->component + "." + limit->resource == candidate.relieves ? limit->level : 0;
}

/// A pool may stay full as a symptom of the next cause. But a cause that only hides behind a larger
/// harm is not removed.
bool Experiments::removes_cause(const Observation& before, const Observation& after) const {
  if (before.causes.empty() || after.excess.empty()) {
    return false;
  }
  const std::string& cause = before.causes.front();
  return find_in(after.causes, cause) == nullptr ||
         (after.causes.front() != cause && harm(after, missed_) <= harm(before, missed_));
}

bool Experiments::has_failed(const Candidate& candidate) const {
  return failed_.contains(candidate.settings(candidate.values.front()));
}

/// It has a large step, and at least one more for its bisection.
std::uint64_t Experiments::events_of_experiment() const {
  return 2 * events_of_screens_ / std::max<std::uint64_t>(costly_screens_, 1) + events_of_confirm_;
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
  const auto known = seen_.find(settings);
  const bool is_new = known == seen_.end();
  if (!is_new &&
      (!bench_.learns || known->second.excess.empty() || turned_in(known->second).empty())) {
    return known->second;
  }
  const std::uint64_t before = bench_.events();
  const Observation& seen = seen_[settings] =
      (is_hurried_ && bench_.glance ? bench_.glance : bench_.screen)(settings);
  variants_ += is_new && seen.run ? 1 : 0;
  events_of_screens_ += bench_.events() - before;
  costly_screens_ += bench_.events() > before ? 1 : 0;
  return seen;
}

/// None if it breaks an objective that held.
Experiments::Goals Experiments::turned_in(const Observation& seen) const {
  if (seen.run && evades_move(*base_.run, *seen.run)) {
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

void Experiments::record_alone(const Remedy& remedy) {
  const Candidate& candidate = remedy.changes.front().candidate;
  const Observation& seen = screen(remedy);
  const auto holds = [&seen](std::size_t goal) { return seen.excess[goal] <= 1; };
  if (seen.excess.empty() || std::ranges::none_of(missed_, holds)) {
    failed_.insert(candidate.settings(candidate.values.front()));
    return;
  }
  failed_.erase(candidate.settings(candidate.values.front()));
  for (std::size_t index = 0; index < seen.excess.size(); ++index) {
    if (!conflict_ && candidate.key_class != KeyClass::kGiven &&
        std::ranges::all_of(missed_, holds) && base_.excess[index] <= 1 && !holds(index)) {
      conflict_ = {candidate.path, index};
    }
  }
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
  // A limit that the run has never reached stays idle when it grows further.
  if (goes_far && candidate.grows && large.run != base_.run && !large.run->fingerprint.empty() &&
      large.run->fingerprint == base_.run->fingerprint) {
    return std::nullopt;
  }
  // The step may have been too small, or so large that it did another harm.
  std::vector<std::string> others;
  const bool is_at_next_cause = candidate.key_class == KeyClass::kCapacity &&
                                !large.causes.empty() && removes_cause(base_, large);
  if ((helps || candidate.is_of_cause || candidate.is_of_decision || goes_far) &&
      !is_at_next_cause) {
    others = {candidate.further.empty() ? remedy.changes[0].value
                                        : candidate.further[candidate.further.size() / 2]};
  }
  if (helps && candidate.key_class != KeyClass::kCapacity) {
    others.push_back(candidate.values[candidate.values.size() / 3]);
  }
  if ((helps || (goes_far && is_time(candidate))) && candidate.key_class != KeyClass::kCapacity) {
    others.push_back(candidate.further.empty() ? others.back() : candidate.further.back());
  }
  for (const std::string& value : others) {
    remedy.changes[0].value = has_gone_far_enough(screen(remedy)) ? remedy.changes[0].value : value;
  }
  if (has_gone_far_enough(screen(remedy)) && !is_at_next_cause) {
    // The right value may lie between two objectives, or between two misses of one.
    const bool is_far = find_in(candidate.further, remedy.changes[0].value) != nullptr;
    for (const std::string& value : is_far ? candidate.further : candidate.values) {
      remedy.changes[0].value = turned_in(screen(remedy)).empty() ? value : remedy.changes[0].value;
    }
  }
  remedy.turned = turned_in(screen(remedy));
  record_alone(remedy);
  if (is_hurried_ && remedy.turned != missed_ && candidate.key_class != KeyClass::kGiven) {
    return std::nullopt;  // a part of a remedy is no longer of interest
  }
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
  const auto once = [this](const std::vector<std::string>& settings) {
    if (!confirmed_.contains(settings)) {
      const std::uint64_t before = bench_.events();
      confirmed_.emplace(settings, bench_.confirm(settings));
      const std::uint64_t spent = bench_.events() - before;
      events_of_confirm_ = events_of_confirm_ == 0 ? spent : std::min(events_of_confirm_, spent);
    }
    return confirmed_.at(settings);
  };
  return confirm_by(once, std::move(proposal));
}

/// A confirmation has less effort than `napkin check`, and must not refuse what that would pass.
std::optional<Remedy> Experiments::confirm_by_check(const std::vector<Remedy>& proposals) {
  for (const Remedy& proposal : proposals) {
    const auto known = confirmed_.find(proposal.settings());
    if (!bench_.check || is_hurried_ || known == confirmed_.end() || !known->second.is_undecided) {
      continue;
    }
    known->second.is_undecided = false;  // one check is enough
    if (std::optional<Remedy> remedy = confirm_by(bench_.check, proposal);
        remedy && remedy->turned == proposal.turned) {
      known->second = remedy->confirmed;
      return remedy;
    }
  }
  return std::nullopt;
}

std::optional<Remedy> Experiments::confirm_by(const Bench::Test& test, Remedy proposal) {
  proposal.turned = turned_in(screen(proposal));
  if (proposal.turned.empty()) {
    return std::nullopt;
  }
  proposal.confirmed = test(proposal.settings());
  const Goals certain = turned_in(proposal.confirmed);
  std::erase_if(proposal.turned,
                [&](std::size_t goal) { return find_in(certain, goal) == nullptr; });
  proposal.effects = side_effects(*base_.run, *screen(proposal).run);
  if (loses_data_unasked(proposal)) {
    return std::nullopt;
  }
  proposal.variants = variants_;
  proposal.events = bench_.events();
  return proposal.turned.empty() ? std::nullopt : std::optional(std::move(proposal));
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
  const bool is_given = generous.changes.front().candidate.key_class == KeyClass::kGiven;
  if (!is_given && (!best || best->turned.size() < generous.turned.size())) {
    if (std::optional<Remedy> checked = confirm_by_check({safer, generous})) {
      return checked;
    }
  }
  if (best) {
    return with_margin(std::move(*best));
  }
  // It may also have met a further cause, or have been refused for its harm.
  const auto last = confirmed_.find(generous.settings());
  if (!is_given && !turned_in(screen(generous)).empty() && last != confirmed_.end() &&
      turned_in(last->second).empty()) {
    unconfirmed_ = joined(std::move(unconfirmed_), generous.turned);
  }
  return std::nullopt;
}

}  // namespace napkin::planning
