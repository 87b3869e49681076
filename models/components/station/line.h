#pragma once

#include <cstdint>  // int64_t, uint8_t
#include <memory>   // unique_ptr
#include <string>   // string

#include "models/components/station/inside_book.h"
#include "sim/station/signal.h"
#include "sim/station/station.h"

namespace napkin::components {

/// The order in which requests are served.
enum class Discipline : std::uint8_t {
  kFifo,
  kLifo,
  kLifoPreemptive,
  kPriority,
  kPriorityPreemptive,
  kShortestFirst,
  kShortestRemaining,
  kShared,
};

/// One station of a `station` component: servers with a waiting line, statistics of the requests
/// inside, and the times when the servers stand still.
class Line {
 public:
  struct Options {
    std::int64_t servers = 1;
    Discipline discipline = Discipline::kFifo;
    std::int64_t queue_max = Station::kUnbounded;
    bool drops_oldest = false;
    std::size_t levels = 0;  ///< see InsideBook
  };

  /// `kernel` must outlive the line.
  Line(Kernel& kernel, const std::string& name, const Options& options);

  [[nodiscard]] Station& station() const { return *station_; }

  [[nodiscard]] InsideBook& book() { return book_; }

  /// The priority of a job at the station, for a request of `priority`.
  [[nodiscard]] int priority_for(int priority);

  /// Share of the time since the restart in which its servers stood still, with or without jobs.
  [[nodiscard]] double standstill() const { return standstill_.average(station_->kernel().now()); }

  /// For the end of the warm-up.
  void restart_statistics();

  void enter() { book_.enter(station_->kernel().now()); }

  void leave();

  /// The servers stand still while any of these objects lives.
  class Standstill;

  /// Notified whenever the last request has left.
  [[nodiscard]] Signal& emptied() { return emptied_; }

 private:
  void stand_still();
  void go_on();

  std::unique_ptr<Station> station_;
  Discipline discipline_;
  InsideBook book_;
  Signal emptied_;
  int arrivals_ = 0;  // of kLifoPreemptive: the newest is the most urgent
  int reasons_to_stand_still_ = 0;
  TimeAverage standstill_;  // 1 while the servers stand still, otherwise 0
};

class Line::Standstill {
 public:
  explicit Standstill(Line& line) : line_(line) { line_.stand_still(); }

  ~Standstill() { line_.go_on(); }

  Standstill(const Standstill&) = delete;
  Standstill& operator=(const Standstill&) = delete;

 private:
  Line& line_;
};

}  // namespace napkin::components
