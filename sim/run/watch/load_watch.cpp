#include "sim/run/watch/load_watch.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "sim/base/ranges.h"
#include "sim/spec/part_owner.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

constexpr std::int64_t kWindowsMax = 60;
// A run has this many parts; an overload must last through the last two.
constexpr std::size_t kParts = 6;
// Random arrivals and departures differ by about sqrt(2 n). The backlog must be clearly larger than
// that, and large enough to matter.
constexpr double kChance = 2;
constexpr double kShareLeftOver = 0.01;
// A queue this much shorter than at the end has not yet begun to grow.
constexpr double kShareOfQueue = 0.1;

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

/// True if a quarter of the requests of an open loop fail between two moments.
bool users_fail(const std::vector<const Component*>& components, Time since, Time until) {
  const auto fails = [&](const auto& recorder) {
    const OperationResult operation = recorder->result();
    return !operation.closed_loop && !recorder->is_background() &&
           4 * operation.failures.total(since, until) > operation.arrivals.total(since, until);
  };
  return std::ranges::any_of(components, [&](const Component* component) {
    return std::ranges::any_of(component->recorders(), fails);
  });
}

}  // namespace

struct LoadWatch::Span {
  const Count& from;
  const Count& to;
  std::int64_t servers = 0;
  double seconds = 0;

  [[nodiscard]] double arrived() const { return static_cast<double>(to.arrived - from.arrived); }

  /// Messages differ in size, so those of a network card count by their work.
  [[nodiscard]] double served() const {
    const double demand_ns = taken_ns() + static_cast<double>(to.ahead_ns - from.ahead_ns);
    return to.ahead_ns > from.ahead_ns
               ? arrived() * taken_ns() / demand_ns
               : std::max(static_cast<double>(to.served - from.served), 0.0);
  }

  [[nodiscard]] double turned_away() const {
    return static_cast<double>(to.turned_away - from.turned_away);
  }

  [[nodiscard]] double queue_growth() const {
    return static_cast<double>(to.waiting - from.waiting);
  }

  /// A paused server keeps its job and cannot take another one.
  [[nodiscard]] double taken_ns() const {
    return static_cast<double>(to.busy_ns - from.busy_ns + to.stopped_ns - from.stopped_ns);
  }

  [[nodiscard]] double capacity_ns() const { return 1e9 * seconds * static_cast<double>(servers); }

  [[nodiscard]] double queue_mean() const {
    return static_cast<double>(to.queue_ns - from.queue_ns) / (1e9 * seconds);
  }

  [[nodiscard]] bool is_always_busy() const {
    return taken_ns() >= kBusyInOverload * capacity_ns();
  }

  [[nodiscard]] bool is_overloaded() const {
    const double left_over = queue_growth() + turned_away();
    if (left_over <= kChance * std::sqrt(2 * arrived()) || left_over < kShareLeftOver * arrived()) {
      return false;
    }
    // With a short queue, servers are sometimes idle even under overload.
    return is_always_busy() ||
           (taken_ns() > 0 && arrived() * taken_ns() >= served() * capacity_ns());
  }
};

void LoadWatch::restart(Time now) {
  width_ = window_for(std::max(duration_ - now, Duration{1}));
  due_ = now;
  moments_.clear();
  lines_.clear();
  series_.clear();
  look(now);
}

