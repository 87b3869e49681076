#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "models/algorithms/base/time.h"
#include "models/algorithms/queue/delay_queue.h"

namespace napkin::algorithms {

/// The queue of pages that a crawler still has to fetch. Important pages come first. Pages of the
/// same host are never fetched at once or in quick succession. URLs and hosts are 64-bit ids.
///
///     Frontier frontier({.front_queue_count = 3, .back_queue_count = 300});
///     frontier.add({url, host}, /*priority=*/0);
///     if (auto page = frontier.next(now)) { fetch(*page); }
///     frontier.done(*page, fetch_time, now);               // the host rests now
///
/// Front queues hold URLs by priority; each back queue holds URLs of a single host, and a heap
/// finds the next available host. An empty back queue takes pages from the front queues, in
/// proportion to their weights, until it finds a host without a back queue. Within a host,
/// important pages also come first. Source: Heydon and Najork, "Mercator: a scalable, extensible
/// web crawler", 1999, section 3.2, with the front and back queues of Manning, Raghavan and
/// Schuetze, "Introduction to information retrieval", 20.2.3. O(log back queues) per page; 16 bytes
/// per waiting URL.
class Frontier final {
 public:
  struct Options {
    std::size_t front_queue_count = 3;  // priorities, 0 the most important; at least 1
    /// Hosts with a queue at the same time. Three per worker keep all workers busy.
    std::size_t back_queue_count = 300;
    /// Minimum pause of a host after a fetch.
    Duration delay_min = std::chrono::seconds(1);
    /// Minimum pause as a multiple of the fetch time, so that slow hosts get fewer requests.
    std::int64_t delay_per_fetch_time = 10;
  };

  struct Page {
    std::uint64_t url = 0;
    std::uint64_t host = 0;

    friend bool operator==(const Page&, const Page&) = default;
  };

  struct Waiting {
    Page page;
    std::size_t priority = 0;
  };

  /// Throws std::invalid_argument for no queues or a negative delay.
  explicit Frontier(Options options);

  /// Adds a page. The caller must filter pages that were added before. A priority beyond the last
  /// counts as the last.
  void add(Page page, std::size_t priority);

  /// The next page to fetch, or nothing if no host is available at `now`. Its host is unavailable
  /// until done().
  [[nodiscard]] std::optional<Page> next(Time now);

  /// Reports the end of a fetch, successful or not, after `fetch_time`. The pause of the host
  /// starts at `now`. Returns false and changes nothing if the page is not being fetched.
  bool done(Page page, Duration fetch_time, Time now);

  /// Sets the delay that the host requests (robots.txt). The longest of all delays applies.
  void set_delay(std::uint64_t host, Duration delay) { host_delays_[host] = delay; }

  /// The next time at which next() can return a page, unless pages are added or done before; empty
  /// if never. Call it after next() returned nothing.
  [[nodiscard]] std::optional<Time> next_ready();

  /// All pages that are not done, with the pages being fetched first. Save them as a checkpoint;
  /// adding them to a new frontier in this order restores it.
  [[nodiscard]] std::vector<Waiting> checkpoint() const;

  /// Pages that wait, not counting those being fetched.
  [[nodiscard]] std::size_t waiting_count() const { return waiting_count_; }

  [[nodiscard]] std::size_t fetching_count() const { return fetching_.size(); }

 private:
  struct FrontQueue {
    std::deque<Page> pages;
    std::int64_t weight = 1;
    std::int64_t credit = 0;
  };

  struct BackQueue {
    std::uint64_t host = 0;
    std::map<std::size_t, std::deque<Page>> pages;  // by priority; none of the deques is empty
  };

  using BackIndex = std::uint32_t;

  void fill_free_queues(Time now);
  [[nodiscard]] std::optional<Waiting> take_from_front();
  [[nodiscard]] static Waiting take_first(BackQueue& queue);
  [[nodiscard]] Duration delay_of(std::uint64_t host, Duration fetch_time) const;

  Options options_;
  std::vector<FrontQueue> front_;
  std::vector<BackQueue> back_;
  std::vector<BackIndex> free_back_;
  std::map<std::uint64_t, BackIndex> back_of_host_;
  DelayQueue<BackIndex> ready_;                // back queues without a fetch in progress
  std::map<std::uint64_t, Waiting> fetching_;  // by host
  std::map<std::uint64_t, Duration> host_delays_;
  std::size_t waiting_count_ = 0;
};

}  // namespace napkin::algorithms
