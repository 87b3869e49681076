#include "import/traces/request_list.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/traces/names.h"
#include "sim/base/numbers.h"

namespace napkin::traced {

namespace {

/// Users send the messages of a queue whose producer is not traced. A queue whose consumers are not
/// traced only takes time.
void complete_queue(Requests& requests, std::size_t queue) {
  std::size_t published = 0;
  std::map<std::size_t, std::vector<std::size_t>> consumed;  // by service
  for (std::size_t index = 0; index < requests.all.size(); ++index) {
    published += requests.all[index].component == queue ? 1U : 0U;
    if (requests.all[index].queue == queue) {
      consumed[requests.all[index].component].push_back(index);
    }
  }
  Component& component = requests.components[queue];
  if (consumed.empty()) {
    component.role = Role::kExternal;
    requests.notes.push_back(fmt::format("No consumer of {} is traced.", component.traced_name));
    return;
  }
  if (published == 0) {
    for (const std::size_t index : consumed.begin()->second) {
      requests.all.push_back({.component = queue,
                              .epoch = requests.all[index].epoch,
                              .start = requests.all[index].start,
                              .name = requests.texts.number_of("publish")});
      ++published;
    }
  }
  for (const auto& [service, messages] : consumed) {
    const double ratio = static_cast<double>(messages.size()) / static_cast<double>(published);
    if (ratio < 0.85 || ratio > 1.15) {
      requests.notes.push_back(
          fmt::format("{} has {} spans for {} messages of {}. In the scenario, each message causes "
                      "one request.",
                      requests.components[service].traced_name,
                      messages.size(),
                      published,
                      component.traced_name));
    }
  }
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
    if (component.role == Role::kExternal || component.role == Role::kQueue) {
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

}  // namespace napkin::traced
