#include <algorithm>
#include <mutex>
#include <numeric>

#include "models/algorithms/hash/mix.h"
#include "models/structures/search/search_log.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// The searches before the start. All copies have the same, so they are counted only once.
class FirstSearches {
 public:
  [[nodiscard]] std::shared_ptr<SearchLog> of(const SearchLog::Options& options) {
    std::call_once(once_, [&] { log_ = std::make_shared<SearchLog>(options); });
    return log_;
  }

 private:
  std::once_flag once_;
  std::shared_ptr<SearchLog> log_;
};

/// The assignment of first letters to shards.
enum class ShardMap : std::uint8_t {
  kLetters,   ///< the same number of letters on each shard
  kSearches,  ///< about the same number of searches on each shard
};

/// The most frequent search queries for the first letters. New searches are only
/// counted. They change the suggestions when the next trie replaces this one.
class Suggestions final : public StructureOf<Suggestions> {
 public:
  static constexpr std::string_view kKind = "suggestions";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {
    SearchLog::Options log;
    Duration rebuild_every{0};
    ShardMap shard_map = ShardMap::kLetters;
    std::optional<Law> add;
    std::shared_ptr<FirstSearches> first = std::make_shared<FirstSearches>();
  };

  Suggestions(const Options& options, const CopyInfo& /*info*/)
      : rebuild_every_(options.rebuild_every),
        next_rebuild_(options.rebuild_every),
        log_(options.first->of(options.log)) {}

  static std::map<std::string, Law> works(const Options& options) {
    return options.add ? std::map<std::string, Law>{{"add", *options.add}}
                       : std::map<std::string, Law>{};
  }

  static ShardOfKey placement(const Options& options, std::size_t shards) {
    const auto searches = options.first->of(options.log)->searches_by_letter();
    return [shard_of = shards_of_letters(options.shard_map, searches, shards)](std::uint64_t key) {
      return shard_of[first_letter_of(key)];
    };
  }

  Reply suggest(const Command& command) {
    rebuild_if_due(command.now);
    List queries = log_->suggest(command.key);
    constexpr std::uint64_t kOneOf = 64;  // a count takes longer than the answer
    if (command.random % kOneOf == 0) {
      wrong_ += queries == log_->suggest_by_count(command.key) ? 0 : 1;
    }
    Reply reply = list_reply(std::move(queries), command.arguments().first);
    reply.bytes = static_cast<std::uint32_t>(reply.value * kQueryLetters);
    return reply;
  }

  Reply check(const Command& command) {
    rebuild_if_due(command.now);
    const std::optional<PassedReply>& suggested = command.arguments().value;
    const bool is_right = suggested && suggested->list == log_->suggest_by_count(command.key);
    return is_right ? Reply{} : Reply::failed(Status::kConflict);
  }

  Reply add(const Command& command) {
    rebuild_if_due(command.now);
    const std::uint64_t query = whole_query(command.key);
    ++added_[query];
    digest_ += algorithms::mix64(query, 1);  // each copy rebuilds at its own time
    if (rebuild_every_ == Duration::zero()) {
      rebuild();
    }
    return {};
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  void restart_statistics() override {
    wrong_ = 0;
    rebuilt_ = 0;
  }

  [[nodiscard]] std::int64_t wrong() const { return wrong_; }

  [[nodiscard]] std::int64_t rebuilt() const { return rebuilt_; }

 private:
  /// The shard of each letter. The letter with the most searches goes to the shard with the fewest
  /// so far, then the next one.
  static std::vector<std::size_t> shards_of_letters(ShardMap map,
                                                    const std::vector<std::uint64_t>& searches,
                                                    std::size_t shards) {
    std::vector<std::size_t> letters(searches.size());
    std::iota(letters.begin(), letters.end(), std::size_t{0});
    std::vector<std::size_t> shard_of(letters.size());
    if (map == ShardMap::kLetters) {
      std::ranges::transform(letters, shard_of.begin(), [&](std::size_t letter) {
        return letter * shards / letters.size();
      });
      return shard_of;
    }
    std::ranges::sort(letters, std::ranges::greater(), [&](std::size_t letter) {
      return std::pair(searches[letter], letter);
    });
    std::vector<std::uint64_t> loads(shards);
    for (const std::size_t letter : letters) {
      const auto least = std::ranges::min_element(loads);
      shard_of[letter] = static_cast<std::size_t>(least - loads.begin());
      *least += searches[letter];
    }
    return shard_of;
  }

  void rebuild_if_due(Time now) {
    if (now >= next_rebuild_ && !added_.empty()) {
      rebuild();
      next_rebuild_ = add_checked(now - now % rebuild_every_, rebuild_every_);
    }
  }

  void rebuild() {
    if (log_.use_count() > 1) {
      log_ = std::make_shared<SearchLog>(*log_);
    }
    log_->add(added_);
    added_.clear();
    ++rebuilt_;
  }

  Duration rebuild_every_;
  Time next_rebuild_;
  std::shared_ptr<SearchLog> log_;  // shared with other copies until a rebuild
  SearchLog::Counts added_;         // since the last rebuild
  std::int64_t wrong_ = 0;
  std::int64_t rebuilt_ = 0;
  std::uint64_t digest_ = 0;
};

void declare(Declaration<Suggestions::Options>& keys) {
  using Options = Suggestions::Options;
  keys.about("Suggestions while typing: the most frequent search queries for the first letters");
  keys.include(&Options::log);
  keys.duration("rebuild_every", &Options::rebuild_every)
      .role(KeyRole::kPeriod)
      .otherwise("7d")
      .help("how often new searches change the suggestions; 0s: each one at once")
      .setting()
      .less("", "there are more rebuilds")
      .more("", "suggestions are older")
      .weakens();
  keys.choice<ShardMap>("shard_map",
                        &Options::shard_map,
                        {{"letters", ShardMap::kLetters}, {"searches", ShardMap::kSearches}})
      .otherwise("searches")
      .help(
          "which first letters a shard has: equally many, or those of equally many searches; "
          "shard_by does not matter")
      .design();
  keys.law("add", &Options::add)
      .role(KeyRole::kCpuTime)
      .help("CPU time to add a search; default: that of other requests")
      .given();
}

void declare(Operations<Suggestions>& operations) {
  operations.add("suggest", &Suggestions::suggest)
      .unlogged()
      .returns(Result::kList)
      .help("returns the most frequent queries that begin with the letters of the key");
  operations.add("check", &Suggestions::check)
      .unlogged()
      .help(
          "conflict if the value, such as suggestions from a cache, is not the present answer; "
          "counts all searches to find out");
  operations.add("add", &Suggestions::add).help("counts a search for the query of the key");
}

void declare(StructureMeasures<Suggestions>& measures) {
  measures.total("wrong", "replies", &Suggestions::wrong)
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("suggestions that are not the most frequent queries; one reply in 64 is checked");
  measures.total("rebuilt", "times", &Suggestions::rebuilt)
      .of_run(0)
      .help("how often new searches changed the suggestions");
}

const StructureRegistration<Suggestions> registration;

}  // namespace

}  // namespace napkin::structures
