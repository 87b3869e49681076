#pragma once

#include <cstdint>     // int64_t, uint32_t, uint64_t
#include <functional>  // function
#include <memory>      // unique_ptr
#include <optional>    // optional
#include <string>      // string
#include <vector>      // vector

#include "sim/kernel/task_group.h"
#include "sim/net/disk.h"
#include "sim/net/link.h"
#include "sim/net/local_clock.h"
#include "sim/net/machine.h"
#include "sim/net/receiver.h"
#include "sim/net/request.h"
#include "sim/random/random.h"
#include "sim/station/service_order.h"
#include "sim/stats/holdup.h"
#include "sim/stats/time_cause.h"
#include "sim/stats/transfers.h"

namespace napkin {

class HostResource;
class Region;
class Target;
class UserLinks;

/// Whether callers notice that a host has crashed: its operating system resets the connections, or
/// there is no answer.
enum class CrashManner : std::uint8_t { kProcessDies, kPowerFails };

/// Whether the data on disk survives a restart.
enum class DiskFate : std::uint8_t { kKept, kLost };

/// Faults of a network card, in addition to those of the links.
struct CardFaults {
  double loss = 0;       ///< probability that a message from or to the host is lost, 0..1
  double duplicate = 0;  ///< probability that a request arrives twice, 0..1
  double reorder = 0;    ///< probability that a message is held up and overtaken, 0..1
  Duration reorder_delay = 10ms;
  double bandwidth_bps = 0;  ///< the remaining bandwidth; 0: unchanged
  double packet_loss = 0;    ///< probability that TCP must send a packet again, 0..1
};

/// Callbacks for components that keep state on a host.
class HostListener {
 public:
  /// The memory of the host is lost. Its processes are already destroyed.
  virtual void host_crashed(DiskFate disk) = 0;
  /// The host is up again with empty memory. Start background processes and rebuild the state.
  virtual void host_restarted() = 0;

  /// Its running program has closed its ports, because it has to stop. Its processes go on.
  virtual void host_closed() {}

 protected:
  ~HostListener() = default;
};

/// A server: cores, a clock that may be wrong, a network card, and the processes that run on it.
///
/// It can crash (its processes are destroyed, the newest first), restart, pause (its processes and
/// messages wait) and slow down. Several hosts may share a Machine.
class alignas(64) Host {
 public:
  struct Options {
    std::string name;             ///< its address, "api[2]"
    std::uint32_t zone = 0;       ///< within its region
    StationOptions cores;         ///< its processors, and the order in which they serve
    double bandwidth_bps = 10e9;  ///< of its network card; 0: unlimited
    bool in_data_centre = true;   ///< false: phones, services of others; no zone of ours
    /// The access network of phones and offices. Its bandwidth is that of each user.
    std::optional<LinkOptions> access;
    std::optional<DiskOptions> disk{};  ///< without one, data is durable at once
    Machine* machine = nullptr;         ///< that it shares with others; null: none
    double cpu_limit = 0;               ///< cores that it may use on average; 0: no limit
    Duration cpu_period = 100ms;        ///< of that average
    bool receives_freely = false;       ///< its card limits only what it sends
    bool has_separate_users = false;    ///< each has its own breakers, budgets and throttles
  };

  Host(Region& region, Options options);
  ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  [[nodiscard]] const std::string& name() const { return options_.name; }

  [[nodiscard]] std::uint32_t zone() const { return zone_; }

  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] Region& region() const { return region_; }

  [[nodiscard]] Kernel& kernel() const { return tasks_.kernel(); }

  [[nodiscard]] TaskGroup& tasks() { return tasks_; }

  [[nodiscard]] Station& cores() { return *cores_; }

  /// The present queue of its cores, and their use in the last period of at least a second that a
  /// call of this function has ended.
  [[nodiscard]] ReportedLoad recent_load();

  /// Its own disk, or that of its machine. Null if there is none.
  [[nodiscard]] Disk* disk() {
    return machine_ == nullptr || disk_ ? disk_.get() : machine_->disk();
  }

  /// Null if the host has no disk of its own.
  [[nodiscard]] Disk* own_disk() { return disk_.get(); }

