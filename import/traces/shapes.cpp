#include "import/traces/shapes.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "import/traces/call_order.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

constexpr std::size_t kShapesMax = 6;
constexpr std::size_t kItemsMax = 40;
constexpr std::size_t kAtOnceMax = 10'000;
constexpr double kPublishTime = 50'000;  // the default of a queue

/// The same for orders that differ only in the numbers of their calls.
std::vector<std::size_t> signature_of(const CallOrder& order) {
  std::vector<std::size_t> signature;
  for (const auto& stage : order) {
    for (const auto& lane : stage) {
      for (const Placed& item : lane) {
        signature.push_back(4 * item.operation + (item.is_awaited ? 2 : 0) +
                            (item.at_once > 1 ? 1 : 0));
      }
      signature.push_back(kNoIndex - 1);
    }
    signature.push_back(kNoIndex);
  }
  return signature;
}

std::vector<Placed*> items_of(CallOrder& order) {
  std::vector<Placed*> items;
  for (auto& stage : order) {
    for (auto& lane : stage) {
      for (Placed& item : lane) {
        items.push_back(&item);
      }
    }
  }
  return items;
}

using Members = std::vector<std::size_t>;  // requests

void sort_by_size(std::vector<Members>& groups) {
  std::ranges::sort(groups, {}, [](const Members& group) {
    return std::pair(kNoIndex - group.size(), group.front());
  });
}

class ShapeFinder {
 public:
  ShapeFinder(const Requests& requests,
              const Facts& facts,
              const Model& model,
              Operation& operation)
      : requests_(requests), facts_(facts), model_(model), operation_(operation) {}

  void find() {
    operation_.queued_before = mean_of(collected(operation_.requests, [this](std::size_t index) {
      return requests_.all[index].queued_before;
    }));
    find_tolerated();
    std::map<std::pair<bool, std::set<std::size_t>>, Members> by_callees;
    const bool has_own_ends = !std::ranges::all_of(operation_.requests, [this](std::size_t index) {
      return is_ended_by_call(requests_.all[index]);
    });
    for (const std::size_t index : operation_.requests) {
      const Request& request = requests_.all[index];
      if (!has_own_ends || !is_ended_by_call(request)) {
        std::set<std::size_t> callees;
        for (const std::size_t call : request.calls) {
          callees.insert(2 * model_.operation_of[call] + (requests_.all[call].is_awaited ? 1 : 0));
        }
        by_callees[{request.failed, callees}].push_back(index);
      }
    }
    std::vector<Members> groups = collected(by_callees, [](const auto& one) { return one.second; });
    sort_by_size(groups);
    std::map<bool, Members> rest;  // by failure
    for (std::size_t index = 0; index < groups.size(); ++index) {
      if (index < kShapesMax - 1 || groups.size() <= kShapesMax) {
        add_shapes(groups[index]);
      } else {
        Members& members = rest[requests_.all[groups[index].front()].failed];
        members.insert(members.end(), groups[index].begin(), groups[index].end());
      }
    }
    for (const auto& [failed, members] : rest) {
      add_shape(members, unordered(members), true);
    }
  }

 private:
  [[nodiscard]] bool has_failed(std::size_t call) const {
    const Request& callee = requests_.all[call];
    const double timeout = model_.operations[model_.operation_of[call]].timeout;
    return callee.is_awaited && (callee.failed || (callee.call_failed && timeout > 0));
  }

  /// A failure of a callee either ends most requests, or the operation tolerates it. The same holds
  /// for a callee that fails only for other callers.
  void find_tolerated() {
    std::map<std::size_t, int> balance;
    for (const std::size_t index : operation_.requests) {
      const Request& request = requests_.all[index];
      for (const std::size_t call : request.calls) {
        balance[model_.operation_of[call]] += !has_failed(call) ? 0 : request.failed ? 1 : -1;
      }
    }
    for (const auto& [number, ended] : balance) {
      const Operation& callee = model_.operations[number];
      const auto is_failed = [this](std::size_t index) { return requests_.all[index].failed; };
      if (ended <= 0 && (callee.timeout > 0 || std::ranges::any_of(callee.requests, is_failed))) {
        operation_.tolerated.insert(number);
      }
    }
  }

  /// The simulation causes these failures itself, so they need no shape.
  [[nodiscard]] bool is_ended_by_call(const Request& request) const {
    return request.failed && std::ranges::any_of(request.calls, [this](std::size_t call) {
             return has_failed(call) && !operation_.tolerated.contains(model_.operation_of[call]);
           });
  }

  [[nodiscard]] CallOrder order_at(std::size_t index) const {
    return order_of(requests_, model_, requests_.all[index]);
  }

