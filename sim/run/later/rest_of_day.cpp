// A daily load repeats, so an objective without an end also speaks of the hours that a run lacks.

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"
#include "sim/model/states.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/net/request.h"
#include "sim/run/intentions.h"
#include "sim/run/later/pending_phases.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

/// The steady state at one time of the day.
struct DaySample {
  Time at{0};
  double requests = 0;  // of the users, per second
  std::vector<ResourceForecast> overloads{};
};

using PartNames = std::set<std::string>;

Traffic traffic_at(const ScenarioPlan& plan, Time now) {
  return Traffic(plan, [now](const LoadShape& load, const Profile::Source& source) {
    return rate_without_spikes(load, source, now);
  });
}

double requests_of_sources(const Traffic& traffic) {
  double requests = 0;
  for (const Traffic::Source& source : traffic.sources()) {
    requests += source.per_second;
  }
  return requests;
}

/// The time for which a limit saves what it leaves unused; 0 for any other resource.
Duration saving_time_of(const ResourceForecast& resource) {
  const auto* const limit =
      find_in(resource.part->plan.profile.limits, resource.resource, &Profile::Limit::name);
  return limit == nullptr ? Duration{0} : limit->saves_for;
}

/// Includes the calls that did not arrive because no server was there for them.
double calls_meant_for(const ComponentResult& part) {
  const Tally calls = part.calls_to_it();
  std::int64_t count = calls.arrived;
  for (const auto& [kind, failed] : calls.failed) {
    count +=
        kind == to_string(Status::kUnavailable) || kind == to_string(Status::kRefused) ? failed : 0;
  }
  return static_cast<double>(count);
}

/// Behind a limiter, a load is only an upper bound. These parts have reached their bound in the
/// run. Empty if the misses of a cache are a bound too, because they may fall with the load.
PartNames parts_at_their_bound(const ScenarioPlan& plan, const RunResult& result) {
  constexpr double kNearlyAll = 0.95;
  const Traffic traffic = traffic_at(plan, result.duration);
  double of_users = 0;
  for (const OperationResult& operation : result.operations) {
    of_users += operation.in_background ? 0 : static_cast<double>(operation.tally.arrived);
  }
  PartNames names;
  if (std::ranges::any_of(traffic.caches(),
                          [](const auto& one) { return one.bound.may_be_less; })) {
    return names;
  }
  for (const ScenarioPlan::Part& part : plan.parts) {
    double most = 0;
    for (const Traffic::Operation& operation : traffic.operations_of(part)) {
      most += of_users * operation.requests / requests_of_sources(traffic);
    }
    const auto* const own = find_in(result.components, part.name, &ComponentResult::name);
    if (own != nullptr && calls_meant_for(*own) > kNearlyAll * most) {
      names.insert(part.name);
    }
  }
  return names;
}

/// The resources that certainly get more than they can sustain, also with the largest fleet that an
/// autoscaler allows. A part `at_bound` gets at least the share that the fullest limiter passes.
std::vector<ResourceForecast> certain_overloads(const Traffic& traffic, const PartNames& at_bound) {
  std::vector<ResourceForecast> loads = steady_loads(traffic).known;
  std::erase_if(loads, [](const ResourceForecast& one) { return one.part == nullptr; });
  double fullest_limiter = 1;
  const Duration day = longest_day(traffic.plan());
  for (const ResourceForecast& one : loads) {
    const bool cuts_peak = one.rejects && saving_time_of(one) < day;  // a daily quota passes it
    fullest_limiter = std::max(fullest_limiter, cuts_peak ? one.load : 0);
  }
  for (ResourceForecast& one : loads) {
    const Control* const scaler = autoscaler_of(traffic.plan(), one.part->name);
    if (scaler != nullptr && one.servers && one.resource == "cores") {
      one.load = one.servers->busy_instances() / scaler->to;
      one.bound = one.servers->work_bound;
    }
    const bool has_own_bound = scaler != nullptr ? !one.servers : one.bound.may_be_more;
    if (one.bound.may_be_less && !has_own_bound && at_bound.contains(one.part->name)) {
      one.load /= fullest_limiter;
      one.bound.may_be_less = false;
    }
  }
  std::erase_if(loads, [](const ResourceForecast& one) {
    return one.load <= (one.rejects ? 1 : kBusyMost) || one.bound.may_be_less;
  });
  return loads;
}

