#include "sim/base/hit_percent.h"

#include <fmt/format.h>

#include "sim/base/numbers.h"

namespace napkin::reports {

std::string hit_percent(double ratio) {
  return ratio < 0.98 ? whole_percent(ratio)
                      : fmt::format("{:.{}g}%", 100 * ratio, ratio < 0.999 ? 3 : 4);
}

}  // namespace napkin::reports
