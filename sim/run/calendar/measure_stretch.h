#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/component/jump_limit.h"
#include "sim/run/counters.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// A stretch has so many parts of equal length, whose differences show its noise.
inline constexpr std::size_t kStretchParts = 8;

/// The evidence of one measure in the present stretch, and its estimate for all skipped time.
class MeasureStretch {
 public:
  /// `measure` must outlive it. `first` is any reading of its counters.
  MeasureStretch(const ScenarioPlan& plan, const Measure& measure, const Counters& first);

  /// `measured` is the simulated time since the end of the warm-up.
  void begin(const Counters& counters, Duration measured);
  void end_part(const Counters& counters, Duration measured);

  /// Refuses a jump if the skipped time could decide an objective, and no stretch can estimate it.
  void limit_jump(JumpLimit& limit) const;

  /// The longest time for which the stretch has enough requests, as a part of this window.
  /// `dependence` is the number of requests that are worth one independent request.
  [[nodiscard]] Duration longest_jump(Duration window, double dependence) const;

  /// The values of a level at the ends of the parts.
  [[nodiscard]] const std::vector<double>& levels() const { return levels_; }

  void skip(const Jump& jump);

  void forget_skipped() { skipped_.clear(); }

  /// The simulated intervals of a resource, or else of all counters, together with the skipped
  /// time. Each interval then has one part of every stretch, so their spread is that of the
  /// requests which were really simulated.
  [[nodiscard]] std::vector<Evidence> with_skipped(const std::vector<Evidence>& simulated,
                                                   const std::string& resource = {}) const;

 private:
  using Parts = std::array<Evidence, kStretchParts>;

  void add_limit(double limit, bool is_upper, bool is_exact);
  void add_level(const Counters& counters);
  [[nodiscard]] bool is_state() const;
  [[nodiscard]] bool is_far_from_limit(double stretches) const;
  [[nodiscard]] Evidence total() const;
  [[nodiscard]] double noise_of_resources() const;

  const Measure& measure_;
  Pooling pooling_;
  LevelRule rule_;
  std::optional<double> upper_limit_;  // the smallest one
  bool has_lower_limit_ = false;
  bool counts_each_request_ = false;  // a single request could turn an objective
  double requests_needed_ = 0;        // in the whole window
  std::map<std::string, Evidence> previous_;
  Duration began_{0};
  Duration read_at_{0};
  std::size_t part_ = 0;
  std::vector<double> levels_;
  std::map<std::string, Parts> parts_;  // by resource
  std::map<std::string, Parts> skipped_;
};

}  // namespace napkin
