// Finds hot keys in a fixed amount of memory.
//
// A counter for each key needs memory for all keys. A count-min sketch shares its counters among
// keys. Space-saving keeps counters only for the most frequent keys. Neither estimates too little.
#include <variant>

#include "models/algorithms/hash/mix.h"
#include "models/algorithms/sketches/count_min_sketch.h"
#include "models/algorithms/sketches/space_saving.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// How often each key has occurred in the present interval.
class Frequencies final : public StructureOf<Frequencies> {
 public:
  static constexpr std::string_view kKind = "frequencies";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;
  static constexpr bool kOneServer = true;  // `top` concerns all keys

  struct Options {
    bool keeps_keys = false;
    double error = 1;
    std::optional<Duration> per;

    [[nodiscard]] std::size_t counters() const { return static_cast<std::size_t>(1 / error) + 1; }
  };

  Frequencies(const Options& options, const CopyInfo& /*info*/)
      : options_(options), counts_(make_counts(options)) {}

  static double bytes(const Options& options) {
    constexpr double kCounter = 50;      // of space-saving
    constexpr double kCells = 5 * 2.72;  // of count-min, for each 1 / error
    return static_cast<double>(options.counters()) *
           (options.keeps_keys ? kCounter : kCells * sizeof(std::uint64_t));
  }

  Reply add(const Command& command) {
    if (has_ended(command.now)) {
      counts_ = make_counts(options_);
      interval_ = command.now / *options_.per;
    }
    if (auto* const frequent = std::get_if<SpaceSaving>(&counts_)) {
      frequent->add(command.key);
    } else {
      std::get<CountMin>(counts_).add(algorithms::mix64_within(command.key));
    }
    digest_ = algorithms::mix64(digest_, command.key);
    return read(command);
  }

  Reply read(const Command& command) {
    if (has_ended(command.now)) {
      return {};
    }
    if (const auto* const frequent = std::get_if<SpaceSaving>(&counts_)) {
      const std::uint64_t count = frequent->estimate(command.key).count;
      return {.value = count > 0 ? count : frequent->least_count()};
    }
    return {.value = std::get<CountMin>(counts_).estimate(algorithms::mix64_within(command.key))};
  }

  Reply top(const Command& command) {
    const auto* const frequent = std::get_if<SpaceSaving>(&counts_);
    List keys;
    if (frequent != nullptr && !has_ended(command.now)) {
      for (const SpaceSaving::Counter& counter : frequent->top(command.arguments().first)) {
        keys.push_back(counter.key);
      }
    }
    Reply reply = list_reply(std::move(keys), Arguments::kAll);
    reply.status = frequent != nullptr ? Status::kOk : Status::kConflict;
    return reply;
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

 private:
  using CountMin = algorithms::CountMinSketch;
  using SpaceSaving = algorithms::SpaceSaving;
  using Counts = std::variant<CountMin, SpaceSaving>;

  static Counts make_counts(const Options& options) {
    return options.keeps_keys ? Counts(SpaceSaving(options.counters()))
                              : Counts(CountMin({.error = options.error}));
  }

  [[nodiscard]] bool has_ended(Time now) const {
    return options_.per && now / *options_.per > interval_;
  }

  Options options_;
  Counts counts_;
  std::int64_t interval_ = 0;  // the number of the interval that `counts_` belongs to
  std::uint64_t digest_ = 0;   // of the added keys in their order
};

void declare(Declaration<Frequencies::Options>& keys) {
  using Options = Frequencies::Options;
  keys.about("Estimates how often each key occurs, in a fixed amount of memory: hot keys");
  keys.choice<bool>(
          "algorithm", &Options::keeps_keys, {{"count_min", false}, {"space_saving", true}})
      .otherwise("count_min")
      .help("count_min: keys share counters; space_saving: only frequent keys have a counter")
      .design();
  keys.ratio("error", &Options::error)
      .at_least("0.001%")
      .at_most("50%")
      .otherwise("0.1%")
      .help(
          "an estimate is too high by at most this share of all added keys; with count_min, 99% "
          "of the estimates are; half the error needs twice the memory")
      .setting()
      .less("", "the counters take more memory")
      .more("", "estimates are less exact")
      .weakens();
  keys.duration("per", &Options::per)
      .role(KeyRole::kPeriod)
      .at_least("1ms")
      .help("interval after which all counts start from 0 again; default: never")
      .design();
}

void declare(Operations<Frequencies>& operations) {
  operations.add("add", &Frequencies::add)
      .returns(Result::kNumber)
      .help("counts the key; returns an estimate of its count, which is never too low");
  operations.add("read", &Frequencies::read)
      .unlogged()
      .returns(Result::kNumber)
      .help("returns this estimate");
  operations.add("top", &Frequencies::top)
      .unlogged()
      .returns(Result::kList)
      .help("returns the most frequent keys first; conflict with count_min, which keeps no keys");
}

const StructureRegistration<Frequencies> registration;

}  // namespace

}  // namespace napkin::structures