  /// Requests with the same callees take the most frequent order. A second order stays if it is
  /// frequent too, and differs in the overlap.
  void add_shapes(const Members& members) {
    std::map<std::vector<std::size_t>, Members> by_order;
    for (const std::size_t index : members) {
      by_order[signature_of(order_at(index))].push_back(index);
    }
    std::vector<Members> orders = collected(by_order, [](const auto& one) { return one.second; });
    sort_by_size(orders);
    CallOrder first = order_at(orders.front().front());
    if (items_of(first).size() > kItemsMax) {
      add_shape(members, unordered(members), true);
      return;
    }
    Members others = members;
    if (orders.size() > 1 && 4 * orders[1].size() >= members.size()) {
      const CallOrder second = order_at(orders[1].front());
      if (overlap_of(second) != overlap_of(first)) {
        add_shape(orders[1], second, false);
        std::erase_if(others, [&orders](std::size_t index) {
          return std::ranges::binary_search(orders[1], index);
        });
      }
    }
    add_shape(others, first, false);
  }

  static std::size_t overlap_of(const CallOrder& order) {
    std::size_t overlap = 0;
    for (const auto& stage : order) {
      overlap += stage.size() - (stage.front().front().at_once > 1 ? 0 : 1);
    }
    return overlap;
  }

  /// One item for each callee: in sequence if that fits into the requests, else all at once.
  [[nodiscard]] CallOrder unordered(const Members& members) const {
    std::set<std::pair<std::size_t, bool>> callees;
    double spare = 0;
    for (const std::size_t index : members) {
      spare += requests_.all[index].duration;
      for (const std::size_t call : requests_.all[index].calls) {
        callees.emplace(model_.operation_of[call], requests_.all[call].is_awaited);
        spare -= requests_.all[call].is_awaited ? requests_.all[call].duration : 0;
      }
    }
    CallOrder order;
    for (const auto& [callee, is_awaited] : callees) {
      if (spare >= 0 || order.empty()) {
        order.emplace_back();
      }
      order.back().push_back({{callee, is_awaited, spare >= 0 || !is_awaited ? 1 : kAtOnceMax}});
    }
    return order;
  }

  /// Puts the calls of a request into the items of another order. The last item of a callee takes
  /// its remaining calls.
  [[nodiscard]] CallOrder dealt(CallOrder own, CallOrder order) const {
    const std::vector<Placed*> items = items_of(order);
    const std::vector<Placed*> sources = items_of(own);
    const bool is_same = signature_of(own) == signature_of(order);
    std::map<std::pair<std::size_t, bool>, Members> left;
    std::map<std::pair<std::size_t, bool>, const Placed*> last;
    for (const Placed* const source : sources) {
      Members& calls = left[{source->operation, source->is_awaited}];
      calls.insert(calls.end(), source->calls.begin(), source->calls.end());
    }
    for (const Placed* const item : items) {
      last[{item->operation, item->is_awaited}] = item;
    }
    for (std::size_t index = 0; index < items.size(); ++index) {
      Placed& item = *items[index];
      Members& calls = left[{item.operation, item.is_awaited}];
      const std::size_t usual = (is_same ? *sources[index] : item).calls.size();
      const bool is_last = last[{item.operation, item.is_awaited}] == &item;
      const auto end = calls.begin() + static_cast<std::ptrdiff_t>(
                                           is_last ? calls.size() : std::min(usual, calls.size()));
      item.calls.assign(calls.begin(), end);
      calls.erase(calls.begin(), end);
    }
    return order;
  }

  /// An item with overlapping calls has a limit if many requests make more calls than overlap.
  void find_limits(const Members& members, CallOrder& order) const {
    const std::vector<Placed*> items = items_of(order);
    const std::vector<std::size_t> signature = signature_of(order);
    std::vector<Samples> limits(items.size());
    std::vector<std::size_t> most(items.size());
    for (const std::size_t member : overlap_of(order) == 0 ? Members() : members) {
      CallOrder own = order_at(member);
      const std::vector<Placed*> sources =
          signature_of(own) == signature ? items_of(own) : std::vector<Placed*>();
      for (std::size_t index = 0; index < sources.size(); ++index) {
        most[index] = std::max(most[index], sources[index]->calls.size());
        if (sources[index]->calls.size() > sources[index]->at_once) {
          limits[index].push_back(static_cast<double>(sources[index]->at_once));
        }
      }
    }
    for (std::size_t index = 0; index < items.size(); ++index) {
      if (items[index]->at_once > 1 && most[index] > 0) {
        const bool is_limited = 4 * limits[index].size() > members.size();
        items[index]->at_once = std::min(
            kAtOnceMax,
            is_limited ? static_cast<std::size_t>(quantile_of(limits[index], 0.5)) : most[index]);
      }
    }
  }

  [[nodiscard]] double round_trip_to(std::size_t component) const {
    return (facts_.components[component].has_balancer() ? 4 : 2) * model_.network;
  }

