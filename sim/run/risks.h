// Weighs the known gaps of a result against its objectives. docs/method.md explains the rule.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/kernel/time.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Tells each gap which objective it endangers, and whether it withholds "met" under the standard
/// of the result. One that could neither turn an objective nor double the outage becomes a note.
/// `has_looked_further` says that the command has made the further runs that it can make.
void weigh_risks(const ScenarioPlan& plan, RunResult& result, bool has_looked_further = false);

/// The texts of the objectives that the weighed gaps leave open, however many runs follow.
[[nodiscard]] std::vector<std::string> objectives_behind_gaps(const ScenarioPlan& plan,
                                                              const RunResult& result);

/// Makes these objectives inconclusive.
void withhold_for_gaps(const ScenarioPlan& plan, RunResult& result);

/// Weighs each risk of an outage again for the trial of a fault, whose answer leads with its
/// outage. It withholds "met" if it could take that outage beyond `most`, make it last, or turn one
/// of the objectives that cover it. It is a doubt if it could double the outage.
void weigh_against_outage(Duration outage,
                          Duration most,
                          const std::set<std::string>& covering,
                          Notices& notices);

}  // namespace napkin
