// A ticket server: one counter that gives out ids, singly or in ranges.
#include "models/algorithms/identifiers/ticket_server.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// The log of the server makes each change durable, so a crash leaves no gap.
class Tickets final : public StructureOf<Tickets> {
 public:
  static constexpr std::string_view kKind = "tickets";
  static constexpr bool kOneServer = true;

  struct Options {
    std::int64_t first = 1;
    std::int64_t step = 1;
    std::int64_t range = 1;
  };

  Tickets(const Options& options, const CopyInfo& /*info*/)
      : range_(options.range), server_({.first = options.first, .stride = options.step}) {}

  static IdRange id_range(const Options& options) {
    return {static_cast<std::uint64_t>(options.range), static_cast<std::uint64_t>(options.step)};
  }

  Reply next(const Command& /*command*/) {
    const auto range = server_.take(range_);
    return range ? Reply{.value = static_cast<std::uint64_t>(range->first)}
                 : Reply::failed(Status::kConflict);
  }

  [[nodiscard]] std::uint64_t digest() const override {
    return static_cast<std::uint64_t>(server_.promised());
  }

 private:
  std::int64_t range_;
  algorithms::TicketServer server_;
};

void declare(Declaration<Tickets::Options>& keys) {
  using Options = Tickets::Options;
  keys.about("A ticket server: one counter that gives out ids, singly or in ranges");
  keys.count("first", &Options::first).at_most("1T").otherwise("1").help("the first id").design();
  keys.count("step", &Options::step)
      .at_least(1)
      .at_most("1M")
      .otherwise("1")
      .help("distance between ids; 2 if one server has the odd ids and another the even ones")
      .design();
  keys.count("range", &Options::range)
      .at_least(1)
      .at_most("1G")
      .otherwise("1")
      .help("ids that a calling server gets at once, and then gives out itself")
      .setting()
      .more("busy", "a crash leaves a larger gap in the ids");
}

void declare(Operations<Tickets>& operations) {
  operations.add("next", &Tickets::next)
      .returns(Result::kNumber)
      .help("returns a new id; conflict if all ids are used");
}

const StructureRegistration<Tickets> registration;

}  // namespace

}  // namespace napkin::structures
