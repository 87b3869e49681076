#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

/// Changes the line between two regions, or the network cards of hosts. Empty values change
/// nothing.
struct Degrade final : TimelineVerb {
  std::vector<Address> targets;
  std::optional<Law> latency;
  std::optional<double> bandwidth;
  std::optional<double> loss;
  std::optional<double> packet_loss;
  std::optional<double> duplicate;
  std::optional<double> reorder;
  std::optional<Duration> reorder_delay;
  bool one_way = false;

  void check(const Node& given, TimelineCheck& check) override;
  [[nodiscard]] std::string target() const override;
  [[nodiscard]] EventWords words() const override;
  [[nodiscard]] Effects effects(RunningSystem& system, const OccurrenceKeys& when) const override;

 private:
  [[nodiscard]] Effect degrade_line(RunningSystem& system, Region& from, Region& to) const;
  [[nodiscard]] LinkOptions over(LinkOptions line) const;
  [[nodiscard]] CardFaults card_faults() const;

  [[nodiscard]] bool is_empty() const {
    const double lost = loss.value_or(0) + packet_loss.value_or(0);
    return !latency && !bandwidth && lost + duplicate.value_or(0) + reorder.value_or(0) == 0;
  }
};

EventWatch watch_empty() {
  return EventWatch::known(true, "its share is 0%; write loss: 2%, for example");
}

/// The original line from one region to another, and its active changes.
struct DegradedLine {
  LinkOptions original;
  std::vector<const Degrade*> changes;
};

using DegradedLines = std::map<std::pair<RegionId, RegionId>, DegradedLine>;

void Degrade::check(const Node& given, TimelineCheck& check) {
  check.complete(given, targets);
  if (targets.size() == 2 &&
      (!check.is_region(targets[0]) || !check.is_region(targets[1]) || targets[0] == targets[1])) {
    check.error(
        given,
        "expected two different regions",
        "write degrade: [east, west], or degrade: [\"api[0]\"] for the network card of a host");
  }
  if (targets.size() == 1 && latency) {
    check.error(
        given, "a network card has no latency setting", "write slow_link: api[0], by: 20ms");
  }
}

EventWords Degrade::words() const {
  const std::string subject = targets.size() == 1 ? "the network of {0}"
                              : one_way           ? "the line from {0} to {1}"
                                                  : "the line between {0} and {1}";
  return {subject + " got worse", subject + " recovered"};
}

std::string Degrade::target() const {
  const std::string first = targets[0].text();
  return targets.size() == 1
             ? first
             : fmt::format("{} {} {}", first, one_way ? "->" : "-", targets[1].text());
}

Effects Degrade::effects(RunningSystem& system, const OccurrenceKeys& when) const {
  if (targets.size() == 1) {
    const auto faults = std::make_shared<const CardFaults>(card_faults());
    return effects_on_hosts(
        system,
        when,
        targets[0],
        [faults](Host& host) { host.add_card_faults(*faults); },
        [faults](Host& host) { host.remove_card_faults(*faults); },
        [this](const RunningSystem::Hosts& found) {
          return is_empty() ? watch_empty() : watch_messages(found, target());
        });
  }
  Region& one = *system.regions_of(targets[0]).front();
  Region& other = *system.regions_of(targets[1]).front();
  Effects effects{degrade_line(system, one, other)};
  if (!one_way) {
    effects.push_back(degrade_line(system, other, one));
  }
  return effects;
}

/// Overlapping changes are stacked, and each one removes only itself.
Effect Degrade::degrade_line(RunningSystem& system, Region& from, Region& to) const {
  Region::Line& line = from.line_to(to.id());
  DegradedLine& degraded = system.shared<DegradedLines>()[{from.id(), to.id()}];
  degraded.original = line.options;
  const auto apply_all = [&line, &degraded] {
    line.options = degraded.original;
    for (const Degrade* const change : degraded.changes) {
      line.options = change->over(line.options);
    }
  };
  const auto start = [this, &degraded, apply_all, &from, &to](TimelineEvent& event) {
    event.regions = {from.name(), to.name()};
    degraded.changes.push_back(this);
    apply_all();
  };
  const auto end = [this, &degraded, apply_all] {
    degraded.changes.erase(std::ranges::find(degraded.changes, this));
    apply_all();
  };
  const auto watch = [this, &line, &from] {
    const auto count = [&line, &from] {
      return line.transmitter.bytes() + static_cast<std::uint64_t>(from.messages().lost);
    };
    return is_empty() && line.options.is_faultless()
               ? watch_empty()
               : EventWatch::of(count, "no message used this line in that time");
  };
  return {.region = &from, .start = start, .end = end, .watch = watch};
}

LinkOptions Degrade::over(LinkOptions line) const {
  line.latency = latency.value_or(line.latency);
  line.bandwidth_bps = bandwidth.value_or(line.bandwidth_bps);
  line.loss = loss.value_or(line.loss);
  line.packet_loss = packet_loss.value_or(line.packet_loss);
  line.duplicate = duplicate.value_or(line.duplicate);
  line.reorder = reorder.value_or(line.reorder);
  line.reorder_delay = reorder_delay.value_or(line.reorder_delay);
  return line;
}

CardFaults Degrade::card_faults() const {
  CardFaults faults;
  faults.loss = loss.value_or(0);
  faults.packet_loss = packet_loss.value_or(0);
  faults.duplicate = duplicate.value_or(0);
  faults.reorder = reorder.value_or(0);
  faults.reorder_delay = reorder_delay.value_or(faults.reorder_delay);
  faults.bandwidth_bps = bandwidth.value_or(0);
  return faults;
}

void declare(Declaration<Degrade>& keys) {
  keys.list_of("degrade", &Degrade::targets, values::address())
      .required()
      .at_least(1)
      .at_most(2)
      .help("[two regions]: the line between them; [hosts]: their network cards");
  keys.law("latency", &Degrade::latency).help("one-way latency of a line between regions");
  keys.bandwidth("bandwidth", &Degrade::bandwidth)
      .more_than("0bps")
      .help("bandwidth of the line or the network card");
  keys.ratio("loss", &Degrade::loss).help("share of messages that never arrive");
  keys.ratio("packet_loss", &Degrade::packet_loss)
      .help("share of packets that are lost; TCP sends them again, which delays their messages");
  keys.ratio("duplicate", &Degrade::duplicate).help("share of requests that arrive twice");
  keys.ratio("reorder", &Degrade::reorder)
      .help("share of messages that are delayed and arrive out of order");
  keys.duration("reorder_delay", &Degrade::reorder_delay)
      .help("delay of the messages that arrive out of order");
  keys.boolean("one_way", &Degrade::one_way)
      .otherwise("false")
      .help("only messages from the first side to the second");
  keys.check([](const Degrade& given, const KeyPlaces& places) {
    if (!given.latency && !given.bandwidth && !given.loss && !given.packet_loss &&
        !given.duplicate && !given.reorder) {
      places.error("degrade",
                   "the change is missing",
                   "add one of loss, packet_loss, duplicate, reorder, bandwidth, latency, such as "
                   "loss: 2%");
    }
  });
}

const VerbRegistration<Degrade> registration({.harm = Harm::kDelays});

}  // namespace
}  // namespace napkin
