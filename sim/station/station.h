#pragma once

#include <cstdint>  // int64_t, uint64_t
#include <limits>   // numeric_limits
#include <string>   // string

#include "sim/base/int128.h"
#include "sim/kernel/kernel.h"
#include "sim/station/job.h"
#include "sim/stats/time_average.h"

namespace napkin {

/// Is notified when servers of a station start or stop working.
class BusyListener {
 public:
  /// The number of working servers has changed by `change`. The function may change the speed of
  /// the station.
  virtual void busy_changed(std::int64_t change) = 0;

 protected:
  ~BusyListener() = default;

 private:
  friend class Station;

  BusyListener* next_ = nullptr;  // of the same station
};

/// A place with servers and a queue: the cores of a host, a disk, a thread pool.
///
/// A job brings work, measured in time at speed 1. The subclasses are the queueing disciplines:
/// QueueStation (first in first out, last in first out, priority), PreemptiveStation (urgent jobs
/// interrupt, shortest remaining time) and SharedStation (processor sharing).
///
/// The base class keeps the statistics: busy servers, queue length, and the counts for the audit of
/// a run.
class Station {
 public:
  static constexpr std::int64_t kUnbounded = std::numeric_limits<std::int64_t>::max();

  /// Jobs since the start, or since `restart_statistics`.
  struct Counts {
    std::int64_t arrived = 0;
    std::int64_t served = 0;
    std::int64_t rejected = 0;
    std::int64_t dropped = 0;
    /// Left while waiting or in service: their host died, or they gave up.
    std::int64_t withdrawn = 0;
  };

  /// `kernel` must outlive the station; jobs must not.
  Station(Kernel& kernel, std::string name) : kernel_(kernel), name_(std::move(name)) {}

  virtual ~Station() = default;
  Station(const Station&) = delete;
  Station& operator=(const Station&) = delete;

  /// Awaitable: waits in the queue, and then for `work` >= 0 of service.
  [[nodiscard]] Job serve(Duration work, int priority = 0) { return Job(*this, work, priority); }

  /// Speed of the servers: 1 is normal, 0.1 a slow host, 0 a standstill (a paused host). Work in
  /// progress continues at the new speed. Requires: speed >= 0 and finite.
  void set_speed(double speed);

  [[nodiscard]] double speed() const { return speed_; }

  /// Not owned; must outlive the jobs. Only the first listener may listen to other stations too.
  void add_listener(BusyListener& listener);

  [[nodiscard]] Kernel& kernel() const { return kernel_; }

  [[nodiscard]] const std::string& name() const { return name_; }

  /// Servers that can be busy at once; kUnbounded for a station where no job waits.
  [[nodiscard]] virtual std::int64_t servers() const = 0;

  /// The most servers that the station has had.
  [[nodiscard]] virtual std::int64_t servers_ever() const { return servers(); }

  /// Changes the number of servers. Returns false if the station does not support this. Requires:
  /// servers >= 1.
  virtual bool set_servers(std::int64_t) { return false; }

  /// Jobs in service and waiting.
  [[nodiscard]] std::int64_t jobs() const { return in_service_.level() + waiting_.level(); }

  [[nodiscard]] bool has_queue() const { return waiting_.level() > 0; }

  [[nodiscard]] const Counts& counts() const { return counts_; }

  /// The number of working servers over time. A stopped server does not count, even if it has a
  /// job.
  [[nodiscard]] const TimeAverage& busy() const { return in_service_; }

  /// The number of waiting jobs over time: those in the queue, and those at stopped servers.
  [[nodiscard]] const TimeAverage& queue() const { return waiting_; }

  /// The number of stopped servers with a job over time.
  [[nodiscard]] const TimeAverage& standstill() const { return standstill_; }

  struct Peaks {
    std::int64_t busy = 0;
    std::int64_t queue = 0;
  };

