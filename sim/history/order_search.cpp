#include "sim/history/order_search.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <unordered_set>
#include <utility>
#include <vector>

#include "sim/base/mix.h"
#include "sim/history/check_alarm.h"

namespace napkin {

namespace {

/// The begins and ends of all calls in the order of time, as a linked list without the calls that
/// were executed.
class OpenCalls {
 public:
  static constexpr std::size_t kHead = 0;

  explicit OpenCalls(std::span<const CallSpan> calls) : points_(1) {
    for (std::size_t call = 0; call < calls.size(); ++call) {
      points_.push_back({.time = calls[call].begin, .call = call, .begins = true});
      points_.push_back({.time = std::max(calls[call].end, calls[call].begin + Duration{1}),
                         .call = call,
                         .is_in_doubt = calls[call].end == kTimeMax});
    }
    // At the same time, ends come first.
    std::sort(points_.begin() + 1, points_.end(), [](const Point& one, const Point& other) {
      return one.time != other.time ? one.time < other.time : one.begins < other.begins;
    });
    points_[kHead].next = kHead + 1;
    std::vector<std::size_t> begins(calls.size());  // by call
    for (std::size_t place = kHead + 1; place < points_.size(); ++place) {
      Point& point = points_[place];
      point.previous = place - 1;
      point.next = place + 1;
      (point.begins ? begins[point.call] : points_[begins[point.call]].end) = place;
    }
  }

  [[nodiscard]] std::size_t first() const { return points_[kHead].next; }

  [[nodiscard]] std::size_t after(std::size_t place) const { return points_[place].next; }

  [[nodiscard]] bool is_empty() const { return first() == points_.size(); }

  [[nodiscard]] bool begins(std::size_t place) const {
    return place < points_.size() && points_[place].begins;
  }

  /// True if only calls in doubt are left: they may never have happened.
  [[nodiscard]] bool is_in_doubt(std::size_t place) const {
    return place < points_.size() && points_[place].is_in_doubt;
  }

  [[nodiscard]] std::size_t call_at(std::size_t place) const { return points_[place].call; }

  void remove(std::size_t begin) {
    unlink(begin);
    unlink(points_[begin].end);
  }

  /// Undoes the last removal.
  void restore(std::size_t begin) {
    link(points_[begin].end);
    link(begin);
  }

 private:
  struct Point {
    Time time{0};
    std::size_t call = 0;
    bool begins = false;
    bool is_in_doubt = false;
    std::size_t end = 0;  // the place of its end
    std::size_t previous = 0;
    std::size_t next = 0;
  };

  void unlink(std::size_t place) {
    points_[points_[place].previous].next = points_[place].next;
    if (points_[place].next < points_.size()) {
      points_[points_[place].next].previous = points_[place].previous;
    }
  }

  void link(std::size_t place) {
    points_[points_[place].previous].next = place;
    if (points_[place].next < points_.size()) {
      points_[points_[place].next].previous = place;
    }
  }

