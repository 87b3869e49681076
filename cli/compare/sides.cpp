#include "cli/compare/sides.h"

#include <filesystem>
#include <utility>

#include "cli/warnings.h"
#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/stats/analysis/clusters.h"

namespace napkin::cli {

namespace {

/// Scenarios run for a comparison get at least five replications. Short ones get more, as long as
/// the total stays below about this number of events.
constexpr std::uint64_t kCheapEvents = 2'000'000;
constexpr std::uint64_t kReplicationsCheap = 20;
constexpr std::uint64_t kReplicationsMost = 1000;
/// The number of times that the replications of two scenarios are judged.
constexpr int kLooksMax = 4;

/// Runs a scenario. `replications` is 0 for the first side, which then chooses the number. The
/// other side uses the same number, because only equal numbers can be compared in pairs.
ComparedSide simulate_side(const std::string& file,
                           const std::vector<std::string>& settings,
                           const CompareArguments& arguments,
                           std::uint32_t replications,
                           bool warns,
                           std::shared_ptr<const LaterCourse> later_course) {
  ScenarioArguments scenario;
  scenario.file = file;
  scenario.settings = joined(arguments.of_both, settings);
  scenario.seed = arguments.seed;
  scenario.budget = arguments.budget;
  LoadedScenario loaded = load(scenario);
  if (warns) {
    print_warnings(loaded.plan);
  }
  std::uint32_t& count = loaded.plan.keys.run.replications;
  const bool is_chosen = sets_replications(arguments.settings);
  const bool is_first = replications == 0;
  if (!is_chosen) {
    count = is_first ? std::max(count, std::uint32_t{kReplicationsMin}) : replications;
  }
  SimulateArguments how = arguments.how;
  how.study.later_effort = arguments.effort;
  how.steering.later_course = &later_course;
  FinishedRun run = simulate(loaded, file_name_of(scenario), how);
  const std::uint64_t affordable =
      kCheapEvents / std::max<std::uint64_t>(run.result.events / count, 1);
  if (run.result.complete && !is_chosen && is_first &&
      std::min(affordable, kReplicationsCheap) > count) {
    count = static_cast<std::uint32_t>(std::min(affordable, kReplicationsCheap));
    FinishedRun longer = simulate(loaded, file_name_of(scenario), how);
    if (longer.result.complete) {  // a budget may allow only the first run
      run = std::move(longer);
    }
  }
  const Notice* const later = run.result.notices.find(NoticeCode::kLaterOverload);
  return {.values = compared_result(run.result),
          .run = reports::html::compared_run(run.result),
          .status = run.result.complete ? int{kMet} : exit_status_of(run.result),
          .result = planning::summary_of(run.result),
          .later_overload = later == nullptr ? "" : later->text,
          .later_course = later_course};
}

const std::string& second_of(const CompareArguments& arguments) {
  return arguments.second.empty() ? arguments.first : arguments.second;
}

/// Replications can be added only if both sides are scenarios.
bool may_add_replications(const CompareArguments& arguments) {
  return !std::filesystem::is_directory(arguments.first) &&
         !std::filesystem::is_directory(second_of(arguments)) &&
         !sets_replications(arguments.settings);
}

}  // namespace

Sides sides_of(const CompareArguments& arguments,
               std::uint32_t replications,
               const Sides& earlier) {
  const std::string& second = second_of(arguments);
  const bool warns = replications == 0;
  Sides sides;
  if (std::filesystem::is_directory(arguments.first)) {
    sides.before = read_stored_result(arguments.first);
  }
  if (std::filesystem::is_directory(second)) {
    sides.after = read_stored_result(second);
  }
  if (sides.before.values.replications.empty()) {
    sides.before =
        simulate_side(arguments.first,
                      arguments.second.empty() ? std::vector<std::string>() : arguments.settings,
                      arguments,
                      std::max(replications, sides.replications()),
                      warns && arguments.base.empty(),
                      earlier.before.later_course);
  }
  if (sides.after.values.replications.empty() && sides.status() == kMet) {
    sides.after = simulate_side(second,
                                arguments.settings,
                                arguments,
                                sides.replications(),
                                warns,
                                earlier.after.later_course);
  }
  if (sides.status() == kMet) {
    sides.changes = compare_results(
        sides.before.values, sides.after.values, may_add_replications(arguments) ? kLooksMax : 1);
    sides.incomparable = withhold_incomparable(sides.before, sides.after, sides.changes);
  }
  return sides;
}

void decide(const CompareArguments& arguments,
            const std::function<GateVerdict(const Sides&)>& judge,
            Sides& sides) {
  auto left = static_cast<std::uint64_t>(arguments.effort);
  for (int look = 2; look <= kLooksMax && may_add_replications(arguments); ++look) {
    const GateVerdict gate = judge(sides);
    const std::uint64_t present = sides.replications();
    const std::uint64_t each = 1 + sides.before.values.replications.front().events +
                               sides.after.values.replications.front().events;
    const double times = std::clamp(gate.times_longer, 2.0, 6.0);
    const std::uint64_t wanted =
        std::min({static_cast<std::uint64_t>(times * static_cast<double>(present)),
                  left / each,
                  kReplicationsMost});
    if (gate.verdict != Verdict::kInconclusive || gate.undecided.empty() || wanted <= present) {
      return;
    }
    left -= wanted * each;
    Sides more = sides_of(arguments, static_cast<std::uint32_t>(wanted), sides);
    if (more.status() != kMet) {
      sides.after.status = more.status();
      return;
    }
    sides = std::move(more);
  }
}

}  // namespace napkin::cli