  /// The most servers at work and jobs waiting since the last call, or since the start.
  Peaks take_peaks() { return {in_service_.take_peak(), waiting_.take_peak()}; }

  /// Exact total time that jobs have spent here by `now`, since the start or restart. By Little's
  /// law it equals the integral of the number of jobs inside. It is computed job by job,
  /// independently of the integrals, so that the audit can find mistakes.
  [[nodiscard]] Int128 time_spent(Time now) const;

  /// Resets the statistics but keeps the jobs: for the end of a warm-up.
  void restart_statistics();

  /// Begins a new interval for `queue().recent_maximum()`.
  void restart_peaks() { waiting_.restart_recent(); }

 protected:
  friend class Job;

  /// A job has arrived. Returns false if it is rejected.
  virtual bool admit(Job& job) = 0;
  /// The service of the job is over: free the server and start the next job.
  virtual void complete(Job& job) = 0;
  /// The job is destroyed while it is in the station.
  virtual void withdraw(Job& job) = 0;
  /// The speed is about to change from speed() to `speed_after`.
  virtual void before_speed_change(double speed_after) = 0;
  virtual void after_speed_change() = 0;

  /// Move a job between outside, queue and service, and update the statistics.
  void enter_queue(Job& job);
  void leave_queue(Job& job);
  void enter_service(Job& job);
  void leave_service(Job& job);
  /// Resumes a waiting job with kDropped.
  void drop(Job& job);
  /// The same for stations where all jobs share the servers. If there are more jobs than servers,
  /// the additional jobs count as the queue.
  void enter_sharing(Job& job);
  void leave_sharing(Job& job);

  /// Remaining work of a job, now. Work done since `since_` is rounded down to whole nanoseconds.
  [[nodiscard]] Duration remaining(const Job& job) const;
  /// Updates the remaining work of the job. Call it before its speed or its place changes.
  void settle(Job& job) const;

  /// Jobs that have a server, which may be stopped.
  [[nodiscard]] std::int64_t at_servers() const { return at_servers_; }

  /// Jobs that have no server yet.
  [[nodiscard]] std::int64_t in_line() const { return jobs() - at_servers_; }

  [[nodiscard]] Time now() const { return kernel_.now(); }

  /// Simulated time that `work` takes at the current speed, rounded up. Requires: speed() > 0.
  [[nodiscard]] Duration time_for(Duration work) const;
  /// Work done in `time` at the current speed, rounded down.
  [[nodiscard]] Duration work_in(Duration time) const;

 private:
  void notify(std::int64_t change);
  void mark_start(Job& job);
  void book_servers(std::int64_t change);
  void book_standstill(bool begins);
  void book_levels(std::int64_t jobs);
  bool arrive(Job& job);
  void depart(Job& job);
  void give_up(Job& job);
  void book_entry(Job& job);
  void book_exit(Job& job);

  /// For jobs that were inside at a restart, only the time since then counts.
  [[nodiscard]] Time counted_since(const Job& job) const {
    return job.arrived_ > restarted_ ? job.arrived_ : restarted_;
  }

  Kernel& kernel_;
  double speed_ = 1.0;
  TimeAverage in_service_;
  TimeAverage waiting_;
  std::int64_t at_servers_ = 0;
  BusyListener* listener_ = nullptr;
  TimeAverage standstill_;
  Counts counts_;
  Int128 spent_by_departed_ns_ = 0;
  Int128 arrivals_inside_ns_ = 0;  // sum of the (counted) arrival times of those inside
  Time restarted_{0};
  std::string name_;
};

inline Job::~Job() {
  if (state_ != State::kOutside) {
    station_.depart(*this);
  }
  station_.kernel().cancel(*this);
}

inline void Job::give_up() {
  station_.give_up(*this);
}

inline bool Job::await_suspend(std::coroutine_handle<> waiting) {
  waiting_ = waiting;
  return station_.arrive(*this);
}

}  // namespace napkin