  /// Awaitable: writes `bytes` to its disk, and ends when they are durable. Requires: disk().
  [[nodiscard]] Task<void> write_durably(std::uint64_t bytes) {
    return disk()->write_durably(bytes, tasks_);
  }

  /// Null if the host does not share a machine.
  [[nodiscard]] Machine* machine() const { return machine_; }

  /// The speed of a thread on its machine, which depends on the other threads; 1 is a core to
  /// itself.
  void share_machine(double speed);

  [[nodiscard]] LocalClock& clock() { return clock_; }

  /// The time of its own clock, which may be wrong.
  [[nodiscard]] Time local_time() const { return clock_.at(kernel().now()); }

  [[nodiscard]] bool up() const { return up_; }

  /// False if it refuses connections: it is down, or its program is starting or stopping.
  [[nodiscard]] bool serves() const { return serves_; }

  /// Opens or closes its ports. If a listener closes them during a restart, the background
  /// processes start when they open. Requires: up().
  void set_serving(bool serves);

  /// Its own program or its supervisor is about to close its ports or to end it, for this reason.
  /// The requests that it refuses or drops carry that mark, until it serves again.
  void close_for(const Holdup& reason) { closure_ = &reason; }

  [[nodiscard]] bool has_closure() const { return closure_ != nullptr; }

  /// Does nothing if a fault has stopped it.
  void mark_closure(const TraceRef& trace) {
    if (closure_ != nullptr) {
      mark(trace, *closure_);
    }
  }

  [[nodiscard]] bool paused() const { return tasks_.paused(); }

  /// True during a pause that its own program has caused, as a garbage collector does.
  [[nodiscard]] bool pauses_itself() const { return pauses_itself_; }

  [[nodiscard]] CrashManner crash_manner() const { return crash_manner_; }

  /// How often it has lost its memory.
  [[nodiscard]] std::uint64_t crashes() const { return crashes_; }

  /// Awaitable: `work` on one of the cores, queued if all are busy. A larger priority is more
  /// urgent if the cores serve by priority.
  [[nodiscard]] Job work(Duration work, int priority = 0) { return cores_->serve(work, priority); }

  /// The same for a request. Adds the waiting time and the working time to its trace.
  class Work;
  [[nodiscard]] Work work(Duration work, const TraceRef& trace, int priority = 0);

  /// Adds the time from `since` until now to the trace of a request, if it has one, with the
  /// reason.
  void note(const TraceRef& trace, TimeCause cause, Time since);
  /// The same for a visit to a station that has just ended.
  void note(const TraceRef& trace, const Job& job);

  /// The same for a wait with a known reason.
  void note(const TraceRef& trace, const Holdup& holdup, Time since);

  /// The request is refused now, or begins a wait that its caller may not outlast.
  void mark(const TraceRef& trace, const Holdup& holdup);

  /// Marks a request that is about to use the disk, if others wait for it; else false.
  bool mark_disk(const TraceRef& trace);

  /// The same for the wait for a call that another request has made.
  void note_wait(const TraceRef& trace, const Target& callee, Time since);

  /// Counts a failed call of this host against the component that was called, unless it is its own.
  void blame(const Target* called, Status status);

  /// The reply of a server that fails because `culprit`, which it depends on, cannot be reached.
  [[nodiscard]] Reply failure_of(const Target& culprit, Status status, const TraceRef& trace = {});

  /// The component that the host belongs to; null if there is none.
  [[nodiscard]] const Target* owner() const { return owner_; }

  void set_owner(const Target& owner) { owner_ = &owner; }

  void crash(CrashManner manner = CrashManner::kProcessDies, DiskFate disk = DiskFate::kKept);
  void restart();
  /// Its operator switches it off. A crash of a stopped host still counts, and ends `is_stopped`.
  void stop();

  [[nodiscard]] bool is_stopped() const { return is_stopped_; }

  /// Stops it for good: nothing restarts it.
  void retire();

  [[nodiscard]] bool is_retired() const { return is_retired_; }

  /// Pauses all its processes. The cores stop, and due events wait for resume().
  void pause();
  /// The same by its own program. A further pause() takes the pause over.
  void pause_itself();
  void resume();
  /// 1 is normal, 0.1 ten times slower. Requires: speed > 0.
  void set_speed(double speed);
  /// A further factor, for a program that is still warming up. Requires: speed > 0.
  void set_program_speed(double speed);
  /// Stops or releases only the cores, as a CPU quota does.
  void throttle(bool is_throttled);

