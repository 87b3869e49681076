#include "sim/net/host.h"

#include <algorithm>
#include <utility>

#include "sim/net/model_path.h"
#include "sim/net/region.h"
#include "sim/net/user_links.h"

namespace napkin {

Host::Host(Region& region, Options options)
    : region_(region),
      machine_(options.machine),
      cores_(make_station(region.kernel(), options.name + ".cores", options.cores)),
      zone_(options.zone),
      has_plain_card_(!options.access && options.machine == nullptr),
      bandwidth_bps_(options.bandwidth_bps),
      tasks_(region.kernel()),
      network_random_(region.seed(), options.name, "network"),
      options_(std::move(options)) {
  access_ = options_.access ? &*options_.access : nullptr;
  if (access_ != nullptr && access_->bandwidth_bps > 0) {
    user_links_ = std::make_unique<UserLinks>(access_->bandwidth_bps);
  }
  use_card();
  if (options_.disk) {
    const std::string name = options_.name + ".disk";
    disk_ = std::make_unique<Disk>(
        tasks_, name, *options_.disk, RandomStream(region.seed(), name, "flush"));
  }
  if (machine_ != nullptr) {
    machine_->add(*this);
    cores_->add_listener(*machine_);
  }
}

/// Processes use members of the host, so they end first.
Host::~Host() {
  tasks_.kill_all();
}

void Host::crash(CrashManner manner, DiskFate disk) {
  if (!up_ && !std::exchange(is_stopped_, false)) {
    return;
  }
  ++crashes_;
  up_ = false;
  serves_ = false;
  runs_background_ = false;
  crash_manner_ = manner;
  if (manner == CrashManner::kPowerFails) {
    note_path(*this, "lost_power");
  }
  tasks_.kill_all();
  if (paused()) {
    resume();
  }
  if (disk_) {
    disk_->forget_writes();
  }
  for (HostListener* const listener : listeners_) {
    listener->host_crashed(disk);
  }
}

void Host::stop() {
  if (up_) {
    crash();
    is_stopped_ = true;
  }
}

void Host::retire() {
  crash();
  is_retired_ = true;
}

void Host::restart() {
  if (up_ || is_retired_) {
    return;
  }
  if (!std::exchange(is_stopped_, false)) {
    note_path(*this, "came_back_from_fault");
  }
  up_ = true;
  note_path(*this, "came_back");
  serves_ = true;
  for (HostListener* const listener : listeners_) {
    listener->host_restarted();
  }
  closure_ = serves_ ? nullptr : closure_;
  start_background();
}

void Host::set_serving(bool serves) {
  NAPKIN_ASSERT(up_);
  const bool closes = serves_ && !serves && runs_background_;
  serves_ = serves;
  closure_ = serves ? nullptr : closure_;
  start_background();
  if (closes) {
    for (HostListener* const listener : listeners_) {
      listener->host_closed();
    }
  }
}

void Host::start_background() {
  if (serves_ && !std::exchange(runs_background_, true)) {
    for (const auto& process : background_) {
      tasks_.spawn(process());
    }
  }
}

void Host::run_in_background(std::function<Task<void>()> process) {
  background_.push_back(std::move(process));
  if (runs_background_) {
    tasks_.spawn(background_.back()());
  }
}

void Host::pause() {
  pauses_itself_ = false;
  if (up_ && !paused()) {
    tasks_.pause();
    stands_still_ = true;
    use_speed();
    if (disk_) {
      disk_->station().set_speed(0);
    }
  }
}

void Host::pause_itself() {
  if (up_ && !paused()) {
    pause();
    pauses_itself_ = true;
  }
}

void Host::resume() {
  if (paused()) {
    pauses_itself_ = false;
    stands_still_ = false;
    use_speed();
    if (disk_) {
      disk_->station().set_speed(1);
    }
    tasks_.resume();
  }
}

void Host::set_speed(double speed) {
  NAPKIN_ASSERT(speed > 0);
  if (speed < 1) {
    note_path(*this, "slowed");
  }
  speed_ = speed;
  use_speed();
}

void Host::set_program_speed(double speed) {
  NAPKIN_ASSERT(speed > 0);
  program_speed_ = speed;
  use_speed();
}

void Host::throttle(bool is_throttled) {
  is_throttled_ = is_throttled;
  use_speed();
}

void Host::use_speed() {
  cores_->set_speed(stands_still_ || is_throttled_ ? 0 : speed_ * machine_speed_ * program_speed_);
}

void Host::share_machine(double speed) {
  machine_speed_ = speed;
  use_speed();
}

/// In the first second, it is the use so far. A period in which the statistics have started anew
/// tells nothing.
ReportedLoad Host::recent_load() {
  const Time now = kernel().now();
  const CoreSums& start = period_start_;
  const bool is_whole = now - start.time >= 1s;
  if (is_whole || (start.time == Time{0} && now > Time{0})) {
    const CoreSums end{now,
                       static_cast<double>(cores_->busy().integral(now)),
                       static_cast<double>(cores_->queue().integral(now)),
                       cores_->counts().served};
    if (end.busy_ns >= start.busy_ns && end.served >= start.served) {
      const double tasks = std::max(static_cast<double>(end.served - start.served), 1.0);
      recent_.utilisation = static_cast<float>((end.busy_ns - start.busy_ns) /
                                               static_cast<double>(cores_->servers()) /
                                               static_cast<double>((now - start.time).count()));
      recent_.wait =
          static_cast<float>(std::max(end.queued_ns - start.queued_ns, 0.0) / 1e9 / tasks);
      recent_.work = static_cast<float>((end.busy_ns - start.busy_ns) / 1e9 / tasks);
    }
    period_start_ = is_whole ? end : start;
  }
  recent_.waiting =
      static_cast<std::uint16_t>(std::min<std::int64_t>(cores_->queue().level(), UINT16_MAX));
  return recent_;
}

double Host::card_bps() const {
  const double shared = machine_ == nullptr ? 0 : machine_->options().bandwidth_bps;
  return shared > 0 && bandwidth_bps_ > 0 ? std::min(shared, bandwidth_bps_)
                                          : std::max(shared, bandwidth_bps_);
}

Time Host::depart(std::uint32_t bytes, const Host* to) {
  const Time departure = transmitter_.depart(kernel().now(), bytes, bandwidth_bps_);
  if (machine_ == nullptr || (to != nullptr && to->machine_ == machine_)) {
    return departure;
  }
  return machine_->transmitter().depart(departure, bytes, machine_->options().bandwidth_bps);
}

void Host::note(const TraceRef& trace, TimeCause cause, Time since) {
  if (trace.trace != 0) {
    region_.spans().note(trace, {.cause = cause, .since = since, .until = kernel().now()});
  }
}

void Host::note(const TraceRef& trace, const Holdup& holdup, Time since) {
  if (const Time now = kernel().now(); trace.trace != 0 && since < now) {
    region_.spans().note(trace, {.since = since, .until = now, .holdup = &holdup});
  }
}

void Host::mark(const TraceRef& trace, const Holdup& holdup) {
  if (const Time now = kernel().now(); trace.trace != 0) {
    region_.spans().note(trace, {.since = now, .until = now, .holdup = &holdup});
  }
}

bool Host::mark_disk(const TraceRef& trace) {
  const bool waits =
      disk() != nullptr && disk()->station().jobs() > 0;  // a flush stands for all its writes
  if (waits) {
    mark(trace, kByDisk);
  }
  return waits;
}

void Host::note(const TraceRef& trace, const Job& job) {
  if (trace.trace == 0) {
    return;
  }
  const Time now = kernel().now();
  const Duration spent = now - job.arrived();
  Duration waited = spent;
  if (job.await_resume() == ServiceOutcome::kServed) {
    // Jobs that share a core, or are interrupted, wait without standing in a queue.
    const double speed = job.station().speed();
    Duration service = job.work();
    if (speed != 1) [[unlikely]] {
      const double service_ns = static_cast<double>(service.count()) / speed;
      const bool is_shorter = service_ns < static_cast<double>(spent.count());
      service = is_shorter ? Duration{static_cast<std::int64_t>(service_ns)} : spent;
    }
    waited = std::max(job.waited(), spent - service);
  } else if (job.await_resume() != ServiceOutcome::kGaveUp) {
    mark(trace, kByCores);
  }
  region_.spans().note(
      trace, {.cause = TimeCause::kWork, .since = job.arrived(), .until = now, .waited = waited});
}

void Host::blame(const Target* called, Status status) {
  if (called != owner_) {
    region_.failures().add(called, status);
  }
}

void Host::note_wait(const TraceRef& trace, const Target& callee, Time since) {
  region_.waits().add(owner_, &callee, since, kernel().now());
  if (trace.trace != 0) {
    region_.spans().note(trace,
                         {.cause = TimeCause::kWaiting,
                          .since = since,
                          .until = kernel().now(),
                          .awaited = &callee});
  }
}

Reply Host::failure_of(const Target& culprit, Status status, const TraceRef& trace) {
  if (const Time now = kernel().now(); trace.trace != 0) {
    region_.spans().note(trace,
                         {.cause = TimeCause::kRetry,
                          .since = now,
                          .until = now,
                          .awaited = &culprit,
                          .status = status});
  }
  blame(&culprit, status);
  return {.status = status, .inherited = true};
}

Reply Host::answer_with_error() {
  constexpr std::uint16_t kTooManyRequests = 429;
  NAPKIN_ASSERT(error_status != 0);
  ++errors_answered_;
  return {.status = error_status == kTooManyRequests ? Status::kRateLimited : Status::kUnavailable,
          .http_status = error_status};
}

void Host::set_bandwidth(double bits_per_second) {
  options_.bandwidth_bps = bits_per_second;
  use_card();
}

void Host::add_card_faults(const CardFaults& faults) {
  card_faults_.push_back(&faults);
  use_card();
}

void Host::remove_card_faults(const CardFaults& faults) {
  card_faults_.erase(std::remove(card_faults_.begin(), card_faults_.end(), &faults),
                     card_faults_.end());
  use_card();
}

void Host::use_card() {
  has_plain_card_ = access_ == nullptr && card_faults_.empty() && machine_ == nullptr;
  bandwidth_bps_ = options_.bandwidth_bps;
  for (const CardFaults* const faults : card_faults_) {
    const bool limits = faults->bandwidth_bps > 0;
    if (limits && (bandwidth_bps_ == 0 || faults->bandwidth_bps < bandwidth_bps_)) {
      bandwidth_bps_ = faults->bandwidth_bps;
    }
  }
  receiver_.set_bandwidth(options_.in_data_centre && !options_.receives_freely ? bandwidth_bps_
                                                                               : 0);
}

void Host::worsen(LinkOptions& line) const {
  for (const CardFaults* const faults : card_faults_) {
    line.loss = 1 - (1 - line.loss) * (1 - faults->loss);
    line.packet_loss = 1 - (1 - line.packet_loss) * (1 - faults->packet_loss);
    line.duplicate = std::max(line.duplicate, faults->duplicate);
    if (faults->reorder > line.reorder) {
      line.reorder = faults->reorder;
      line.reorder_delay = faults->reorder_delay;
    }
  }
}

void Host::Sleep::run() {
  if (host_.paused()) {
    held_ = true;
    host_.hold(*this);
    return;
  }
  held_ = false;
  waiting_.resume();
}

}  // namespace napkin
