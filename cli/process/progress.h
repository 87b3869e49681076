#pragma once

#include <chrono>  // steady_clock
#include <string>  // string
#include <utility>

#include "sim/kernel/time.h"

namespace napkin::cli {

/// Prints the progress and the remaining time of a run to standard error. A terminal shows one
/// line, updated ten times a second and erased at the end. A log gets one line after 30 s, 1 min, 2
/// min and so on.
class Progress {
 public:
  Progress(const std::string& what, Duration simulated_total, bool wanted);

  ~Progress() { finish(); }

  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  /// Prints this advice once, as soon as the run is likely to take more than a minute.
  void advise_if_slow(std::string advice) { advice_ = std::move(advice); }

  /// For a run that decides its length on the way. Only its simulated time is shown.
  void forget_end() { has_end_ = false; }

  /// Shows how much of `runs` times the total duration has been simulated.
  void show(double simulated_seconds, std::int64_t runs = 1);
  void finish();

 private:
  using Clock = std::chrono::steady_clock;

  void advise(double share, double elapsed_seconds);

  std::string what_;
  std::string advice_;
  Duration total_;
  bool is_wanted_;
  bool is_terminal_;
  bool on_screen_ = false;
  bool has_end_ = true;
  double running_since_ = 0;  // the seconds in which the system was built
  Clock::time_point started_ = Clock::now();
  Clock::time_point due_;
};

}  // namespace napkin::cli
