#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/parsed.h"
#include "sim/base/quantity.h"
#include "sim/kernel/time.h"
#include "sim/measure/measure_table.h"
#include "sim/schema/address.h"
#include "sim/stats/measure_name.h"

namespace napkin {

/// The operation in the examples of hints, if the scenario has none.
inline constexpr std::string_view kExampleOperation = "send_message";

/// A span of a run: from `start` (included) to `end` (not included), both since the start of the
/// run.
struct TimeWindow {
  std::optional<Time> start;  ///< none: from the start of the run, after its warm-up
  std::optional<Time> end;    ///< none: to the end of the run

  [[nodiscard]] bool is_whole() const { return !start && !end; }

  [[nodiscard]] bool operator==(const TimeWindow&) const = default;
};

/// A measure of a run: `p99(send_message, 20s..25s)`.
struct Measure {
  std::string function;  ///< `p99`, `error_rate`, ...
  QuantityKind kind = QuantityKind::kNumber;
  std::optional<double> quantile{};  ///< 0.99 for `p99`
  Address target;                    ///< an operation, or a part of the modelled world
  std::vector<Address> parts{};      ///< the components in a region that is the target
  TimeWindow window;
  bool successful_only = false;  ///< `p99(send, ok)`: failed requests are left out
  MeasureInfo info{};            ///< its row in the table of measures
  bool at_end = false;  ///< `length(jobs, end)`: only the value at the end of the window counts
};

/// Reads `function(target)` at the front of a text, where the target may be followed by a window
/// (`20s..25s`, `before 20s`, `after 40s`) and, for a percentile, by `ok`, or for a level by `end`.
/// `position` is moved behind it. Throws Mistake.
[[nodiscard]] Measure read_measure(std::string_view text,
                                   std::size_t& position,
                                   std::string_view example = kExampleOperation);

/// The measure as it is written.
[[nodiscard]] std::string to_text(const Measure& measure);

/// The fields of a measure for results. `text` is the measure as the user wrote it.
[[nodiscard]] MeasureName name_of(const Measure& measure, std::string_view text);

/// Reads the name of a value in a stored result, such as "p99(view)". Other texts give a name
/// without function and target. The function may be unknown to this version of napkin.
[[nodiscard]] MeasureName read_stored_name(std::string_view text);

}  // namespace napkin
