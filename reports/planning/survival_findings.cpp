#include "reports/planning/survival_findings.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/event_text.h"
#include "reports/planning/plain_words.h"
#include "reports/planning/search_text.h"
#include "reports/text/lists.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::reports {

namespace {

using planning::Survival;
using Shown = Findings::Shown;

bool has_script_error(const Survival& one) {
  return !one.shortfall.script_error.empty();
}

bool stays_slow(const planning::Outage& outage) {
  return outage.slow > outage.failed && outage.unanswered == outage.still_harmed;
}

/// The rule behind a "no" that no objective explains, or the way to decide an open case.
std::string rule_text(const Survival& one) {
  const planning::Outage& outage = one.outage;
  const std::string when =
      fmt::format("{} after {} {}",
                  length_text(outage.observed),
                  one.failure.text(),
                  planning::is_silent(one.experiment) ? "fell silent" : "died");
  if (outage.lacks_effort) {
    return fmt::format("{}, the backlog of {} neither grows nor shrinks for certain.",
                       when,
                       outage.harmed_operation);
  }
  if (one.verdict != Verdict::kMissed || !outage.is_lasting) {
    return "";
  }
  const std::optional<ExpectationResult>& objective = one.shortfall.broken;
  return fmt::format(
      "{}, {} of {} requests still {}. {}",
      when,
      percent(two_digits(outage.unanswered)),
      before_requests(outage.operation),
      stays_slow(outage) ? "take far longer than before" : "get no answer",
      objective ? "That misses " + objective->text + "."
      : outage.allowed == 0
          ? "Nothing can replace it."
          : fmt::format("No objective covers that, so napkin's own limit of {} applies.",
                        percent(two_digits(outage.allowed))));
}

/// The cases of a first screen: one for all that have the same role and the same outcome. Of those
/// it is the one with the worst outage.
std::vector<const Survival*> typical_cases(const std::vector<Survival>& cases) {
  const auto harm = [](const Survival& one) {
    return one.outage.has_end() ? to_seconds(one.outage.length) : one.outage.unanswered;
  };
  std::vector<const Survival*> typical;
  for (const Survival& one : cases) {
    const auto same = std::ranges::find_if(typical, [&one](const Survival* other) {
      return other->verdict == one.verdict && other->outage.has_end() == one.outage.has_end() &&
             lost_parts_words(other->failure.text()) == lost_parts_words(one.failure.text());
    });
    if (same == typical.end()) {
      typical.push_back(&one);
    } else if (harm(one) > harm(**same)) {
      *same = &one;
    }
  }
  return typical;
}

/// The cause of the first "no" or endless outage of each group.
void add_causes(const std::vector<Survival>& cases, Findings& answer) {
  constexpr std::size_t kCausesMax = 3;
  std::set<std::string> groups;
  for (const Survival* const typical : typical_cases(cases)) {
    const Survival& one = *typical;
    if ((one.verdict == Verdict::kMissed || one.outage.is_lasting || one.outage.lacks_effort) &&
        !one.fails_anyway && one.load_share == 1 && groups.insert(one.failure.group).second) {
      const std::string cause = one.outage.lacks_effort ? "" : why_not_text(one.shortfall);
      answer.say(cause, groups.size() <= kCausesMax ? Shown::kEverywhere : Shown::kInDetail);
      answer.say(rule_text(one), cause.empty() ? Shown::kEverywhere : Shown::kInDetail);
    }
  }
  for (const Survival& one : cases) {
    if (!one.shortfall.calculated.empty()) {
      answer.say(fmt::format("Without {}, the run has passed, but by arithmetic {}.",
                             one.failure.text(),
                             trouble_text(one.shortfall)));
      break;
    }
  }
  const auto needs_runs = [](const Survival& one) {
    return one.verdict == Verdict::kInconclusive && one.decisive.empty() && !one.fails_anyway &&
           one.load_share == 1 && (one.outage.lacks_effort || one.shortfall.unmet);
  };
  answer.caveat(std::ranges::any_of(cases, needs_runs)
                    ? "A larger --effort would decide the inconclusive cases."
                    : "");
}

std::string reason_of(const Survival& one) {
  if (one.fails_anyway) {
    return "also fails without this loss";
  }
  if (!one.decisive.empty()) {
    return "depends on " + one.decisive;
  }
  if (!one.shortfall.calculated.empty()) {
    return "too busy by arithmetic";
  }
  if (one.load_share < 1 && one.verdict == Verdict::kInconclusive) {
    return "untested at the full load";
  }
  const planning::Outage& outage = one.outage;
  const std::string manner =
      one.verdict != Verdict::kMet && planning::is_silent(one.experiment) ? "if silent: " : "";
  if (outage.lacks_effort) {
    return manner + "a backlog remains";
  }
  if (one.verdict == Verdict::kMet && outage.drains_in > 0s) {
    return "its backlog shrinks";
  }
  if (outage.is_lasting && !one.shortfall.overload) {
    // With the manner, the name of the operation would not fit into 80 columns.
    return fmt::format("{}{}{} {}",
                       manner,
                       whole_percent(outage.unanswered),
                       manner.empty() ? " of " + outage.operation : "",
                       stays_slow(outage) ? "stay slow" : "unanswered");
  }
  if (one.verdict == Verdict::kMet && outage.hits_nothing) {
    return "it has no server";
  }
  if (one.verdict == Verdict::kMet && outage.still_harmed > 0) {
    return percent(two_digits(outage.still_harmed)) + " still fail or wait";
  }
  if (outage.is_lasting && outage.unanswered >= 0.5) {
    return fmt::format("{}{} unanswered", manner, whole_percent(outage.unanswered));
  }
  std::string trouble = trouble_text(one.shortfall);
  if (const auto& unmet = one.shortfall.unmet; unmet && trouble.starts_with(unmet->text)) {
    trouble.insert(0, unmet->verdict == Verdict::kMissed ? "misses " : "may miss ");
  }
  return !trouble.empty()               ? manner + trouble
         : one.verdict == Verdict::kMet ? "sustains the load"
                                        : "too few requests";
}

std::string requests_text(double requests) {
  return grouped(static_cast<std::uint64_t>(std::ceil(requests)));
}

bool has_slow_requests(const Survival& one) {
  return one.outage.has_end() && one.outage.slow > 0;
}

/// A role, unless another of these cases has it too.
std::string name_among(const std::vector<const Survival*>& cases, const Survival& one) {
  const std::string role = lost_parts_words(one.failure.text());
  const auto has_role = [&role](const Survival* other) {
    return lost_parts_words(other->failure.text()) == role;
  };
  return std::ranges::count_if(cases, has_role) > 1 ? one.failure.text() : role;
}

Table table_of(const std::vector<const Survival*>& cases, bool has_addresses) {
  const bool shows_slow =
      std::ranges::any_of(cases, [](const Survival* one) { return has_slow_requests(*one); });
  Table table({{""},
               {"loss", Table::Align::kLeft, 12},
               {"outage", Table::Align::kRight},
               {shows_slow ? "harmed" : "failed", Table::Align::kRight},
               {"afterwards", Table::Align::kLeft, 16}});
  for (const Survival* const one : cases) {
    const planning::Outage& outage = one->outage;
    const bool has_error = has_script_error(*one);
    // A loss may cause no outage, and yet leave a system that misses its objectives.
    const bool has_figures = !has_error && (one->verdict == Verdict::kMet ||
                                            outage.failed + outage.slow > 0 || !outage.has_end());
    table.add_row(
        {mark_cell(one->verdict),
         {printable(has_addresses ? one->failure.text() : name_among(cases, *one))},
         {!has_figures          ? "-"
          : outage.has_end()    ? length_text(outage.length)
          : outage.lacks_effort ? "unknown"
                                : "no end"},
         {outage.has_end() && has_figures ? requests_text(outage.failed + outage.slow) : "-"},
         {has_error ? "a script fails" : printable(reason_of(*one))}});
  }
  return table;
}

/// The survived case with the longest outage; null if no request suffers in any.
const Survival* longest_outage(const std::vector<Survival>& cases) {
  const Survival* longest = nullptr;
  for (const Survival& one : cases) {
    if (one.verdict == Verdict::kMet && one.outage.has_end() &&
        one.outage.failed + one.outage.slow > 0 &&
        (longest == nullptr || one.outage.length > longest->outage.length)) {
      longest = &one;
    }
  }
  return longest;
}

/// "the loss of a server of web or the primary of db"
std::string losses_text(const planning::SurvivalReport& report, Verdict verdict) {
  constexpr std::size_t kNamedMax = 3;
  const std::vector<const Survival*> typical = typical_cases(report.cases);
  std::vector<std::string> names;
  for (const Survival* const one : typical) {
    if (one->verdict == verdict) {
      names.push_back(name_among(typical, *one));
    }
  }
  return names.size() > kNamedMax || names.empty()
             ? fmt::format("{}, in {} of {} cases",
                           survived_text(report.question),
                           std::ranges::count(report.cases, verdict, &Survival::verdict),
                           report.cases.size())
             : "the loss of " + listed(names, "or of");
}

void answer_survival(const planning::SurvivalReport& report, Findings& answer) {
  const Verdict verdict = report.verdict();
  const auto errors = std::ranges::count_if(report.cases, has_script_error);
  const bool has_miss = find_in(report.cases, Verdict::kMissed, &Survival::verdict) != nullptr;
  if (!report.stop_reason.empty() && !(has_miss && report.slice.empty())) {
    answer_stopped(answer, report.stop_reason, report.best_so_far);
  } else if (report.without_failure) {
    answer.answer(verdict,
                  fmt::format("The design fails even without any loss, so mend that first: {}.",
                              harm_clause(*report.without_failure)));
    answer.say(why_not_text(*report.without_failure));
  } else if (errors > 0) {
    answer.answer(verdict,
                  fmt::format("A script fails after {}, in {} of {} cases.",
                              survived_text(report.question),
                              errors,
                              report.cases.size()));
  } else if (std::ranges::all_of(
                 report.cases, [](const Survival& one) { return one.verdict == Verdict::kMet; })) {
    const Survival* const worst = longest_outage(report.cases);
    answer.answer(verdict,
                  fmt::format("{} survives {}{}.",
                              report.slice.empty() ? "The design" : "A slice of " + report.slice,
                              survived_text(report.question),
                              worst == nullptr ? ""
                              : worst->outage.length < 10ms
                                  ? ", although a few requests fail at that moment"
                                  : fmt::format(", {} an outage of up to {}",
                                                worst->outage.is_long() ? "but only after" : "with",
                                                length_text(worst->outage.length))));
  } else {
    answer.answer(
        verdict,
        fmt::format("{} {} survive {}.",
                    report.slice.empty() ? "The design" : "A slice of " + report.slice,
                    has_miss ? "does not" : "may not",
                    losses_text(report, has_miss ? Verdict::kMissed : Verdict::kInconclusive)));
  }
  if (!report.stop_reason.empty() && !report.cases.empty()) {
    answer.caveat(fmt::format("Only {} of {} cases were judged, because the search was {}.",
                              report.cases.size(),
                              report.cases.size() + report.unjudged,
                              report.stop_reason));
  }
}

/// What users notice of the losses that the design survives.
void add_outages(const planning::SurvivalReport& report, Findings& answer) {
  const auto lasting = std::ranges::find_if(report.cases, [](const Survival& one) {
    return one.verdict == Verdict::kMet && one.outage.has_no_end;
  });
  if (lasting != report.cases.end()) {
    answer.say(fmt::format(
        "Without {}, {} of {} requests stay far slower than before, which the objectives allow.",
        lost_parts_words(lasting->failure.text()),
        percent(two_digits(lasting->outage.still_harmed)),
        before_requests(lasting->outage.harmed_operation)));
  }
  if (const Survival* const slow = longest_outage(report.cases);
      slow != nullptr && slow->outage.is_long()) {
    answer.say(why_not_text(slow->shortfall));
    answer.caveat(
        slow->failure.outage_max == Duration::max()
            ? fmt::format("To accept no such outage, ask for \"{} within 30s\".", report.question)
            : "");
  }
}

/// Names the cases that had only trials at a lower load; empty if there are none.
std::string lower_load_text(const std::vector<Survival>& cases) {
  std::vector<std::string> names;
  double share = 1;
  for (const Survival& one : cases) {
    if (one.load_share < 1) {
      names.push_back(one.failure.text());
      share = one.load_share;
    }
  }
  return names.empty()
             ? ""
             : fmt::format(
                   "The worst losses ran at the full load. The others ran at {} of it, so "
                   "their outages may be longer, and their counts are scaled up: {}.",
                   whole_percent(share),
                   fmt::join(names, ", "));
}

/// How many runs the verdicts rest on.
std::string runs_text(const std::vector<Survival>& cases) {
  std::uint32_t most = 0;
  std::vector<const Survival*> copies;
  for (const Survival& one : cases) {
    most = std::max(most, one.runs);
    if (!one.same_as.empty()) {
      copies.push_back(&one);
    }
  }
  return (most > 1 ? fmt::format("A trial is one run, and a close one up to {}.", most)
                   : "A trial is one run.") +
         (copies.empty()
              ? ""
              : fmt::format(" Identical instances share one trial: that of {} also counts for {}.",
                            copies.front()->same_as,
                            copies.front()->failure.text()));
}

}  // namespace

