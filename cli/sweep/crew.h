#pragma once

#include <cstddef>     // size_t
#include <functional>  // function
#include <string>      // string
#include <vector>      // vector

namespace napkin::cli {

/// Processes that share the points of a sweep, the seeds of a swarm, or the failures of a plan. The
/// program `napkin` has none and uses threads; `napkin-mpi` uses MPI.
///
/// All processes have the same command line. The first one gives out the points, one at a time, and
/// saves their results. All of them run points.
class Crew {
 public:
  /// Runs a point and returns its results; an empty text if it was interrupted.
  using Run = std::function<std::string(std::size_t point)>;

  /// The points in their order; by default the numbers from 0.
  struct Points {
    std::size_t count = 0;
    std::function<std::size_t(std::size_t)> at = std::identity();
  };

  virtual ~Crew() = default;

  [[nodiscard]] virtual bool is_first() const = 0;

  /// For the first process: runs all points. `save` gets each result, in the order in which they
  /// arrive and from several threads. Calls `go_on` before each point with the number of points
  /// that have begun, and begins no further ones if it returns false.
  virtual void run(const Points& points,
                   const Run& run,
                   const std::function<void(std::size_t point, const std::string& result)>& save,
                   const std::function<bool(std::size_t begun)>& go_on) = 0;

  /// For the other processes: runs points until none is left.
  virtual void help(const Run& run) = 0;

  /// True in a process that only runs points, and prints nothing.
  [[nodiscard]] static bool is_helping() { return find() != nullptr && !find()->is_first(); }

  /// Null if this process is alone.
  [[nodiscard]] static Crew* find();

  /// `crew` must outlive the command.
  static void set(Crew& crew);
};

}  // namespace napkin::cli
