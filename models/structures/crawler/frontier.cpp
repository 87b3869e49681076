#include "models/algorithms/crawler/frontier.h"

#include <algorithm>
#include <deque>
#include <map>
#include <mutex>
#include <unordered_map>

#include "models/algorithms/base/id_slots.h"
#include "models/structures/crawler/host_ranks.h"
#include "models/structures/crawler/web_pages.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// The importance of all hosts, as the last crawl found it. All copies of a frontier share it.
class KnownRanks {
 public:
  [[nodiscard]] std::shared_ptr<const HostRanks> of(std::uint64_t hosts) {
    std::call_once(once_, [&] { ranks_ = std::make_shared<const HostRanks>(hosts); });
    return ranks_;
  }

 private:
  std::once_flag once_;
  std::shared_ptr<const HostRanks> ranks_;
};

/// The pages that a crawler has found, and those that it still has to fetch, see
/// algorithms::Frontier. A crawler takes a page and reports when it is done. If there is no report
/// in time, the crawler may have died, and another one gets the page.
class Frontier final : public StructureOf<Frontier> {
 public:
  static constexpr std::string_view kKind = "frontier";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {
    Duration delay{0};
    std::int64_t longest_url = 0;
    Duration timeout{0};
    std::size_t hosts = 1;
    std::optional<PartReference> of;
    bool by_rank = true;
    Duration revisit_after{0};
    bool revisits_by_changes = true;
    std::shared_ptr<KnownRanks> ranks = std::make_shared<KnownRanks>();
  };

  Frontier(const Options& options, const CopyInfo& info)
      : options_(options),
        ranks_(options.of && info.rows > 0 ? options.ranks->of(info.rows) : nullptr),
        pages_({.front_queue_count = kPriorities,
                .back_queue_count = options.hosts,
                .delay_min = options.delay,
                .delay_per_fetch_time = 0}) {}

  Reply add(const Command& command) {
    const WebPage page = WebPage::of(command.key);
    const bool is_trap = page.length() > static_cast<std::size_t>(options_.longest_url);
    const bool is_new = !is_trap && seen_.find(command.key) == algorithms::IdSlots::kNone;
    too_long_ += is_trap ? 1 : 0;
    if (is_new) {
      seen_.insert(command.key);
      pages_.add({.url = command.key, .host = page.host},
                 options_.by_rank ? class_of(page.host) : 0);
      digest_ += algorithms::mix64(command.key, 1);
    }
    return {.value = is_new ? 1U : 0U};
  }

  Reply next(const Command& command) {
    return_lost_pages(command.now);
    while (const auto url = revisits_.pop(command.now)) {
      pages_.add({.url = *url, .host = host_of(*url)}, 0);
      visits_.at(*url).is_planned = false;
    }
    const auto page = pages_.next(command.now);
    if (!page) {
      return Reply::failed(Status::kNotFound);
    }
    taken_[page->url] = command.now;
    order_.push_back({page->url, command.now});
    important_ += ranks_ && class_of(host_of(page->url)) == 0 ? 1 : 0;
    return {.value = page->url};
  }

  Reply done(const Command& command) {
    const auto taken = taken_.find(command.key);
    if (taken == taken_.end()) {
      return Reply::failed(Status::kNotFound);  // given to another crawler meanwhile, and done
    }
    const Duration time = command.now - taken->second;
    taken_.erase(taken);
    pages_.done({.url = command.key, .host = host_of(command.key)}, time, command.now);
    digest_ += algorithms::mix64(command.key, 2);
    return {.value = 1};
  }

