// Where the answer of `plan` goes, and the verdicts on the way to it.
#pragma once

#include <string>

#include "planning/cost/price_book.h"
#include "planning/runner.h"
#include "reports/files/json.h"
#include "reports/planning/findings.h"

namespace napkin::cli {

struct PlanOutput {
  bool json = false;
  std::string page;      ///< file for the answer as HTML; empty: none
  std::string markdown;  ///< the same for Markdown
  std::string colour = "auto";
};

struct PlanTitle {
  std::string name;
  std::string question;
  bool is_bad = false;
};

/// Prints the answer or its JSON, and writes the wanted files.
void print_plan(const PlanOutput& output,
                const reports::Findings& answer,
                const reports::Json& document,
                const PlanTitle& title);

/// After its first verdict, a search keeps its results at a signal. Unless it is quiet, it prints
/// each verdict to standard error: on a terminal at once, and elsewhere once it has run for a
/// while.
void show_verdicts(planning::Runner& runner, bool is_quiet);

/// Prints the answer of arithmetic, each better one, and the time of each long test, on the
/// standard error.
void show_guesses(planning::Runner& runner, const Currency& currency, bool is_quiet);

}  // namespace napkin::cli
