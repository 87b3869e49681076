#include "planning/remedies/lost_trials.h"

#include <algorithm>
#include <map>
#include <optional>

#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

struct VictimCourse {
  std::size_t goal = 0;
  double allowed = 0;
  std::map<Time, double> so_far{};  ///< the victims of the base until each of these times

  [[nodiscard]] bool is_lost(Time now, double victims) const {
    constexpr double kAboutAsMany = 0.75;
    const auto next = so_far.lower_bound(now);
    return victims > allowed && next != so_far.end() && victims >= kAboutAsMany * next->second;
  }
};

std::map<Time, double> victims_so_far(const RunResult& base, const ExpectationResult& objective) {
  constexpr int kLooks = 60;
  const MeasureName& measure = objective.measure;
  const OperationResult& operation =
      *find_in(base.operations, measure.target, &OperationResult::name);
  const Time since = measure.since.value_or(base.warm_up);
  const Time until = measure.until.value_or(base.duration);
  std::map<Time, double> victims;
  for (int look = 1; look <= kLooks; ++look) {
    const Time end = since + (until - since) / kLooks * look;
    const Histogram answers = operation.latencies.total(since, end);
    const std::int64_t slow =
        measure.quantile ? answers.count() -
                               answers.count_at_or_below(static_cast<std::int64_t>(objective.limit))
                         : 0;
    victims[end] = static_cast<double>(operation.failures.total(since, end) + slow);
  }
  const double all = victims.rbegin()->second;
  victims.emplace(base.duration, all);
  return victims;
}

std::optional<double> allowed_victims(const RunResult& base, const ExpectationResult& objective) {
  constexpr double kMoreRequests = 1.1;  // a variant may finish those that the base left open
  constexpr double kAtTheEdges = 5;      // of a window
  const MeasureName& measure = objective.measure;
  const auto* const operation = find_in(base.operations, measure.target, &OperationResult::name);
  const bool is_percentile = measure.quantile && !measure.successful_only;
  if (operation == nullptr || operation->closed_loop || operation->in_background ||
      !objective.comparison.starts_with('<') ||
      !(is_percentile || measure.function == "error_rate")) {
    return std::nullopt;
  }
  const auto requests =
      static_cast<double>(measure.since || measure.until
                              ? operation->arrivals.total(measure.since.value_or(base.warm_up),
                                                          measure.until.value_or(base.duration))
                              : operation->tally.arrived);
  return kAtTheEdges +
         kMoreRequests * requests * (is_percentile ? 1 - *measure.quantile : objective.limit);
}

}  // namespace

GivingUp giving_up_like(const RunResult& base, const std::vector<std::size_t>& goals) {
  std::vector<VictimCourse> courses;
  for (const std::size_t goal : goals) {
    const std::optional<double> allowed = allowed_victims(base, base.expectations.at(goal));
    if (!allowed || base.replications != 1) {
      return {};
    }
    courses.push_back({goal, *allowed, victims_so_far(base, base.expectations[goal])});
  }
  return [courses](Time now, const std::vector<std::int64_t>& victims) {
    return std::ranges::all_of(courses, [&](const VictimCourse& one) {
      return one.is_lost(now, static_cast<double>(victims.at(one.goal)));
    });
  };
}

}  // namespace napkin::planning
