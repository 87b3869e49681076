#include "cli/commands/plan_output.h"

#include <algorithm>
#include <cstdio>
#include <ctime>

#include <fmt/format.h>

#include "cli/output_paths.h"
#include "cli/process/interrupt.h"
#include "cli/process/progress.h"
#include "cli/summary_options.h"
#include "reports/planning/search_text.h"

namespace napkin::cli {

void print_plan(const PlanOutput& output,
                const reports::Findings& answer,
                reports::Json document,
                const PlanTitle& title) {
  SearchProgress::finish();
  document.set("answer", answer.json());
  const std::string text = output.json
                               ? document.pretty() + "\n"
                               : answer.text(summary_options(output.colour, output.verbose));
  std::fputs(text.c_str(), text_stream({output.page, output.markdown}));
  if (!output.page.empty()) {
    write_result_file(
        output.page, answer.page(title.name, title.question, title.is_bad), title.is_partial);
  }
  if (!output.markdown.empty()) {
    write_result_file(
        output.markdown, answer.markdown(title.name, title.question), title.is_partial);
  }
}

void show_answers(planning::Runner& runner, const Currency& currency) {
  runner.announce = [currency](const planning::Guess& guess) {
    Interrupt::keep_results();
    SearchProgress::tell_answer(reports::guess_clause(guess, currency));
  };
  runner.expect = [](const planning::Wait& wait) {
    // The data of a large system does not fit the cache of the processor, as that of a slice does.
    constexpr double kSlower = 1.3;
    const double used = static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
    const double seconds = kSlower * used * wait.events /
                           static_cast<double>(std::max<std::uint64_t>(wait.events_so_far, 1));
    if (wait.events_so_far > 0) {
      SearchProgress::tell_work(fmt::format(
          "{} takes about {}", wait.work, reports::rough_time(std::max(std::round(seconds), 2.0))));
    }
  };
}

void show_verdicts(planning::Runner& runner, bool is_verbose) {
  runner.tell = [is_verbose](const std::string& subject, Verdict verdict) {
    Interrupt::keep_results();
    if (is_verbose) {
      SearchProgress::tell_work(fmt::format("Trial: {} {}", to_string(verdict), subject));
    }
  };
}

}  // namespace napkin::cli
