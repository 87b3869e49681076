#pragma once

#include <cstddef>     // size_t
#include <functional>  // function
#include <string>      // string
#include <vector>      // vector

#include "cli/sweep/crew.h"

namespace napkin::cli {

/// The ranks of an MPI program. MPI must be initialised, and only the main thread uses it.
class MpiCrew final : public Crew {
 public:
  MpiCrew();

  /// Number of processes.
  [[nodiscard]] int size() const { return size_; }

  [[nodiscard]] bool is_first() const override { return rank_ == 0; }

  void run(const Points& points,
           const Run& run,
           const std::function<void(std::size_t point, const std::string& result)>& save,
           const std::function<bool(std::size_t begun)>& go_on) override;
  void help(const Run& run) override;

  /// For the other processes: waits until the first one has work for them. False if it ended
  /// without any.
  [[nodiscard]] bool wait_for_work() const;

  /// For the first process, at its end: notifies the waiting processes that there is no work.
  void dismiss();

  /// True after `run` or `help`.
  [[nodiscard]] bool has_worked() const { return has_worked_; }

 private:
  int rank_ = 0;
  int size_ = 1;
  bool has_worked_ = false;
};

}  // namespace napkin::cli
