#include <algorithm>
#include <optional>

#include "models/algorithms/base/id_slots.h"
#include "models/algorithms/hash/mix.h"
#include "models/algorithms/sketches/bloom_filter.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// A set of keys: exact, or a Bloom filter that needs only some bits for each key.
class Members final : public StructureOf<Members> {
 public:
  static constexpr std::string_view kKind = "members";

  struct Options {
    std::optional<double> false_positives;
    std::int64_t expected = 1;
    std::optional<PartReference> of;

    [[nodiscard]] algorithms::BloomSize filter_size(std::uint64_t rows = 0) const {
      const std::size_t items = std::max(static_cast<std::uint64_t>(expected), rows);
      return algorithms::BloomSize::for_items(items, *false_positives);
    }
  };

  /// A filter has the size for at most `kFilledMax` rows. With more rows, its share of false
  /// positives is the same.
  Members(const Options& options, const CopyInfo& info) : rows_(info.rows) {
    if (options.false_positives) {
      const std::uint64_t filled = std::min(rows_, kFilledMax);
      filter_.emplace(options.filter_size(filled));
      for (std::uint64_t row = 0; row < filled; ++row) {
        filter_->add(algorithms::mix64_within(row));
      }
    }
  }

  static bool has_equal_keys(const Options& options) {
    return !options.false_positives && !options.of;
  }

  /// A filter is full when it takes more than a fiftieth of the new keys for members.
  static StructureRoom room(const Options& options) {
    const auto bits_for = [](double wrong) {
      return static_cast<double>(algorithms::BloomSize::for_items(1'000'000, wrong).bits);
    };
    return {options.false_positives && !options.of
                ? static_cast<double>(options.expected) * bits_for(*options.false_positives) /
                      bits_for(0.02)
                : 0,
            "add",
            "expected",
            true};
  }

  static double bytes(const Options& options) {
    return options.false_positives ? static_cast<double>(options.filter_size().bits) / 8 : 0;
  }

  Reply add(const Command& command) {
    const bool is_new = !has(command.key);
    if (is_new) {
      count(command.key, 1);
      if (filter_) {
        filter_->add(algorithms::mix64_within(command.key));
      } else {
        toggle(command.key);
      }
    }
    return {.value = is_new ? 1U : 0U};
  }

  Reply contains(const Command& command) {
    return has(command.key) ? Reply{.value = 1} : Reply::failed(Status::kNotFound);
  }

  Reply remove(const Command& command) {
    if (filter_) {
      return Reply::failed(Status::kConflict);
    }
    if (!has(command.key)) {
      return Reply::failed(Status::kNotFound);
    }
    count(command.key, -1);
    toggle(command.key);
    return {.value = 1};
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  [[nodiscard]] std::int64_t size() const { return size_; }

 private:
  static constexpr std::uint64_t kFilledMax = 10'000'000;

  [[nodiscard]] bool has(std::uint64_t key) const {
    return filter_ ? key < rows_ || filter_->may_contain(algorithms::mix64_within(key))
                   : (key < rows_) != (changed_.find(key) != algorithms::IdSlots::kNone);
  }

  void toggle(std::uint64_t key) {
    if (changed_.erase(key) == algorithms::IdSlots::kNone) {
      changed_.insert(key);
    }
  }

  void count(std::uint64_t key, std::int64_t change) {
    size_ += change;
    digest_ += static_cast<std::uint64_t>(change) * algorithms::mix64(key, 0);
  }

  std::uint64_t rows_;  // the keys below it are members from the start
  /// Added keys, and removed ones of the start; empty with a filter.
  algorithms::IdSlots changed_;
  std::optional<algorithms::BloomFilter> filter_;
  std::int64_t size_ = 0;
  std::uint64_t digest_ = 0;  // sum over the members
};

void declare(Declaration<Members::Options>& keys) {
  using Options = Members::Options;
  keys.about("A set of keys: seen URLs, taken names, blocked users");
  keys.ratio("false_positives", &Options::false_positives)
      .at_least("0.0001%")
      .at_most("50%")
      .help(
          "use a Bloom filter: this share of other keys counts as members once the set has its "
          "expected size; default: exact")
      .setting()
      .less("", "the filter takes more memory")
      .more("", "the filter is wrong more often")
      .weakens();
  keys.count("expected", &Options::expected)
      .at_least(1)
      .at_most("100M")
      .otherwise("1M")
      .unless("of")
      .help(
          "with false_positives: expected number of members on each server; default with of: its "
          "rows")
      .setting()
      .more("", "the filter takes more memory");
  keys.key("of", &Options::of, values::part_reference())
      .help("store whose rows are members from the start, such as users");
}

void declare(Operations<Members>& operations) {
  operations.add("add", &Members::add)
      .returns(Result::kNumber)
      .help("adds the key; returns 1, or 0 if it was a member before");
  operations.add("contains", &Members::contains)
      .unlogged()
      .returns(Result::kNumber)
      .help("ok if the key is a member, else not_found");
  operations.add("remove", &Members::remove)
      .help("removes the key, or not_found; conflict with false_positives");
}

void declare(StructureMeasures<Members>& measures) {
  measures.final_value("members", "keys", &Members::size).help("keys that were added to a set");
}

const StructureRegistration<Members> registration;

}  // namespace

}  // namespace napkin::structures
