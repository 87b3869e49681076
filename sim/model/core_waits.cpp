#include "sim/model/core_waits.h"

#include <algorithm>
#include <map>

#include "sim/model/forecast.h"
#include "sim/model/queue.h"

namespace napkin {

Durations::Wait waits_for_cores(const Traffic& traffic) {
  constexpr double kLoadMax = 0.99;
  constexpr std::int64_t kCoresMax = 1000;
  std::map<const Profile::Servers*, std::pair<double, double>> waits;  // never iterated
  for (const ForecastLoad& cores : forecast_loads(traffic)) {
    const std::int64_t each = std::min(cores.servers->each, kCoresMax);
    const double busy = std::min(cores.load, kLoadMax) * static_cast<double>(each);
    waits[cores.servers] = {
        busy > 0 ? analysis::erlang_c(each, busy) / (static_cast<double>(each) - busy) : 0,
        cores.remaining_ns};
  }
  return [waits](const ScenarioPlan::Part& part, const Profile::Work& work) {
    constexpr double kLongestNs = 1e15;  // a time may have no variance
    const std::vector<Profile::Servers>& servers = part.plan.profile.servers;
    const auto own =
        work.servers < servers.size() ? waits.find(&servers[work.servers]) : waits.end();
    if (own == waits.end()) {
      return 0.0;
    }
    const bool is_shared = own->first->discipline == Profile::Discipline::kShared;
    return own->second.first *
           (is_shared ? work.time.mean() : std::min(kLongestNs, own->second.second));
  };
}

}  // namespace napkin
