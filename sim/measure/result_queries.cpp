#include "sim/measure/result_queries.h"

#include <algorithm>
#include <limits>
#include <tuple>

#include "sim/base/ranges.h"
#include "sim/measure/run_states.h"
#include "sim/stats/phases.h"

namespace napkin {

namespace {

int severity(Verdict verdict) {
  return verdict == Verdict::kMissed ? 0 : verdict == Verdict::kInconclusive ? 1 : 2;
}

bool is_busier(const ResourceResult& one, const ResourceResult& other) {
  return std::pair(one.lasting().utilisation, one.utilisation) >
         std::pair(other.lasting().utilisation, other.utilisation);
}

}  // namespace

std::optional<double> used_of_limit(const ExpectationResult& objective) {
  constexpr double kTooMuch = std::numeric_limits<double>::infinity();
  const std::optional<double> quantile = objective.measure.quantile;
  if (const auto share = objective.failed_share; share && quantile && *quantile < 1) {
    return *share / (1 - *quantile);
  }
  if (!objective.value || objective.failed) {
    return objective.verdict == Verdict::kMissed ? std::optional(kTooMuch) : std::nullopt;
  }
  const bool is_least = objective.comparison.starts_with('>');
  const double part = is_least ? objective.limit : *objective.value;
  const double whole = is_least ? *objective.value : objective.limit;
  if (objective.comparison.starts_with('=') || objective.comparison.starts_with('!') ||
      whole <= 0 || part < 0) {
    return objective.verdict == Verdict::kMissed ? kTooMuch : 0;
  }
  return part / whole;
}

bool holds(const ExpectationResult& objective) {
  if (objective.verdict != Verdict::kInconclusive) {
    return objective.verdict == Verdict::kMet;
  }
  if (!objective.value || objective.failed || objective.invalid == NoticeCode::kLaterOverload) {
    return false;
  }
  return objective.comparison.starts_with('<') ? *objective.value <= objective.limit
                                               : *objective.value >= objective.limit;
}

std::vector<const ExpectationResult*> by_urgency(const RunResult& result) {
  return by_urgency(result.expectations);
}

std::vector<const ExpectationResult*> by_urgency(const std::vector<ExpectationResult>& all) {
  std::vector<const ExpectationResult*> objectives =
      collected(all, [](const ExpectationResult& objective) { return &objective; });
  std::ranges::sort(objectives, {}, [](const ExpectationResult* objective) {
    return std::tuple(
        severity(objective->verdict), -used_of_limit(*objective).value_or(0), objective);
  });
  return objectives;
}

std::optional<BusiestInstance> busiest_instance(const ComponentResult& component) {
  std::optional<BusiestInstance> found;
  for (const InstanceResult& instance : component.instances) {
    const ResourceResult* resource = instance.busiest_resource();
    if (resource != nullptr && (!found || is_busier(*resource, *found->resource))) {
      found = {&instance, resource};
    }
  }
  return found;
}

std::optional<BusiestInstance> busiest_instance(const RunResult& result) {
  std::optional<BusiestInstance> found;
  double highest = 0;
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      const ResourceResult* const resource = instance.busiest_resource();
      const double level = resource == nullptr ? 0 : level_of(result, *resource);
      if (resource != nullptr && (!found || level > highest)) {
        found = {&instance, resource};
        highest = level;
      }
    }
  }
  return found;
}

double peak_of(const ResourceResult& resource) {
  // A short window can be fully busy by chance, so neighbouring windows are merged.
  constexpr std::size_t kParts = 16;
  const std::chrono::nanoseconds width = resource.busy.windows().width();
  const auto shortest = static_cast<std::size_t>(
      std::max<std::chrono::nanoseconds>(std::chrono::seconds{1}, resource.saves_for) / width);
  const std::size_t size = resource.busy.size();
  const std::size_t joined =
      std::clamp<std::size_t>(std::max(shortest, size / kParts), 1, size + 1);
  const double capacity = static_cast<double>(std::max<std::int64_t>(resource.capacity, 1));
  double peak = 0;
  for (std::size_t first = 0; first + joined <= size; first += joined) {
    double sum = 0;
    for (std::size_t index = first; index < first + joined; ++index) {
      sum += resource.busy.average(index);
    }
    peak = std::max(peak, sum / static_cast<double>(joined) / capacity);
  }
  const double mean = resource.saves_for > std::chrono::nanoseconds{0}
                          ? resource.lasting().utilisation
                          : resource.utilisation;
  return std::clamp(peak, mean, std::max(1.0, mean));
}

bool has_states(const RunResult& result) {
  return result.has_constant_load && !result.states.empty();
}

double level_of(const RunResult& result, const ResourceResult& resource) {
  if (resource.exhaustion == Exhaustion::kKills && resource.refused > 0) {
    return 1;
  }
  // A balance of credits covers a peak, as long as it lasts.
  const bool has_ended = resource.credits_end && *resource.credits_end < result.duration;
  const bool is_covered = resource.exhaustion == Exhaustion::kBorrows && !has_ended;
  if (const std::optional<Phase> full = is_covered ? std::nullopt : hidden_phase(resource)) {
    return std::max(peak_of(resource), std::min(load_in(resource, *full).use, 1.0));
  }
  if (result.steady || is_covered) {
    return resource.lasting().utilisation;
  }
  return has_states(result) ? use_in_worst_state(result, resource).busy : peak_of(resource);
}

double taken_share(const ResourceResult& resource) {
  const auto [use, demand] = resource.lasting();
  return resource.name == "cores" ? std::clamp(demand, use, std::max(use, 1.0)) : use;
}

std::optional<BusiestInstance> busiest_hardware(const ComponentResult& component) {
  std::optional<BusiestInstance> found;
  for (const InstanceResult& instance : component.instances) {
    for (const ResourceResult& resource : instance.resources) {
      if (resource.role == ResourceRole::kHardware &&
          (!found || is_busier(resource, *found->resource))) {
        found = {&instance, &resource};
      }
    }
  }
  return found;
}

std::string owner_of_resource(const RunResult& result,
                              const std::string& address,
                              const std::string& resource) {
  for (const ComponentResult& component : result.components) {
    if (component.instances.size() == 1 &&
        (address == component.instances.front().address ||
         address == component.instances.front().address + "." + resource)) {
      return component.name;
    }
    const auto* const instance = find_in(component.instances, address, &InstanceResult::address);
    const auto* const own = instance == nullptr
                                ? nullptr
                                : find_in(instance->resources, resource, &ResourceResult::name);
    if (own != nullptr && (own->spans_instances || (own->pool && instance->label.empty()))) {
      return component.name;
    }
  }
  return address;
}

bool is_about_correctness(const ExpectationResult& objective) {
  const std::string& function = objective.measure.function;
  return function.ends_with("_answers") ? function != "checked_answers"
                                        : function == "wrong_share" || function == "violations";
}

}  // namespace napkin
