#include "planning/remedies/variant_runs.h"

#include <algorithm>
#include <utility>

#include "planning/trials.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

CompiledScenario VariantRuns::load(const std::vector<std::string>& settings) const {
  LoadRequest request = scenario_;
  request.settings = joined(std::move(request.settings), settings);
  return runner_.load(request);
}

Observation VariantRuns::observe(const std::vector<std::string>& settings, bool confirms) {
  // A variant with far more events than the scenario has a storm of its own, and is no remedy.
  constexpr std::uint64_t kTimesTheEvents = 20;
  constexpr std::uint64_t kFewEvents = 2'000'000;
  if (!runner_.go_on()) {
    RunResult none;
    none.incomplete_reason = "interrupted";
    throw SearchStopped(none);
  }
  RunResult run;
  const auto most = static_cast<std::int64_t>(kFewEvents + kTimesTheEvents * result_.events /
                                                               result_.replications);
  try {
    CompiledScenario variant = load(settings);
    RunKeys& keys = variant.plan.keys.run;
    variant.plan.claims.clear();
    keys.budget.events = std::min(keys.budget.events.value_or(most), most);
    if (confirms) {
      ++keys.seed;
    } else {
      keys.replications = replications_;
      variant.plan.until.reset();
    }
    const std::uint64_t effort = confirms ? kVariantEffort : 0;
    run = runner_.run(variant, effort, {.effort_to_run_on = effort});
  } catch (const ScenarioError&) {
    return {};  // another key limits this one
  }
  effort_ += {.variants = confirms ? 0U : 1U, .runs = run.replications, .events = run.events};
  later_events_ += run.later_run.events;
  if (!run.complete && std::cmp_less(run.events, most)) {
    throw SearchStopped(run);
  }
  if (!run.complete || run.expectations.size() != result_.expectations.size()) {
    return {};
  }
  std::vector<double> excess = collected(run.expectations, excess_over);
  return {std::move(excess), summary_of(std::move(run))};
}

Observation VariantRuns::screen_base() {
  while (true) {
    Observation seen =
        std::cmp_equal(replications_, result_.replications)
            ? Observation{collected(result_.expectations, excess_over), summary_of(result_)}
            : screen({});
    bool agrees = !seen.excess.empty();
    for (std::size_t index = 0; index < seen.excess.size(); ++index) {
      agrees = agrees &&
               (seen.excess[index] > 1 || result_.expectations[index].verdict != Verdict::kMissed);
    }
    if (agrees || std::cmp_equal(replications_, result_.replications)) {
      return seen;
    }
    replications_ = std::min(3 * replications_, result_.replications);
  }
}

Observation VariantRuns::screen(const std::vector<std::string>& settings) {
  return observe(settings, false);
}

Observation VariantRuns::confirm(const std::vector<std::string>& settings) {
  Observation seen = observe(settings, true);
  for (std::size_t index = 0; index < seen.excess.size(); ++index) {
    if (result_.expectations[index].verdict == Verdict::kMissed &&
        seen.run->expectations[index].verdict != Verdict::kMet) {
      seen.excess[index] += 2;
    }
  }
  return seen;
}

}  // namespace napkin::planning
