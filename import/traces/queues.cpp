#include "import/traces/queues.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include <fmt/format.h>

#include "import/traces/place_fit.h"
#include "import/traces/request_list.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

/// The spans that may share places.
struct Stretch {
  enum class Of : std::uint8_t {
    kComponent,    ///< all its requests without calls
    kOperation,    ///< those of one name
    kTransaction,  ///< from a statement to the last one that follows it
    kGap,          ///< the time of a request before one of its calls, or after the last one
  };

  Of of = Of::kComponent;
  std::uint32_t name = 0;
  std::size_t gap = 0;

  auto operator<=>(const Stretch&) const = default;
};

class QueueFinder {
 public:
  QueueFinder(Requests& requests, const Facts& facts) : requests_(requests), facts_(facts) {}

  void find() {
    std::vector<std::vector<std::size_t>> members(requests_.components.size());
    for (std::size_t index = 0; index < requests_.all.size(); ++index) {
      const Request& request = requests_.all[index];
      latency_ += request.is_entry() ? request.duration : 0;
      if (!request.is_lost) {
        members[request.component].push_back(index);
      }
    }
    for (std::size_t component = 0; component < members.size(); ++component) {
      const ComponentFacts& known = facts_.components[component];
      const Role role = requests_.components[component].role;
      const bool has_cpu = known.cpu_seconds.value && facts_.usable_cores(component, role);
      if (known.is_unlimited || role == Role::kQueue) {
        continue;
      }
      find_usual_trip(members[component]);
      if (has_cpu) {
        find_waits_before_spans(members[component]);
      }
      if (known.places.limits()) {
        apply_known(component, members[component]);
      } else if (!known.places.value && (has_cpu || role == Role::kExternal)) {
        estimate(component, members[component]);
      }
    }
    if (!joined_.empty()) {
      remove_requests(requests_, joined_);
    }
  }

 private:
  using Stretches = std::map<Stretch, std::vector<Visit>>;

  [[nodiscard]] double clock_of(const Request& request) const {
    return static_cast<double>(request.epoch - requests_.first_start);
  }

  /// The time of a call outside of the callee's span, beyond that of the network.
  [[nodiscard]] double spare_of(const Request& request) const {
    return request.has_client_span
               ? std::max(0.0, request.call_end - request.call_start - request.duration - trip_)
               : 0;
  }

  void find_usual_trip(const std::vector<std::size_t>& members) {
    trip_ = 0;
    Samples trips;
    for (const std::size_t index : members) {
      if (requests_.all[index].has_client_span) {
        trips.push_back(spare_of(requests_.all[index]));
      }
    }
    trip_ = quantile_of(trips, 0.05);
  }

  /// A request was in the queue until the last other one ended that did so before its own start.
  void find_waits_before_spans(const std::vector<std::size_t>& members) {
    constexpr double kSameTime = 2000;
    std::map<std::uint32_t, Samples> ends;
    for (const std::size_t index : members) {
      const Request& request = requests_.all[index];
      ends[request.instance].push_back(clock_of(request) + request.start + request.duration);
    }
    for (auto& [instance, times] : ends) {
      std::ranges::sort(times);
    }
    for (const std::size_t index : members) {
      Request& request = requests_.all[index];
      const Samples& others = ends[request.instance];
      const double start = clock_of(request) + request.start;
      const auto next =
          std::ranges::upper_bound(others, start + std::min(kSameTime, request.duration / 2));
      request.queued_before =
          next == others.begin()
              ? 0
              : std::max(0.0, spare_of(request) - std::max(0.0, start - *(next - 1)));
    }
  }

  /// The calls of a request in the order of their starts.
  [[nodiscard]] std::vector<std::size_t> calls_of(const Request& request) const {
    std::vector<std::size_t> calls = request.calls;
    std::erase_if(calls, [this](std::size_t call) { return !requests_.all[call].is_awaited; });
    std::ranges::sort(calls, {}, [this](std::size_t call) {
      return std::pair(requests_.all[call].call_start, call);
    });
    return calls;
  }

  /// The statements that follow one to the same database, on the same connection.
  [[nodiscard]] std::vector<std::size_t> followers_of(std::size_t first) const {
    constexpr std::size_t kCallsMax = 50;
    const Request& statement = requests_.all[first];
    std::vector<std::size_t> followers;
    if (statement.caller == kNoIndex || !statement.is_awaited ||
        requests_.all[statement.caller].calls.size() > kCallsMax) {
      return followers;
    }
    const std::vector<std::size_t> calls = calls_of(requests_.all[statement.caller]);
    for (auto next = std::ranges::find(calls, first) + 1; next != calls.end(); ++next) {
      const Request& call = requests_.all[*next];
      if (call.component != statement.component || call.pool_wait >= 0 ||
          call.name == statement.name || call.call_end < statement.call_end) {
        break;
      }
      followers.push_back(*next);
      if (requests_.texts[call.name] == "commit") {
        break;
      }
    }
    return followers;
  }

