#include "import/traces/request_list.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/traces/names.h"
#include "import/traces/samples.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

/// Users send the messages of a queue whose producer is not traced. A queue whose consumers are not
/// traced only takes time.
void complete_queue(Requests& requests, std::size_t queue) {
  std::size_t published = 0;
  // By service and group:
  std::map<std::pair<std::size_t, std::uint32_t>, std::vector<std::size_t>> consumed;
  for (std::size_t index = 0; index < requests.all.size(); ++index) {
    published += requests.all[index].component == queue ? 1U : 0U;
    if (requests.all[index].queue == queue) {
      consumed[{requests.all[index].component, requests.all[index].name}].push_back(index);
    }
  }
  Component& component = requests.components[queue];
  if (consumed.empty()) {
    component.role = Role::kExternal;
    requests.notes.push_back(fmt::format("No consumer of {} is traced.", component.traced_name));
    return;
  }
  // In a chain of consumers, the traces may begin with a message.
  const bool has_producer = published > 0;
  if (!has_producer || std::ranges::none_of(requests.all, &Request::is_entry)) {
    for (const std::size_t index : consumed.begin()->second) {
      if (has_producer && requests.all[index].has_producer) {
        continue;
      }
      requests.all.push_back({.component = queue,
                              .epoch = requests.all[index].epoch,
                              .start = requests.all[index].start,
                              .name = requests.texts.number_of("publish")});
      ++published;
    }
  }
  for (const auto& [group, messages] : consumed) {
    const double ratio = static_cast<double>(messages.size()) / static_cast<double>(published);
    if (ratio < 0.85 || ratio > 1.15) {
      requests.notes.push_back(
          fmt::format("{} has {} spans for {} messages of {}. In the scenario, each message causes "
                      "one request.",
                      requests.components[group.first].traced_name,
                      messages.size(),
                      published,
                      component.traced_name));
    }
  }
}

/// The usual number of programs between their first and their last request. With few requests,
/// these say nothing about their lives.
double usual_number_of(const std::map<std::uint32_t, Samples>& starts) {
  constexpr std::size_t kRequestsMin = 5;
  Samples firsts;
  Samples lasts;
  Samples all;
  for (const auto& [program, times] : starts) {
    // By chance, it may have lived a few gaps longer at each end.
    const auto [first, last] = std::ranges::minmax(times);
    const double gap = 2 * (last - first) / std::max(static_cast<double>(times.size()) - 1, 1.0);
    firsts.push_back(first - gap);
    lasts.push_back(last + gap);
    all = joined(std::move(all), times);
  }
  if (all.size() < kRequestsMin * starts.size()) {
    return static_cast<double>(starts.size());
  }
  std::ranges::sort(firsts);
  std::ranges::sort(lasts);
  const double usual =
      quantile_of(collected(all,
                            [&](double time) {
                              return static_cast<double>(
                                  (std::ranges::upper_bound(firsts, time) - firsts.begin()) -
                                  (std::ranges::lower_bound(lasts, time) - lasts.begin()));
                            }),
                  0.5);
  const bool may_be_chance = all.size() < 4 * kRequestsMin * starts.size() &&
                             usual > 0.75 * static_cast<double>(starts.size());
  return may_be_chance ? static_cast<double>(starts.size()) : usual;
}

/// `times` are the arrivals in seconds, without pauses.
void note_changing_load(const std::vector<double>& times, Requests& requests) {
  constexpr std::size_t kParts = 10;
  constexpr std::size_t kRequestsMin = 500;
  if (times.size() < kRequestsMin || times.back() <= 0) {
    return;
  }
  std::vector<double> counts(kParts + 1);
  for (const double time : times) {
    ++counts[static_cast<std::size_t>(time / times.back() * kParts)];
  }
  const double peak = std::ranges::max(counts) * kParts / static_cast<double>(times.size());
  if (peak > 1.5) {
    requests.notes.push_back(fmt::format(
        "The load changes: in the busiest tenth of the time, it is {:.1f} times the mean. The "
        "scenario has the mean.",
        peak));
  }
}

}  // namespace

std::size_t remove_requests(Requests& requests, const std::set<std::size_t>& removed) {
  std::vector<std::size_t> moved(requests.all.size(), kNoIndex);
  std::vector<std::size_t> numbers(requests.components.size(), kNoIndex);
  std::vector<Component> components;
  const auto renumber = [&](std::size_t& component) {
    if (component != kNoIndex && numbers[component] == kNoIndex) {
      numbers[component] = components.size();
      components.push_back(std::move(requests.components[component]));
    }
    component = component == kNoIndex ? kNoIndex : numbers[component];
  };
  std::size_t kept = 0;
  for (std::size_t index = 0; index < requests.all.size(); ++index) {
    Request request = std::move(requests.all[index]);
    if (removed.contains(index) ||
        (request.caller != kNoIndex && moved[request.caller] == kNoIndex)) {
      continue;
    }
    renumber(request.queue);
    renumber(request.component);
    request.calls.clear();
    if (request.caller != kNoIndex) {
      request.caller = moved[request.caller];
      requests.all[request.caller].calls.push_back(kept);
    }
    moved[index] = kept;
    requests.all[kept++] = std::move(request);
  }
  requests.all.resize(kept);
  requests.components = std::move(components);
  return moved.size() - kept;
}

