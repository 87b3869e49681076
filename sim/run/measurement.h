#pragma once

#include <functional>
#include <memory>  // unique_ptr
#include <vector>  // vector

#include "sim/component/component.h"
#include "sim/stats/evidence.h"

namespace napkin {

class MeasureWindow;
struct Measure;
struct ScenarioPlan;

/// Collects the evidence for the measures that a scenario asks for, while it runs.
///
/// The window of each measure is divided into equal intervals. The counters are read at the end of
/// each interval, and the evidence is the difference to the previous reading. A level is also
/// sampled in between. All times are dates.
class Measurement {
 public:
  using Components = std::vector<std::unique_ptr<Component>>;

  /// `plan`, `world` and `components` must outlive it.
  Measurement(
      const ScenarioPlan& plan, World& world, const Components& components, Time warm_up, Time end);
  ~Measurement();

  /// The warm-up has ended at `now`, and all statistics start anew.
  void begin(Time now);

  /// The time of the next reading; kTimeMax when there is none before the end of the run.
  [[nodiscard]] Time due() const;

  /// Reads everything that is due. Requires: every instant before due() has been run.
  void read();

  /// The run has ended at `now`.
  void finish(Time now);

  /// The run goes on after `finish`, and `begin` follows. Only the measures that `keeps` names keep
  /// their evidence; it may be empty.
  void move_windows(Time since, Time until, const std::function<bool(const Measure&)>& keeps);

  /// Adds what a component has judged since then to the windows that ended with the run.
  void add_late_checks(const Component& component);

  /// Reads the counters at the beginning of a stretch, or at the end of one of its parts.
  void read_stretch(bool begins);

  /// These three follow the last part of a stretch, see MeasureStretch.
  void limit_jump(JumpLimit& limit) const;
  [[nodiscard]] Duration longest_jump(double dependence) const;
  void skip(const Jump& jump);

  /// The text of the measure that allows the shortest jump.
  [[nodiscard]] std::string neediest(double dependence) const;

  /// Call it after `finish`. A window that has not begun leaves no evidence.
  [[nodiscard]] std::vector<MeasureRecord> records() const;

  /// Some dozens of samples of each level in the present stretch, by the text of its measure.
  [[nodiscard]] std::vector<NamedSeries> courses() const;

 private:
  [[nodiscard]] Duration simulated_until(Time date) const;
  void read_at(Time now, bool at_end);

  const ScenarioPlan& plan_;
  World& world_;
  const Components& components_;
  Time duration_;
  Time began_ = kTimeMax;  // the end of the warm-up, on the event clock
  std::vector<std::unique_ptr<MeasureWindow>> questions_;
};

}  // namespace napkin
