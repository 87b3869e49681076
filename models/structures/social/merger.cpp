#include <algorithm>
#include <map>

#include "models/algorithms/counters/write_merger.h"
#include "models/structures/command_digest.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// Collects increments, and hands them on as one sum for each key.
class Merger final : public StructureOf<Merger> {
 public:
  static constexpr std::string_view kKind = "merger";
  static constexpr bool kOneServer = true;  // a batch has all keys
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {
    Duration hold{0};
    std::size_t batch = 0;
  };

  Merger(const Options& options, const CopyInfo& /*info*/)
      : merger_({.keys_max = options.batch, .hold = options.hold}) {}

  Reply add(const Command& command) {
    digest_.add(command);
    merger_.add(command.key, 1, command.now);
    return {.value = merger_.pending_count()};
  }

  Reply flush(const Command& command) {
    List keys;
    if (merger_.is_due(command.now)) {
      digest_.add(command);
      for (const algorithms::WriteMerger::Sum& sum : merger_.flush()) {
        flushed_[sum.key] += static_cast<std::uint64_t>(sum.delta);
        keys.push_back(sum.key);
      }
    }
    return list_reply(std::move(keys), Arguments::kAll);
  }

  Reply take(const Command& command) {
    digest_.add(command);
    const auto sum = flushed_.extract(command.key);
    return {.value = sum.empty() ? 0 : sum.mapped()};
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_.value(); }

 private:
  algorithms::WriteMerger merger_;
  std::map<std::uint64_t, std::uint64_t> flushed_;  // sums by key, until they are taken
  CommandDigest digest_;
};

void declare(Declaration<Merger::Options>& keys) {
  using Options = Merger::Options;
  keys.about("Collects increments, and hands them on as one sum for each key");
  keys.duration("hold", &Options::hold)
      .role(KeyRole::kPeriod)
      .at_least("0s")
      .at_most("10y")
      .otherwise("1s")
      .help("a batch is due when its first increment has this age")
      .setting()
      .less("", "batches are smaller")
      .more("", "counts are older")
      .weakens();
  keys.count("batch", &Options::batch)
      .at_most("1G")
      .at_least(1)
      .otherwise("10k")
      .help("a batch is also due with this number of keys")
      .setting()
      .less("", "batches are smaller")
      .more("", "counts are older")
      .weakens();
}

void declare(Operations<Merger>& operations) {
  operations.add("add", &Merger::add)
      .returns(Result::kNumber)
      .help("adds 1 for the key; returns the number of increments in the batch");
  operations.add("flush", &Merger::flush)
      .returns(Result::kList)
      .help("ends the batch if it is due, and returns its keys; otherwise an empty list");
  operations.add("take", &Merger::take)
      .returns(Result::kNumber)
      .help("returns the flushed sum of the key, which is then 0");
}

const StructureRegistration<Merger> registration;

}  // namespace

}  // namespace napkin::structures
