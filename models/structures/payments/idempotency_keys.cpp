// Idempotency keys: a repeated request takes effect once.
//
// A set of known keys is not enough. The first attempt may still run, or its server may have died.
// So an attempt gets a lease on its key, and the key counts as done only after `complete`.
#include <string>

#include "models/algorithms/hash/mix.h"
#include "models/algorithms/payments/idempotency_table.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// The keys of requests that run or are done.
class IdempotencyKeys final : public StructureOf<IdempotencyKeys> {
 public:
  static constexpr std::string_view kKind = "idempotency_keys";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {
    Duration lease{0};
    Duration retention{0};
  };

  IdempotencyKeys(const Options& options, const CopyInfo& /*info*/)
      : table_({.lease = options.lease, .retention = options.retention}) {}

  Reply begin(const Command& command) {
    const Table::Begun begun =
        table_.begin(std::to_string(command.key), command.value, command.now);
    switch (begun.outcome) {
      case Table::Outcome::kRun:
        note(command);
        return {.value = begun.token};
      case Table::Outcome::kReplay:
        ++replayed_;
        return {};
      case Table::Outcome::kInProgress:
        return Reply::failed(Status::kRateLimited);
      case Table::Outcome::kMismatch:
        break;
    }
    return Reply::failed(Status::kConflict);
  }

  Reply complete(const Command& command) {
    return ended(command,
                 table_.complete(std::to_string(command.key), command.value, true, command.now));
  }

  Reply abandon(const Command& command) {
    return ended(command, table_.abandon(std::to_string(command.key), command.value));
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  void restart_statistics() override { replayed_ = 0; }

  [[nodiscard]] std::int64_t replayed() const { return replayed_; }

 private:
  using Table = algorithms::IdempotencyTable<bool>;

  Reply ended(const Command& command, bool has_lease) {
    if (!has_lease) {
      return Reply::failed(Status::kNotFound);
    }
    note(command);
    return {};
  }

  void note(const Command& command) {
    digest_ = algorithms::mix64(digest_, algorithms::mix64(command.key, command.operation));
  }

  Table table_;
  std::int64_t replayed_ = 0;
  std::uint64_t digest_ = 0;  // of all changes
};

void declare(Declaration<IdempotencyKeys::Options>& keys) {
  using Options = IdempotencyKeys::Options;
  keys.about("The keys of requests that run or are done, so that a retry takes effect once");
  keys.duration("lease", &Options::lease)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .otherwise("30s")
      .help("time after which a retry may run, although the first attempt has not completed")
      .setting()
      .more("", "a failed attempt blocks its retries for longer")
      .less("failures", "a slow request may run twice");
  keys.duration("retention", &Options::retention)
      .otherwise("1d")
      .role(KeyRole::kLifetime)
      .help("how long a key is kept; a later retry runs again")
      .setting()
      .more()
      .less("", "a late retry runs again")
      .weakens();
}

void declare(Operations<IdempotencyKeys>& operations) {
  operations.add("begin", &IdempotencyKeys::begin)
      .returns(Result::kNumber)
      .help(
          "returns a token above 0 if the request of the key may run, or 0 if it is done; "
          "rate_limited while another attempt runs; conflict if the key came with another value");
  operations.add("complete", &IdempotencyKeys::complete)
      .help("the request is done; the value is its token; not_found if a retry has taken over");
  operations.add("abandon", &IdempotencyKeys::abandon)
      .help("the attempt had no effect, so a retry may run at once; the value is its token");
}

void declare(StructureMeasures<IdempotencyKeys>& measures) {
  measures.total("replayed", "requests", &IdempotencyKeys::replayed)
      .of_run(0)
      .help("retries of requests that were done, and did not run again");
}

const StructureRegistration<IdempotencyKeys> registration;

}  // namespace

}  // namespace napkin::structures
