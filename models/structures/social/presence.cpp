#include <algorithm>
#include <limits>

#include "models/algorithms/presence/presence_table.h"
#include "models/structures/command_digest.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// The users who are online, by their heartbeats.
class Presence final : public StructureOf<Presence> {
 public:
  static constexpr std::string_view kKind = "presence";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {
    Duration timeout{0};
  };

  Presence(const Options& options, const CopyInfo& /*info*/)
      : tick_(options.timeout / kTicks), table_({.timeout_ticks = kTicks}) {}

  Reply beat(const Command& command) {
    if (command.now / tick_ > kTickMax) {
      reach_limit("presence counts at most 4M timeouts; write a longer timeout or a shorter run");
    }
    if (command.key > kUserMax) {
      return Reply::failed(Status::kConflict);
    }
    digest_.add(command);
    const bool was_online = is_online(command);
    latest_ = tick_of(command);
    table_.heart_beat(static_cast<std::uint32_t>(command.key), latest_);
    return {.value = was_online ? 0U : 1U};
  }

  Reply leave(const Command& command) {
    if (!is_online(command)) {
      return Reply::failed(Status::kNotFound);
    }
    digest_.add(command);
    table_.leave(static_cast<std::uint32_t>(command.key));
    return {};
  }

  Reply online(const Command& command) {
    ++looks_;
    return is_online(command) ? list_reply({command.key}, 1) : no_list();
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_.value(); }

  void restart_statistics() override { looks_ = 0; }

  [[nodiscard]] std::int64_t looks() const { return looks_; }

  [[nodiscard]] double table_bytes() const { return static_cast<double>(table_.memory_bytes()); }

 private:
  using Tick = algorithms::PresenceTable::Tick;

  static constexpr Tick kTicks = 1000;  // of one timeout
  static constexpr std::int64_t kTickMax = std::numeric_limits<Tick>::max() - 2 * kTicks;
  static constexpr std::uint64_t kUserMax = std::numeric_limits<std::uint32_t>::max();

  /// A clock that goes back counts as standing still.
  [[nodiscard]] Tick tick_of(const Command& command) const {
    return static_cast<Tick>(std::clamp<std::int64_t>(command.now / tick_, latest_, kTickMax));
  }

  [[nodiscard]] bool is_online(const Command& command) const {
    return command.key <= kUserMax &&
           table_.is_online(static_cast<std::uint32_t>(command.key), tick_of(command));
  }

  Duration tick_;
  algorithms::PresenceTable table_;
  Tick latest_ = 0;  // of a heartbeat
  std::int64_t looks_ = 0;
  CommandDigest digest_;
};

void declare(Declaration<Presence::Options>& keys) {
  keys.about("The users who are online, by their heartbeats");
  keys.duration("timeout", &Presence::Options::timeout)
      .role(KeyRole::kPeriod)
      .at_least("1s")
      .at_most("1y")
      .otherwise("60s")
      .help("a user is offline after this time without a heartbeat")
      .setting()
      .less("", "a short silence counts as a departure")
      .more("", "a departure is noticed later");
}

void declare(Operations<Presence>& operations) {
  operations.add("beat", &Presence::beat)
      .returns(Result::kNumber)
      .help(
          "heartbeat of the user with this key; returns 1 if the user was offline, else 0; "
          "conflict for a key of more than 32 bits");
  operations.add("leave", &Presence::leave)
      .help("makes the user with this key offline, or not_found");
  operations.add("online", &Presence::online)
      .unlogged()
      .returns(Result::kList)
      .help("returns those of the keys that are online; not_found if one is not");
}

void declare(StructureMeasures<Presence>& measures) {
  measures.total("states_read", "states", &Presence::looks).help("users whose state was read");
  measures.final_value("table_size", "", &Presence::table_bytes)
      .unit(QuantityKind::kBytes)
      .help("memory of the table of a structure");
}

const StructureRegistration<Presence> registration;

}  // namespace

}  // namespace napkin::structures
