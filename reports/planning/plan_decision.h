// The first paragraph of a plan: what to do and when, why, what it costs, and what to watch.
#pragma once

#include <string>
#include <vector>

#include "planning/growth/whole_plan.h"
#include "reports/findings.h"

namespace napkin::reports {

void add_decision(const planning::WholePlan& plan, Findings& answer);

/// The keys and the measurements behind the decision, for the appendix.
void add_grounds(const planning::WholePlan& plan, Findings& answer);

/// "web from 6 to 9 servers and db from 2 to 4 cores each"
[[nodiscard]] std::string hardware_text(const std::vector<planning::HardwareChange>& changes);

/// "300 requests a second"
[[nodiscard]] std::string load_words(const planning::WholePlan& plan, double load);

/// "web is 97% busy", "rows (disk space) needs ...".
[[nodiscard]] std::string limit_text(const planning::Limit& limit);

[[nodiscard]] std::string load_text_of(const planning::WholePlan& plan, double load);

/// "now", "before June 2027".
[[nodiscard]] std::string when_needed(const planning::WholePlan& plan,
                                      const planning::PlanStep& step);

/// "web.replicas from 6 to 9 and rows.shards from 1 to 2".
[[nodiscard]] std::string changes_text(const std::vector<planning::StepChange>& changes);

/// The whole bill today and at the end. Requires: the plan has bills.
[[nodiscard]] std::string cost_sentence(const planning::WholePlan& plan);

}  // namespace napkin::reports
