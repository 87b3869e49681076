#include <algorithm>
#include <cmath>
#include <unordered_map>

#include "models/structures/crawler/web_pages.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

using algorithms::mix64;

/// The web, for crawlers: hosts with pages that link to each other. It is generated. Its only state
/// is the time of the last request to each host.
class Web final : public StructureOf<Web> {
 public:
  static constexpr std::string_view kKind = "web";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {
    std::uint64_t hosts = 1;
    std::uint64_t pages = 1;
    std::uint64_t links = 1;
    std::int64_t size = 0;
    double copies = 0;
    double traps = 0;
    Duration delay{0};
    double changing = 0;
    Duration change_every{0};
  };

  Web(const Options& options, const CopyInfo& /*info*/) : options_(options) {}

  static std::uint64_t rows(const Options& options) { return options.hosts; }

  Reply fetch(const Command& command) {
    const WebPage page = WebPage::of(command.key);
    note_request(page.host, command.now);
    excluded_ += page.is_private() ? 1 : 0;
    invented_ += page.page >= WebPage::kFirstInvented ? 1 : 0;
    Reply reply = list_reply(links_of(page), Arguments::kAll);
    reply.bytes = size_of(page);
    reply.version = text_at(page, command.now);
    return reply;
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  void restart_statistics() override {
    fetched_ = 0;
    too_early_ = 0;
    excluded_ = 0;
    invented_ = 0;
  }

  [[nodiscard]] std::int64_t fetched() const { return fetched_; }

  [[nodiscard]] std::int64_t too_early() const { return too_early_; }

  [[nodiscard]] std::int64_t excluded() const { return excluded_; }

  [[nodiscard]] std::int64_t invented() const { return invented_; }

 private:
  /// Different for each purpose, so that the properties of a page do not depend on each other.
  enum Purpose : std::uint64_t { kSize = 2, kText, kTrap, kChange };  // 1: links

  /// A random share that is always the same for the page.
  [[nodiscard]] static double share_of(std::uint64_t number, std::uint64_t purpose) {
    return static_cast<double>(mix64(number, purpose) >> 11U) * 0x1p-53;
  }

  void note_request(std::uint64_t host, Time now) {
    ++fetched_;
    const auto [last, is_new] = asked_.try_emplace(host, now);
    if (!is_new) {
      too_early_ += now - last->second < options_.delay ? 1 : 0;
      last->second = now;
    }
    digest_ += mix64(host, static_cast<std::uint64_t>(now.count()));
  }

  [[nodiscard]] bool is_trap(std::uint64_t host) const {
    return share_of(host, kTrap) < options_.traps;
  }

  [[nodiscard]] List links_of(WebPage from) const {
    List links;
    for (std::uint64_t number = 0; number < options_.links; ++number) {
      const std::uint64_t chance = chance_of_link(from, number);
      links.push_back(WebPage{.host = linked_host(from.host, chance, options_.hosts),
                              .page = mix64(chance) % options_.pages}
                          .url());
    }
    if (is_trap(from.host)) {
      const std::uint64_t next = std::max(from.page + 1, WebPage::kFirstInvented);
      links.push_back(WebPage{.host = from.host, .page = next}.url());
    }
    return links;
  }

  /// Between 0 and twice the mean.
  [[nodiscard]] std::uint32_t size_of(WebPage page) const {
    return static_cast<std::uint32_t>(2 * static_cast<double>(options_.size) *
                                      share_of(page.url(), kSize));
  }

  /// A number that identifies the text. A copied page has one of a thousand shared texts.
  [[nodiscard]] std::uint64_t text_of(WebPage page) const {
    constexpr std::uint64_t kCopied = 1000;
    return share_of(page.url(), kText) < options_.copies ? mix64(page.url(), kText) % kCopied
                                                         : page.url() + kCopied;
  }

  /// A changing page gets a new text at regular intervals, each page at its own times.
  [[nodiscard]] std::uint64_t text_at(WebPage page, Time now) const {
    if (share_of(page.url(), kChange) >= options_.changing) {
      return text_of(page);
    }
    const auto interval = static_cast<std::uint64_t>(options_.change_every.count());
    const auto time = static_cast<std::uint64_t>(std::max(now, Time::zero()).count());
    constexpr unsigned kExact = 11;  // steps compare numbers of 53 bits exactly
    return mix64(page.url(), (time + mix64(page.url()) % interval) / interval) >> kExact;
  }

  Options options_;
  std::unordered_map<std::uint64_t, Time> asked_;  // by host; its order has no influence
  std::int64_t fetched_ = 0;
  std::int64_t too_early_ = 0;
  std::int64_t excluded_ = 0;
  std::int64_t invented_ = 0;
  std::uint64_t digest_ = 0;
};

void declare(Declaration<Web::Options>& keys) {
  using Options = Web::Options;
  keys.about("The web outside, for crawlers: a generated graph of pages that needs no memory");
  keys.count("hosts", &Options::hosts)
      .at_least(1)
      .at_most("1G")
      .otherwise("1M")
      .help("number of hosts; page 3 of host 17 is the key 17000000003")
      .given();
  keys.count("pages", &Options::pages)
      .at_least(1)
      .at_most("100M")
      .otherwise("1k")
      .help("pages of each host")
      .given();
  keys.count("links", &Options::links)
      .at_least(0)
      .at_most(1000)
      .otherwise("10")
      .help("links on each page; seven of ten stay on its host")
      .given();
  keys.bytes("size", &Options::size)
      .at_most("1GB")
      .otherwise("500kB")
      .help("mean size of a page")
      .given();
  keys.ratio("copies", &Options::copies)
      .otherwise("0%")
      .help("pages whose text is also on other pages")
      .given();
  keys.ratio("traps", &Options::traps)
      .otherwise("0%")
      .help("hosts that invent new links without end; their URLs become longer and longer")
      .given();
  keys.duration("delay", &Options::delay)
      .otherwise("1s")
      .help("time that each host asks for between two requests; earlier ones are counted")
      .given();
  keys.ratio("changing", &Options::changing)
      .otherwise("0%")
      .help("pages whose text changes")
      .given();
  keys.duration("change_every", &Options::change_every)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .otherwise("1d")
      .acts_unless("changing", {"0%"})
      .help("with changing: time between two changes of such a page")
      .given();
}

void declare(Operations<Web>& operations) {
  operations.add("fetch", &Web::fetch)
      .unlogged()
      .returns(Result::kList)
      .placed_by(host_of)
      .help(
          "returns the links of the page; .version is a number for its text, .bytes its size, "
          "which "
          "the reply transfers");
}

void declare(StructureMeasures<Web>& measures) {
  measures.total("fetched", "pages", &Web::fetched).help("requests to the web outside");
  measures.total("too_early", "requests", &Web::too_early)
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("requests to a host before its delay was over");
  measures.total("excluded", "pages", &Web::excluded)
      .direction(Direction::kLowerIsBetter)
      .help("fetched pages that robots.txt excludes");
  measures.total("invented", "pages", &Web::invented)
      .direction(Direction::kLowerIsBetter)
      .help("fetched pages that a trap has invented");
}

const StructureRegistration<Web> registration;

}  // namespace

}  // namespace napkin::structures
