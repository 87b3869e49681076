#include "reports/planning/interim_text.h"

#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/estimate_lines.h"
#include "reports/planning/margin_findings.h"
#include "sim/base/numbers.h"

namespace napkin::reports {

namespace {

namespace so_far = planning::so_far;

std::string in_state(const std::string& state) {
  return state.empty() ? "" : state + ", ";
}

std::string clause(const so_far::FullAt& full) {
  return fmt::format("{}{} is full at {}", in_state(full.state), full.part, full.load);
}

std::string clause(const so_far::Busiest& one) {
  return fmt::format(
      "{}no part is busier than {}, at {:.0f}%", in_state(one.state), one.part, 100 * one.busy);
}

std::string clause(const so_far::Bracket& loads) {
  if (!loads.holds) {
    return (loads.is_miss ? "the objectives are missed at " : "the largest load is below ") +
           loads.fails.value();
  }
  const std::string holding = "the objectives hold at " + *loads.holds;
  return !loads.fails    ? holding
         : loads.is_miss ? holding + ", and are missed at " + *loads.fails
                         : holding + ", but not for certain at " + *loads.fails;
}

std::string clause(const so_far::Burst& burst) {
  const std::string holding = "the objectives hold at " + burst.holds;
  if (!burst.collapses) {
    return holding + ", but a burst is not tested yet";
  }
  return holding + ", but the system recovers from a burst only " +
         (burst.recovers ? "at about " + *burst.recovers : "below " + *burst.collapses);
}

std::string clause(const so_far::Loss& loss) {
  return fmt::format("it {} the loss of {}",
                     loss.verdict == Verdict::kMet      ? "survives"
                     : loss.verdict == Verdict::kMissed ? "does not survive"
                                                        : "may or may not survive",
                     loss.parts);
}

std::string clause(const so_far::TestedFleet& one) {
  return fmt::format(
      "{} {} the objectives{}{}",
      one.fleet.empty() ? "today's fleet" : fmt::format("{}", fmt::join(one.fleet, ", ")),
      one.verdict == Verdict::kMet      ? "meets"
      : one.verdict == Verdict::kMissed ? "misses"
                                        : "may miss",
      one.load.empty() ? "" : " with ",
      fmt::join(one.load, ", "));
}

std::string clause(const so_far::NoFleet& none) {
  return fmt::format("not even {} is enough", fmt::join(none.largest, ", "));
}

std::string clause(const so_far::Margin& margin) {
  return margin.factor < 1 ? fmt::format("the design holds if {} is about {:.2g} times better",
                                         input_words(margin.input),
                                         1 / margin.factor)
                           : fmt::format("the nearest margin is {}, with a factor of about {:g}",
                                         input_words(margin.input),
                                         margin.factor);
}

std::string clause(const planning::CalculatedLoad& load) {
  return demand_text(load);
}

std::string clause(const planning::BusyCores& cores) {
  return fmt::format("{}{} would be {:.0f}% busy",
                     cores.is_after_loss ? "after a failure, " : "",
                     cores.name,
                     100 * cores.busy);
}

std::string clause(const planning::FullDisk& disk) {
  return fmt::format("{} needs {} on each instance, and has {}",
                     disk.name,
                     planning::amount(disk.needed_bytes, "B"),
                     planning::amount(disk.room_bytes, "B"));
}

std::string clause(const planning::FixedByProduct& fixed) {
  return fmt::format("{} fixes {} at {}", fixed.product, fixed.key, fixed.value);
}

std::string clause(const planning::NoLargerFleet& /*none*/) {
  return "planning.vary allows no fleet as large as the present one";
}

}  // namespace

std::string finding_text(const so_far::Finding& finding) {
  return std::visit([](const auto& one) { return clause(one); }, finding);
}

std::string runs_text(so_far::Runs runs) {
  using enum so_far::Runs;
  switch (runs) {
    case kUnnamed:
      return "";
    case kFirstRun:
      return "a first run";
    case kShortRuns:
      return "short runs";
    case kFurtherTests:
      return "further tests";
    case kAllSoFar:
      return "the runs so far";
    case kWholeRun:
      return "a run of the whole system";
    case kWholeRuns:
      return "runs of the whole system";
    case kBursts:
      return "runs with a burst";
    case kFirstTrials:
      return "the first trials";
    case kLowerLoad:
      return "trials at a lower load";
    case kFullLoad:
      return "a trial at the full load";
  }
  return "";
}

std::string demand_text(const planning::CalculatedLoad& load) {
  if (load.requests_per_second >= Traffic::kEndless) {
    return "a loop of calls multiplies the requests to " + load.name + " without limit";
  }
  return fmt::format("{} needs {} {} for {} requests a second, and has {}{}",
                     load.name,
                     in_digits(load.needed, 3),
                     load.is_of_cores ? "cores" : "at once",
                     in_digits(load.requests_per_second, 4),
                     in_digits(load.capacity, 3),
                     load.is_in_order ? " (a server applies one write after the other)" : "");
}

std::string exclusion_text(const planning::Exclusion& exclusion) {
  return std::visit([](const auto& one) { return clause(one); }, exclusion);
}

}  // namespace napkin::reports
