#include "sim/component/victim_sample.h"

#include <algorithm>

#include "sim/base/mix.h"
#include "sim/base/ranges.h"
#include "sim/component/component.h"

namespace napkin {

namespace {

constexpr std::size_t kVictimsMax = 48;
constexpr std::size_t kStopsMax = 200;

CallEnd called_end(const HopSpan& call, const CallEnd& users) {
  const auto* const component = dynamic_cast<const Component*>(component_of(call));
  if (component == nullptr) {
    return users;
  }
  if (call.endpoint == nullptr) {
    return {.component = component->name(), .region = component->region().name()};
  }
  const Host& host = call.endpoint->host();
  return {component->name(), host.name(), host.region().name()};
}

std::string failure_name(Status status) {
  return std::string(is_answer(status) ? "" : to_string(status));
}

}  // namespace

void VictimSample::add(const Rule& rule) {
  samples_.push_back({.rule = rule});
  slower_than_ = std::min(slower_than_, rule.slower_than);
}

bool VictimSample::count_victim(std::uint32_t trace, const HopSpan& request) {
  bool is_wanted = false;
  for (Sample& sample : samples_) {
    const Rule& rule = sample.rule;
    const bool counts =
        request.ended_at >= rule.since && request.ended_at < rule.until &&
        (is_answer(request.status) ? request.ended_at - request.sent > rule.slower_than
                                   : rule.counts_failed);
    sample.victims += counts ? 1 : 0;
    sample.wants_last = counts && (sample.kept.size() < kVictimsMax ||
                                   mix_bits(trace) < sample.kept.rbegin()->first);
    is_wanted = is_wanted || sample.wants_last;
  }
  return is_wanted;
}

void VictimSample::keep(std::uint32_t trace, const CriticalPath& path) {
  Kept kept{path.hops().front().span, path.course()};
  // The rounds of a long loop are joined.
  if (auto& stops = kept.course.stops; stops.size() > kStopsMax) {
    std::map<std::tuple<const Target*, TimeCause, Status, bool>, std::size_t>
        same;  // never iterated
    std::vector<CriticalPath::Stop> joined;
    for (const CriticalPath::Stop& stop : stops) {
      const auto [known, is_new] = same.try_emplace(
          {component_of(stop.call), stop.cause, stop.failure, stop.is_decisive}, joined.size());
      if (is_new) {
        joined.push_back(stop);
      } else {
        joined[known->second].time += stop.time;
        joined[known->second].call.ended_at = stop.call.ended_at;
      }
    }
    stops = std::move(joined);
  }
  for (Sample& sample : samples_) {
    if (sample.wants_last) {
      sample.kept.emplace(mix_bits(trace), kept);
    }
    if (sample.kept.size() > kVictimsMax) {
      sample.kept.erase(std::prev(sample.kept.end()));
    }
  }
}

void VictimSample::add_counts(std::vector<std::int64_t>& by_objective) const {
  for (const Sample& sample : samples_) {
    if (sample.rule.objective) {
      by_objective.at(*sample.rule.objective) += sample.victims;
    }
  }
}

void VictimSample::clear() {
  for (Sample& sample : samples_) {
    sample = {.rule = sample.rule};
  }
}

std::vector<Victim> VictimSample::victims(const std::string& operation,
                                          const CallEnd& users) const {
  const auto named = [&users](const CriticalPath::Stop& stop) {
    return VictimStop{.at = called_end(stop.call, users),
                      .caller = called_end(stop.caller, users),
                      .cause = stop.cause,
                      .failure = failure_name(stop.failure),
                      .since = stop.call.sent,
                      .until = stop.call.ended_at,
                      .time = stop.time,
                      .is_decisive = stop.is_decisive,
                      .holdup = stop.holdup == nullptr ? Holdup::Kind::kUnknown : stop.holdup->kind,
                      .resource = std::string(stop.holdup == nullptr ? "" : stop.holdup->resource),
                      .found_nothing = stop.call.status == Status::kNotFound};
  };
  std::vector<Victim> all;
  for (const Sample& sample : samples_) {
    for (const auto& [hash, kept] : sample.kept) {
      const std::optional<CriticalPath::Stop>& timed_out = kept.course.timed_out;
      all.push_back({.operation = operation,
                     .start = kept.request.sent,
                     .end = kept.request.ended_at,
                     .failure = failure_name(kept.request.status),
                     .stops = collected(kept.course.stops, named),
                     .timed_out = timed_out ? std::optional(named(*timed_out)) : std::nullopt,
                     .objective = sample.rule.objective,
                     .weight = static_cast<double>(sample.victims) /
                               static_cast<double>(sample.kept.size())});
    }
  }
  return all;
}

}  // namespace napkin
