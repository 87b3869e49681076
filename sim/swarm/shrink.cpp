#include "sim/swarm/shrink.h"

#include <algorithm>

#include <fmt/format.h>

namespace napkin {

namespace {

constexpr int kRoundsMax = 5;

/// Shorter lengths of a fault, the shortest first.
constexpr Duration kLengths[] = {1ms, 10ms, 100ms, 500ms, 1s, 2s};

/// A start is rounded to one of these units, if possible to the first.
constexpr Duration kRoundUnits[] = {1s, 100ms, 10ms};

void set(Trial& trial, const Setting& setting) {
  const auto known = std::ranges::find(trial.settings, setting.path, &Setting::path);
  if (known == trial.settings.end()) {
    trial.settings.push_back(setting);
  } else {
    known->value = setting.value;
  }
}

}  // namespace

Trial Shrinker::shrink(Trial trial) {
  best_ = std::move(trial);
  Trial judged = best_;
  std::erase_if(judged.objectives, [this](const std::string& one) { return one != broken_; });
  accept(std::move(judged));
  remove_settings();
  bool is_smaller = true;
  for (int round = 0; round < kRoundsMax && is_smaller; ++round) {
    is_smaller = remove_events();
    is_smaller = simplify_times() || is_smaller;
    is_smaller = lower_numbers() || is_smaller;
    is_smaller = (!trials_.has_actions() && shorten_run()) || is_smaller;
  }
  return std::move(best_);
}

/// Rejects a candidate that cannot be read, or whose settings no longer promise the objective.
bool Shrinker::accept(Trial candidate) {
  if (!go_on_()) {
    return false;
  }
  try {
    if (!candidate.objectives.empty() && !trials_.promises(candidate, broken_)) {
      return false;  // it would fail for another reason
    }
    const std::vector<std::string> broken = trials_.run(candidate).broken;
    if (std::ranges::find(broken, broken_) == broken.end()) {
      return false;
    }
  } catch (const ScenarioError&) {
    return false;
  }
  best_ = std::move(candidate);
  return true;
}

/// First half of the events at once, then smaller parts, down to single events.
bool Shrinker::remove_events() {
  const std::size_t before = best_.events.size();
  for (std::size_t length = std::max<std::size_t>(before / 2, 1); length > 0; length /= 2) {
    for (std::size_t first = 0; first < best_.events.size();) {
      Trial candidate = best_;
      const auto begin = candidate.events.begin() + static_cast<std::ptrdiff_t>(first);
      const std::size_t count = std::min(length, candidate.events.size() - first);
      candidate.events.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
      first += accept(std::move(candidate)) ? 0 : length;
    }
  }
  return best_.events.size() < before;
}

void Shrinker::remove_settings() {
  for (std::size_t index = 0; index < best_.settings.size();) {
    Trial candidate = best_;
    candidate.settings.erase(candidate.settings.begin() + static_cast<std::ptrdiff_t>(index));
    index += accept(std::move(candidate)) ? 0 : 1;
  }
}

bool Shrinker::simplify_times() {
  bool is_simpler = false;
  const auto try_with = [&](std::size_t index, auto change) {
    Trial candidate = best_;
    const TrialEvent before = candidate.events[index];
    change(candidate.events[index]);
    const TrialEvent& now = candidate.events[index];
    const bool is_new = now.at != before.at || now.lasting != before.lasting;
    const bool is_accepted = is_new && accept(std::move(candidate));
    is_simpler = is_simpler || is_accepted;
    return is_accepted || !is_new;
  };
  for (std::size_t index = 0; index < best_.events.size(); ++index) {
    for (const Duration length : kLengths) {
      if (best_.events[index].lasting <= length ||
          try_with(index, [length](TrialEvent& event) { event.lasting = length; })) {
        break;
      }
    }
    for (const Duration unit : kRoundUnits) {
      if (try_with(index, [unit](TrialEvent& event) {
            event.at = std::max(unit, (event.at + unit / 2) / unit * unit);
          })) {
        break;
      }
    }
  }
  return is_simpler;
}

/// Fewer clients, keys, servers and requests: halves each number as often as possible.
bool Shrinker::lower_numbers() {
  bool is_lower = false;
  for (const NumberAt& number : numbers_of_components(trials_.scenario_of(best_))) {
    Quantity lower = number.quantity;
    while (lower.value > 1) {
      lower = make_quantity(lower.kind,
                            static_cast<double>(static_cast<std::int64_t>(lower.value / 2)));
      Trial candidate = best_;
      set(candidate, {number.path, format_quantity(lower)});
      if (!accept(std::move(candidate))) {
        break;
      }
      is_lower = true;
    }
  }
  return is_lower;
}

/// The run ends soon after the last event, unless the objective is about a later time.
bool Shrinker::shorten_run() {
  Duration last{0};
  for (const TrialEvent& event : best_.events) {
    last = std::max(last, event.at + event.lasting.value_or(Duration{0}));
  }
  for (const Duration rest : kLengths) {
    Trial candidate = best_;
    const Duration end = (last + rest + Duration{99ms}) / 100ms * 100ms;
    const std::string text = fmt::format("{}ms", end / 1ms);
    const auto known = std::ranges::find(best_.settings, "run.duration", &Setting::path);
    if (known != best_.settings.end() && known->value == text) {
      return false;
    }
    set(candidate, {"run.duration", text});
    if (accept(std::move(candidate))) {
      return true;
    }
  }
  return false;
}

}  // namespace napkin
