#include "sim/run/constant_times.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/measure/verdicts.h"
#include "sim/model/as_written.h"
#include "sim/model/durations.h"
#include "sim/run/intentions.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

/// The times on the path of a request. Variances are in square nanoseconds.
struct PathSpread {
  double variance = 0;          // of its distributions
  double missing_variance = 0;  // that its plain times would have as exponential ones
  double missing_wait_ns = 0;   // the mean of the further waits for cores that this would cause
  double longest_ns = 0;        // of the plain times
  std::optional<Mark> longest{};
};

/// By the formula of Pollaczek and Khinchine, exponential work doubles the wait for a core. With
/// several cores, this is an upper bound.
double further_wait_for_core(const ScenarioPlan::Part& part,
                             const RunResult& result,
                             const Profile::Work& work) {
  const auto* const own = find_in(result.components, part.name, &ComponentResult::name);
  const std::optional<BusiestInstance> busiest =
      own == nullptr ? std::nullopt : busiest_hardware(*own);
  const std::vector<Profile::Servers>& servers = part.plan.profile.servers;
  if (!busiest || work.servers >= servers.size()) {
    return 0;
  }
  const double busy = std::min(busiest->resource->utilisation, kBusyMost);
  const auto cores = static_cast<double>(std::max<std::int64_t>(servers[work.servers].each, 1));
  return work.time.mean() * busy / (2 * cores * (1 - busy));
}

void add_spread_of(const Traffic::Operation& operation,
                   double own_ns,
                   const RunResult& result,
                   PathSpread& spread) {
  const Profile::Operation& profile = *operation.profile;
  const std::vector<Profile::Work> pieces = joined(profile.works, profile.delays);
  const auto times_of = [](const Profile::Work& one) {
    return one.times > 0 ? one.times : one.written_times;
  };
  double whole_ns = 0;
  for (const Profile::Work& piece : pieces) {
    whole_ns += times_of(piece) * piece.time.mean();
  }
  for (std::size_t index = 0; index < pieces.size() && whole_ns > 0; ++index) {
    const Profile::Work& piece = pieces[index];
    const double count = times_of(piece) * own_ns / whole_ns;
    const double mean = piece.time.mean();
    if (count <= 0 || mean <= 0) {
      continue;
    }
    spread.variance += count * piece.time.variance();
    const std::optional<Mark> plain =
        piece.time.is_constant() ? place_of_plain_time(*operation.part, mean) : std::nullopt;
    if (!plain) {
      continue;
    }
    spread.missing_variance += count * mean * mean;
    if (index < profile.works.size()) {
      spread.missing_wait_ns += count * further_wait_for_core(*operation.part, result, piece);
    }
    if (mean > spread.longest_ns) {
      spread.longest_ns = mean;
      spread.longest = plain;
    }
  }
}

/// Null unless users call the operation. Evenly spaced requests show that the author wants no
/// chance, so they do not count.
const Traffic::Source* random_source_of(const Traffic& traffic, const std::string& operation) {
  return find_in(traffic.sources(), true, [&operation](const Traffic::Source& source) {
    const Profile& profile = source.part->plan.profile;
    const auto index = static_cast<std::size_t>(source.profile - profile.sources.data());
    return profile.load && index < profile.measured.size() &&
           profile.measured[index] == operation && !source.profile->is_regular;
  });
}

bool is_met_high_percentile(const ExpectationResult& objective) {
  constexpr double kHigh = 0.9;
  const double quantile = objective.measure.quantile.value_or(0);
  return quantile >= kHigh && quantile < 1 && objective.verdict == Verdict::kMet &&
         objective.value && objective.comparison.starts_with('<');
}

}  // namespace

void note_constant_times(const ScenarioPlan& plan, RunResult& result) {
  constexpr double kOtherVarianceMax = 0.1;
  constexpr double kGrowthMin = 0.25;  // or the figure rests on something else, such as a fault
  constexpr double kNearLimit = 0.2;   // real tails can be far longer than exponential ones
  if (std::ranges::none_of(result.expectations, is_met_high_percentile) || expects_overload(plan)) {
    return;
  }
  const Traffic traffic(plan);
  const Durations durations(traffic, Durations::Unknown::kOnce);
  std::optional<Notice> assumption;
  for (const ExpectationResult& objective : result.expectations) {
    const Traffic::Source* const source = random_source_of(traffic, objective.measure.target);
    if (source == nullptr || !is_met_high_percentile(objective)) {
      continue;
    }
    PathSpread spread;
    for (const Durations::Visit& visit : durations.visits(source->part->region, source->callee)) {
      add_spread_of(traffic.operations()[visit.operation], visit.own_ns, result, spread);
    }
    // An exponential time has its percentile at this multiple of its mean and its deviation. The
    // tail of a sum is a little shorter. No wait grows by more than the whole figure.
    const double tail = Law::exponential(1.0).quantile(*objective.measure.quantile);
    const double growth = (tail - 1) * std::sqrt(spread.missing_variance) +
                          std::min(tail * spread.missing_wait_ns, *objective.value);
    if (!spread.longest || spread.variance > kOtherVarianceMax * spread.missing_variance ||
        growth < kGrowthMin * *objective.value) {
      continue;
    }
    const bool is_near = *objective.value + growth >= kNearLimit * objective.limit;
    Notice notice = notice_of(
        is_near ? NoticeCode::kConstantTimes : NoticeCode::kAssumption,
        objective.measure.text,
        worded(is_near ? "{measure} rests on constant times, and times that vary could take it to "
                         "its limit; for a mean, write {{exponential: {time}}}, and for a "
                         "constant, {{constant: {time}}}"
                       : "A plain time such as {time} is constant, which keeps {measure} low; for "
                         "a mean, write {{exponential: {time}}}",
               {{"measure", objective.measure.text},
                {"time", format_quantity(Law::to_duration(spread.longest_ns))}}),
        position_of(*spread.longest));
    if (is_near) {
      result.notices.add(std::move(notice));
      return;
    }
    if (!assumption) {
      assumption = std::move(notice);
    }
  }
  if (assumption) {
    result.notices.add(std::move(*assumption));
  }
}

}  // namespace napkin
