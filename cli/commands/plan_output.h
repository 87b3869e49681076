// Where the answer of a search goes, and the verdicts on the way to it.
#pragma once

#include <string>

#include "planning/cost/price_book.h"
#include "planning/runner.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::cli {

struct PlanOutput {
  bool json = false;
  std::string page{};      ///< file for the answer as HTML; empty: none
  std::string markdown{};  ///< the same for Markdown
  std::string colour = "auto";
  bool verbose = false;
};

struct PlanTitle {
  std::string name;
  std::string question;
  bool is_bad = false;
  bool is_partial = false;  ///< a signal or a budget has stopped the search
};

/// Prints the answer or its JSON, and writes the wanted files.
void print_plan(const PlanOutput& output,
                const reports::Findings& answer,
                reports::Json document,
                const PlanTitle& title);

/// Gives the line of progress the answer of arithmetic, each better one, and the time of each long
/// test. After the first answer, a search keeps its results at a signal.
void show_answers(planning::Runner& runner, const Currency& currency);

/// So does it after its first verdict. Only a verbose search prints these.
void show_verdicts(planning::Runner& runner, bool is_verbose);

}  // namespace napkin::cli