  [[nodiscard]] Stretches stretches_of(std::size_t component,
                                       const std::vector<std::size_t>& members) const {
    constexpr std::size_t kGapsMax = 4;
    const Role role = requests_.components[component].role;
    Stretches stretches;
    for (const std::size_t index : members) {
      const Request& request = requests_.all[index];
      const auto add = [&](Stretch stretch, double start, double end) {
        stretches[stretch].push_back({clock_of(request) + start,
                                      clock_of(request) + std::max(start, end),
                                      role == Role::kService ? request.instance : 0,
                                      request.name,
                                      index});
      };
      const std::vector<std::size_t> calls = calls_of(request);
      double since = request.start;
      for (std::size_t gap = 0; gap < calls.size(); ++gap) {
        if (gap < kGapsMax) {
          add({Stretch::Of::kGap, request.name, gap}, since, requests_.all[calls[gap]].call_start);
        }
        since = std::max(since, requests_.all[calls[gap]].call_end);
      }
      const double end = request.start + request.duration;
      if (!calls.empty()) {
        add({Stretch::Of::kGap, request.name, kGapsMax}, since, end);
        continue;
      }
      add({}, since - spare_of(request), end);
      add({Stretch::Of::kOperation, request.name}, since - spare_of(request), end);
      if (const auto followers =
              role == Role::kDatabase ? followers_of(index) : std::vector<std::size_t>();
          !followers.empty()) {
        add({Stretch::Of::kTransaction, request.name},
            since,
            requests_.all[followers.back()].call_end);
      }
    }
    for (auto& [stretch, visits] : stretches) {
      std::ranges::sort(
          visits, {}, [](const Visit& one) { return std::tuple(one.start, one.end, one.request); });
    }
    return stretches;
  }

  [[nodiscard]] double rounding_of(const Visit& visit) const {
    const Request& request = requests_.all[visit.request];
    const Component& own = requests_.components[request.component];
    return own.role == Role::kService || request.caller == kNoIndex
               ? own.rounding
               : requests_.components[requests_.all[request.caller].component].rounding;
  }

  /// A sample of the requests, or replicas without names, hide whom a request has waited for.
  [[nodiscard]] bool shows_all(std::size_t component, const Visit& visit) const {
    return facts_.rate(requests_).value_or(0) * requests_.seconds * 0.9 <=
               static_cast<double>(requests_.entries) &&
           (visit.station != 0 || facts_.components[component].replicas.value.value_or(1) == 1);
  }

  void apply_known(std::size_t component, const std::vector<std::size_t>& members) {
    const Fact& known = facts_.components[component].places;
    const std::vector<Visit> visits = stretches_of(component, members)[{}];
    if (!visits.empty() && shows_all(component, visits.front())) {
      take_out_queue(visits,
                     fit_places(visits,
                                rounding_of(visits.front()),
                                static_cast<std::size_t>(known.value.value_or(1))));
    }
    for (const std::size_t index : members) {
      requests_.all[index].place = requests_.limits.size();
    }
    requests_.limits.push_back({component, known.value.value_or(1), known.origin});
  }

  void estimate(std::size_t component, const std::vector<std::size_t>& members) {
    constexpr double kShareOfLatencyMin = 0.02;
    const Stretches stretches = stretches_of(component, members);
    std::multimap<double, std::pair<Stretch, PlaceFit>, std::greater<>> supported;
    double longest = 0;
    for (const auto& [stretch, visits] : stretches) {
      const double time =
          mean_of(collected(visits, [](const Visit& one) { return one.end - one.start; })) *
          static_cast<double>(visits.size());
      if (time < kShareOfLatencyMin * latency_) {
        continue;
      }
      PlaceFit fit = fit_places(visits, rounding_of(visits.front()));
      if (stretch.of != Stretch::Of::kComponent && time > longest) {
        longest = time;
        const double stations = visits.front().station != 0
                                    ? 1
                                    : facts_.components[component].replicas.value.value_or(1);
        requests_.components[component].places_min =
            std::ceil(static_cast<double>(fit.fewest) / stations);
      }
      if (!fit.queued.empty() && shows_all(component, visits.front())) {
        const double support = fit.support;
        supported.emplace(support, std::pair(stretch, std::move(fit)));
      }
    }
    std::set<std::size_t> taken;
    for (const auto& [support, found] : supported) {
      const auto& [stretch, fit] = found;
      const std::vector<Visit>& visits = stretches.at(stretch);
      std::vector<std::size_t> own;
      for (const Visit& visit : visits) {
        own.push_back(visit.request);
        if (stretch.of == Stretch::Of::kTransaction) {
          own = joined(std::move(own), followers_of(visit.request));
        }
      }
      if (std::ranges::none_of(own, [&taken](std::size_t one) { return taken.contains(one); })) {
        taken.insert(own.begin(), own.end());
        accept(component, stretch, visits, fit);
      }
    }
  }

