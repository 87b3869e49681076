#pragma once

#include <cstdint>
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "sim/component/component.h"
#include "sim/measure/measure.h"
#include "sim/stats/evidence.h"

namespace napkin {

/// One source of a measure with everything it has counted since the end of the warm-up.
struct Counter {
  std::string name;          ///< unique within a measure: "api[2] get"
  Evidence evidence;         ///< of a maximum: the largest value since the last reading
  std::int64_t overdue = 0;  ///< requests, see Evidence
  bool is_down = false;      ///< it counts calls to instances of which none is running now
};

/// The sources of a measure at one moment of a run.
struct Counters {
  Pooling pooling = Pooling::kRatio;
  std::vector<Counter> all;
  LevelRule rule = LevelRule::kFinal;
};

/// Objectives count the requests of a component at their senders. A controller has only the metrics
/// of the servers, like a real one.
enum class CountedBy : std::uint8_t { kSenders, kServers };

/// Reads the counters of a measure: an operation of users, requests at instances, their resources,
/// hosts, or the values that a component declares. `measured` is the time since the end of the
/// warm-up.
[[nodiscard]] Counters read_counters(const Measure& measure,
                                     World& world,
                                     const std::vector<std::unique_ptr<Component>>& components,
                                     Duration measured,
                                     CountedBy side = CountedBy::kSenders);

/// The present state of a declared measure, over all instances; nothing without instances.
[[nodiscard]] std::optional<Reading> read_component(const Component& component,
                                                    const PartMeasure& measure);

}  // namespace napkin
