#include <optional>
#include <string>
#include <unordered_map>

#include "models/algorithms/hash/mix.h"
#include "models/algorithms/hash/xxh3.h"
#include "models/algorithms/identifiers/short_code.h"
#include "models/algorithms/sketches/bloom_filter.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// Short codes for long URLs, from a hash of the URL. The number of a URL stands for its text, and
/// a code is the number that its digits in base 62 stand for.
class Codes final : public StructureOf<Codes> {
 public:
  static constexpr std::string_view kKind = "codes";
  static constexpr bool kOneServer = true;  // no two URLs may have the same code

  struct Options {
    std::int64_t length = 7;
    std::optional<double> false_positives;
    std::int64_t expected = 1;

    [[nodiscard]] algorithms::BloomSize filter_size() const {
      return algorithms::BloomSize::for_items(static_cast<std::size_t>(expected), *false_positives);
    }
  };

  static StructureRoom room(const Options& options) {
    StructureRoom room{1, "shorten", "length"};
    for (auto left = options.length; left > 0; --left) {
      room.items *= 62;
    }
    return room;
  }

  Codes(const Options& options, const CopyInfo& /*info*/)
      : length_(static_cast<int>(options.length)) {
    if (options.false_positives) {
      filter_.emplace(options.filter_size());
    }
  }

  static double bytes(const Options& options) {
    return options.false_positives ? static_cast<double>(options.filter_size().bits) / 8 : 0;
  }

  /// O(1 + collisions).
  Reply shorten(const Command& command) {
    if (const auto known = codes_.find(command.key); known != codes_.end()) {
      return {.value = known->second};
    }
    const auto is_taken = [&](const std::string& code) {
      const bool taken = may_be_taken(number_of(code));
      collisions_ += taken ? 1 : 0;
      return taken;
    };
    const std::string url = "https://example.com/" + std::to_string(command.key);
    const auto hash = [](std::string_view text) { return algorithms::xxh3_64(text); };
    const auto code = algorithms::make_short_code(url, hash, is_taken, {.length = length_});
    if (!code) {
      return Reply::failed(Status::kConflict);
    }
    const std::uint64_t number = number_of(code->code);
    codes_.emplace(command.key, number);
    urls_.emplace(number, command.key);
    if (filter_) {
      filter_->add(algorithms::mix64_within(number));
    }
    digest_ += algorithms::mix64(command.key, number);
    return {.value = number};
  }

  Reply open(const Command& command) {
    const auto url = urls_.find(command.key);
    return url == urls_.end() ? Reply::failed(Status::kNotFound) : Reply{.value = url->second};
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  void restart_statistics() override { collisions_ = 0; }

  [[nodiscard]] auto size() const { return static_cast<std::int64_t>(codes_.size()); }

  [[nodiscard]] std::int64_t collisions() const { return collisions_; }

 private:
  static std::uint64_t number_of(const std::string& code) { return *algorithms::from_base62(code); }

  [[nodiscard]] bool may_be_taken(std::uint64_t code) const {
    return filter_ ? filter_->may_contain(algorithms::mix64_within(code)) : urls_.contains(code);
  }

  int length_;
  std::unordered_map<std::uint64_t, std::uint64_t> codes_;  // by URL; never iterated
  std::unordered_map<std::uint64_t, std::uint64_t> urls_;   // by code; never iterated
  std::optional<algorithms::BloomFilter> filter_;           // of the codes
  std::int64_t collisions_ = 0;
  std::uint64_t digest_ = 0;  // sum over the URLs
};

void declare(Declaration<Codes::Options>& keys) {
  using Options = Codes::Options;
  keys.about("Short codes for long URLs, from a hash of the URL");
  keys.count("length", &Options::length)
      .at_least(1)
      .at_most(10)
      .otherwise("7")
      .help("characters of a code; each is a digit or a letter, large or small")
      .setting()
      .more("", "codes are longer")
      .less("", "the codes run out sooner")
      .weakens();
  keys.ratio("false_positives", &Options::false_positives)
      .at_least("0.0001%")
      .at_most("50%")
      .help(
          "ask a Bloom filter whether a code is taken: this share of the free ones counts as taken "
          "once there are as many codes as expected; default: look into the table of all codes")
      .setting()
      .less("", "the filter takes more memory")
      .more("", "the filter is wrong more often")
      .weakens();
  keys.count("expected", &Options::expected)
      .at_least(1)
      .at_most("100M")
      .otherwise("1M")
      .acts_with("false_positives")
      .help("with false_positives: expected number of codes")
      .setting()
      .more("", "the filter takes more memory");
}

void declare(Operations<Codes>& operations) {
  operations.add("shorten", &Codes::shorten)
      .returns(Result::kNumber)
      .help(
          "returns the code of the URL with this key, as a number; a new URL whose code is taken "
          "is "
          "hashed again with a suffix; conflict after 100 taken codes");
  operations.add("open", &Codes::open)
      .unlogged()
      .returns(Result::kNumber)
      .help("returns the URL whose code is the key, or not_found");
}

void declare(StructureMeasures<Codes>& measures) {
  measures.final_value("codes", "codes", &Codes::size).help("URLs that have a short code");
  measures.total("collisions", "codes", &Codes::collisions)
      .help("codes of new URLs that were already taken");
}

const StructureRegistration<Codes> registration;

}  // namespace

}  // namespace napkin::structures
