#include <fmt/format.h>

#include "sim/timeline/verbs/host_marks.h"

namespace napkin {
namespace {

struct Partition final : TimelineVerb {
  std::vector<Address> sides;
  bool one_way = false;
  std::uint64_t there = 0;  // the bit for messages from the first side to the second
  std::uint64_t back = 0;

  void check(const Node& given, TimelineCheck& check) override {
    check.complete(given, sides);
    there = check.next_partition();
    back = one_way ? 0 : check.next_partition();
  }

  [[nodiscard]] std::string target() const override {
    return fmt::format("{} {} {}", sides[0].text(), one_way ? "->" : "|", sides[1].text());
  }

  [[nodiscard]] EventWords words() const override {
    return one_way ? EventWords{"{0} could no longer reach {1}", "{0} could reach {1} again"}
                   : EventWords{"{0} and {1} lost contact", "{0} and {1} were connected again"};
  }

  [[nodiscard]] Effects effects(RunningSystem& system, const OccurrenceKeys&) const override {
    Effects effects;
    block(sides[0], sides[1], there, system, effects);
    if (!one_way) {
      block(sides[1], sides[0], back, system, effects);
    }
    return effects;
  }

  /// Drops messages from one side to the other. Between two whole regions it cuts the line, which
  /// belongs to the region of the sender. Otherwise each region marks its own hosts.
  static void block(const Address& from,
                    const Address& to,
                    std::uint64_t bit,
                    const RunningSystem& system,
                    Effects& effects) {
    if (system.is_region(from) && system.is_region(to) && from != to) {
      Region& sender = *system.regions_of(from).front();
      const Region& receiver = *system.regions_of(to).front();
      Region::Line& line = sender.line_to(receiver.id());
      const auto start = [&line, bit, &sender, &receiver](TimelineEvent& event) {
        line.blocks |= bit;
        event.regions = {sender.name(), receiver.name()};
      };
      effects.push_back({.region = &sender,
                         .start = start,
                         .end = [&line, bit] { line.blocks &= ~bit; },
                         .watch = [&sender] { return watch_blocked(sender); }});
      return;
    }
    const auto mark = [&](const Address& side, const HostMarks& marks) {
      for (Region* const region : system.regions_of(side)) {
        const auto find = [&system, &side, region] { return system.find_side(side, *region); };
        effects.push_back(mark_hosts(*region, marks, find));
      }
    };
    mark(from, {.from = bit});
    mark(to, {.to = bit});
  }
};

void declare(Declaration<Partition>& keys) {
  keys.list_of("partition", &Partition::sides, values::address())
      .required()
      .help("two sides that cannot reach each other");
  keys.boolean("one_way", &Partition::one_way)
      .otherwise("false")
      .help("only messages from the first side to the second");
  keys.check([](const Partition& given, const KeyPlaces& places) {
    if (given.sides.size() != 2) {
      places.error("partition", "a partition has two sides", "write partition: [api, messages]");
    }
  });
}

const VerbRegistration<Partition> registration({.harm = Harm::kSeparates, .is_partition = true});

}  // namespace
}  // namespace napkin
