#include "sim/run/risks.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/kernel/time.h"
#include "sim/measure/measure_table.h"

namespace napkin {

namespace {

/// A stretch of a run, in seconds.
struct Stretch {
  double since = 0;
  double until = 0;

  [[nodiscard]] double length() const { return std::max(0.0, until - since); }

  [[nodiscard]] double overlap(const Stretch& other) const {
    return Stretch{std::max(since, other.since), std::min(until, other.until)}.length();
  }
};

bool worsens(const Risk& risk, std::string_view what) {
  return std::ranges::find(risk.worsens, what) != risk.worsens.end();
}

/// The seconds that the risk adds to an outage, weighted by the share of the requests that it hits.
double further_outage(const Risk& risk, double outage) {
  return worsens(risk, Risk::kOutage) ? risk.share * risk.seconds + (risk.times - 1) * outage : 0;
}

class RiskScales {
 public:
  explicit RiskScales(const RunResult& result) : result_(result) {
    // Without an event, the limitation comes from the load, which lasts for the whole run.
    const bool is_calm = result.timeline.empty();
    trouble_ = {is_calm ? 0 : to_seconds(result.duration),
                is_calm ? to_seconds(result.duration) : 0};
    for (const TimelineEvent& event : result.timeline) {
      trouble_.since = std::min(trouble_.since, to_seconds(event.since));
      trouble_.until = std::max(trouble_.until, to_seconds(event.until.value_or(event.since)));
    }
    for (const Episode& episode : result.episodes) {
      trouble_.until = std::max(trouble_.until, to_seconds(episode.until));
      outage_ = std::max(outage_, to_seconds(episode.down));
    }
  }

  [[nodiscard]] bool could_turn(const Risk& risk, const ExpectationResult& objective) const {
    if (objective.verdict == Verdict::kMissed || !objective.value) {
      return false;
    }
    const MeasureName& measure = objective.measure;
    // Wrong answers can come from any harm to the data, wherever it happens.
    const auto is_measure = [](const std::string& one) { return find_measure(one).has_value(); };
    if (measure.function.ends_with("_answers")) {
      return std::ranges::any_of(risk.worsens, is_measure);
    }
    if (!depends_on(measure.target, risk.component)) {
      return false;
    }
    if (worsens(risk, measure.function)) {
      return true;
    }
    const Stretch window{to_seconds(measure.since.value_or(result_.warm_up)),
                         to_seconds(measure.until.value_or(result_.duration))};
    const double exposed = window.overlap({trouble_.since, trouble_.until + risk.seconds});
    if (exposed <= 0) {
      return false;
    }
    const double share = std::min(exposed, risk.seconds) / window.length() * risk.share;
    return (worsens(risk, Risk::kOutage) && misses_in_outage(risk, objective, share, window)) ||
           (worsens(risk, Risk::kLatency) && objective.unit == "ns" &&
            passes_limit(objective, *objective.value * risk.times + 1e9 * risk.seconds));
  }

  /// The headline of a run states its outage.
  [[nodiscard]] bool doubles_outage(const Risk& risk) const {
    return outage_ > 0 && further_outage(risk, outage_) >= outage_;
  }

 private:
  /// True if the target of an objective is this component or calls it, directly or not. A target
  /// that is neither a component nor an operation of users may depend on anything.
  [[nodiscard]] bool depends_on(const std::string& target, const std::string& component) const {
    const std::string owner = target.substr(0, target.find_first_of(".["));
    std::vector<const ComponentResult*> reached;
    for (const ComponentResult& one : result_.components) {
      if (one.name == owner || one.common_name == owner || one.sent.contains(target)) {
        reached.push_back(&one);
      }
    }
    const auto* const wanted = find_in(result_.components, component, &ComponentResult::name);
    for (std::size_t next = 0; next < reached.size(); ++next) {
      for (const auto& [name, operation] : reached[next]->calls) {
        const auto* const callee = find_in(result_.components, name, &ComponentResult::name);
        if (callee != nullptr && find_in(reached, callee) == nullptr) {
          reached.push_back(callee);
        }
      }
    }
    return wanted == nullptr || reached.empty() || find_in(reached, wanted) != nullptr;
  }