  /// The value identifies the text that the crawler has found.
  Reply revisit(const Command& command) {
    const auto [known, is_first] = visits_.try_emplace(
        command.key, Visit{.text = command.value, .interval = options_.revisit_after});
    Visit& visit = known->second;
    if (visit.is_planned) {
      return {};  // a repeated report
    }
    const bool has_changed = visit.text != command.value;
    if (!is_first) {
      ++(has_changed ? changed_ : unchanged_);
      visit.interval = next_interval(visit.interval, has_changed);
    }
    visit.text = command.value;
    visit.is_planned = true;
    revisits_.push(algorithms::add_saturating(command.now, visit.interval), command.key);
    digest_ += algorithms::mix64(command.key, command.value);
    return {.value = has_changed ? 1U : 0U};
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  void restart_statistics() override {
    repeated_ = 0;
    too_long_ = 0;
    important_ = 0;
    changed_ = 0;
    unchanged_ = 0;
  }

  [[nodiscard]] std::int64_t seen() const { return static_cast<std::int64_t>(seen_.size()); }

  [[nodiscard]] std::int64_t repeated() const { return repeated_; }

  [[nodiscard]] std::int64_t too_long() const { return too_long_; }

  [[nodiscard]] std::int64_t important() const { return important_; }

  [[nodiscard]] std::int64_t changed() const { return changed_; }

  [[nodiscard]] std::int64_t unchanged() const { return unchanged_; }

 private:
  static constexpr std::size_t kPriorities = 3;

  struct Taken {
    std::uint64_t url = 0;
    Time at{0};
  };

  struct Visit {
    std::uint64_t text = 0;
    Duration interval{0};
    bool is_planned = false;  ///< the page is in `revisits_`
  };

  /// Half as long after a change, and twice as long without one.
  [[nodiscard]] Duration next_interval(Duration interval, bool has_changed) const {
    constexpr std::int64_t kRange = 16;
    const Duration first = options_.revisit_after;
    return !options_.revisits_by_changes ? first
           : has_changed                 ? std::max(interval / 2, first / kRange)
                                         : std::min(algorithms::multiply_saturating(interval, 2),
                                    algorithms::multiply_saturating(first, kRange));
  }

  /// 0 for the most important hosts, 2 for most hosts.
  [[nodiscard]] std::size_t class_of(std::uint64_t host) const {
    constexpr double kFirst = 0.001;
    constexpr double kSecond = 0.1;
    const double place = ranks_ ? ranks_->place_of(host) : 0;
    return place < kFirst ? 0 : place < kSecond ? 1 : 2;
  }

  void return_lost_pages(Time now) {
    while (!order_.empty() && now - order_.front().at >= options_.timeout) {
      const Taken oldest = order_.front();
      order_.pop_front();
      const auto taken = taken_.find(oldest.url);
      if (taken != taken_.end() && taken->second == oldest.at) {
        taken_.erase(taken);
        const algorithms::Frontier::Page page{.url = oldest.url, .host = host_of(oldest.url)};
        pages_.done(page, options_.timeout, now);
        pages_.add(page, 0);
        ++repeated_;
      }
    }
  }

  Options options_;
  std::shared_ptr<const HostRanks> ranks_;  // null: all hosts are equal
  algorithms::Frontier pages_;
  algorithms::IdSlots seen_;
  std::map<std::uint64_t, Time> taken_;  // when, by URL
  std::deque<Taken> order_;              // also of pages that are done, the oldest first
  std::unordered_map<std::uint64_t, Visit> visits_;  // by URL; never iterated
  algorithms::DelayQueue<std::uint64_t> revisits_;   // URLs
  std::int64_t changed_ = 0;
  std::int64_t unchanged_ = 0;
  std::int64_t repeated_ = 0;
  std::int64_t too_long_ = 0;
  std::int64_t important_ = 0;
  std::uint64_t digest_ = 0;
};

void declare(Declaration<Frontier::Options>& keys) {
  using Options = Frontier::Options;
  keys.about(
      "The pages that a crawler still has to fetch: important ones first, no host too often");
  keys.duration("delay", &Options::delay)
      .role(KeyRole::kPeriod)
      .otherwise("1s")
      .help("minimum time between two requests to a host")
      .setting()
      .more("", "a large site takes longer")
      .less("", "the sites get more requests")
      .weakens();
  keys.bytes("longest_url", &Options::longest_url)
      .at_least("60B")
      .otherwise("2kB")
      .help("longer URLs are ignored, because some hosts invent links without end")
      .setting()
      .less("", "more pages are ignored")
      .weakens();
  keys.duration("timeout", &Options::timeout)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .otherwise("30s")
      .help("a page that was taken and is not done after this time is given out again")
      .setting()
      .less("", "slow work is done twice")
      .more("", "lost work is repeated later");
  keys.count("hosts", &Options::hosts)
      .at_least(1)
      .at_most("1M")
      .otherwise("10k")
      .help(
          "hosts that are in progress at once, on each server; with more than the threads need, "
          "important pages wait longer")
      .setting();
  keys.key("of", &Options::of, values::part_reference())
      .help("web that the pages belong to; its PageRank tells which hosts are important");
  keys.choice<bool>("priority", &Options::by_rank, {{"none", false}, {"page_rank", true}})
      .otherwise("page_rank")
      .help(
          "with of: pages of important hosts come first; none: in the order in which they were "
          "found")
      .design();
  keys.duration("revisit_after", &Options::revisit_after)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .otherwise("1d")
      .help("time from the first call of revisit until the page is given out again")
      .setting()
      .less("", "the sites get more requests")
      .more("", "changes are found later")
      .weakens();
  keys.choice<bool>(
          "revisit", &Options::revisits_by_changes, {{"by_changes", true}, {"fixed", false}})
      .otherwise("by_changes")
      .help(
          "by_changes: a change halves this time, and a visit without one doubles it, up to 16 "
          "times either way")
      .design();
}

void declare(Operations<Frontier>& operations) {
  operations.add("add", &Frontier::add)
      .returns(Result::kNumber)
      .placed_by(host_of)
      .help("adds a page; returns 1, or 0 if it was seen before or its URL is too long");
  operations.add("next", &Frontier::next)
      .returns(Result::kNumber)
      .any_server()
      .help("takes the next page; not_found if all hosts must rest");
  operations.add("done", &Frontier::done)
      .returns(Result::kNumber)
      .placed_by(host_of)
      .help("the page is done, and the delay of its host begins");
  operations.add("revisit", &Frontier::revisit)
      .returns(Result::kNumber)
      .placed_by(host_of)
      .help(
          "plans to fetch the page again; the value is a number for its text; returns 1 if the "
          "text has changed");
}

void declare(StructureMeasures<Frontier>& measures) {
  measures.final_value("seen", "pages", &Frontier::seen).help("pages that a frontier has seen");
  measures.total("repeated", "pages", &Frontier::repeated)
      .of_run()
      .help("pages that were given out again, because a crawler did not finish them");
  measures.total("important", "pages", &Frontier::important)
      .of_run(0)
      .help("pages given out that belong to the thousandth of the hosts with the best PageRank");
  measures.total("too_long", "URLs", &Frontier::too_long)
      .of_run()
      .help("URLs that were too long, found in traps for crawlers");
  measures.total("changed", "pages", &Frontier::changed)
      .of_run(0)
      .help("revisits of a page that found a new text");
  measures.total("unchanged", "pages", &Frontier::unchanged)
      .of_run(0)
      .help("revisits of a page that found the same text");
}

const StructureRegistration<Frontier> registration;

}  // namespace

}  // namespace napkin::structures
