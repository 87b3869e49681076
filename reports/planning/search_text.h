// Sentences, tables and JSON that the answers of all searches share.
#pragma once

#include <functional>
#include <string>

#include "planning/cost/bill.h"
#include "planning/judgement.h"
#include "planning/range_effects.h"
#include "planning/runner.h"
#include "planning/search/cost_search.h"
#include "reports/files/json.h"
#include "reports/findings.h"
#include "reports/text/table.h"

namespace napkin::reports {

/// "13 variants, 40 runs, 12,345,678 events".
[[nodiscard]] std::string effort_text(const planning::SearchEffort& effort);

/// The most urgent objective that is not met, with its value: "error_rate(order) < 1%: 8.3%"; or
/// "rows is overloaded". Empty if all is well.
[[nodiscard]] std::string trouble_text(const planning::Shortfall& shortfall);

/// The cause of a shortfall and the change that may help, in sentences. Empty if it is unknown.
[[nodiscard]] std::string why_not_text(const planning::Shortfall& shortfall,
                                       bool with_advice = true);

/// "web is full at 970/s (by arithmetic)"
[[nodiscard]] std::string guess_clause(const planning::Guess& guess, const Currency& currency);

/// The same as a sentence. Empty without a guess.
[[nodiscard]] std::string guess_text(const std::optional<planning::Guess>& guess,
                                     const Currency& currency);

[[nodiscard]] Json guess_json(const std::optional<planning::Guess>& guess);

/// The headline of a search that was stopped, and its best answer so far.
void answer_stopped(Findings& answer,
                    const std::string& reason,
                    const std::optional<planning::Guess>& best = {},
                    const Currency& currency = {});

/// Names the overrides with which a run begins as those of a plan did. Empty if there are none.
[[nodiscard]] std::string settled_text(const std::vector<std::string>& settings);

/// "$1,234" or "1,135 EUR".
[[nodiscard]] std::string money(double dollars, const Currency& currency);

/// "20%", "2.5%": a share as the scenario has it.
[[nodiscard]] std::string whole_or_exact(double share);

/// "40 minutes", "5.2 hours", "3 days".
[[nodiscard]] std::string rough_time(double seconds);

[[nodiscard]] std::string misfit_text(const MachineMisfit& misfit);

/// "the loss of a zone", for a question of `--survive`.
[[nodiscard]] std::string survived_text(const std::string& question);

/// " with a reserve of 20% and after the loss of a zone"; empty without conditions.
[[nodiscard]] std::string conditions_text(const planning::Conditions& conditions);

/// The command that tests these settings against the conditions of a search. `settled` has the
/// steady state in which its runs began.
[[nodiscard]] std::string command_to_test(const planning::Conditions& conditions,
                                          const Invocation& asked,
                                          const std::vector<std::string>& settings,
                                          const std::vector<std::string>& settled = {});

/// `title` stands above the first column.
[[nodiscard]] Table bill_table(const planning::Bill& bill, const std::string& title);

[[nodiscard]] Json bill_json(const planning::Bill& bill);

/// Adds `version`, `question` and `units`, which has the unit of each number by its name.
[[nodiscard]] Json versioned(Json::Object document,
                             const std::string& question,
                             Json::Object units);

inline constexpr const char* kBusiestDie =
    "Of each component, the busiest instance and the copies of its data died in turn.";

inline constexpr const char* kWhyAdvisedUse =
    "Above 70% busy, predicted latencies are unreliable: in comparisons with real servers, most "
    "were off by more than 50%.";

inline constexpr const char* kMovedPeaks =
    "The run of the scenario ends before the peak of its load, so these runs had that peak.";

/// Writes an answer, also "none" for 0 or infinity.
using AnswerText = std::function<std::string(double answer)>;

/// "With the uncertain inputs: 900/s to 1500/s. The input that matters most is
/// web.on.view[0].work."
[[nodiscard]] std::string range_text(const planning::UncertainAnswer& uncertain,
                                     const AnswerText& text);

/// Both ends of each uncertain input with their answers. `heading` stands above the answers.
[[nodiscard]] Table effects_table(const planning::UncertainAnswer& uncertain,
                                  const std::string& heading,
                                  const AnswerText& text);

[[nodiscard]] Json json_of(const planning::UncertainAnswer& uncertain);

}  // namespace napkin::reports