  /// Starts a process that runs as long as the host is up: now, and again after each restart, when
  /// the listeners have rebuilt their state.
  void run_in_background(std::function<Task<void>()> process);

  /// Not owned; must outlive the host. Notified in the order added.
  void add_listener(HostListener& listener) { listeners_.push_back(&listener); }

  /// Keeps `event`, due on this paused host, until it resumes.
  void hold(Event& event) { tasks_.hold(event); }

  /// Forgets a held event that is being destroyed.
  void forget(Event& event) { tasks_.forget(event); }

  /// Awaitable: a pause of `duration` in a process of this host.
  class Sleep;
  [[nodiscard]] Sleep sleep(Duration duration);

  /// Pools, limits and locks of its processes, see sim/component/resource.h.
  [[nodiscard]] std::vector<std::shared_ptr<HostResource>>& resources() { return resources_; }

  // State that the network keeps per host.
  [[nodiscard]] Transmitter& transmitter() { return transmitter_; }

  /// When a message of `bytes` to another host, or to another region if `to` is null, has left the
  /// machine. Messages between hosts of one machine do not use its network card.
  [[nodiscard]] Time depart(std::uint32_t bytes, const Host* to);

  /// The lower one of its own bandwidth and that of its machine; 0: unlimited.
  [[nodiscard]] double card_bps() const;

  /// Outside of a data centre, it has no limit.
  [[nodiscard]] Receiver& receiver() { return receiver_; }

  void count_received(std::uint32_t bytes) { received_ += bytes; }

  /// A request has found it down or paused.
  void count_missed() { ++missed_; }

  /// A number that grows with each message that it sends, gets or misses.
  [[nodiscard]] std::uint64_t traffic() const { return transmitter_.bytes() + received_ + missed_; }

  /// The bytes that it has sent since the warm-up, for the bill.
  [[nodiscard]] Transfers& transfers() { return transfers_; }

  [[nodiscard]] Party party() const { return party_; }

  /// Other regions read the party, so set it before the run.
  void set_party(Party party) { party_ = party; }

  /// Its provider counts each started block of a request.
  [[nodiscard]] std::uint32_t block_bytes() const { return block_bytes_; }

  void set_block_bytes(std::uint32_t bytes) { block_bytes_ = bytes; }

  [[nodiscard]] RandomStream& network_random() { return network_random_; }

  /// Of the network card, bits per second; 0: unlimited.
  [[nodiscard]] double bandwidth_bps() const { return bandwidth_bps_; }

  /// Its access network; null if it has none.
  [[nodiscard]] const LinkOptions* access() const { return access_; }

  /// The connections of its users; null if their bandwidth is unlimited.
  [[nodiscard]] UserLinks* user_links() const { return user_links_.get(); }

  void set_bandwidth(double bits_per_second);

  /// Faults of the network card; several add up. Not owned; each must be removed in the end.
  void add_card_faults(const CardFaults& faults);
  void remove_card_faults(const CardFaults& faults);

  [[nodiscard]] bool card_is_faulty() const { return !card_faults_.empty(); }

  /// True if messages take exactly the latency of their link: no access network, no faults, no
  /// shared network card.
  [[nodiscard]] bool has_plain_card() const {
    return has_plain_card_ && extra_latency == Duration::zero();
  }

  /// The properties of `line` for messages of this host, including the faults of its network card.
  void worsen(LinkOptions& line) const;

  /// Partitions, one bit each. A message is lost if a bit that its sender has in `blocks_from` is
  /// set in the `blocks_to` of its receiver. A partition ends by clearing the bits of its senders
  /// only. So a message to another region, whose hosts the sender cannot see, is blocked if and
  /// only if the partition existed when it was sent.
  std::uint64_t blocks_from = 0;
  std::uint64_t blocks_to = 0;
  /// Added to the latency of each message from or to this host: a slow link.
  Duration extra_latency{0};

  /// The HTTP status with which its service answers each request at once; 0: it works.
  std::uint16_t error_status = 0;

  /// The answer with `error_status`.
  [[nodiscard]] Reply answer_with_error();

  [[nodiscard]] std::uint64_t errors_answered() const { return errors_answered_; }

