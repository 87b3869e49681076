#include <algorithm>
#include <array>

#include "models/algorithms/counters/compact_counter_table.h"
#include "models/algorithms/hash/mix.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// A counter for each key. All begin with the same value, and only those that changed need memory.
class Counters final : public StructureOf<Counters> {
 public:
  static constexpr std::string_view kKind = "counters";

  struct Options {
    std::uint64_t start = 0;
    bool by_value = false;
  };

  Counters(const Options& options, const CopyInfo& /*info*/) : options_(options) {}

  static bool has_equal_keys(const Options& /*options*/) { return true; }

  Reply add(const Command& command) {
    const std::uint64_t now = read_count(command.key);
    return change(command.key, kAdded, std::min(amount_of(command), kCountMax - now));
  }

  Reply take(const Command& command) {
    const std::uint64_t amount = amount_of(command);
    const std::uint64_t now = read_count(command.key);
    return now < amount ? Reply{.status = Status::kConflict, .value = now}
                        : change(command.key, kTaken, amount);
  }

  Reply read(const Command& command) { return {.value = read_count(command.key)}; }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  [[nodiscard]] double added() const { return added_; }

  [[nodiscard]] double taken() const { return taken_; }

  [[nodiscard]] double table_bytes() const {
    return static_cast<double>(changes_[kAdded].memory_bytes() + changes_[kTaken].memory_bytes());
  }

 private:
  static constexpr std::size_t kAdded = 0;
  static constexpr std::size_t kTaken = 1;
  static constexpr std::uint64_t kCountMax = std::uint64_t{1} << 62U;

  [[nodiscard]] std::uint64_t amount_of(const Command& command) const {
    return options_.by_value ? std::min(command.value, kCountMax) : 1;
  }

  [[nodiscard]] std::uint64_t read_count(std::uint64_t key) const {
    return options_.start + changes_[kAdded].get(key, 0) - changes_[kTaken].get(key, 0);
  }

  Reply change(std::uint64_t key, std::size_t column, std::uint64_t amount) {
    const std::uint64_t before = read_count(key);
    changes_.at(column).add(key, 0, static_cast<std::int64_t>(amount));
    (column == kAdded ? added_ : taken_) += static_cast<double>(amount);
    const std::uint64_t after = read_count(key);
    digest_ += algorithms::mix64(key, after) - algorithms::mix64(key, before);
    return {.value = after};
  }

  Options options_;
  // Two tables, because most counters only rise.
  std::array<algorithms::CompactCounterTable, 2> changes_{algorithms::CompactCounterTable(1),
                                                          algorithms::CompactCounterTable(1)};
  double added_ = 0;
  double taken_ = 0;
  std::uint64_t digest_ = 0;  // sum over the changed counters
};

void declare(Declaration<Counters::Options>& keys) {
  using Options = Counters::Options;
  keys.about("A counter for each key: likes, views, stock");
  keys.count("start", &Options::start)
      .at_most("1T")
      .otherwise("0")
      .help("value of each counter at the start")
      .design();
  keys.choice<bool>("by", &Options::by_value, {{"one", false}, {"value", true}})
      .otherwise("one")
      .help("what add and take change a counter by: 1, or the value of the request")
      .design();
}

void declare(Operations<Counters>& operations) {
  operations.add("add", &Counters::add)
      .returns(Result::kNumber)
      .help("raises the counter of the key; returns its value");
  operations.add("take", &Counters::take)
      .returns(Result::kNumber)
      .help("lowers the counter of the key; conflict if it would fall below 0");
  operations.add("read", &Counters::read)
      .always_finds()
      .unlogged()
      .returns(Result::kNumber)
      .help("returns the value of the counter of the key");
}

void declare(StructureMeasures<Counters>& measures) {
  measures.final_value("added", "", &Counters::added)
      .of_run(0)
      .help("total that was added to counters");
  measures.final_value("taken", "", &Counters::taken)
      .of_run(0)
      .help("total that was taken from counters");
  measures.final_value("table_size", "", &Counters::table_bytes)
      .unit(QuantityKind::kBytes)
      .help("memory of the table of a structure");
}

const StructureRegistration<Counters> registration;

}  // namespace

}  // namespace napkin::structures
