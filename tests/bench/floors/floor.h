// A floor is a scenario as a program that can do nothing else. It has the same hops, queues and
// service times, and one latency histogram for each operation. It has no faults, timeouts, traces,
// series or audits. So its time is the least that a simulation of the scenario needs.
#pragma once

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <numeric>
#include <queue>
#include <string_view>
#include <vector>

#include <fmt/format.h>

namespace napkin::floors {

/// The clock, the pending events and the random numbers. An `Event` has a `time` in seconds.
template <typename Event>
class Loop {
 public:
  template <typename Handle>
  void run(double seconds, Handle handle) {
    while (events_.top().time < seconds) {
      const Event event = events_.top();
      events_.pop();
      now_ = event.time;
      handle(event);
    }
  }

  [[nodiscard]] double now() const { return now_; }

  void after(double delay, Event event, decltype(Event::stage) stage) {
    event.time = now_ + delay;
    event.stage = stage;
    events_.push(event);
  }

  /// SplitMix64.
  double uniform() {
    std::uint64_t bits = state_ += 0x9e3779b97f4a7c15;
    bits = (bits ^ (bits >> 30U)) * 0xbf58476d1ce4e5b9;
    bits = (bits ^ (bits >> 27U)) * 0x94d049bb133111eb;
    return static_cast<double>((bits ^ (bits >> 31U)) >> 11U) * 0x1p-53;
  }

  double exponential(double mean) { return -mean * std::log(1 - uniform()); }

 private:
  struct IsLater {
    bool operator()(const Event& left, const Event& right) const { return left.time > right.time; }
  };

  double now_ = 0;
  std::uint64_t state_ = 7;
  std::priority_queue<Event, std::vector<Event>, IsLater> events_;
};

/// Cores with a queue. `serve` starts the work of a request.
template <typename Event>
class Server {
 public:
  explicit Server(int cores) : idle_cores_(cores) {}

  template <typename Serve>
  void enter(const Event& event, Serve serve) {
    if (idle_cores_ == 0) {
      waiting_.push_back(event);
      return;
    }
    --idle_cores_;
    serve(event);
  }

  template <typename Serve>
  void leave(Serve serve) {
    if (waiting_.empty()) {
      ++idle_cores_;
      return;
    }
    serve(waiting_.front());
    waiting_.pop_front();
  }

 private:
  int idle_cores_;
  std::deque<Event> waiting_;
};

/// Latencies up to a second, in steps of 0.1 ms.
class Latencies {
 public:
  void record(double seconds) {
    ++counts_[std::min(static_cast<std::size_t>(seconds * 1e4), counts_.size() - 1)];
  }

  /// Prints the operation and its p99 in milliseconds.
  void print(std::string_view operation) const {
    const std::int64_t total = std::accumulate(counts_.begin(), counts_.end(), std::int64_t{0});
    std::size_t step = 0;
    for (std::int64_t below = counts_[0]; below * 100 < total * 99; below += counts_[step]) {
      ++step;
    }
    fmt::print("{} {:.2f}\n", operation, (static_cast<double>(step) + 0.5) / 10);
  }

 private:
  std::array<std::int64_t, 10'000> counts_{};
};

}  // namespace napkin::floors