  /// Significant digits of the latencies that its endpoints measure, 2 or 3. Two are the default:
  /// there is a histogram for each operation of each instance, and together they should fit a
  /// cache. Set it before the first request.
  void set_latency_digits(int digits) { latency_digits_ = static_cast<std::uint8_t>(digits); }

  [[nodiscard]] int latency_digits() const { return latency_digits_; }

 private:
  /// Of its cores, since their statistics began.
  struct CoreSums {
    Time time{0};
    double busy_ns = 0;
    double queued_ns = 0;
    std::int64_t served = 0;
  };

  void use_card();

  void use_speed();
  void start_background();

  // A run has more hosts than fit the cache. The first cache line, with the public members above,
  // has what every message reads.
  Region& region_;
  const Target* owner_ = nullptr;
  Machine* machine_;
  std::unique_ptr<Station> cores_;
  std::uint32_t zone_;
  bool up_ : 1 = true;
  bool serves_ : 1 = true;
  CrashManner crash_manner_ = CrashManner::kProcessDies;
  bool has_plain_card_;
  Party party_ = Party::kServer;
  // The second line is for the sender of a message, and the third for its processes.
  Transmitter transmitter_;
  std::uint64_t received_ = 0;
  Receiver receiver_;
  double bandwidth_bps_;
  std::uint32_t block_bytes_ = UINT32_MAX;
  Transfers transfers_;
  TaskGroup tasks_;
  const LinkOptions* access_ = nullptr;
  std::uint8_t latency_digits_ = 2;
  RandomStream network_random_;
  std::vector<const CardFaults*> card_faults_;
  std::unique_ptr<Disk> disk_;
  std::unique_ptr<UserLinks> user_links_;
  LocalClock clock_;
  std::vector<HostListener*> listeners_;
  std::vector<std::function<Task<void>()>> background_;
  std::uint64_t errors_answered_ = 0;
  double speed_ = 1.0;
  double machine_speed_ = 1.0;
  double program_speed_ = 1.0;
  const Holdup* closure_ = nullptr;
  std::uint64_t missed_ = 0;
  std::uint64_t crashes_ = 0;
  CoreSums period_start_;  // for `recent_load`
  ReportedLoad recent_;
  bool stands_still_ = false;
  bool is_stopped_ = false;
  bool is_retired_ = false;
  bool pauses_itself_ = false;
  bool is_throttled_ = false;
  bool runs_background_ = true;
  Options options_;
  std::vector<std::shared_ptr<HostResource>> resources_;
};

class Host::Work {
 public:
  Work(Host& host, Duration work, const TraceRef& trace, int priority)
      : host_(host), trace_(trace), job_(host.work(work, priority)) {}

  bool await_ready() const noexcept { return false; }

  bool await_suspend(std::coroutine_handle<> waiting) {
    if (job_.station().has_queue()) [[unlikely]] {
      host_.mark(trace_, kByCores);
    }
    return job_.await_suspend(waiting);
  }

  ServiceOutcome await_resume() {
    host_.note(trace_, job_);
    return job_.await_resume();
  }

 private:
  Host& host_;
  TraceRef trace_;
  Job job_;
};

inline Host::Work Host::work(Duration work, const TraceRef& trace, int priority) {
  return Work(*this, work, trace, priority);
}

class Host::Sleep final : public Event {
 public:
  Sleep(Host& host, Duration duration) : host_(host), duration_(duration) {}

  ~Sleep() {
    host_.kernel().cancel(*this);
    if (held_) {
      host_.forget(*this);
    }
  }

  bool await_ready() const noexcept { return false; }

  void await_suspend(std::coroutine_handle<> waiting) {
    waiting_ = waiting;
    host_.kernel().schedule_in(duration_, *this);
  }

  void await_resume() const noexcept {}

  void run() override;

  void prefetch() const override { __builtin_prefetch(waiting_.address()); }

  [[nodiscard]] std::string describe() const override {
    return "end of a sleep on " + host_.name();
  }

 private:
  Host& host_;
  Duration duration_;
  std::coroutine_handle<> waiting_;
  bool held_ = false;
};

inline Host::Sleep Host::sleep(Duration duration) {
  return Sleep(*this, duration);
}

}  // namespace napkin
