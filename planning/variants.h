#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planning/reduction.h"
#include "planning/slice_choice.h"
#include "sim/compile/load_request.h"

namespace napkin::planning {

/// Enough to use two cores. A fixed number, so that the answer is the same on every machine.
inline constexpr std::uint32_t kReplicationsFirst = 2;

/// Reads variants of one scenario, and prepares them for the runs of a search.
class Variants {
 public:
  using Reader = std::function<CompiledScenario(const LoadRequest&)>;

  /// With `may_reduce`, the variants of a large system may be smaller than it. Throws
  /// ScenarioError.
  Variants(LoadRequest request, Reader read, bool may_reduce);

  /// The scenario with further settings. Without objectives, it gets one for each operation: less
  /// than 1% of the requests fail. Peaks of the load beyond its end are moved into it, and
  /// caches and autoscaled fleets begin settled. Throws ScenarioError.
  [[nodiscard]] CompiledScenario load(const std::vector<std::string>& settings) const;

  /// Without these changes of the load and of the start.
  [[nodiscard]] CompiledScenario written(const std::vector<std::string>& settings) const {
    return load_as_written(settings, "");
  }

  /// The same as `load`, but neither sliced nor shortened.
  [[nodiscard]] CompiledScenario load_whole(const std::vector<std::string>& settings) const {
    return load_with_peaks(settings, "", std::nullopt);
  }

  /// A few minutes at the peak of a daily load, without faults. Else the same as `load`.
  [[nodiscard]] CompiledScenario load_at_peak(const std::vector<std::string>& settings) const;

  /// The same for an experiment that measures from `since` to `until`, whatever the scenario says.
  /// Curves of the load stay at their peaks. The objectives keep their windows.
  [[nodiscard]] CompiledScenario load_for(std::vector<std::string> settings,
                                          const Experiment& experiment,
                                          Time since,
                                          Time until) const;

  /// Smaller runs for the variant with these settings; nothing if its runs are cheap enough. The
  /// slice is empty if none has this likeness.
  [[nodiscard]] std::optional<Reduction> reduction_for(const std::vector<std::string>& settings,
                                                       Likeness likeness) const;

  /// Calls `job`, in which all variants have this reduction.
  template <class Job>
  auto reduced(std::optional<Reduction> reduction, const Job& job) {
    const std::shared_ptr<void> restores(
        nullptr, [this, before = std::exchange(reduction_, std::move(reduction))](void*) {
          reduction_ = before;
        });
    return job();
  }

  /// From now on, steady variants are only as long as a warm-up and a stretch.
  void note_settling(const Settling& times) { settling_ = times; }

  [[nodiscard]] const std::optional<Settling>& settling() const { return settling_; }

  /// True if the variant with these settings is large, and may be reduced.
  [[nodiscard]] bool reduces(const std::vector<std::string>& settings) const;

  /// "1/4" if the variants are slices; else empty.
  [[nodiscard]] std::string slice() const;

  /// True if the run of the scenario ends before a peak of its load.
  [[nodiscard]] bool moves_peaks() const { return moves_peaks_; }

  /// The uncertain values of the scenario. The variants use their middles.
  [[nodiscard]] const std::vector<ValueRange>& ranges() const { return ranges_; }

  /// The whole system if the variants are slices of it. Loads are those of the whole system.
  [[nodiscard]] ScenarioPlan whole_plan(const std::vector<std::string>& settings = {}) const;

  /// From now on, caches begin as the scenario says, as they do in a load test.
  void keep_written_caches() { settles_caches_ = false; }

  /// True if the objectives are those of the scenario.
  [[nodiscard]] bool has_own_objectives() const { return own_objectives_; }

 private:
  [[nodiscard]] CompiledScenario load_as_written(
      const std::vector<std::string>& settings,
      const std::string& slice,
      const std::optional<Experiment>& experiment = {}) const;
  [[nodiscard]] CompiledScenario load_with_peaks(
      const std::vector<std::string>& settings,
      const std::string& slice,
      const std::optional<PeakWindow>& window,
      const std::optional<Experiment>& experiment = {}) const;

  LoadRequest request_;
  Reader read_;
  bool may_reduce_;
  std::optional<Reduction> reduction_;
  std::optional<Settling> settling_;
  std::vector<ValueRange> ranges_;
  std::string default_objectives_;  ///< a setting; empty if the scenario has its own
  Duration written_duration_{0};
  bool own_objectives_ = true;
  bool moves_peaks_ = false;
  bool settles_caches_ = true;
};

}  // namespace napkin::planning