/// Each half hour and the peak of each daily load, in their order.
std::vector<Time> sample_times_of_day(const ScenarioPlan& plan, Duration day) {
  constexpr std::int64_t kSamples = 48;
  std::vector<Time> times;
  times.reserve(kSamples + plan.parts.size());
  for (std::int64_t index = 0; index < kSamples; ++index) {
    times.push_back(day / kSamples * index);
  }
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (const auto& load = part.plan.profile.load; load && load->day > 0s) {
      add_once(times, load->peak_at);
    }
  }
  std::ranges::sort(times);
  return times;
}

std::vector<DaySample> samples_of_day(const ScenarioPlan& plan,
                                      const FleetSizes& sizes,
                                      const PartNames& at_bound,
                                      Duration day) {
  std::vector<DaySample> samples;
  for (const Time now : sample_times_of_day(plan, day)) {
    const Traffic traffic = traffic_at(plan, now).with_sizes(sizes);
    samples.push_back({now, requests_of_sources(traffic), certain_overloads(traffic, at_bound)});
  }
  return samples;
}

/// A backlog harms all requests. A limiter harms those that it rejects in the course of the day.
/// Nothing if the run itself has had the overload, or if the peaks of its users do not coincide.
std::optional<SlowProcess> overload_in_rest(const ResourceForecast& resource,
                                            const std::vector<DaySample>& samples,
                                            Time end_of_run) {
  std::optional<Time> first;
  double requests = 0;
  double excess = 0;
  for (const DaySample& sample : samples) {
    requests += sample.requests;
    if (const auto* const own = find_in(sample.overloads, resource.name, &ResourceForecast::name)) {
      first = first.value_or(sample.at);
      excess += sample.requests * (1 - 1 / own->load);
    }
  }
  if (!first || *first <= end_of_run) {
    return std::nullopt;
  }
  return SlowProcess{
      .next_phase = *first,
      .harm_least = resource.rejects ? excess / requests : 1,
      .detail = (resource.load < 1 ? "nearly fills " : "overloads ") + resource.name};
}

/// The fleets after the planned changes, without the servers that a fault has stopped for good.
FleetSizes sizes_for_rest(const ScenarioPlan& plan, const RunResult& result) {
  if (plan.keys.timeline.empty()) {
    return {};
  }
  std::vector<const TimelineEvent*> stops;
  for (const TimelineEvent& event : result.timeline) {
    if (event.verb.harm == Harm::kRepairs) {
      // Its target may name the same servers in another way.
      std::erase_if(stops, [&event](const TimelineEvent* stop) {
        return std::ranges::any_of(
            stop->hosts, [&event](const std::string& host) { return event.hosts.contains(host); });
      });
    } else if (event.verb.harm == Harm::kStops && event.happened && !event.verb.is_moment &&
               !plan.keys.timeline.at(event.entry).when.lasting) {
      stops.push_back(&event);
    }
  }
  std::vector<std::string> lost;
  for (const TimelineEvent* const stop : stops) {
    add_once(lost, stop->target);
  }
  const SystemModel model(plan);
  return state_without(model, lost, sizes_after_timeline(model)).sizes;
}

/// True if no daily load is noticeably lower at `now` than at `other`.
bool has_loads_of(const ScenarioPlan& plan, Time now, Time other) {
  constexpr double kNearlyAll = 0.995;
  return std::ranges::all_of(plan.parts, [&](const ScenarioPlan::Part& part) {
    const std::optional<LoadShape>& load = part.plan.profile.load;
    const Profile::Source whole{.to = {}, .share = 1};
    return !load || load->day == 0s ||
           rate_without_spikes(*load, whole, now) >=
               kNearlyAll * rate_without_spikes(*load, whole, other);
  });
}

