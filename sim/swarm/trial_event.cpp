#include "sim/swarm/trial_event.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin {

namespace {

/// A fault with its name in reports, and the amounts that are drawn for it.
struct FaultRow {
  HostFault fault;
  std::string name;

  std::vector<std::string> amounts{""};
};

const std::vector<FaultRow>& fault_table() {
  static const std::vector<FaultRow> kTable{
      {HostFault::kCrash, "crash"},
      {HostFault::kPowerFailure, "power failure"},
      {HostFault::kLostDisk, "lost disk"},
      {HostFault::kPause, "pause"},
      {HostFault::kIsolation, "isolation"},
      {HostFault::kPartition, "partition"},
      {HostFault::kSlowLink, "slow link", {"1ms", "10ms", "100ms", "1s"}},
      {HostFault::kLoss, "lost messages", {"0.1%", "1%", "10%", "50%"}},
      {HostFault::kDuplicates, "repeated requests", {"1%", "10%", "50%"}},
      {HostFault::kReordering, "reordered messages", {"1%", "10%", "50%"}},
      {HostFault::kSlowness, "slow host", {"50%", "10%", "1%"}},
      {HostFault::kClockStep, "clock step", {"1ms", "-1ms", "1s", "-1s", "1min", "-1min"}},
      {HostFault::kClockDrift, "clock drift", {"100", "-100", "10000", "-10000"}},
      {HostFault::kRestartInPlace, "restart in place"},
      {HostFault::kOneWayPartition, "one-way partition"},
      {HostFault::kNarrowLink, "narrow link", {"100kbps", "10Mbps"}}};
  return kTable;
}

constexpr std::int64_t kFaultsMax = 20;  // in one sequence of faults

/// From 1 ms to 3 s, with one digit, so that all orders of magnitude are equally frequent.
Duration draw_length(RandomStream& random) {
  constexpr Duration kUnits[] = {1ms, 10ms, 100ms, 1s};
  const Duration unit = kUnits[random.below(4)];
  return unit * static_cast<std::int64_t>(1 + random.below(unit == Duration{1s} ? 3 : 9));
}

class FaultSchedule {
 public:
  FaultSchedule(const ScenarioPlan::Part& part,
                const Tolerance& tolerance,
                const FaultPeriod& period,
                RandomStream& random)
      : part_(part), tolerance_(tolerance), period_(period), random_(random) {
    for (const FaultRow& row : fault_table()) {
      if (std::ranges::find(tolerance.faults, row.fault) != tolerance.faults.end()) {
        rows_.push_back(&row);
      }
    }
    std::erase_if(rows_, [&random](const FaultRow*) { return random.chance(0.5); });
    mean_gap_ = draw_length(random);
  }

  /// Faults one after the other. Several such sequences overlap.
  void add_sequence() {
    Duration at = period_.begin + draw_gap();
    for (std::int64_t count = 0; count < kFaultsMax && at < period_.end; ++count) {
      if (rows_.empty() || events_.size() == tolerance_.total) {
        return;
      }
      TrialEvent event = draw_fault();
      event.at = at;
      event.lasting = std::min(draw_length(random_), period_.end - at);
      at += *event.lasting + tolerance_.recovery + draw_gap();
      if (event.fault == HostFault::kRestartInPlace) {
        event.lasting.reset();  // the process returns by itself
      }
      events_.push_back(std::move(event));
    }
  }

  [[nodiscard]] std::vector<TrialEvent> take() { return std::move(events_); }

 private:
  Duration draw_gap() {
    return mean_gap_ * static_cast<std::int64_t>(random_.below(200)) / 100 / 1ms * 1ms;
  }

  TrialEvent draw_fault() {
    if (tolerance_.all_hosts && random_.chance(0.1)) {
      return {.name = "power failure of all",
              .action = Fault{part_.name, HostFault::kPowerFailure}.action()};
    }
    const FaultRow& row = *one_of(rows_, random_);
    const std::string host = draw_host(part_, tolerance_.roles, random_);
    const std::string other = draw_host(part_, tolerance_.roles, random_);
    return napkin::draw_fault({.target = host, .manner = row.fault, .other = other}, random_);
  }

  const ScenarioPlan::Part& part_;
  const Tolerance& tolerance_;
  const FaultPeriod& period_;
  RandomStream& random_;
  std::vector<const FaultRow*> rows_;  // that this seed has
  Duration mean_gap_{0};
  std::vector<TrialEvent> events_;
};

}  // namespace

std::vector<HostFault> all_host_faults() {
  return collected(fault_table(), &FaultRow::fault);
}

std::string draw_host(const ScenarioPlan::Part& part, bool has_roles, RandomStream& random) {
  std::string address = part.name;
  for (const InstanceStep& step : part.plan.profile.instance_steps) {
    const auto count = static_cast<std::uint64_t>(step.count);
    const std::uint64_t drawn = random.below(count + (has_roles ? step.roles.size() : 0));
    if (drawn >= count) {
      return address + "." + step.roles[drawn - count];
    }
    address += (step.name.empty() ? "" : "." + step.name) + fmt::format("[{}]", drawn);
  }
  return address;
}

TrialEvent draw_fault(Fault fault, RandomStream& random) {
  const FaultRow& row = *std::ranges::find(fault_table(), fault.manner, &FaultRow::fault);
  fault.amount = one_of(row.amounts, random);
  return {.name = row.name, .action = fault.action(), .fault = fault.manner};
}

void limit_partitions(std::vector<TrialEvent>& events) {
  constexpr int kPartitionsMax = 32;  // in both directions
  int partitions = 0;
  std::erase_if(events, [&partitions](const TrialEvent& event) {
    const bool parts = event.fault == HostFault::kIsolation ||
                       event.fault == HostFault::kPartition ||
                       event.fault == HostFault::kOneWayPartition;
    partitions += parts ? 1 : 0;
    return parts && partitions > kPartitionsMax;
  });
}

std::string TrialEvent::text() const {
  return entry_text(at, lasting, action);
}

std::vector<TrialEvent> draw_faults(const ScenarioPlan::Part& part,
                                    const Tolerance& tolerance,
                                    const FaultPeriod& period,
                                    RandomStream& random) {
  constexpr std::size_t kAtOnceMax = 3;
  FaultSchedule schedule(part, tolerance, period, random);
  const std::size_t sequences = 1 + random.below(std::min(tolerance.hosts, kAtOnceMax));
  for (std::size_t sequence = 0; sequence < sequences; ++sequence) {
    schedule.add_sequence();
  }
  std::vector<TrialEvent> events = schedule.take();
  for (const std::string& more : tolerance.more) {
    if (random.chance(0.3)) {
      const auto length = static_cast<std::uint64_t>((period.end - period.begin) / Duration{1ms});
      events.push_back(
          {.name = more.substr(0, more.find(':')),
           .action = fmt::format(fmt::runtime(more), part.name),
           .at = period.begin + Duration{1ms} * static_cast<std::int64_t>(random.below(length))});
    }
  }
  std::ranges::sort(
      events, {}, [](const TrialEvent& event) { return std::tie(event.at, event.action); });
  return events;
}

}  // namespace napkin
