#pragma once

#include <algorithm>
#include <cstdint>     // int64_t
#include <functional>  // greater
#include <map>         // map
#include <string>      // string

#include "sim/station/station.h"

namespace napkin {

/// A station with c servers and a queue. A server finishes the job that it has begun.
///
/// With `servers_max` above `servers` it is a thread pool: a job waits while `servers` are busy,
/// and only a full queue adds servers, up to `servers_max`. They stay while jobs wait.
class QueueStation final : public Station {
 public:
  enum class Order : std::uint8_t {
    kFirstInFirstOut,
    kLastInFirstOut,
    kPriority,       ///< most urgent first; first in first out among equals; no interruption
    kShortestFirst,  ///< least work first; first in first out among equals; no interruption
  };
  enum class WhenFull : std::uint8_t {
    kReject,
    kDropOldest,  ///< of the least urgent; a new job that is even less urgent is rejected
  };

  struct Options {
    std::int64_t servers = 1;             ///< >= 1; kUnbounded: no job ever waits
    std::int64_t servers_max = 0;         ///< a thread pool's maximum; 0: as `servers`
    std::int64_t queue_max = kUnbounded;  ///< jobs that may wait; 0: none
    Order order = Order::kFirstInFirstOut;
    WhenFull when_full = WhenFull::kReject;
  };

  QueueStation(Kernel& kernel, std::string name, const Options& options);

  [[nodiscard]] std::int64_t servers() const override { return options_.servers_max; }

  [[nodiscard]] std::int64_t servers_ever() const override {
    return std::max(servers_before_, servers());
  }

  /// Changes the number of servers. More: those waiting move up at once. Fewer: jobs in service
  /// end first.
  bool set_servers(std::int64_t servers) override;

 private:
  bool admit(Job& job) override;
  void complete(Job& job) override;
  void withdraw(Job& job) override;
  void before_speed_change(double speed_after) override;
  void after_speed_change() override;

  void start(Job& job);
  void stop(Job& job);
  void start_waiting(std::int64_t busy_max);
  void line_up(Job& job);
  void step_out(Job& job);
  [[nodiscard]] Job& oldest_of_least_urgent() const;
  [[nodiscard]] std::int64_t line_of(const Job& job) const;
  void take_out(std::int64_t line, Job& job);

  [[nodiscard]] std::int64_t busy_now() const { return at_servers(); }

  [[nodiscard]] std::int64_t waiting_now() const { return in_line(); }

  Options options_;
  std::int64_t servers_before_ = 0;  // the most before the last change
  JobList in_service_;
  /// Waiting jobs, the most urgent first; a single line unless the order is by priority or by work.
  /// Empty lines stay, so that a steady load allocates nothing. When ordered by work, nearly every
  /// job has a line of its own, which is removed with it.
  std::map<std::int64_t, JobList, std::greater<>> lines_;
};

}  // namespace napkin