void complete_components(Requests& requests) {
  Names names("service", {"users", "here"});
  for (std::size_t index = 0; index < requests.components.size(); ++index) {
    if (requests.components[index].role == Role::kQueue) {
      complete_queue(requests, index);
    }
  }
  for (const bool is_service : {true, false}) {  // services keep their names
    for (Component& component : requests.components) {
      if ((component.role == Role::kService) == is_service) {
        component.name = names.add(component.traced_name);
      }
    }
  }
  std::vector<std::string> untraced;
  for (const Component& component : requests.components) {
    if (component.role == Role::kQueue) {
      untraced.push_back(component.name);
    }
  }
  if (!untraced.empty()) {
    requests.notes.push_back(fmt::format(
        "The traces do not show the limits of {}. The scenario assumes that these are far away.",
        fmt::join(untraced, ", ")));
  }
  for (const Request& request : requests.all) {
    requests.components[request.component].is_consumer |= request.queue != kNoIndex;
    if (request.caller != kNoIndex) {
      Component& caller = requests.components[requests.all[request.caller].component];
      caller.callees.insert(request.component);
      if (request.pool_wait >= 0) {
        caller.pools.insert(request.component);
      }
    }
  }
}

void measure_interval(Requests& requests) {
  std::vector<std::int64_t> starts;
  for (const Request& request : requests.all) {
    if (request.is_entry()) {
      starts.push_back(request.epoch + static_cast<std::int64_t>(request.start));
    }
  }
  requests.entries = starts.size();
  if (starts.empty()) {
    return;
  }
  std::ranges::sort(starts);
  requests.first_start = starts.front();
  requests.last_start = starts.back();
  std::vector<double> gaps;
  for (std::size_t index = 1; index < starts.size(); ++index) {
    gaps.push_back(static_cast<double>(starts[index] - starts[index - 1]) / 1e9);
  }
  if (gaps.empty()) {
    return;
  }
  // A pause separates two recordings: it is far longer than the usual gap, and than a burst.
  std::vector<double> sorted = gaps;
  std::ranges::sort(sorted);
  const double pause = std::max(10.0, 200 * sorted[(sorted.size() - 1) * 9 / 10]);
  std::vector<double> times{0};
  double paused = 0;
  for (const double gap : gaps) {
    if (gap > pause && sorted[sorted.size() / 2] > 0) {
      paused += gap;
    } else {
      times.push_back(times.back() + gap);
    }
  }
  // n arrivals take n mean gaps.
  requests.seconds = times.back() * static_cast<double>(starts.size()) /
                     static_cast<double>(std::max<std::size_t>(times.size() - 1, 1));
  if (paused > 0) {
    requests.notes.push_back(fmt::format("Pauses of {} without requests do not count for the load.",
                                         reports::duration(paused * 1e9)));
  }
  note_changing_load(times, requests);
}

std::set<std::size_t> begun_earlier(const Requests& requests) {
  Samples ends;
  Samples durations;
  const auto start_of = [](const Request& one) {
    return static_cast<double>(one.epoch) + one.start;
  };
  for (const Request& request : requests.all) {
    if (request.is_entry()) {
      ends.push_back(start_of(request) + request.duration);
      durations.push_back(request.duration);
    }
  }
  const double earliest = quantile_of(ends, 0) - std::max(10e9, 10 * quantile_of(durations, 0.5));
  std::set<std::size_t> found;
  for (std::size_t index = 0; index < requests.all.size(); ++index) {
    if (requests.all[index].is_entry() && start_of(requests.all[index]) < earliest) {
      found.insert(index);
    }
  }
  return found;
}

Running running_of(const Requests& requests, std::size_t component) {
  std::map<std::uint32_t, Samples> instances;
  std::map<std::uint32_t, std::map<std::uint32_t, Samples>> processes;
  for (const Request& request : requests.all) {
    if (request.component == component && request.instance != 0 && !request.is_lost &&
        requests.components[component].role == Role::kService) {
      const double start = static_cast<double>(request.epoch) + request.start;
      instances[request.instance].push_back(start);
      processes[request.instance][request.process].push_back(start);
    }
  }
  const Samples each =
      collected(processes, [](const auto& one) { return usual_number_of(one.second); });
  return {usual_number_of(instances), std::max(1.0, quantile_of(each, 0.5)), instances.size()};
}

void note_unnamed_probes(Requests& requests) {
  std::map<std::uint32_t, std::size_t> entries;
  for (const Request& request : requests.all) {
    entries[request.name] += request.is_entry() ? 1U : 0U;
  }
  for (const auto& [number, count] : entries) {
    const std::string& name = requests.texts[number];
    const std::string last = lower_case(name.substr(name.rfind('/') + 1));
    if (count > 0 && !last.empty() &&
        (name.ends_with("Health/Check") ||
         is_among(last, "health healthz healthcheck livez readyz liveness readiness metrics"))) {
      requests.notes.push_back(
          fmt::format("Is {} a health check? Its {} of {} requests count as load of users, because "
                      "no user agent names a probe. If it is one, export the traces without it.",
                      name,
                      count,
                      requests.entries));
    }
  }
}

void split_batch(Requests& requests, std::size_t index, std::size_t messages) {
  constexpr std::size_t kRequestsMax = 10'000'000;  // a note then says that messages lack spans
  if (messages < 2 || requests.all.size() > kRequestsMax) {
    return;
  }
  Request& first = requests.all[index];
  double own = first.duration;
  for (const std::size_t call : first.calls) {
    own -= std::min(own, requests.all[call].call_end - requests.all[call].call_start);
  }
  const double each = own / static_cast<double>(messages);
  first.duration -= own - each;
  first.call_end = first.start + first.duration;
  Request next = first;
  next.calls.clear();
  next.duration = each;
  for (std::size_t count = 1; count < messages; ++count) {
    next.start = next.call_start = next.call_end;
    next.call_end += each;
    if (next.caller != kNoIndex) {
      requests.all[next.caller].calls.push_back(requests.all.size());
    }
    requests.all.push_back(next);
  }
}

}  // namespace napkin::traced