void LoadWatch::look(Time now) {
  if (!moments_.empty() && now <= moments_.back()) {
    return;
  }
  moments_.push_back(now);
  due_ = add_checked(now, width_);
  for (std::size_t index = 0; index < components_.size(); ++index) {
    const auto& component = components_[index];
    series_[component->name()].look(*component, now);
    if (!is_in_system(plan_.parts[index])) {
      continue;
    }
    look_at(*component);
    std::vector<ResourceState> states;
    component->add_resources(now, states);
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
    const Time until = std::max(moments_.back(), station->kernel().now());
    Line& line =
        line_of(&component, station->name(), host == nullptr ? station->name() : host->name());
    line.servers = station->servers();
    line.resource = host != nullptr                      ? "cores"
                    : station->name().ends_with(".disk") ? "disk"
                                                         : "servers";
    line.counts.push_back({.arrived = counts.arrived,
                           .served = counts.served,
                           .turned_away = counts.rejected + counts.dropped + refused[host],
                           .waiting = station->queue().level(),
                           .busy_ns = station->busy().integral(until),
                           .stopped_ns = station->standstill().integral(until),
                           .queue_ns = station->queue().integral(until),
                           .peaks = station->take_peaks(),
                           .servers = station->servers()});
  }
  for (const Backlog& backlog : component.backlogs()) {
    line_of(&component, backlog.name, backlog.name)
        .counts.push_back({.arrived = backlog.arrived,
                           .served = backlog.done,
                           .turned_away = backlog.turned_away,
                           .waiting = backlog.waiting});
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

/// True if overloaded in both of the last two parts of the run. Excludes stations that recovered,
/// and closed loops, whose queues stop growing.
bool LoadWatch::is_overloaded(const Line& line) const {
  const std::size_t last = line.counts.size() - 1;
  const std::size_t part = std::max<std::size_t>(1, (moments_.size() - 1) / kParts);
  return last >= 2 * part && span(line, last - part, last).is_overloaded() &&
         span(line, last - 2 * part, last - part).is_overloaded();
}

/// The start of the overload: the count after the last window with idle servers and hardly any
/// backlog.
std::size_t LoadWatch::onset_of(const Line& line) const {
  const double queue_min = kShareOfQueue * static_cast<double>(line.counts.back().waiting);
  std::size_t onset = line.counts.size() - 1;
  while (onset > 0) {
    const Span before = span(line, onset - 1, onset);
    const bool is_behind = static_cast<double>(before.to.waiting) > std::max(queue_min, 1.0) ||
                           before.turned_away() > kShareLeftOver * before.arrived();
    if (!is_behind && (line.servers == 0 || !before.is_always_busy())) {
      break;
    }
    --onset;
  }
  return std::min(onset, line.counts.size() - 2);
}

Overload LoadWatch::describe(const Line& line) const {
  const std::size_t onset = onset_of(line);
  const Span whole = span(line, onset, line.counts.size() - 1);
  Overload overload;
  overload.address = line.address;
  overload.component = line.component == nullptr ? std::string(kLinks) : line.component->name();
  overload.resource = line.resource;
  overload.since = moments_[line.first + onset];
  // Requests without a slot were turned away before they arrived at the cores.
  const double offered = whole.served() + whole.turned_away() + whole.queue_growth();
  const bool has_slots =
      line.resource == "cores" && offered > whole.arrived() + static_cast<double>(line.servers);
  overload.arrivals_per_second = (has_slots ? offered : whole.arrived()) / whole.seconds;
  if (line.servers == 0) {
    overload.capacity_per_second = whole.served() / whole.seconds;
  } else if (whole.taken_ns() > 0) {
    overload.capacity_per_second =
        1e9 * whole.served() * static_cast<double>(line.servers) / whole.taken_ns();
  }
  if (overload.capacity_per_second > 0) {
    overload.load = overload.arrivals_per_second / overload.capacity_per_second;
  }
  overload.queue_growth_per_second = whole.queue_growth() / whole.seconds;
  overload.turned_away_per_second = whole.turned_away() / whole.seconds;
  overload.waiting = whole.to.waiting;
  return overload;
}

std::vector<Overload> LoadWatch::overloads(const std::vector<TimelineEvent>& timeline) const {
  std::vector<Overload> found;
  std::vector<const Component*> owners =
      collected(components_, [](const auto& one) -> const Component* { return one.get(); });
  const std::size_t third = (moments_.size() - 1) / 3;
  const bool is_unexplained =
      third > 0 && users_fail(owners, moments_[moments_.size() - 1 - third], moments_.back()) &&
      std::ranges::none_of(lines_, [this](const auto& one) { return is_overloaded(one.second); });
  // Callers that time out eject a server, so its queue stops growing although it remains full. The
  // first growth of the queue shows the demand and the capacity.
  const auto behind_ejections = [&](const Line& line) -> std::optional<Overload> {
    const std::size_t last = line.counts.size() - 1;
    if (!is_unexplained || line.servers == 0 || last < 2 * third) {
      return std::nullopt;
    }
    const Span early = span(line, last - 2 * third, last - third);
    const Span late = span(line, last - third, last);
    const std::size_t onset = onset_of(line);
    std::size_t grown = onset + 1;
    while (grown < last &&
           static_cast<double>(line.counts[grown].waiting) < 0.6 * late.queue_mean()) {
      ++grown;
    }
    const Span growth = span(line, onset, grown);
    if (!early.is_always_busy() || !late.is_always_busy() || growth.served() == 0 ||
        late.queue_mean() < 0.9 * early.queue_mean() || !growth.is_overloaded()) {
      return std::nullopt;
    }
    Overload overload = describe(line);
    overload.arrivals_per_second = growth.arrived() / growth.seconds;
    overload.capacity_per_second =
        growth.served() / growth.seconds * growth.capacity_ns() / growth.taken_ns();
    overload.load = overload.arrivals_per_second / overload.capacity_per_second;
    overload.queue_growth_per_second = 0;
    return overload.load > 1 ? std::optional(overload) : std::nullopt;
  };
  owners.push_back(nullptr);
  for (const Component* const component : owners) {
    std::optional<Overload> worst;
    std::pair<int, double> worst_rank;
    std::map<std::string, std::int64_t> parts;  // by resource
    for (const auto& [name, line] : lines_) {
      if (line.component != component) {
        continue;
      }
      std::optional<Overload> overload =
          is_overloaded(line) ? describe(line) : behind_ejections(line);
      if (!overload) {
        continue;
      }
      ++parts[line.resource];
      // A resource explains a backlog, one that works explains one that is only held, and a quota
      // explains its cores.
      const bool is_held = line.state && line.state->role == ResourceRole::kHeld;
      const int works = line.state && line.state->periods > 0 ? 3 : 2;
      const std::pair rank(line.resource.empty() ? 0 : is_held ? 1 : works, overload->load);
      if (!worst || rank > worst_rank) {
        worst = std::move(overload);
        worst_rank = rank;
        find_cause(line, *worst, timeline);
      }
    }
    if (worst) {
      worst->alike = parts[worst->resource] - 1;
      found.push_back(std::move(*worst));
    }
  }
  return found;
}

/// The latest event that was active at the onset. The onset is known only to a window, so an event
/// that started in this window gives the exact time.
void LoadWatch::find_cause(const Line& line,
                           Overload& overload,
                           const std::vector<TimelineEvent>& timeline) const {
  // A long queue at the first sample shows that the overload began during the warm-up.
  constexpr double kLongQueue = 20;
  const auto waiting = static_cast<double>(line.counts.front().waiting);
  const double growth = overload.queue_growth_per_second;
  const bool is_older = line.first == 0 && growth > 0 && waiting > kLongQueue &&
                        2 * waiting > growth * to_seconds(moments_.front()) &&
                        overload.since <= moments_.front() + width_;
  const TimelineEvent* cause = nullptr;
  for (const TimelineEvent& event : timeline) {
    const bool has_begun =
        is_older ? event.since < moments_.front() : event.since <= overload.since + width_;
    const bool is_over = event.until && *event.until + width_ < overload.since;
    if (has_begun && !is_over && (cause == nullptr || event.since > cause->since)) {
      cause = &event;
    }
  }
  if (cause == nullptr) {
    return;
  }
  overload.cause = *cause;
  if (cause->since + width_ >= overload.since) {
    overload.since = cause->since;
  }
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
