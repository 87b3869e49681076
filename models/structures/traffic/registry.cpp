#include "models/algorithms/hash/mix.h"
#include "models/algorithms/resilience/heartbeat_table.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// A service registry: the instances whose heartbeats arrive.
class Registry final : public StructureOf<Registry> {
 public:
  static constexpr std::string_view kKind = "registry";
  static constexpr bool kOneServer = true;  // `pick` chooses among all instances

  struct Options {
    Duration timeout{0};
    double guard = 1;
  };

  Registry(const Options& options, const CopyInfo& /*info*/)
      : options_(options),
        instances_({.timeout = options.timeout, .removals_max_ratio = options.guard}) {}

  Reply beat(const Command& command) {
    note(command);
    return {.value = instances_.beat(command.key, command.now) ? 1U : 0U};
  }

  Reply leave(const Command& command) {
    note(command);
    return instances_.leave(command.key) ? Reply{} : Reply::failed(Status::kNotFound);
  }

  Reply contains(const Command& command) {
    note(command);
    return instances_.contains(command.key) ? Reply{} : Reply::failed(Status::kNotFound);
  }

  /// O(instances).
  Reply pick(const Command& command) {
    note(command);
    if (instances_.size() == 0) {
      return Reply::failed(Status::kNotFound);
    }
    std::size_t left = command.random % instances_.size();
    Reply reply;
    instances_.for_each([&](std::uint64_t instance, Time) {
      if (left-- == 0) {
        reply.value = instance;
      }
    });
    return reply;
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  [[nodiscard]] auto size() const { return static_cast<std::int64_t>(instances_.size()); }

  [[nodiscard]] std::int64_t alarm() const { return instances_.is_guarding() ? 1 : 0; }

 private:
  /// Looks for silent instances once in each timeout. If it looked more often, it would see a
  /// partition as single failures, and the guard would not notice.
  void note(const Command& command) {
    if (command.now - checked_ >= options_.timeout) {
      checked_ = command.now;
      (void)instances_.expire(command.now);
    }
    digest_ = algorithms::mix64(
        digest_, algorithms::mix64(command.key, static_cast<std::uint64_t>(command.operation)));
  }

  Options options_;
  algorithms::HeartbeatTable instances_;
  Time checked_{0};
  std::uint64_t digest_ = 0;  // of all commands
};

void declare(Declaration<Registry::Options>& keys) {
  using Options = Registry::Options;
  keys.about("A service registry: the instances whose heartbeats arrive");
  keys.duration("timeout", &Options::timeout)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .otherwise("30s")
      .help("an instance is removed after one to two times this time without a heartbeat")
      .setting()
      .less("", "a short silence counts as a departure")
      .more("", "a departure is noticed later");
  keys.ratio("guard", &Options::guard)
      .more_than("0%")
      .at_most("100%")
      .otherwise("100%")
      .help(
          "largest share of the instances that is removed at once; if more are silent, the network "
          "is probably at fault, and all stay; 100%: no guard")
      .setting();
}

void declare(Operations<Registry>& operations) {
  operations.add("beat", &Registry::beat)
      .returns(Result::kNumber)
      .help("heartbeat of the instance with this key; returns 1 if it is new, else 0");
  operations.add("leave", &Registry::leave)
      .help("removes the instance with this key, or not_found");
  operations.add("contains", &Registry::contains)
      .help("ok if the instance with this key is registered, else not_found");
  operations.add("pick", &Registry::pick)
      .returns(Result::kNumber)
      .help("returns the key of a random instance; not_found if there is none");
}

void declare(StructureMeasures<Registry>& measures) {
  measures.level("instances", "instances", &Registry::size)
      .rule(LevelRule::kOutcome)
      .help("instances that a registry knows");
  measures.level("alarm", "", &Registry::alarm)
      .help("1 while the guard of a registry keeps silent instances, else 0");
}

const StructureRegistration<Registry> registration;

}  // namespace

}  // namespace napkin::structures
