// Objects that several regions share, such as the observer of a store.
//
// One thread runs the regions of a window one after the other. With more threads, a shared object
// still sees them in this order, so the number of threads changes no result.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <utility>
#include <vector>

namespace napkin {

/// The regions of a window that runs on several threads.
class Turns {
 public:
  explicit Turns(std::size_t regions) : lanes_(regions) {}

  /// Runs the window of a region. Each thread must take its regions in ascending order. Requires:
  /// `window` does not throw.
  void run(std::size_t region, const std::function<void()>& window);

  /// Joins the records. Requires: all regions have run.
  void end_window();

  /// Waits until the earlier regions have ended their window. Call it before each use of a shared
  /// object that is rarely needed. Without threads it does nothing.
  static void take();

 private:
  friend class SharedRecord;

  struct alignas(64) Lane {
    std::vector<std::function<void()>> notes;
    std::atomic<std::uint32_t> has_ended = 0;
  };

  /// The region of a thread, until its turn has come.
  struct Early {
    Turns* turns;
    std::size_t region;
  };

  void join_notes(std::size_t regions);

  static constinit thread_local Early early;
  std::vector<Lane> lanes_;
};

/// Orders the frequent changes of an object that no decision reads, such as a count for reports.
class SharedRecord {
 public:
  /// The result of a note, for later notes of the same region.
  template <class Value>
  struct Later {
    Value known{};
    std::shared_ptr<Value> awaited{};

    [[nodiscard]] Value get() const { return awaited ? *awaited : known; }
  };

  /// No earlier region uses the object. Until this call, it belongs to one thread.
  void share_from(std::size_t first_region) { first_ = first_region; }

  /// Runs `change` now, or when the turn of the region has come. So it must own its arguments.
  template <class Change>
  void note(Change change) const {
    if (is_early()) [[unlikely]] {
      Turns::early.turns->lanes_[Turns::early.region].notes.emplace_back(std::move(change));
    } else {
      change();
    }
  }

  template <class Read>
  [[nodiscard]] auto ask(Read read) const -> Later<decltype(read())> {
    if (!is_early()) [[likely]] {
      return {read()};
    }
    auto value = std::make_shared<decltype(read())>();
    note([value, read] { *value = read(); });
    return {.awaited = std::move(value)};
  }

 private:
  [[nodiscard]] bool is_early() const { return Turns::early.region > first_; }

  std::size_t first_ = std::numeric_limits<std::size_t>::max();
};

}  // namespace napkin
