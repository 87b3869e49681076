// Turns the demand of a rare event into lumps, one for each part whose other requests it holds up.
#pragma once

#include <string>
#include <vector>

#include "sim/model/lumps/exposures.h"
#include "sim/model/lumps/step_rates.h"
#include "sim/model/lumps/steps_demand.h"

namespace napkin {

/// Losing some cores or slots is harmless if the remaining ones stay below this utilisation.
inline constexpr double kBusyOfRest = 0.8;

/// What makes some lumps, and how often.
struct LumpSource {
  std::string clause;
  StepRate rate;
  bool is_regular = false;
};

/// So many passes through steps, of which `at_once` run at a time and each takes `seconds`.
struct Passes {
  double count = 1;
  double at_once = 1;
  double seconds = 0;
};

class LumpList {
 public:
  /// The arguments must outlive it.
  LumpList(const Exposures& system, StepsDemands& demands);

  void add(const Exposure& part, const Holdback& held, const LumpSource& source);

  /// Work that leaves enough cores to the other requests is a lump only together with others.
  void add_work(const Exposure& part, const CoreDemand& work, const LumpSource& source);

  /// All instances may share the lock, and it may be as busy as their cores or half busy.
  void add_hold(const Exposure& part, double seconds, const LumpSource& source, double brought = 0);

  /// So many reads wait for their objects, and the store gets the given passes.
  void add_misses(const Traffic::Cache& cache,
                  double reads,
                  Passes fills,
                  const LumpSource& source);

  /// Besides its load, each request for a cache may bring a new object, which evicts a useful one.
  void add_passes(const StepsDemand& each, const Passes& passes, const LumpSource& source);

  /// The time from a miss until its request goes on.
  [[nodiscard]] double fill_of(const Traffic::Cache& cache) const;

  [[nodiscard]] std::vector<Lump> all() &&;

 private:
  /// Long work that takes only some of the cores of an instance.
  struct PartialWork {
    const Exposure* part;
    CoreDemand work;
    LumpSource source;

    [[nodiscard]] double seconds() const { return work.seconds / work.at_once; }
  };

  void add_overlap(const PartialWork& own);
  void add_quotas(const Exposure& part, double requests, const LumpSource& source);
  void add_load(const StepsDemand& each, const Passes& passes, const LumpSource& source);

  const Exposures& system_;
  const Traffic& traffic_;
  StepsDemands& demands_;
  std::vector<double> fills_;  // by cache, see fill_of
  std::vector<PartialWork> partial_;
  std::vector<Lump> lumps_;
};

}  // namespace napkin
