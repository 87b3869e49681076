#pragma once

#include <atomic>     // atomic
#include <cstdint>    // uint64_t
#include <exception>  // exception_ptr
#include <functional>
#include <memory>  // unique_ptr
#include <string>  // string
#include <vector>  // vector

#include "sim/net/operation_table.h"
#include "sim/net/region.h"
#include "sim/stats/calendar.h"

namespace napkin {

class Crew;
class Turns;

/// All regions of a run, and their common time.
///
/// Time advances in windows no longer than the shortest latency between two regions. Within a
/// window the regions run independently; at its end they exchange their messages. The events of a
/// region are ordered by (time, region that scheduled it, sequence number there), in whatever order
/// the regions ran.
class World {
 public:
  explicit World(std::uint64_t seed);
  ~World();
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  [[nodiscard]] std::uint64_t seed() const { return seed_; }

  [[nodiscard]] OperationTable& operations() { return operations_; }

  /// See ScenarioPlan::skips_copies_from.
  void skip_copies_outside(Time since, Time until) {
    skips_copies_before_ = since;
    skips_copies_from_ = until;
  }

  [[nodiscard]] bool skips_whole_moves(Time now) const { return now < skips_copies_before_; }

  [[nodiscard]] bool skips_copies(Time now) const {
    return now >= skips_copies_from_ || skips_whole_moves(now);
  }

  /// The next value for `Target::serial`.
  [[nodiscard]] std::uint32_t take_serial() { return ++serials_; }

  Region& add_region(Region::Options options);

  [[nodiscard]] const std::vector<std::unique_ptr<Region>>& regions() const { return regions_; }

  /// Joins two regions in both directions. No message is faster than half the mean latency, the
  /// look-ahead that this line allows. Requires: a mean latency > 0.
  void connect(Region& one, Region& other, const LinkOptions& options);

  /// One thread must run both regions, because they share memory. Call it before `use_threads`.
  void keep_together(const Region& one, const Region& other);

  /// Runs regions at the same time, on up to `threads` threads. Their number does not change the
  /// events. Call it once, when all regions exist. The threads wait for each other after each
  /// window. So they start only if the other regions than the busiest one have at least
  /// `events_min` events in an average window.
  ///
  /// `next_change` gives the time of the next event that may change several regions. Its window
  /// runs on one thread.
  void use_threads(int threads,
                   std::uint64_t events_min = 0,
                   std::function<Time()> next_change = {});

  /// All events before this time have been run.
  [[nodiscard]] Time horizon() const { return horizon_; }

  /// It changes only between two calls of `run_until`.
  [[nodiscard]] Calendar& calendar() { return calendar_; }

  [[nodiscard]] const Calendar& calendar() const { return calendar_; }

  /// The date of the horizon.
  [[nodiscard]] Time date() const { return horizon_ + calendar_.skipped(); }

  /// False while the components are built and connected.
  [[nodiscard]] bool has_begun() const { return has_begun_; }

  /// Decides while the world runs whether it may continue. It is also called within one instant.
  class Watch {
   public:
    /// The number of events that a region may run before the next call; at least one.
    virtual std::uint64_t events_until_asked() = 0;
    /// `region` has run that many events, or has reached `limit`, the end of its window. Return
    /// false to end the run here.
    virtual bool may_go_on(Region& region, Time limit) = 0;
    /// True if `region` runs events but does not reach `limit`. Called on the thread of the region.
    virtual bool is_stuck(Region& region, Time limit) = 0;
    /// Another thread sets it to request the next call at once.
    [[nodiscard]] virtual const std::atomic<bool>& alarm() const = 0;

   protected:
    ~Watch() = default;
  };

  /// Runs every event due by `limit`. Requires: every two regions are connected.
  void run_until(Time limit);

  /// The same, unless `watch` stops it: then it returns false, and the horizon lies behind the last
  /// event. Nothing may be run after that.
  bool run_until(Time limit, Watch& watch);

  /// Sets the horizon behind the last event of any region: when the run ends between two horizons.
  void end_here();

  /// One hash over the fingerprints of all regions.
  [[nodiscard]] std::uint64_t fingerprint() const;
  [[nodiscard]] std::uint64_t events() const;
  [[nodiscard]] std::size_t pending() const;

  /// Destroys all processes. Call it before the components are destroyed.
  void stop();

 private:
  void exchange_messages();
  [[nodiscard]] Time idle_until() const;
  void skip_to(Time start);
  [[nodiscard]] bool is_busy() const;
  bool run_window(Time limit, Watch* watch);
  bool run_window_on_threads(Time limit, Watch* watch);
  void assign_threads();
  void run_alone(Region& region, Time limit, Watch* watch);
  bool run(Time limit, Watch* watch);

  std::uint64_t seed_;
  Time horizon_{0};
  Calendar calendar_;
  Time skips_copies_from_ = kTimeMax;
  Time skips_copies_before_{0};
  Duration look_ahead_ = Duration::max();
  OperationTable operations_;
  std::uint32_t serials_ = 0;
  bool has_begun_ = false;
  std::vector<std::unique_ptr<Region>> regions_;
  std::vector<std::size_t> group_of_region_;  // regions of one group share a thread
  std::vector<std::exception_ptr> failures_;  // by region, of the present window
  std::unique_ptr<Crew> crew_;                // null: one thread
  std::unique_ptr<Turns> turns_;
  std::function<Time()> next_change_;
  std::vector<std::size_t> thread_of_group_;
  std::vector<std::uint64_t> events_before_;  // by region, when the threads were assigned
  std::size_t assignments_ = 0;
  std::uint64_t events_min_ = 0;
  std::size_t messages_ = 0;  // between regions, since then
};

}  // namespace napkin
