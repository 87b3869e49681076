// The memory of an instance: its limit, and the pauses of its garbage collector.
#pragma once

#include <cstdint>
#include <optional>

#include "models/common/servers/life/life_keys.h"
#include "sim/component/resource.h"
#include "sim/kernel/timer.h"

namespace napkin::components {

/// Kills the process of a host, which then restarts in place, when it needs more than its limit.
class MemoryLimit final : public HostResource, private HostListener {
 public:
  /// The memory of one request in progress. Without a limit it does nothing.
  class Share {
   public:
    explicit Share(MemoryLimit* limit);
    ~Share();
    Share(const Share&) = delete;
    Share& operator=(const Share&) = delete;

   private:
    MemoryLimit* limit_;
  };

  MemoryLimit(Host& host, const MemoryKeys& keys);

  /// As a limit of requests in progress. Requires: requests need memory.
  [[nodiscard]] ResourceState state(Time now) const override;

  void report_slow_processes(SlowProcesses& processes) const override;

  /// The memory that the leak has not yet taken.
  [[nodiscard]] Stock leak();

 private:
  void host_crashed(DiskFate disk) override;
  void host_restarted() override;
  void take();
  [[nodiscard]] SlowProcess filling(Time now) const;

  Host& host_;
  MemoryKeys keys_;
  Timer kill_;
  TimeAverage requests_;  // in progress
  double leaked_ = 0;     // bytes
  Time started_;
  std::optional<SlowProcess> first_filling_;  // set once the leak has killed the process
  std::int64_t arrived_ = 0;
  std::int64_t load_kills_ = 0;  // by requests in progress
};

/// Pauses a host each time its requests have allocated a certain amount.
class GarbageCollector final : public HostResource, private HostListener {
 public:
  GarbageCollector(Host& host, CollectorKeys keys);

  /// A request has ended. Waiting requests allocate nothing, so a backlog causes no pauses.
  void allocate();

  [[nodiscard]] ResourceState state(Time now) const override;
  void report_slow_processes(SlowProcesses& processes) const override;

 private:
  void host_crashed(DiskFate disk) override;

  void host_restarted() override {}

  void collect_if_due();
  void collect();

  Host& host_;
  CollectorKeys keys_;
  RandomStream random_;
  Timer timer_;  // the beginning or the end of a pause
  double allocated_ = 0;
  std::int64_t requests_ = 0;  // since `created_`
  Time created_;
  TimeAverage pausing_;  // 0 or 1
};

}  // namespace napkin::components
