#include <algorithm>

#include "models/algorithms/feed/hybrid_feed.h"
#include "models/structures/command_digest.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// News feeds that push the posts of ordinary authors, and pull those of celebrities.
class Feeds final : public StructureOf<Feeds> {
 public:
  static constexpr std::string_view kKind = "feeds";
  static constexpr bool kOneServer = true;  // a post changes the feeds of many users
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {
    std::size_t celebrity = 0;
    std::uint32_t length = 0;
    std::size_t active = 0;
    Duration active_for{0};
  };

  Feeds(const Options& options, const CopyInfo& /*info*/)
      : feeds_({.celebrity_followers_min = options.celebrity,
                .feed_posts_max = options.length,
                .author_posts_max = options.length,
                .active = {.followers_max = options.active,
                           .active_for_ticks = tick_of(options.active_for)}}) {}

  Reply publish(const Command& command) {
    digest_.add(command);
    const std::size_t pushed =
        feeds_.publish(command.user, command.key, values_of(command)).pushed_count;
    pushed_ += static_cast<std::int64_t>(pushed);
    return {.value = pushed};
  }

  Reply read(const Command& command) {
    digest_.add(command);
    const List followed = values_of(command);
    for (const std::uint64_t author : followed) {
      feeds_.note_active(author, command.key, tick_of(command.now));
    }
    lists_ += static_cast<std::int64_t>(feeds_.lists_read(followed));
    return page(command, followed);
  }

  Reply pushed(const Command& command) {
    ++lists_;
    return page(command, {});
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_.value(); }

  void restart_statistics() override { pushed_ = lists_ = 0; }

  [[nodiscard]] std::int64_t pushes() const { return pushed_; }

  [[nodiscard]] std::int64_t lists() const { return lists_; }

  [[nodiscard]] double table_bytes() const { return static_cast<double>(feeds_.memory_bytes()); }

 private:
  static std::uint64_t tick_of(Duration time) {
    return static_cast<std::uint64_t>(std::max(time, Duration::zero()).count());
  }

  [[nodiscard]] Reply page(const Command& command, const List& followed) const {
    const std::size_t first = command.arguments().first;
    return list_reply(feeds_.read(command.key, followed, algorithms::FeedTable::kNewest, first),
                      first);
  }

  algorithms::HybridFeed feeds_;
  std::int64_t pushed_ = 0;
  std::int64_t lists_ = 0;
  CommandDigest digest_;
};

void declare(Declaration<Feeds::Options>& keys) {
  using Options = Feeds::Options;
  keys.about("News feeds: ordinary posts are pushed, those of celebrities are pulled");
  keys.count("celebrity", &Options::celebrity)
      .at_most("1G")
      .otherwise("500k")
      .help("from this number of followers on, posts are pushed only to the active ones")
      .setting()
      .less("busy", "readers fetch more posts themselves");
  keys.count("length", &Options::length)
      .at_least(1)
      .at_most("1M")
      .otherwise("800")
      .help("maximum length of a feed, and of the list of an author")
      .capacity();
  keys.count("active", &Options::active)
      .at_most("1G")
      .otherwise("100k")
      .help("maximum number of active followers of a celebrity; the longest silent one leaves")
      .setting();
  keys.duration("active_for", &Options::active_for)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .at_most("10y")
      .otherwise("3d")
      .help("a follower is active for this time after a read")
      .setting();
}

void declare(Operations<Feeds>& operations) {
  operations.add("publish", &Feeds::publish)
      .returns(Result::kNumber)
      .help(
          "adds the post with this key by the user; the value is the list of all followers; "
          "returns the number of feeds that got it");
  operations.add("read", &Feeds::read)
      .returns(Result::kNewestFirst)
      .help(
          "returns the feed of the key with the posts of its celebrities, and notes that the "
          "reader is active; the value is the list of the followed authors");
  operations.add("pushed", &Feeds::pushed)
      .unlogged()
      .returns(Result::kNewestFirst)
      .help("returns only the posts that were pushed to the feed of the key");
}

void declare(StructureMeasures<Feeds>& measures) {
  measures.total("feed_writes", "writes", &Feeds::pushes)
      .of_run()
      .help("posts that were pushed to a feed");
  measures.total("lists_read", "lists", &Feeds::lists)
      .of_run()
      .help("feeds and lists of celebrities that reads have merged");
  measures.final_value("table_size", "", &Feeds::table_bytes)
      .unit(QuantityKind::kBytes)
      .help("memory of the table of a structure");
}

const StructureRegistration<Feeds> registration;

}  // namespace

}  // namespace napkin::structures
