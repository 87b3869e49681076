#include "sim/swarm/trial_event.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/spec/fault.h"

namespace napkin {

namespace {

/// The timeline entry of a fault: its manner, or else its action. {0} is its host, {1} another one
/// of the component, and {2} one of the amounts.
struct FaultRow {
  HostFault fault;
  std::string name;
  std::variant<Fault::Manner, std::string> action;
  std::vector<std::string> amounts{""};
};

const std::vector<FaultRow>& fault_table() {
  using Manner = Fault::Manner;
  static const std::vector<FaultRow> kTable{
      {HostFault::kCrash, "crash", Manner::kRefuses},
      {HostFault::kPowerFailure, "power failure", Manner::kIsSilent},
      {HostFault::kLostDisk, "lost disk", Manner::kLosesDisk},
      {HostFault::kPause, "pause", R"(pause: "{0}")"},
      {HostFault::kIsolation, "isolation", R"(isolate: "{0}")"},
      {HostFault::kPartition, "partition", Manner::kIsCutOff},
      {HostFault::kSlowLink,
       "slow link",
       R"(slow_link: "{0}", by: {2})",
       {"1ms", "10ms", "100ms", "1s"}},
      {HostFault::kLoss,
       "lost messages",
       R"(degrade: ["{0}"], loss: {2})",
       {"0.1%", "1%", "10%", "50%"}},
      {HostFault::kDuplicates,
       "repeated requests",
       R"(degrade: ["{0}"], duplicate: {2})",
       {"1%", "10%", "50%"}},
      {HostFault::kReordering,
       "reordered messages",
       R"(degrade: ["{0}"], reorder: {2}, reorder_delay: 100ms)",
       {"1%", "10%", "50%"}},
      {HostFault::kSlowness, "slow host", Manner::kIsSlow, {"50%", "10%", "1%"}},
      {HostFault::kClockStep,
       "clock step",
       R"(step_clock: "{0}", by: {2})",
       {"1ms", "-1ms", "1s", "-1s", "1min", "-1min"}},
      {HostFault::kClockDrift,
       "clock drift",
       R"(drift_clock: "{0}", drift_ppm: {2})",
       {"100", "-100", "10000", "-10000"}},
      {HostFault::kRestartInPlace, "restart in place", R"(crash: "{0}")"},
      {HostFault::kOneWayPartition, "one-way partition", Manner::kIsUnheard},
      {HostFault::kNarrowLink,
       "narrow link",
       R"(degrade: ["{0}"], bandwidth: {2})",
       {"100kbps", "10Mbps"}}};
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
              .action = Fault{part_.name, Fault::Manner::kIsSilent}.action()};
    }
    const FaultRow& row = *one_of(rows_, random_);
    const std::string host = draw_host(part_, tolerance_.roles, random_);
    const std::string other = draw_host(part_, tolerance_.roles, random_);
    return napkin::draw_fault(row.fault, host, other, random_);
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

TrialEvent draw_fault(HostFault fault,
                      const std::string& target,
                      const std::string& other,
                      RandomStream& random) {
  const FaultRow& row = *std::ranges::find(fault_table(), fault, &FaultRow::fault);
  const std::string& amount = one_of(row.amounts, random);
  if (const auto* const manner = std::get_if<Fault::Manner>(&row.action)) {
    const double speed =
        parse_quantity(amount, QuantityKind::kRatio).value_or(Quantity{.value = 1}).value;
    const Fault drawn{.target = target, .manner = *manner, .other = other, .speed = speed};
    return {.name = row.name, .action = drawn.action()};
  }
  const auto& action = std::get<std::string>(row.action);
  return {.name = row.name, .action = fmt::format(fmt::runtime(action), target, other, amount)};
}

void limit_partitions(std::vector<TrialEvent>& events) {
  constexpr int kPartitionsMax = 32;  // in both directions
  int partitions = 0;
  std::erase_if(events, [&partitions](const TrialEvent& event) {
    const bool parts = event.action.starts_with("isolate") || event.action.starts_with("partition");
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