  static bool passes_limit(const ExpectationResult& objective, double value) {
    return objective.comparison.starts_with('<')   ? value > objective.limit
           : objective.comparison.starts_with('>') ? value < objective.limit
                                                   : value != objective.limit;
  }

  /// The share of the requests in the window that failed in the outages of the first replication.
  [[nodiscard]] double failed_share(const OperationResult* operation, const Stretch& window) const {
    if (operation == nullptr || operation->tally.arrived == 0) {
      return 0;
    }
    double failed = 0;
    for (const Episode& episode : result_.episodes) {
      const Stretch harm{to_seconds(episode.since), to_seconds(episode.until)};
      if (episode.operation == operation->name && harm.length() > 0) {
        failed += episode.failed * window.overlap(harm) / harm.length();
      }
    }
    return failed / (result_.per_second(operation->tally.arrived) * window.length());
  }

  /// A further `share` of the requests in the window would fail.
  [[nodiscard]] bool misses_in_outage(const Risk& risk,
                                      const ExpectationResult& objective,
                                      double share,
                                      const Stretch& window) const {
    const MeasureName& measure = objective.measure;
    const double value = *objective.value;
    const auto* const operation =
        find_in(result_.operations, measure.target, &OperationResult::name);
    const double more = share + (risk.times - 1) * failed_share(operation, window);
    if (measure.quantile) {
      // The slow and the failed requests of the run may already fill half of the tail.
      return !measure.successful_only && more > (1 - *measure.quantile) / 2;
    }
    if (measure.function == "error_rate") {
      return passes_limit(objective, value * risk.times + share);
    }
    if (measure.function == "availability") {
      return passes_limit(objective, 1 - (1 - value) * risk.times - share);
    }
    if (measure.function == "failed") {
      const double rate = operation == nullptr ? 1 : result_.per_second(operation->tally.arrived);
      return passes_limit(objective, value * risk.times + share * window.length() * rate);
    }
    if (is_among(measure.function, "rate throughput completed")) {
      return passes_limit(objective, value * (1 - more));
    }
    // The other durations, such as a lag or the time of a failover, grow with the outage.
    return objective.unit == "ns" && !is_among(measure.function, "mean min max") &&
           passes_limit(objective, value * risk.times + 1e9 * risk.seconds);
  }

  const RunResult& result_;
  Stretch trouble_;    // This reaches from the first event to the end of the last harm.
  double outage_ = 0;  // This is the longest one, in seconds.
};

}  // namespace

void weigh_risks(RunResult& result) {
  const RiskScales scales(result);
  for (Notice& notice : result.notices.all) {
    if (!notice.risk) {
      continue;
    }
    const Risk& risk = *notice.risk;
    const auto turned = std::ranges::find_if(result.expectations, [&](const auto& objective) {
      return scales.could_turn(risk, objective);
    });
    notice.endangers = turned == result.expectations.end() ? "" : turned->text;
    // The conditions of a limit have already compared it with the load of the run. Without
    // objectives, no margin says that a risk is small.
    const bool is_unweighed =
        worsens(risk, Risk::kCapacity) || (result.expectations.empty() && !risk.worsens.empty());
    notice.is_harmless = notice.endangers.empty() && !is_unweighed && !scales.doubles_outage(risk);
  }
}

void weigh_against_outage(Duration outage,
                          Duration most,
                          const std::set<std::string>& covering,
                          Notices& notices) {
  // A trial without an outage is not the one that leads the answer, unless it gets a long one.
  constexpr double kLongOutage = 60;
  const double seconds = to_seconds(outage);
  for (Notice& notice : notices.all) {
    if (!notice.risk || !worsens(*notice.risk, Risk::kOutage) ||
        worsens(*notice.risk, Risk::kCapacity) || covering.contains(notice.endangers)) {
      continue;
    }
    notice.endangers.clear();
    if (seconds * notice.risk->times + notice.risk->seconds > to_seconds(most)) {
      notice.endangers = "the limit of " + format_quantity(most);
    }
    notice.is_harmless = notice.endangers.empty() && further_outage(*notice.risk, seconds) <
                                                         (seconds > 0 ? seconds : kLongOutage);
  }
}

}  // namespace napkin
