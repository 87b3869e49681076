// Charts of pages. A page hands over the numbers, and the front end (browser/report/chart.ts) draws
// axes, legend and cursor.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reports/files/json.h"
#include "sim/stats/calendar.h"

namespace napkin::reports::html {

/// All texts are raw.
struct Chart {
  struct Axis {
    std::string name{};  ///< "load"; may be empty
    std::string unit{};  ///< as for `with_unit`: "ns", "ratio", "1/s", "B", "$", "messages"
    bool is_logarithmic = false;
    /// The names of the values 0, 1, 2, ..., such as months. Each value of a series is then a step.
    std::vector<std::string> labels{};
  };

  enum class Style : std::uint8_t { kLine, kLineWithPoints, kPoints, kDashed, kArea };

  /// The meaning of a colour. Series with kNext get different colours.
  enum class Tone : std::uint8_t { kNext, kMain, kLight, kSoft, kGood, kWarm, kBad };

  struct Series {
    std::string name{};
    std::vector<double> x{};                 ///< in any order; of equal values the last one counts
    std::vector<std::optional<double>> y{};  ///< one for each x; nothing or infinity is a gap
    Style style = Style::kLine;
    Tone tone = Tone::kNext;
  };

  /// A labelled line across the chart. The axis always includes it.
  struct Limit {
    std::string name{};  ///< "limit 60ms"
    double value = 0;
    bool is_on_x = false;  ///< a vertical line
  };

  std::string title{};
  Axis x{};
  Axis y{};
  std::vector<Series> series{};
  std::vector<Limit> limits{};
  /// x is simulated time in seconds, and `x` is ignored. All such charts of a page share their
  /// cursor and zoom.
  bool is_over_time = false;
  bool is_small = false;               ///< one of several in `chart_grid`
  std::vector<SkippedSpan> skipped{};  ///< for a page without a replay, which else has them
};

/// A figure for the body of a Page; empty if the chart has no value. A page without its script does
/// not show the figure, so the text or a table must have the main numbers.
[[nodiscard]] std::string chart_markup(const Chart& chart);

/// The skipped periods in seconds, as the script of a page reads them.
[[nodiscard]] Json skipped_json(const std::vector<SkippedSpan>& spans);

/// Figures side by side, as many as fit.
[[nodiscard]] std::string chart_grid(const std::string& figures);

/// Four significant digits, which keep the data of a page short.
[[nodiscard]] double rounded_for_page(double value);

}  // namespace napkin::reports::html
