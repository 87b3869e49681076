#pragma once

#include <chrono>  // steady_clock
#include <string>  // string
#include <utility>

#include "sim/kernel/time.h"

namespace napkin::cli {

/// While it lives, the line of progress has the best answer of a search in place of its runs.
class SearchProgress {
 public:
  /// With `keeps_steps`, each step gets a line that stays.
  SearchProgress(bool wanted, bool keeps_steps);
  ~SearchProgress();

  SearchProgress(const SearchProgress&) = delete;
  SearchProgress& operator=(const SearchProgress&) = delete;

  /// "the objectives hold at 590/s". These two may be called on any thread.
  static void tell_answer(const std::string& answer);

  /// "Confirming 590/s". It lasts until the next answer.
  static void tell_work(const std::string& work);

  /// Erases the line, before the answer is printed.
  static void finish();
};

/// Prints the progress of a run to standard error. A terminal shows one line, which appears after a
/// second and is erased at the end. A log gets a line after 30 s, 1 min, 2 min and so on; or in a
/// search, when its answer has changed, at most every 10 s. All times count from the start of the
/// program.
class Progress {
 public:
  Progress(const std::string& what, Duration simulated_total, bool wanted);

  ~Progress() { finish(); }

  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  /// Prints this advice once, as soon as the run is likely to take more than a minute.
  void advise_if_slow(std::string advice) { advice_ = std::move(advice); }

  /// For a run that decides its length on the way, or that is only a part of the work. It gets no
  /// bar.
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
  bool has_end_ = true;
  double running_since_ = 0;  // the seconds in which the system was built
  Clock::time_point started_ = Clock::now();
  double share_ = 0;  // that was shown last
};

}  // namespace napkin::cli
