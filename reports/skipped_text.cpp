#include "reports/skipped_text.h"

#include <fmt/format.h>

#include "sim/base/numbers.h"

namespace napkin::reports {

std::string skipped_text(const std::vector<SimulatedTime>& runs) {
  double simulated = 0;
  double all = 0;
  for (const SimulatedTime& run : runs) {
    simulated += static_cast<double>(run.simulated.count());
    all += static_cast<double>(run.duration.count());
  }
  const auto count = static_cast<double>(runs.size());
  return simulated >= all ? ""
                          : fmt::format(
                                "Simulated: {} of the {} in an average run. The rest was steady, "
                                "and is estimated.",
                                rough_duration(simulated / count),
                                rough_duration(all / count));
}

std::string skipped_text(const RunResult& result) {
  const Skipping& skipping = result.skipping;
  const std::string remedy = " For a quicker answer, " + skipping.remedy + ".";
  if (skipping.skipped == 0s) {
    return skipping.refusal.empty()
               ? ""
               : "No time was skipped, because " + skipping.refusal + "." + remedy;
  }
  const bool is_little = 2 * skipping.skipped < result.duration && !skipping.refusal.empty();
  return fmt::format("Simulated: {} of the {}{}. The rest was steady, and is estimated.{}",
                     rough_duration(static_cast<double>(result.simulated().count())),
                     rough_duration(static_cast<double>(result.duration.count())),
                     is_little ? ", because " + skipping.refusal : "",
                     is_little ? remedy : "");
}

}  // namespace napkin::reports
