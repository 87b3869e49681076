#include "sim/run/watch/load_watch.h"

#include <algorithm>

#include "sim/run/watch/load_span.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

constexpr std::int64_t kWindowsMax = 60;

/// The shortest of 1, 2, 5, 10, 20, ... nanoseconds of which at most `kWindowsMax` fit.
Duration window_for(Duration measured) {
  std::int64_t width = 1;
  for (int step = 0; measured.count() > kWindowsMax * width; ++step) {
    width = step % 3 == 1 ? width / 2 * 5 : width * 2;
  }
  return Duration{width};
}

std::map<const Station*, const Host*> hosts_by_cores(const Component& component) {
  std::map<const Station*, const Host*> hosts;
  for (Host* const host : component.hosts()) {
    hosts[&host->cores()] = host;
  }
  return hosts;
}

/// Requests that found no free slot on a host. They overload its cores if those are always busy.
std::map<const Host*, std::int64_t> refused_by_hosts(const Component& component) {
  std::map<const Host*, std::int64_t> refused;
  for (Endpoint* const endpoint : component.endpoints()) {
    if (endpoint->slots().refused > 0) {
      refused[&endpoint->host()] += endpoint->slots().refused;
    }
  }
  return refused;
}

}  // namespace

void LoadWatch::restart(Time now, Time end) {
  width_ = window_for(std::max(end - now, Duration{1}));
  due_ = now;
  moments_.clear();
  lines_.clear();
  series_.clear();
  skipped_.clear();
  look(now);
}

void LoadWatch::look(Time now) {
  if (!moments_.empty() && now <= moments_.back()) {
    return;
  }
  moments_.push_back(now);
  instant_ = world_.calendar().instant_of(now);
  due_ = add_checked(now, width_);
  for (std::size_t index = 0; index < components_.size(); ++index) {
    const auto& component = components_[index];
    series_[component->name()].look(*component, now);
    if (!is_in_system(plan_.parts[index])) {
      continue;
    }
    look_at(*component);
    std::vector<ResourceState> states;
    component->add_resources(instant_, states);
    look_at(component.get(), std::move(states));
  }
  look_at_links();
}

void LoadWatch::look_at(const Component& component) {
  const std::map<const Station*, const Host*> cores = hosts_by_cores(component);
  std::map<const Host*, std::int64_t> refused = refused_by_hosts(component);
  for (Station* const station : component.stations()) {
    if (station->servers() == Station::kUnbounded) {
      continue;
    }
    const Station::Counts& counts = station->counts();
    const auto known = cores.find(station);
    const Host* const host = known == cores.end() ? nullptr : known->second;
    const Time until = std::max(instant_, station->kernel().now());
    Line& line =
        line_of(&component, station->name(), host == nullptr ? station->name() : host->name());
    line.servers = station->servers();
    line.resource = host != nullptr                      ? "cores"
                    : station->name().ends_with(".disk") ? "disk"
                                                         : "servers";
    line.counts.push_back(
        with_skipped(station->name(),
                     {.arrived = counts.arrived,
                      .served = counts.served,
                      .turned_away = counts.rejected + counts.dropped + refused[host],
                      .waiting = station->queue().level(),
                      .busy_ns = station->busy().integral(until),
                      .stopped_ns = station->standstill().integral(until),
                      .queue_ns = station->queue().integral(until),
                      .peaks = peaks_ == Peaks::kTaken ? station->take_peaks() : Station::Peaks{},
                      .servers = station->servers()}));
  }
  for (const Backlog& backlog : component.backlogs()) {
    line_of(&component, backlog.name, backlog.name)
        .counts.push_back(with_skipped(backlog.name,
                                       {.arrived = backlog.arrived,
                                        .served = backlog.done,
                                        .turned_away = backlog.turned_away,
                                        .waiting = backlog.waiting}));
  }
}

std::vector<NamedSeries> LoadWatch::series_of(const Component& component) const {
  return series_.at(component.name()).all();
}

LoadWatch::Line& LoadWatch::line_of(const Component* component,
                                    const std::string& key,
                                    const std::string& address) {
  const auto [entry, is_new] = lines_.try_emplace(key);
  if (is_new) {
    entry->second = {.component = component, .address = address, .first = moments_.size() - 1};
  }
  return entry->second;
}

LoadWatch::Span LoadWatch::span(const Line& line, std::size_t from, std::size_t to) const {
  return {line.counts[from],
          line.counts[to],
          line.servers,
          to_seconds(moments_[line.first + to] - moments_[line.first + from])};
}

LoadWatch::Levels LoadWatch::levels_of(const std::vector<const Station*>& stations) const {
  std::vector<const Line*> lines;
  for (const Station* const station : stations) {
    if (const auto found = lines_.find(station->name()); found != lines_.end()) {
      lines.push_back(&found->second);
    }
  }
  return levels_of(lines);
}

LoadWatch::Levels LoadWatch::levels_of(const std::vector<const Line*>& lines) const {
  const Windows::Options windows{.start = moments_.front(), .width = width_};
  Levels levels{GaugeSeries(windows), GaugeSeries(windows)};
  for (std::size_t moment = 1; moment < moments_.size(); ++moment) {
    Count sum;
    ResourceWindow& window = levels.windows.emplace_back();
    for (const Line* const one : lines) {
      const Line& line = *one;
      if (line.first >= moment) {
        continue;
      }
      const Count& from = line.counts[moment - line.first - 1];
      const Count& to = line.counts[moment - line.first];
      sum.busy_ns += to.busy_ns - from.busy_ns;
      sum.queue_ns += to.queue_ns - from.queue_ns;
      sum.peaks.busy += to.peaks.busy;
      sum.peaks.queue += to.peaks.queue;
      sum.servers += std::max(from.servers, to.servers);
      const Span change{from, to};
      window.arrived += static_cast<float>(
          std::max(change.arrived(),
                   change.served() + change.turned_away() + std::min(change.queue_growth(), 0.0)));
      window.served += static_cast<float>(change.served());
      window.refused += static_cast<float>(change.turned_away());
    }
    const Time since = moments_[moment - 1];
    window.use = static_cast<float>(static_cast<double>(sum.busy_ns) /
                                    static_cast<double>((moments_[moment] - since).count()) /
                                    static_cast<double>(std::max<std::int64_t>(sum.servers, 1)));
    levels.busy.add_span(since, moments_[moment], sum.busy_ns, sum.peaks.busy);
    levels.queue.add_span(since, moments_[moment], sum.queue_ns, sum.peaks.queue);
  }
  return levels;
}

}  // namespace napkin
