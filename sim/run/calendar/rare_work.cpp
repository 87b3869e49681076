#include "sim/run/calendar/rare_work.h"

#include <algorithm>

namespace napkin {

namespace {

/// The sums of the first, second and fourth powers of the pieces of work in one second.
struct WorkMoments {
  double first = 0;
  double second = 0;
  double fourth = 0;

  /// The steps through the distribution get finer towards its tail, down to one draw in a billion.
  void add(const Law& time, double per_second) {
    constexpr int kSteps = 72;
    constexpr double kStep = 0.75;
    double beyond = 1;
    for (int step = 0; step < kSteps && per_second > 0; ++step) {
      const double share = beyond * (1 - kStep);
      const double seconds = std::max(time.quantile(1 - beyond + share / 2), 0.0) / 1e9;
      first += per_second * share * seconds;
      second += per_second * share * seconds * seconds;
      fourth += per_second * share * seconds * seconds * seconds * seconds;
      beyond *= kStep;
    }
  }
};

}  // namespace

/// The wait in a queue follows from the second moment of its work. So a stretch needs several of
/// the pieces that make up that moment, and the fourth one tells how rare they are.
std::vector<RareWork> rare_work_of(const Traffic& traffic, double harm_min) {
  constexpr double kPieces = 10;
  constexpr double kAftermath = 10;
  double load = 0;
  for (const Traffic::Source& source : traffic.sources()) {
    load += source.per_second;
  }
  std::vector<RareWork> all;
  for (const ScenarioPlan::Part& part : traffic.plan().parts) {
    WorkMoments moments;
    double requests = 0;
    for (const Traffic::Operation& operation : traffic.operations_of(part)) {
      const auto add = [&](const std::vector<Profile::Work>& pieces,
                           const std::vector<Frequency>& times) {
        for (std::size_t index = 0; index < std::min(pieces.size(), times.size()); ++index) {
          moments.add(pieces[index].time, operation.requests * times[index].times);
        }
      };
      add(operation.profile->works, operation.works);
      if (!operation.profile->blocks.empty()) {  // it may wait while it holds a lock
        add(operation.profile->delays, operation.delays);
      }
      requests += operation.requests;
    }
    if (moments.second > 0 &&
        requests * std::min(kAftermath * moments.first, 1.0) > harm_min * load) {
      all.push_back({part.name, kPieces * moments.fourth / (moments.second * moments.second)});
    }
  }
  return all;
}

std::string store_that_decides(const ScenarioPlan& plan) {
  const PartIndex parts = plan.part_index();
  std::string store;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const auto look_at = [&](const auto& steps) {
      for (const auto& step : steps) {
        for (const Profile::Lookup& lookup : step.chance.after) {
          const auto callee = lookup.call.component.empty()
                                  ? std::nullopt
                                  : parts.resolve(lookup.call.component, plan.scope_of(part));
          if (callee && plan.parts[*callee].plan.profile.caches.empty()) {
            store = plan.parts[*callee].name;
          }
        }
      }
    };
    for (const Profile::Operation& operation : part.plan.profile.operations) {
      look_at(operation.works);
      look_at(operation.delays);
      look_at(operation.calls);
    }
  }
  return store;
}

}  // namespace napkin