  std::vector<Point> points_;
};

/// For each call in doubt the previous one with the same effect, which an order can execute
/// instead; for others the call itself.
std::vector<std::size_t> equal_calls_before(std::span<const CallSpan> calls) {
  std::vector<std::size_t> order(calls.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(
      order, {}, [&calls](std::size_t call) { return std::pair(calls[call].begin, call); });
  std::vector<std::size_t> before(calls.size());
  std::map<std::uint64_t, std::size_t> latest;  // by effect
  for (const std::size_t call : order) {
    before[call] = call;
    if (calls[call].end == kTimeMax && calls[call].effect != CallSpan::kUnique) {
      const auto [known, is_new] = latest.try_emplace(calls[call].effect, call);
      before[call] = std::exchange(known->second, call);
    }
  }
  return before;
}

/// The object after the calls of an order. A call is executed in place. After a call was taken
/// back, the object is rebuilt from an earlier copy, as soon as the search needs it.
class PartialOrder {
 public:
  explicit PartialOrder(const SequentialObject& start) : digests_{start.digest()} {
    copies_.push_back({0, start.copy()});
  }

  [[nodiscard]] std::uint64_t digest() const { return digests_.back(); }

  /// True if the last call has changed the object.
  [[nodiscard]] bool has_changed() const { return digest() != digests_[digests_.size() - 2]; }

  /// Appends a call. False if the call has another result than the recorded one.
  bool push(std::size_t call) {
    if (!object_) {
      rebuild();
    }
    const bool fits = object_->execute(call);
    calls_.push_back(call);
    digests_.push_back(object_->digest());
    return fits;
  }

  void pop() {
    if (has_changed()) {
      object_.reset();
    }
    calls_.pop_back();
    digests_.pop_back();
    while (copies_.back().calls > calls_.size()) {
      copies_.pop_back();
    }
  }

 private:
  struct Copy {
    std::size_t calls = 0;  // that the object has executed
    std::unique_ptr<SequentialObject> object;
  };

  /// Keeps a copy at half of the way, so that the next way is shorter.
  void rebuild() {
    constexpr std::size_t kShortWay = 16;
    const std::size_t first = copies_.back().calls;
    const std::size_t way = calls_.size() - first;
    object_ = copies_.back().object->copy();
    for (std::size_t index = first; index < calls_.size(); ++index) {
      if (way > kShortWay && index == first + way / 2) {
        copies_.push_back({index, object_->copy()});
      }
      object_->execute(calls_[index]);
    }
    thin_out();
  }

  /// The distance between two copies grows with their distance from the end of the order.
  void thin_out() {
    for (std::size_t next = copies_.size() - 1; next >= 2; --next) {
      if (copies_[next].calls - copies_[next - 2].calls < calls_.size() - copies_[next].calls) {
        copies_.erase(copies_.begin() + static_cast<std::ptrdiff_t>(next - 1));
      }
    }
  }

  std::vector<std::size_t> calls_;
  std::vector<std::uint64_t> digests_;        // at the start, and after each call
  std::vector<Copy> copies_;                  // the first one is the start
  std::unique_ptr<SequentialObject> object_;  // null: it must be rebuilt
};

}  // namespace

OrderVerdict find_order(std::span<const CallSpan> calls,
                        const SequentialObject& start,
                        std::size_t steps_max) {
  OpenCalls open(calls);
  const std::vector<std::size_t> equal_before = equal_calls_before(calls);
  std::vector<bool> is_executed(calls.size());
  const auto is_worth_it = [&](std::size_t call) {
    return equal_before[call] == call || is_executed[equal_before[call]];
  };
  PartialOrder order(start);
  std::vector<std::size_t> executed;       // places
  std::unordered_set<std::uint64_t> seen;  // sets of executed calls with the state after them
  seen.reserve(calls.size());
  const auto try_call = [&](std::size_t call, std::uint64_t next_set) {
    // A call in doubt without an effect need not have happened.
    const bool is_new = order.push(call) && (calls[call].end != kTimeMax || order.has_changed()) &&
                        seen.insert(mix_bits(next_set) ^ order.digest()).second;
    if (!is_new) {
      order.pop();
    }
    return is_new;
  };
  std::uint64_t set = 0;
  std::size_t place = open.first();
  const bool has_reads = std::ranges::any_of(calls, &CallSpan::only_reads);
  bool tries_reads = has_reads;  // the first of two passes over the open calls
  for (std::size_t step = 0; !open.is_empty(); ++step) {
    if (step == steps_max || CheckAlarm::stops_check()) {
      return OrderVerdict::kUndecided;
    }
    if (open.begins(place)) {
      const std::size_t call = open.call_at(place);
      const std::uint64_t next_set = set ^ mix_bits(call + 1);
      if (calls[call].only_reads == tries_reads && is_worth_it(call) && try_call(call, next_set)) {
        executed.push_back(place);
        is_executed[call] = true;
        set = next_set;
        open.remove(place);
        place = open.first();
        tries_reads = has_reads;
      } else {
        place = open.after(place);
      }
      continue;
    }
    if (tries_reads) {
      tries_reads = false;
      place = open.first();
      continue;
    }
    // A call has ended that no order has executed in time.
    if (open.is_in_doubt(place)) {
      return OrderVerdict::kFound;
    }
    if (executed.empty()) {
      return OrderVerdict::kNone;
    }
    place = executed.back();
    order.pop();
    executed.pop_back();
    is_executed[open.call_at(place)] = false;
    set ^= mix_bits(open.call_at(place) + 1);
    tries_reads = calls[open.call_at(place)].only_reads;
    open.restore(place);
    place = open.after(place);
  }
  return OrderVerdict::kFound;
}

}  // namespace napkin