Findings findings_of(const planning::SurvivalReport& report, const Invocation& asked) {
  Findings answer;
  answer_survival(report, answer);
  add_outages(report, answer);
  add_causes(report.cases, answer);
  answer.add(table_of(typical_cases(report.cases), false), Shown::kInBrief);
  answer.add(table_of(collected(report.cases, [](const Survival& one) { return &one; }), true),
             Shown::kInDetail);
  const auto fails_in_silence = [](const Survival& one) {
    return one.verdict == Verdict::kMissed && planning::is_silent(one.experiment) &&
           !one.fails_anyway;
  };
  answer.caveat(
      std::ranges::any_of(report.cases, fails_in_silence)
          ? "\"Silent\" means a power failure. A server that refuses connections, as after "
            "kill, may do less harm."
          : "");
  const bool is_scaled =
      std::ranges::any_of(report.cases, [](const Survival& one) { return one.load_share < 1; });
  answer.label("Basis",
               is_scaled ? "the milder losses ran at a lower load, so their figures are estimates"
               : report.samples.empty()
                   ? ""
                   : "a sample of the instances, with the busiest one and every role");
  if (report.verdict() == Verdict::kMissed &&
      !std::ranges::any_of(report.cases, has_script_error)) {
    answer.next(
        report.without_failure
            ? asked.command("why")
            : asked.command("plan", {}, " --survive " + shell_word(report.question) + " --fix"));
  }
  if (std::ranges::any_of(report.cases, has_slow_requests)) {
    answer.note(
        "Harmed requests fail or are slow: they take over five times the p99 without the fault, "
        "plus 200ms.");
  }
  answer.note(lower_load_text(report.cases));
  for (const InstanceSample& sample : report.samples) {
    answer.note(fmt::format(
        "A sample of {} stands for the {} instances of {}. It has the busiest one and every role.",
        sample.chosen,
        sample.all,
        sample.name));
  }
  answer.note(fmt::format(
      "Each part dies at {} and stays dead. In one trial it refuses connections, and in "
      "another it is silent, as after a power failure; the worse trial counts. {} {}.",
      exact_duration(report.failure_time.count()),
      runs_text(report.cases),
      effort_text(report.effort)));
  answer.note(settled_text(report.settled));
  return answer;
}

}  // namespace napkin::reports
