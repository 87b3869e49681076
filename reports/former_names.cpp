#include "reports/former_names.h"

#include <array>
#include <string_view>

#include <fmt/format.h>

namespace napkin::reports {

namespace {

constexpr std::array<std::string_view, 9> kRenamedMeasures{"inside",
                                                           "inside_variance",
                                                           "delayed",
                                                           "refused",
                                                           "gave_up",
                                                           "busy_period",
                                                           "most_in_span",
                                                           "writes",
                                                           "conflicts"};

}  // namespace

std::string present_name(const std::string& name) {
  constexpr std::string_view kBegin = "value(";
  for (const std::string_view measure : kRenamedMeasures) {
    const std::string end = fmt::format(".{})", measure);
    if (name.starts_with(kBegin) && name.ends_with(end)) {
      return fmt::format(
          "{}({})", measure, name.substr(kBegin.size(), name.size() - kBegin.size() - end.size()));
    }
  }
  return name;
}

}  // namespace napkin::reports