  /// An event loop ends its spans one after the other, with its work for a request between them.
  /// Returns that time, or 0 if no such loops can be the places.
  [[nodiscard]] double turn_of_event_loop(const Visit& visit, std::size_t places) const {
    const Request& request = requests_.all[visit.request];
    if (request.caller == kNoIndex ||
        requests_.components[request.component].role == Role::kService) {
      return 0;
    }
    const std::size_t caller = requests_.all[request.caller].component;
    const ComponentFacts& known = facts_.components[caller];
    const double loops = known.is_blocking.value_or(known.threads.value != 1)
                             ? 0
                             : known.threads.value.value_or(1) * known.replicas.value.value_or(1);
    return static_cast<double>(places) > loops
               ? 0
               : 1e9 * known.cpu_seconds.value.value_or(0) /
                     static_cast<double>(
                         std::ranges::count(requests_.all, caller, &Request::component));
  }

  /// True if busy cores, or the event loop of the caller, explain the queue.
  [[nodiscard]] bool is_cpu(std::size_t component,
                            const std::vector<Visit>& visits,
                            const PlaceFit& fit) const {
    const std::optional<double> cores =
        facts_.usable_cores(component, requests_.components[component].role);
    const double cpu = cores && static_cast<double>(fit.places) >= *cores
                           ? 1e9 * facts_.components[component].cpu_seconds.value.value_or(0) /
                                 std::min(*cores, 1.0)
                           : 0;
    return fit.held < 1.5 * (cpu / static_cast<double>(visits.size()) +
                             turn_of_event_loop(visits.front(), fit.places));
  }

  /// True if it is that of a pool or of threads, which the facts have.
  [[nodiscard]] bool is_known_limit(std::size_t component, double places) const {
    const auto has_pool = [&](const ComponentFacts& caller) {
      return caller.pools.contains(component) &&
             caller.pools.at(component).value.value_or(0) * caller.replicas.value.value_or(1) ==
                 places;
    };
    const ComponentFacts& own = facts_.components[component];
    return std::ranges::any_of(facts_.components, has_pool) ||
           (own.threads.value == places && own.is_blocking.value_or(places > 1));
  }

  void accept(std::size_t component,
              const Stretch& stretch,
              const std::vector<Visit>& visits,
              const PlaceFit& fit) {
    if (is_cpu(component, visits, fit)) {
      return;
    }
    const auto places = static_cast<double>(fit.places);
    const bool is_new = !is_known_limit(component, places);
    for (const Visit& visit : visits) {
      if (stretch.of == Stretch::Of::kTransaction) {
        join_statements(visit.request);
      }
      requests_.all[visit.request].place = is_new ? requests_.limits.size() : kNoIndex;
    }
    take_out_queue(visits, fit);
    if (is_new) {
      requests_.notes.push_back(fmt::format(
          "The spans suggest a lock or a pool in {0} that admits {1} at once, and the scenario has "
          "this limit. If there is none, answer {0}: {{places: none}} in the facts.",
          requests_.components[component].name,
          fit.places));
      requests_.limits.push_back(
          {component,
           places,
           fmt::format("{} of {} spans have waited for others",
                       std::ranges::count_if(fit.queued, [](double wait) { return wait > 0; }),
                       visits.size())});
    }
  }

  void join_statements(std::size_t first) {
    Request& whole = requests_.all[first];
    for (const std::size_t index : followers_of(first)) {
      const Request& next = requests_.all[index];
      whole.call_end = std::max(whole.call_end, next.call_end);
      whole.failed = whole.failed || next.failed;
      joined_.insert(index);
    }
    whole.duration = whole.call_end - whole.start;
    whole.name = requests_.texts.number_of(requests_.texts[whole.name] + " transaction");
  }

  void take_out_queue(const std::vector<Visit>& visits, const PlaceFit& fit) {
    for (std::size_t index = 0; index < fit.queued.size(); ++index) {
      const Visit& visit = visits[index];
      Request& request = requests_.all[visit.request];
      const double wait = std::min(fit.queued[index], visit.end - visit.start);
      const double before = std::clamp(clock_of(request) + request.start - visit.start, 0.0, wait);
      request.queued_before = std::max(request.queued_before, before);
      request.queued = wait - before;
      request.held = std::max(0.0, visit.end - visit.start - wait - fit.outside);
    }
  }

  Requests& requests_;
  const Facts& facts_;
  double latency_ = 0;            // of all requests of users together
  double trip_ = 0;               // to the present component, without a queue
  std::set<std::size_t> joined_;  // statements that have become a part of another one
};

}  // namespace

void find_queues(Requests& requests, const Facts& facts) {
  QueueFinder(requests, facts).find();
}

}  // namespace napkin::traced
