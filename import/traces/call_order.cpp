#include "import/traces/call_order.h"

#include <algorithm>
#include <map>
#include <queue>
#include <tuple>
#include <utility>

namespace napkin::traced {

namespace {

using PlacedLane = std::vector<Placed>;

void append(PlacedLane& lane, const Placed& item) {
  Placed* const last = lane.empty() ? nullptr : &lane.back();
  if (last != nullptr && last->operation == item.operation && last->is_awaited == item.is_awaited &&
      (last->at_once > 1 || item.at_once == 1)) {
    last->at_once = std::max(last->at_once, item.at_once);
    last->calls.insert(last->calls.end(), item.calls.begin(), item.calls.end());
  } else {
    lane.push_back(item);
  }
}

class CallSorter {
 public:
  CallSorter(const Requests& requests, const Model& model, double slack)
      : requests_(requests), model_(model), slack_(slack) {}

  /// Requires: `calls` are sorted by their starts.
  CallOrder sort(const std::vector<std::size_t>& calls) {
    std::vector<std::size_t> stage;
    std::map<std::size_t, Placed> unawaited;
    double end = 0;
    for (const std::size_t index : calls) {
      const Request& call = requests_.all[index];
      if (!call.is_awaited) {
        const std::size_t operation = model_.operation_of[index];
        unawaited.try_emplace(operation, Placed{operation, false})
            .first->second.calls.push_back(index);
        continue;
      }
      if (!stage.empty() && may_follow(call, end)) {
        add_stage(lanes_of(std::exchange(stage, {})));
      }
      end = stage.empty() ? call.call_end : std::max(end, call.call_end);
      stage.push_back(index);
    }
    if (!stage.empty()) {
      add_stage(lanes_of(stage));
    }
    for (const auto& [operation, item] : unawaited) {
      add_stage({{item}});
    }
    return std::move(order_);
  }

 private:
  [[nodiscard]] bool may_follow(const Request& call, double end) const {
    return call.call_start + std::max(slack_, 1000 + 0.02 * call.duration) > end;
  }

  /// A call continues the lane that has ended last before it. Lanes that call only one operation
  /// become one item.
  [[nodiscard]] std::vector<PlacedLane> lanes_of(const std::vector<std::size_t>& calls) const {
    std::vector<PlacedLane> lanes;
    std::multimap<double, std::size_t> ends;
    for (const std::size_t index : calls) {
      const Request& call = requests_.all[index];
      auto before =
          ends.lower_bound(call.call_start + std::max(slack_, 1000 + 0.02 * call.duration));
      std::size_t lane = lanes.size();
      if (before == ends.begin()) {
        lanes.emplace_back();
      } else {
        lane = (--before)->second;
        ends.erase(before);
      }
      ends.emplace(call.call_end, lane);
      append(lanes[lane], {.operation = model_.operation_of[index], .calls = {index}});
    }
    std::ranges::sort(lanes, {}, [](const PlacedLane& lane) {
      return std::tuple(lane.front().operation, lane.size(), lane.front().calls.front());
    });
    std::vector<PlacedLane> merged;
    for (const PlacedLane& lane : lanes) {
      if (merged.empty() || lane.size() > 1 || merged.back().size() > 1 ||
          merged.back().front().operation != lane.front().operation) {
        merged.push_back(lane);
        continue;
      }
      Placed& item = merged.back().front();
      ++item.at_once;
      item.calls.insert(item.calls.end(), lane.front().calls.begin(), lane.front().calls.end());
    }
    for (PlacedLane& lane : merged) {
      std::ranges::sort(lane.front().calls, {}, [this](std::size_t call) {
        return std::pair(requests_.all[call].call_start, call);
      });
    }
    return merged;
  }

  /// A stage with one lane has one item.
  void add_stage(const std::vector<PlacedLane>& lanes) {
    if (lanes.size() > 1) {
      order_.push_back(lanes);
      return;
    }
    for (const Placed& item : lanes.front()) {
      PlacedLane last;
      if (!order_.empty() && order_.back().size() == 1) {
        last = std::move(order_.back().front());
        order_.pop_back();
      }
      append(last, item);
      for (Placed& placed : last) {
        order_.emplace_back(1).front().push_back(std::move(placed));
      }
    }
  }

  const Requests& requests_;
  const Model& model_;
  double slack_;
  CallOrder order_;
};

/// Each call starts as soon as fewer than `at_once` are in progress.
double time_of_item(const Placed& item, const std::function<double(std::size_t)>& time_of) {
  std::priority_queue<double, std::vector<double>, std::greater<>> ends;
  double last = 0;
  for (const std::size_t call : item.calls) {
    double start = 0;
    if (ends.size() == item.at_once) {
      start = ends.top();
      ends.pop();
    }
    const double end = start + time_of(call);
    ends.push(end);
    last = std::max(last, end);
  }
  return item.is_awaited ? last : 0;
}

}  // namespace

CallOrder order_of(const Requests& requests, const Model& model, const Request& request) {
  std::vector<std::size_t> calls = request.calls;
  std::ranges::sort(calls, {}, [&requests](std::size_t call) {
    return std::tuple(requests.all[call].call_start, requests.all[call].call_end, call);
  });
  const double rounding = requests.components[request.component].rounding;
  CallOrder order = CallSorter(requests, model, rounding).sort(calls);
  const auto duration_of = [&requests](std::size_t call) { return requests.all[call].duration; };
  if (rounding > 0 && longest_path(order, duration_of) > request.duration) {
    return CallSorter(requests, model, 0).sort(calls);  // in sequence, the calls would not fit
  }
  return order;
}

double longest_path(const CallOrder& order, const std::function<double(std::size_t)>& time_of) {
  double path = 0;
  for (const std::vector<PlacedLane>& stage : order) {
    double longest = 0;
    for (const PlacedLane& lane : stage) {
      double time = 0;
      for (const Placed& item : lane) {
        time += time_of_item(item, time_of);
      }
      longest = std::max(longest, time);
    }
    path += longest;
  }
  return path;
}

}  // namespace napkin::traced