  [[nodiscard]] bool has_pool(std::size_t callee) const {
    const auto& pools = facts_.components[operation_.component].pools;
    return pools.contains(callee) && pools.at(callee).limits();
  }

  /// The time that the simulation will spend on a call.
  [[nodiscard]] double simulated_time(std::size_t index) const {
    constexpr double kFreePoolTime = 100'000;  // to take a free connection is no wait
    const Request& call = requests_.all[index];
    const Role role = requests_.components[call.component].role;
    const double waited =
        has_pool(call.component) ? std::max(0.0, call.pool_wait - kFreePoolTime) : 0;
    if (role == Role::kQueue) {
      return round_trip_to(call.component) + kPublishTime;
    }
    if (role != Role::kService || call.is_lost) {
      return call.duration + waited;
    }
    return std::min(call.duration + call.queued_before + round_trip_to(call.component),
                    call.has_client_span ? call.call_end - call.call_start : kNoLimit);
  }

  /// A transaction takes one connection for several queries.
  void find_held(const Members& members, Shape& shape) const {
    for (const std::size_t callee : requests_.components[operation_.component].pools) {
      std::size_t holding = 0;
      double between = 0;
      for (const std::size_t index : members) {
        std::size_t queries = 0;
        std::size_t waits = 0;
        double first = kNoLimit;
        double last = 0;
        double covered = 0;
        for (const std::size_t call : requests_.all[index].calls) {
          const Request& query = requests_.all[call];
          if (query.component == callee) {
            ++queries;
            waits += query.pool_wait >= 0 ? 1U : 0U;
            first = std::min(first, query.call_start);
            last = std::max(last, query.call_end);
            covered += query.call_end - query.call_start;
          }
        }
        holding += waits == 1 && queries > 1 ? 1U : 0U;
        between += queries > 1 ? last - first - covered : 0;
      }
      if (has_pool(callee) && 2 * holding > members.size()) {
        shape.held = callee;
        shape.holds_own_time =
            2 * between / static_cast<double>(members.size()) > mean_of(shape.own);
      }
    }
  }

  void find_place(const Members& members, Shape& shape) const {
    Samples held;
    std::size_t place = kNoIndex;
    for (const std::size_t index : members) {
      if (const Request& request = requests_.all[index]; request.place != kNoIndex) {
        place = request.place;
        held.push_back(request.held);
      }
    }
    shape.place = place;
    shape.placed =
        mean_of(held) * static_cast<double>(held.size()) / static_cast<double>(members.size());
  }

  void add_shape(const Members& members, CallOrder order, bool is_rest) {
    find_limits(members, order);
    Shape shape{.fails = requests_.all[members.front()].failed, .is_rest = is_rest};
    std::vector<Samples> counts(items_of(order).size());
    const bool has_server_spans = requests_.components[operation_.component].role == Role::kService;
    for (const std::size_t index : members) {
      const Request& request = requests_.all[index];
      CallOrder placed = dealt(order_at(index), order);
      const std::vector<Placed*> items = items_of(placed);
      for (std::size_t item = 0; item < items.size(); ++item) {
        counts[item].push_back(static_cast<double>(items[item]->calls.size()));
      }
      const double network =
          request.is_entry() || !has_server_spans ? round_trip_to(request.component) : 0;
      const double own =
          request.duration - request.queued - network -
          longest_path(placed, [this](std::size_t call) { return simulated_time(call); });
      const double local =
          request.duration - request.queued - longest_path(placed, [this](std::size_t call) {
            const Request& callee = requests_.all[call];
            return callee.has_client_span ? callee.call_end - callee.call_start
                                          : callee.duration + std::max(0.0, callee.pool_wait);
          });
      shape.own.push_back(own);
      shape.local.push_back(std::max(0.0, std::min(own, local)));
    }
    auto next = counts.begin();
    for (const auto& stage : order) {
      shape.stages.emplace_back();
      for (const auto& lane : stage) {
        shape.stages.back().push_back(collected(lane, [&next](const Placed& item) {
          return Item{item.operation, item.is_awaited, item.at_once, std::move(*next++)};
        }));
      }
    }
    find_held(members, shape);
    find_place(members, shape);
    operation_.shapes.push_back(std::move(shape));
  }

  const Requests& requests_;
  const Facts& facts_;
  const Model& model_;
  Operation& operation_;
};

}  // namespace

void find_shapes(const Requests& requests,
                 const Facts& facts,
                 const Model& model,
                 Operation& operation) {
  ShapeFinder(requests, facts, model, operation).find();
  std::ranges::sort(operation.shapes, [](const Shape& one, const Shape& other) {
    return one.own.size() != other.own.size() ? one.own.size() > other.own.size()
                                              : one.own < other.own;
  });
}

}  // namespace napkin::traced
