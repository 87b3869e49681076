#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "sim/component/component.h"
#include "sim/net/traffic_book.h"
#include "sim/stats/replay.h"
#include "sim/timeline/timeline.h"

namespace napkin {

/// Records the frames of a Replay. It only reads, and only between events, so a run has the same
/// events with and without it.
class ReplayWatch {
 public:
  /// The first three arguments must outlive the watch. The run lasts `duration`.
  ReplayWatch(World& world,
              const std::vector<std::unique_ptr<Component>>& components,
              const Timeline& timeline,
              Duration duration);
  ~ReplayWatch();
  ReplayWatch(const ReplayWatch&) = delete;
  ReplayWatch& operator=(const ReplayWatch&) = delete;

  /// As World::run_until, with pauses for the frames.
  [[nodiscard]] bool run_until(Time limit, World::Watch& guard);

  /// A stretch begins now.
  void begin_stretch() { at_stretch_ = traffic_totals(); }

  /// Adds the regular frames of a jump that is about to happen.
  void skip(const Jump& jump);

  /// Adds the last frame. Call it once.
  [[nodiscard]] Replay finish();

 private:
  using Totals = std::map<std::pair<std::size_t, std::size_t>, TrafficBook::Counts>;

  [[nodiscard]] Totals traffic_totals() const;
  void look(Time now);
  void look_at_instances();
  void look_inside(std::size_t part);
  void look_at_traffic();
  [[nodiscard]] std::size_t count_decisions() const;

  World& world_;
  const std::vector<std::unique_ptr<Component>>& components_;
  const Timeline& timeline_;
  Duration interval_;          // between regular frames
  Time due_{0};                // the date of the next regular frame
  std::size_t decisions_ = 0;  // at the last pause
  std::size_t extra_frames_ = 0;
  std::vector<TrafficBook> books_;                           // by region
  std::map<const Target*, std::size_t> numbers_;             // of the components; never iterated
  std::vector<std::optional<std::uint64_t>> ring_versions_;  // by component
  std::map<std::pair<std::size_t, std::size_t>, Replay::Traffic> traffic_;
  Totals at_stretch_;
  Totals skipped_;
  Replay replay_;
};

}  // namespace napkin
