#include "sim/run/stop_reason.h"

#include <algorithm>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/net/packet.h"
#include "sim/net/world.h"

namespace napkin {

namespace {

/// Samples the next events of a region, to name the components that keep it busy.
///
/// Executes the sampled events, so use it only at the end of a stopped run.
class Activity {
 public:
  static constexpr std::uint64_t kSample = 65'536;

  /// Runs up to `sample` events of `region` that are due by `limit`.
  Activity(World& world, Region& region, Time limit, std::uint64_t sample = kSample);

  /// A cycle of calls and messages: "api.get -> db.read -> api.get". Empty if the sample has none.
  [[nodiscard]] std::string cycle() const;

  /// The most frequent kinds of event with their shares: "request at api (61%), ...". Empty without
  /// events.
  [[nodiscard]] std::string commonest() const;

  [[nodiscard]] std::uint64_t events() const { return events_; }

 private:
  using Edge = std::pair<std::string, std::string>;  // between components

  static void on_event(void* self, Time time, std::uint64_t order, const Event& event);
  void note(const Event& event);
  [[nodiscard]] std::vector<std::string> find_cycle(const std::string& start) const;

  World& world_;
  std::uint64_t events_ = 0;
  std::map<std::string, std::uint64_t> kinds_;
  std::map<Edge, std::map<std::string, std::uint64_t>> requests_;  // by operation
};

/// "api" of "api[2].primary".
std::string component_of(const std::string& address) {
  return address.substr(0, address.find_first_of(".["));
}

/// "end of service at api.cores" of "end of service at api[2].cores": instances of one component
/// are one kind.
std::string without_indices(const std::string& text) {
  std::string result;
  bool inside = false;
  for (const char character : text) {
    inside = inside || character == '[';
    if (!inside) {
      result += character;
    }
    inside = inside && character != ']';
  }
  return result;
}

std::uint64_t sum_of(const std::map<std::string, std::uint64_t>& counts) {
  std::uint64_t sum = 0;
  for (const auto& [name, count] : counts) {
    sum += count;
  }
  return sum;
}

/// The largest count first, then by name.
constexpr auto by_count = [](const auto& counted) {
  return std::tuple(~counted.first, counted.second);
};

/// The name with the highest count, the first of equals.
const std::string& commonest_of(const std::map<std::string, std::uint64_t>& counts) {
  return std::ranges::max_element(
             counts, [](const auto& one, const auto& other) { return one.second < other.second; })
      ->first;
}

Activity::Activity(World& world, Region& region, Time limit, std::uint64_t sample) : world_(world) {
  Kernel& kernel = region.kernel();
  kernel.observe(&Activity::on_event, this);
  kernel.run_until(std::max(limit, kernel.now()), sample);
  kernel.observe(nullptr, nullptr);
}

void Activity::on_event(void* self, Time, std::uint64_t, const Event& event) {
  static_cast<Activity*>(self)->note(event);
}

void Activity::note(const Event& event) {
  ++events_;
  ++kinds_[without_indices(event.describe())];
  const auto* const packet = dynamic_cast<const Packet*>(&event);
  if (packet == nullptr || !packet->is_request() || packet->server() == nullptr) {
    return;
  }
  const Edge edge{component_of(packet->caller().name()), component_of(packet->server()->address())};
  // The servers of a store also talk to each other: to a peer, and not to their component.
  if (edge.first == edge.second && !packet->has_target()) {
    return;
  }
  ++requests_[edge][world_.operations().name(packet->operation())];
}

std::string Activity::cycle() const {
  // Start with the busiest edge: an endless loop dominates the sample.
  std::vector<std::pair<std::uint64_t, Edge>> edges;
  for (const auto& [edge, operations] : requests_) {
    edges.emplace_back(sum_of(operations), edge);
  }
  std::ranges::sort(edges, {}, by_count);
  for (const auto& [count, edge] : edges) {
    std::vector<std::string> parts = find_cycle(edge.second);
    if (parts.empty()) {
      continue;
    }
    // Start at the same component, wherever the sample began.
    std::rotate(parts.begin(), std::ranges::min_element(parts), parts.end());
    std::string text;
    for (std::size_t index = 0; index < parts.size(); ++index) {
      const std::string& from = parts[index == 0 ? parts.size() - 1 : index - 1];
      text += parts[index] + "." + commonest_of(requests_.at({from, parts[index]})) + " -> ";
    }
    const std::string& first = parts.front();
    return text + first + "." + commonest_of(requests_.at({parts.back(), first}));
  }
  return {};
}

/// The shortest cycle through a component (breadth-first search); empty if there is none.
std::vector<std::string> Activity::find_cycle(const std::string& start) const {
  std::map<std::string, std::string> came_from;
  std::deque<std::string> reached{start};
  while (!reached.empty()) {
    const std::string part = reached.front();
    reached.pop_front();
    for (const auto& [edge, operations] : requests_) {
      if (edge.first != part) {
        continue;
      }
      if (edge.second == start) {
        std::vector<std::string> way{part};
        while (way.back() != start) {
          way.push_back(came_from.at(way.back()));
        }
        std::ranges::reverse(way);
        return way;
      }
      if (came_from.emplace(edge.second, part).second) {
        reached.push_back(edge.second);
      }
    }
  }
  return {};
}

std::string Activity::commonest() const {
  constexpr std::size_t kShown = 6;
  std::vector<std::pair<std::uint64_t, std::string>> kinds;
  for (const auto& [name, count] : kinds_) {
    kinds.emplace_back(count, name);
  }
  std::ranges::sort(kinds, {}, by_count);
  std::string text;
  for (std::size_t index = 0; index < std::min(kinds.size(), kShown); ++index) {
    const double percent =
        100 * static_cast<double>(kinds[index].first) / static_cast<double>(events_);
    text += fmt::format("{}{} ({:.0f}%)", text.empty() ? "" : ", ", kinds[index].second, percent);
  }
  return text;
}

std::string budget_spent(const Guard::Stop& stop, const BudgetKeys& budget, World& world) {
  switch (stop.cause) {
    case StopCause::kPending: {
      const auto pending = static_cast<double>(budget.pending);
      return fmt::format(
          "stopped by the budget of {} pending events (run.budget.pending): {} wait; "
          "lower the load or limit the queues, or raise it with --max-pending {}",
          format_quantity(QuantityKind::kCount, pending),
          world.pending(),
          format_quantity(QuantityKind::kCount, 2 * pending));
    }
    case StopCause::kInstant:
      return fmt::format(
          "stopped by an event storm: {} events at one instant, {}, without end; let "
          "work, wait, think or latency take time, or end the loop (or raise "
          "run.budget.instant)",
          stop.events,
          format_quantity(QuantityKind::kDuration,
                          static_cast<double>(stop.region->kernel().now().count())));
    case StopCause::kStall:
      return fmt::format(
          "stopped by an event storm: {} events in {} of simulated time; "
          "at this rate the run would never end; lower the load, or shorten run.duration",
          stop.events,
          format_quantity(QuantityKind::kDuration, static_cast<double>(stop.passed.count())));
    default:
      return in_words(stop.cause, budget);
  }
}

/// The part with the most requests: "1200345 requests are inside api[0]". Empty if no part has
/// many.
std::string fullest_part(const std::vector<std::unique_ptr<Component>>& components) {
  constexpr std::int64_t kMany = 1000;
  std::int64_t most = kMany;
  std::string text;
  const auto consider = [&](std::int64_t count, const std::string& words) {
    if (count > most) {
      most = count;
      text = fmt::format("{} {}", count, words);
    }
  };
  for (const auto& component : components) {
    for (const Endpoint* const endpoint : component->endpoints()) {
      consider(endpoint->in_flight(), "requests are inside " + endpoint->address());
    }
  }
  if (!text.empty()) {
    return text;
  }
  // Callers hold requests longest, so name them only as a last resort.
  for (const auto& component : components) {
    for (const auto& recorder : component->recorders()) {
      consider(recorder->in_flight(),
               "requests of " + component->name() + " wait for " + recorder->name());
    }
  }
  return text;
}

/// The region with the most pending events.
Region& busiest_region(World& world) {
  return **std::max_element(
      world.regions().begin(), world.regions().end(), [](const auto& one, const auto& other) {
        return one->kernel().pending() < other->kernel().pending();
      });
}

}  // namespace

std::string stop_reason(const Guard::Stop& stop,
                        const BudgetKeys& budget,
                        World& world,
                        const std::vector<std::unique_ptr<Component>>& components) {
  std::string text = budget_spent(stop, budget, world);
  if (stop.cause == StopCause::kInterrupt) {
    return text;
  }
  if (const std::string fullest = fullest_part(components); !fullest.empty()) {
    text += ". " + fullest;
  }
  if (stop.cause == StopCause::kMemory) {
    return text;  // a sample of further events would need further memory
  }
  const bool storm = stop.cause == StopCause::kInstant || stop.cause == StopCause::kStall;
  Region& region = storm ? *stop.region : busiest_region(world);
  // After a stop by time, single events may be slow.
  const bool is_late = stop.cause == StopCause::kWall;
  const Activity activity(world, region, stop.limit, is_late ? 16 : Activity::kSample);
  if (const std::string cycle = activity.cycle(); !cycle.empty()) {
    text += ". Loop: " + cycle;
  }
  if (activity.events() > 0) {
    text += fmt::format(
        ". Most of the next {} events are: {}", activity.events(), activity.commonest());
  }
  return text;
}

}  // namespace napkin
