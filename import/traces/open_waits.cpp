#include "import/traces/open_waits.h"

#include <algorithm>
#include <cmath>

#include "sim/spec/evidence_keys.h"

namespace napkin::traced {

std::vector<OpenWait> open_waits(const Requests& requests,
                                 const Facts& facts,
                                 const Model& model,
                                 double rate) {
  constexpr double kShareOfLatencyMin = 0.1;
  constexpr double kShareOfOwnTimeMin = 0.25;  // less may be an error of the CPU time
  const auto entries = static_cast<double>(requests.entries);
  double latency = 0;
  for (const Request& request : requests.all) {
    latency += request.is_entry() ? request.duration / entries : 0;
  }
  Samples waits(requests.components.size());  // for each request of a user
  Samples owns(waits.size());
  for (const Operation& operation : model.operations) {
    for (const Shape& shape : operation.shapes) {
      const double visits =
          shape.place == kNoIndex ? static_cast<double>(shape.own.size()) / entries : 0;
      waits[operation.component] += visits * mean_of(shape.wait);
      owns[operation.component] += visits * mean_of(shape.own);
    }
  }
  std::vector<OpenWait> open;
  for (std::size_t index = 0; index < waits.size(); ++index) {
    const ComponentFacts& known = facts.components[index];
    const bool is_measured =
        model.processors[index].is_known || requests.components[index].role == Role::kExternal;
    if (is_measured && !known.is_unlimited && !known.places.value &&
        waits[index] > std::max(kShareOfLatencyMin * latency, kShareOfOwnTimeMin * owns[index])) {
      const double seconds = waits[index] / 1e9 / known.replicas.value.value_or(1);
      const double fewest =
          std::max(requests.components[index].places_min, std::ceil(rate * seconds));
      if (fewest < kUnknownPlaces / 10) {
        open.push_back({index, fewest, std::max(rate, kPlacesBusyMost * fewest / seconds)});
      }
    }
  }
  return open;
}

}  // namespace napkin::traced
