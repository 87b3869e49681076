#pragma once

#include <functional>  // function
#include <string>      // string
#include <utility>     // pair
#include <vector>      // vector

#include "sim/schema/value_range.h"

namespace napkin::planning {

/// The answers at both ends of an uncertain value, while all others have their middle. An answer is
/// a positive number, such as a load or a price. 0 or infinity stand for "none".
struct RangeEffect {
  std::string path;    ///< "web.on.view[0].work"
  std::string lowest;  ///< "2ms"
  std::string highest;
  double at_lowest = 0;
  double at_highest = 0;

  /// The distance between both answers, as the logarithm of a factor.
  [[nodiscard]] double strength() const;
};

/// An answer with the range that follows from uncertain values.
struct UncertainAnswer {
  std::vector<RangeEffect> effects;  ///< the strongest first
  double lowest = 0;
  double highest = 0;
};

/// Asks for the answer at both ends of each range. `answer` gets the overrides of a variant; the
/// answer `middle` is that without any, and `noise` its own interval.
///
/// The values are independent of each other, so their effects add up as the root of the sum of
/// squares ("Guide to the expression of uncertainty in measurement", JCGM 100:2008, 5.1.2), here of
/// logarithms. If each range holds a value with 90%, the answer does so too.
[[nodiscard]] UncertainAnswer vary_ranges(
    const std::vector<ValueRange>& ranges,
    double middle,
    std::pair<double, double> noise,
    const std::function<double(const std::vector<std::string>&)>& answer);

/// The overrides that set the uncertain value to its lowest and to its highest end.
[[nodiscard]] std::pair<std::string, std::string> ends_of(const ValueRange& range);

}  // namespace napkin::planning
