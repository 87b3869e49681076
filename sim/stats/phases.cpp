#include "sim/stats/phases.h"

#include <algorithm>
#include <cmath>

#include "sim/stats/fullness.h"

namespace napkin {

namespace {

Phase phase_of(const ResourceResult& resource, std::size_t first, std::size_t end) {
  return {resource.queue.windows().begin_of(first), resource.queue.windows().begin_of(end)};
}

std::size_t count_windows(const ResourceResult& resource) {
  return std::min(resource.windows.size(), resource.queue.size());
}

bool touches(const ResourceResult& resource, std::size_t index, Phase phase) {
  const Phase own = phase_of(resource, index, index + 1);
  return own.until > phase.since && (own.since < phase.until || own.since <= phase.since);
}

/// A limit without a queue refuses requests long before it is always busy.
bool is_strained(const ResourceWindow& window) {
  return is_full(static_cast<double>(window.use)) ||
         (window.use > 0.5F && 10 * window.refused > window.arrived);
}

}  // namespace

PhaseLoad load_in(const ResourceResult& resource, Phase phase) {
  PhaseLoad load;
  double windows = 0;
  for (std::size_t index = 0; index < count_windows(resource); ++index) {
    if (touches(resource, index, phase)) {
      const ResourceWindow& window = resource.windows[index];
      windows += 1;
      load.use += static_cast<double>(window.use);
      load.queue += resource.queue.average(index);
      load.arrived += static_cast<double>(window.arrived);
      load.served += static_cast<double>(window.served);
      load.refused += static_cast<double>(window.refused);
    }
  }
  load.seconds = windows * std::chrono::duration<double>(resource.queue.windows().width()).count();
  load.use /= std::max(windows, 1.0);
  load.queue /= std::max(windows, 1.0);
  return load;
}

std::vector<Phase> full_phases(const ResourceResult& resource) {
  // Random arrivals and departures differ by about the root of their sum.
  constexpr double kBacklogMin = 15;
  const std::size_t count = count_windows(resource);
  std::vector<Phase> phases;
  for (std::size_t first = 0; first < count; ++first) {
    std::size_t end = first;
    double longest = 0;
    for (; end < count && is_strained(resource.windows[end]); ++end) {
      longest = std::max(longest, resource.queue.average(end));
    }
    if (end == first) {
      continue;
    }
    const Phase phase = phase_of(resource, first, end);
    const PhaseLoad load = load_in(resource, phase);
    if (longest + load.refused >=
        std::max(kBacklogMin, 1.5 * std::sqrt(load.arrived + load.served))) {
      phases.push_back(phase);
    }
    first = end;
  }
  return phases;
}

Phase growth_in(const ResourceResult& resource, Phase full) {
  double backlog = 0;
  double most = 0;
  Phase growth = full;
  for (std::size_t index = 0; index < count_windows(resource); ++index) {
    const ResourceWindow& window = resource.windows[index];
    backlog +=
        touches(resource, index, full) ? static_cast<double>(window.arrived - window.served) : 0;
    if (backlog > most) {
      most = backlog;
      growth.until = phase_of(resource, index, index + 1).until;
    }
  }
  return growth;
}

std::optional<Phase> hidden_phase(const ResourceResult& resource) {
  if (is_full(std::max(resource.utilisation, resource.demand)) || resource.busy.size() == 0 ||
      resource.pool) {
    return std::nullopt;
  }
  const std::vector<Phase> phases = full_phases(resource);
  const auto length = [](const Phase& one) { return one.until - one.since; };
  const auto longest = std::ranges::max_element(phases, {}, length);
  if (longest == phases.end() || length(*longest) < 3 * resource.queue.windows().width()) {
    return std::nullopt;
  }
  // A small limit refuses some requests at any time.
  return load_in(resource, *longest).use > resource.utilisation + 0.15 ? std::optional(*longest)
                                                                       : std::nullopt;
}

}  // namespace napkin
