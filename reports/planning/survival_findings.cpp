#include "reports/planning/survival_findings.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/event_text.h"
#include "reports/planning/check_command.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::reports {

namespace {

using planning::Survival;

Table::Cell verdict_cell(Verdict verdict) {
  return verdict == Verdict::kMet      ? Table::Cell{"yes", Colour::kGreen}
         : verdict == Verdict::kMissed ? Table::Cell{"NO", Colour::kRed}
                                       : Table::Cell{"inconclusive", Colour::kYellow};
}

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
      outage.operation,
      stays_slow(outage) ? "take far longer than before" : "get no answer",
      objective ? "That misses " + objective->text + "."
      : outage.allowed == 0
          ? "Nothing can replace it."
          : fmt::format("No objective covers that, so napkin's own limit of {} applies.",
                        percent(two_digits(outage.allowed))));
}

/// The cause of the first "no" or endless outage of each group.
void add_causes(const std::vector<Survival>& cases, Findings& answer) {
  std::set<std::string> groups;
  for (const Survival& one : cases) {
    if ((one.verdict == Verdict::kMissed || one.outage.is_lasting || one.outage.lacks_effort) &&
        !one.fails_anyway && one.load_share == 1 && groups.insert(one.failure.group).second) {
      answer.say(rule_text(one));
      answer.say(one.outage.lacks_effort ? "" : why_not_text(one.shortfall));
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
  answer.say(std::ranges::any_of(cases, needs_runs)
                 ? "A larger --effort would decide the inconclusive cases."
                 : "");
  answer.say(find_in(cases, Verdict::kMissed, &Survival::verdict) == nullptr ||
                     std::ranges::any_of(cases, has_script_error)
                 ? ""
                 : "With --fix, plan searches for changes and tests them.");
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
  const std::string trouble = trouble_text(one.shortfall);
  return !trouble.empty()               ? manner + trouble
         : one.verdict == Verdict::kMet ? "sustains the load"
                                        : "too few requests";
}

std::string requests_text(double requests) {
  return grouped(static_cast<std::uint64_t>(std::ceil(requests)));
}

bool has_end(const planning::Outage& outage) {
  return !outage.is_lasting && !outage.has_no_end;
}

bool has_slow_requests(const Survival& one) {
  return has_end(one.outage) && one.outage.slow > 0;
}

Table table_of(const std::vector<Survival>& survivals) {
  const bool shows_slow = std::ranges::any_of(survivals, has_slow_requests);
  Table table({{"If this dies", Table::Align::kLeft, 12},
               {"survives", Table::Align::kLeft},
               {"outage", Table::Align::kRight},
               {shows_slow ? "harmed" : "failed", Table::Align::kRight},
               {"afterwards", Table::Align::kLeft, 16}});
  for (const Survival& one : survivals) {
    const planning::Outage& outage = one.outage;
    if (has_script_error(one)) {
      table.add_row({{printable(one.failure.text())},
                     verdict_cell(one.verdict),
                     {"-"},
                     {"-"},
                     {"a script fails"}});
      continue;
    }
    table.add_row({{printable(one.failure.text())},
                   verdict_cell(one.verdict),
                   {has_end(outage)       ? length_text(outage.length)
                    : outage.lacks_effort ? "unknown"
                                          : "no end"},
                   {has_end(outage) ? requests_text(outage.failed + outage.slow) : "-"},
                   {printable(reason_of(one))}});
  }
  return table;
}

/// The case with the longest outage that is long, and survived; null if there is none.
const Survival* longest_outage(const std::vector<Survival>& cases) {
  const Survival* longest = nullptr;
  for (const Survival& one : cases) {
    if (one.verdict == Verdict::kMet && one.outage.is_long() &&
        (longest == nullptr || one.outage.length > longest->outage.length)) {
      longest = &one;
    }
  }
  return longest;
}

/// "Survives any 1 of web: ...".
std::string survival_headline(const planning::SurvivalReport& report) {
  const auto count = [&report](Verdict verdict) {
    return std::ranges::count(report.cases, verdict, &Survival::verdict);
  };
  std::string_view words = report.question;
  const std::string question =
      fmt::format("the loss of {}{}",
                  is_among(take_until(words, " "), "zone region") ? "a " : "",
                  report.question);
  if (!report.stop_reason.empty()) {
    const std::string so_far = fmt::format(
        "{} of {} cases were judged", report.cases.size(), report.cases.size() + report.unjudged);
    return count(Verdict::kMissed) > 0 && report.slice.empty()
               ? fmt::format("Does not survive {}. Only {}, because the search was {}.",
                             question,
                             so_far,
                             report.stop_reason)
               : stopped_text(report.stop_reason, report.best_so_far) +
                     (report.cases.empty() ? "" : " " + so_far + ".");
  }
  if (report.without_failure) {
    return fmt::format("The design fails even without any loss, so mend that first: {}.",
                       trouble_text(*report.without_failure));
  }
  if (const auto failed = std::ranges::count_if(report.cases, has_script_error); failed > 0) {
    return fmt::format(
        "A script fails after {}, in {} of {} cases.", question, failed, report.cases.size());
  }
  const std::int64_t met = count(Verdict::kMet);
  const std::int64_t open = count(Verdict::kInconclusive);
  const auto all = static_cast<std::int64_t>(report.cases.size());
  if (const Survival* const slow = longest_outage(report.cases);
      slow != nullptr && met == all && report.slice.empty()) {
    return fmt::format("Survives {}, but only after an outage of {} if {} {}.",
                       question,
                       length_text(slow->outage.length),
                       slow->failure.text(),
                       planning::is_silent(slow->experiment) ? "falls silent" : "dies");
  }
  const std::string cases = report.samples.empty() ? "cases" : "sampled cases";
  const std::string counts = met == all && all != 1 ? fmt::format("all {} {}", all, cases)
                                                    : fmt::format("{} of {} {}", met, all, cases);
  const std::string answer =
      !report.slice.empty() ? fmt::format("Unconfirmed, on {} of the system, for", report.slice)
      : met == all          ? "Survives"
      : met + open == all   ? "May or may not survive"
                            : "Does not survive";
  return fmt::format("{} {}: {} {}{}.",
                     answer,
                     question,
                     counts,
                     met == all ? "meet the objectives afterwards"
                     : report.cases.front().failure.outage_max == Duration::max()
                         ? "recover"
                         : "recover in time",
                     open > 0 ? fmt::format(", {} are inconclusive", open) : "");
}

/// The worst outage of the cases that meet the objectives; empty if no request suffers.
std::string outage_text(const std::vector<Survival>& cases) {
  const auto harm = [](const Survival& one) {
    return one.verdict == Verdict::kMet
               ? std::pair(one.outage.has_no_end, one.outage.failed + one.outage.slow)
               : std::pair(false, 0.0);
  };
  const auto worst = std::ranges::max_element(cases, {}, harm);
  if (worst == cases.end() || harm(*worst).second == 0) {
    return "";
  }
  const planning::Outage& outage = worst->outage;
  if (outage.has_no_end) {
    return fmt::format(
        "Without {}, {} of {} requests stay far slower than before, which the objectives allow.",
        worst->failure.text(),
        percent(two_digits(outage.still_harmed)),
        outage.harmed_operation);
  }
  return fmt::format(
      "Of the losses that it survives, that of {} is the worst: an outage of {}, with {} failed{} "
      "requests.",
      worst->failure.text(),
      length_text(outage.length),
      requests_text(outage.failed),
      outage.slow > 0 ? fmt::format(" and {} slow", requests_text(outage.slow)) : "");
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

Findings findings_of(const planning::SurvivalReport& report) {
  Findings answer;
  answer.say(survival_headline(report));
  const bool is_told = report.verdict() == Verdict::kMet && longest_outage(report.cases) != nullptr;
  answer.say(is_told ? "" : outage_text(report.cases));
  if (const Survival* const slow = longest_outage(report.cases)) {
    answer.say(why_not_text(slow->shortfall));
    answer.say(
        slow->failure.outage_max == Duration::max()
            ? fmt::format("To accept no such outage, ask for \"{} within 30s\".", report.question)
            : "");
  }
  answer.say(report.without_failure ? why_not_text(*report.without_failure) : "");
  add_causes(report.cases, answer);
  answer.add(table_of(report.cases));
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

Json json_of(const planning::SurvivalReport& report) {
  const Json::Array cases = collected(report.cases, [](const Survival& one) -> Json {
    const planning::Outage& outage = one.outage;
    return Json::Object{
        {"cause",
         one.verdict == Verdict::kMissed || outage.is_long() ? why_not_text(one.shortfall) : ""},
        {"depends_on", one.decisive},
        {"down_seconds", to_seconds(outage.down)},
        {"failed_requests", outage.is_lasting ? Json() : Json(outage.failed)},
        {"outage_seconds", !has_end(outage) ? Json() : Json(to_seconds(outage.length))},
        {"slow_requests", has_end(outage) ? Json(outage.slow) : Json()},
        {"extrapolated_seconds", to_seconds(outage.drains_in)},
        {"fails_anyway", one.fails_anyway},
        {"runs", std::uint64_t{one.runs}},
        {"same_as", one.same_as},
        {"still_harmed", outage.still_harmed},
        {"failed", one.failed},
        {"warnings", one.notices.only(&Notice::is_warning).texts()},
        {"kills", one.failure.addresses},
        {"load_share", one.load_share},
        {"manner", planning::is_silent(one.experiment) ? "silent" : "refuses"},
        {"setting", one.experiment.as_change().text()},
        {"missed", trouble_text(one.shortfall)},
        {"service_returns", one.outage.is_known ? Json(!one.outage.is_lasting) : Json()},
        {"verdict", to_string(one.verdict)}};
  });
  const Json::Array samples = collected(report.samples, [](const InstanceSample& one) -> Json {
    return Json::Object{
        {"all", std::uint64_t{one.all}}, {"chosen", std::uint64_t{one.chosen}}, {"name", one.name}};
  });
  return versioned(
      {{"best_so_far", guess_json(report.best_so_far)},
       {"cases", cases},
       {"settled", report.settled},
       {"complete", report.stop_reason.empty()},
       {"incomplete_reason", report.stop_reason},
       {"samples", samples},
       {"without_failure", report.without_failure ? trouble_text(*report.without_failure) : ""},
       {"verdict", to_string(report.verdict())}},
      "survive",
      {{"down_seconds", "s"},
       {"extrapolated_seconds", "s"},
       {"failed", "ratio"},
       {"failed_requests", "requests"},
       {"load_share", "ratio"},
       {"outage_seconds", "s"},
       {"slow_requests", "requests"},
       {"still_harmed", "ratio"}});
}

}  // namespace napkin::reports