/// The peak of each daily load. If they differ, a resource that they share may be busiest between
/// them, so its time counts too, and that of all requests together.
std::set<Time> peaks_of_day(const ScenarioPlan& plan) {
  std::set<Time> peaks;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (const auto& load = part.plan.profile.load; load && load->period > 0s) {
      peaks.insert(load->peak_at);
    }
  }
  if (peaks.size() <= 1) {
    return peaks;
  }
  std::map<std::string, std::pair<double, Time>> busiest;  // by resource
  const auto offer = [&busiest](const std::string& name, double load, Time now) {
    auto& known = busiest.try_emplace(name, load, now).first->second;
    known = load > known.first ? std::pair(load, now) : known;
  };
  for (const Time now : sample_times_of_day(plan, longest_day(plan))) {
    const Traffic traffic = traffic_at(plan, now);
    offer("", requests_of_sources(traffic), now);
    for (const ResourceForecast& one : steady_loads(traffic).known) {
      offer(one.name, one.servers ? one.servers->busy_instances() : one.load, now);
    }
  }
  for (const auto& [name, highest] : busiest) {
    peaks.insert(highest.second);
  }
  return peaks;
}

}  // namespace

Duration longest_day(const ScenarioPlan& plan) {
  Duration day{0};
  for (const ScenarioPlan::Part& part : plan.parts) {
    day = std::max(day, part.plan.profile.load ? part.plan.profile.load->day : Duration{0});
  }
  return day;
}

double requests_of_users_at(const ScenarioPlan& plan, Time now) {
  return requests_of_sources(traffic_at(plan, now));
}

std::vector<Time> unseen_peaks_of_day(const ScenarioPlan& plan, const RunResult& result) {
  const Time middle = (result.warm_up + result.duration) / 2;
  std::vector<Time> peaks;
  for (const Time peak : peaks_of_day(plan)) {
    const auto covers_it = [&](Time other) { return has_loads_of(plan, other, peak); };
    const bool is_in_run = peak >= result.warm_up && peak <= result.duration;
    if (!is_in_run && !covers_it(middle) && std::ranges::none_of(peaks, covers_it)) {
      std::erase_if(peaks, [&](Time other) { return has_loads_of(plan, peak, other); });
      peaks.push_back(peak);
    }
  }
  return peaks;
}

std::vector<ResourceForecast> quotas_of_whole_days(const ScenarioPlan& plan) {
  const Duration day = longest_day(plan);
  const auto is_planned = [](const TimelineEntry& one) { return one.kind->traits.is_planned; };
  if (day <= plan.keys.run.duration || std::ranges::any_of(plan.keys.timeline, is_planned)) {
    return {};
  }
  std::vector<ResourceForecast> quotas = steady_loads(Traffic::at_peak(plan)).known;
  std::erase_if(quotas, [day](const ResourceForecast& one) {
    return one.part == nullptr || saving_time_of(one) < day || one.bound.may_be_more ||
           (one.load > 1 && one.bound.may_be_less);
  });
  return quotas;
}

std::vector<SlowProcess> phases_of_day(const ScenarioPlan& plan, const RunResult& result) {
  const Duration day = longest_day(plan);
  if (day <= result.duration || expects_overload(plan)) {
    return {};
  }
  const FleetSizes sizes = sizes_for_rest(plan, result);
  const PartNames at_bound = parts_at_their_bound(plan, result);
  std::vector<DaySample> samples;
  std::vector<SlowProcess> phases;
  for (const ResourceForecast& one :
       certain_overloads(Traffic::at_peak(plan).with_sizes(sizes), at_bound)) {
    std::optional<SlowProcess> phase;
    if (const Duration saves_for = saving_time_of(one); saves_for >= day) {
      phase = {.next_phase = time_after(Time{0}, to_seconds(saves_for) / one.load),
               .harm_least = 1 - 1 / one.load,
               .detail = "spends the allowance of " + one.part->name};
    } else {
      if (samples.empty()) {
        samples = samples_of_day(plan, sizes, at_bound, day);
      }
      phase = overload_in_rest(one, samples, result.duration);
    }
    if (phase) {
      phase->type = PhaseType::kDayPeak;
      phase->subject = one.part->name;
      phase->is_likely_harmless =
          true;  // a run at the peak tests it, or a doubt says that none did
      phases.push_back(std::move(*phase));
    }
  }
  return phases;
}

}  // namespace napkin
