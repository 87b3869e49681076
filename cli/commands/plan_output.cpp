#include "cli/commands/plan_output.h"

#include <algorithm>
#include <cstdio>
#include <ctime>

#include <fmt/format.h>

#include "cli/output_paths.h"
#include "cli/process/interrupt.h"
#include "cli/process/machine.h"
#include "cli/process/notices.h"
#include "cli/summary_options.h"
#include "reports/planning/search_text.h"
#include "sim/base/printable.h"
#include "sim/base/terminal_text.h"

namespace napkin::cli {

void print_plan(const PlanOutput& output,
                const reports::Findings& answer,
                const reports::Json& document,
                const PlanTitle& title) {
  const std::string text =
      output.json ? document.pretty() + "\n" : answer.text(summary_options(output.colour));
  std::fputs(text.c_str(), text_stream({output.page, output.markdown}));
  if (!output.page.empty()) {
    write_output(output.page, answer.page(title.name, title.question, title.is_bad));
  }
  if (!output.markdown.empty()) {
    write_output(output.markdown, answer.markdown(title.name, title.question));
  }
}

void show_verdicts(planning::Runner& runner, bool is_quiet) {
  runner.tell = [is_quiet, machine = Machine()](const std::string& subject, Verdict verdict) {
    constexpr Duration kQuietLog = 30s;
    Interrupt::keep_results();
    if (is_quiet || (!can_show_progress() && machine.age() < kQuietLog)) {
      return;
    }
    if (can_show_progress()) {
      erase_progress();
    }
    const std::string line = fmt::format("so far: {} {}", to_string(verdict), printable(subject));
    std::fputs((wrap(line, 80, 2) + "\n").c_str(), stderr);
  };
}

void show_guesses(planning::Runner& runner, const Currency& currency, bool is_quiet) {
  const auto print = [is_quiet](const std::string& line) {
    if (!is_quiet) {
      if (can_show_progress()) {
        erase_progress();
      }
      std::fputs((wrap(printable(line), 80) + "\n").c_str(), stderr);
    }
  };
  runner.announce = [currency, print](const planning::Guess& guess) {
    Interrupt::keep_results();
    print(reports::guess_text(guess, currency));
  };
  runner.expect = [print](const planning::Wait& wait) {
    // The data of a large system does not fit the cache of the processor, as that of a slice does.
    constexpr double kSlower = 1.3;
    const double used = static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
    const double seconds = kSlower * used * wait.events /
                           static_cast<double>(std::max<std::uint64_t>(wait.events_so_far, 1));
    if (wait.events_so_far > 0) {
      print(fmt::format("{} takes about {}.",
                        wait.work,
                        reports::rough_time(std::max(std::round(seconds), 2.0))));
    }
  };
}

}  // namespace napkin::cli
