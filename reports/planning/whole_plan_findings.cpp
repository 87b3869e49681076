#include "reports/planning/whole_plan_findings.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/html/system_picture.h"
#include "reports/planning/availability_findings.h"
#include "reports/planning/margin_findings.h"
#include "reports/planning/month_charts.h"
#include "reports/planning/plain_words.h"
#include "reports/planning/plan_basis.h"
#include "reports/planning/plan_charts.h"
#include "reports/planning/plan_decision.h"
#include "reports/planning/plan_reasons.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::PlanStep;
using planning::WholePlan;
using Shown = Findings::Shown;

void add_months(const WholePlan& plan, Findings& answer) {
  Table table({{"month", Table::Align::kLeft},
               {"peak", Table::Align::kRight},
               {"needed", Table::Align::kRight},
               {"confirmed", Table::Align::kRight},
               {"bill", Table::Align::kRight},
               {"", Table::Align::kLeft, 8}});
  for (std::size_t index = 0; index < plan.demand.size(); ++index) {
    const auto month = static_cast<std::int64_t>(index);
    const PlanStep* const step = step_in(plan, month);
    const planning::MonthDemand& demand = plan.demand[index];

    const bool buys = step != nullptr && !step->changes.empty() && step->first_month == month;
    table.add_row(
        {{plan.keys.date_of(month)},
         {load_text_of(plan, demand.peak)},
         {load_text_of(plan, demand.needed)},
         {step == nullptr ? (plan.dead_end ? "none" : "open")
                          : load_text_of(plan, step->confirmed_load)},
         {index >= plan.bills.size() ? "-" : money(plan.bills[index].dollars, plan.currency)},
         {!buys          ? ""
          : step->reason ? "purchase"
                         : "release"}});
  }
  answer.begin_section("Load and capacity by month", Shown::kInDocuments);
  answer.add(std::vector{load_chart(plan)});
  answer.add(std::move(table), Findings::Shown::kInDocuments);
  answer.note(
      "Needed is the peak with the reserve. Confirmed is the highest load at which "
      "runs of the fleet met all conditions.",
      Findings::Shown::kInDocuments);
}

void add_outlook(const WholePlan& plan, Findings& answer) {
  static constexpr std::string_view kReliefs[] = {"yes", "if its data is split", "no"};
  Table table({{"resource", Table::Align::kLeft, 16},
               {"used today", Table::Align::kRight},
               {"full in", Table::Align::kLeft},
               {"more servers help", Table::Align::kLeft}});
  for (const planning::ResourceOutlook& resource : plan.resources) {
    table.add_row({{printable(resource_words(resource.name))},
                   {fmt::format("{:.0f}%", 100 * resource.level)},
                   {resource.full_in ? plan.keys.month_name(*resource.full_in)
                                     : "after " + plan.keys.month_name(plan.keys.months)},
                   {std::string(kReliefs[static_cast<std::size_t>(resource.relief)])}});
  }
  answer.begin_section("What runs out without a purchase");
  answer.add(std::move(table));
  answer.note(
      "These months are estimates. They assume that nothing fails, and that the use grows with the "
      "load. A purchase comes earlier, because it also covers the reserve and failures, and "
      "because "
      "a system gets slow before it is full.");
  for (const planning::ResourceCourse& course : plan.courses) {
    answer.add(std::vector{resource_chart(plan, course)});
  }
}

void add_margins(const WholePlan& plan, Findings& answer) {
  if (!plan.month_of_margins) {
    return;
  }
  const std::string when = fmt::format("At the peak of {}, with that month's servers{},",
                                       plan.keys.month_name(*plan.month_of_margins),
                                       plan.keys.survive ? " and without a failure" : "");
  answer.begin_section("How wrong the guesses may be");
  answer.say(plan.margins.empty()
                 ? when + " any one of them may be 10 times worse."
                 : when + " the objectives hold up to about these values, one at a time. " +
                       measure_first_text(plan.margins));
  answer.add(margins_table(plan.margins));
}

std::string resharding_sentence(const WholePlan& plan,
                                const PlanStep& step,
                                const planning::Resharding& move) {
  const std::optional<double> seconds = move.seconds();
  return fmt::format(
      "{} needs a resharding from {} to {} shards {}. {}",
      move.component,
      move.from,
      move.to,
      when_needed(plan, step),
      seconds ? fmt::format("It copies {} ({} of the data) at {}/s, which takes an estimated {}.",
                            planning::amount(move.moved_bytes.value_or(0), "B"),
                            whole_percent(move.moved_share),
                            planning::amount(move.bytes_per_second, "B"),
                            rough_time(*seconds))
              : "Its duration is unknown, because the plan lacks the size of that data.");
}

void add_purchases(const WholePlan& plan, Findings& answer) {
  Table table({{"when", Table::Align::kLeft},
               {"change", Table::Align::kLeft, 20},
               {"a month", Table::Align::kRight},
               {"enough through", Table::Align::kLeft}});
  std::vector<std::string> reshardings;
  std::size_t rows = 0;
  for (const PlanStep& step : plan.steps) {
    if (step.changes.empty()) {
      continue;
    }
    table.add_row({{when_needed(plan, step)},
                   {printable(step.hardware.empty() ? changes_text(step.changes)
                                                    : hardware_text(step.hardware))},
                   {(step.extra_dollars < 0 ? "-" : "+") +
                    money(std::abs(step.extra_dollars), plan.currency)},
                   {plan.keys.month_name(step.last_month)}});
    if (!step.reason) {
      ++rows;
      continue;
    }
    // The summary has the reason for the first purchase.
    if (rows++ > 0) {
      const std::int64_t order =
          std::max<std::int64_t>(step.first_month - plan.keys.lead_months, 0);
      table.add_note(printable(fmt::format(
          "Without it, {}.{}",
          limit_in_words(plan, *step.reason, step.without_it ? &*step.without_it : nullptr),
          plan.keys.lead_months == 0 ? ""
          : order == 0               ? " Order now."
                                     : " Order before " + plan.keys.month_name(order) + ".")));
    }
    for (const planning::Resharding& move : step.reshardings) {
      reshardings.push_back(resharding_sentence(plan, step, move));
    }
  }
  if (rows > 0) {
    answer.begin_section("Purchases",
                         rows > 1 || !reshardings.empty() ? Shown::kEverywhere : Shown::kInDetail);
  }
  answer.add(std::move(table));
  for (const std::string& sentence : reshardings) {
    answer.say(sentence);
  }
}

void add_bills(const WholePlan& plan, Findings& answer) {
  const std::string last = plan.keys.month_name(std::ssize(plan.bills) - 1);
  answer.begin_section("The lines of the bill", Shown::kInDetail);
  answer.add(bill_table(plan.bills.front(), "Today"), Shown::kInDocuments);
  if (plan.bills.size() > 1) {
    answer.add(bill_table(plan.bills.back(), "In " + last));
  }
  for (const std::string& note : planning::notes_of(plan.bills.back())) {
    answer.note(note);
  }
  answer.note(prices_text(plan));
  answer.note("A run of each fleet measured the bytes; the bills scale them with the load.");
}

void add_latencies(const WholePlan& plan, Findings& answer) {
  const PlanStep& last = plan.steps.back();
  answer.begin_section("Latency over load", Shown::kInDetail);
  answer.say(fmt::format("These runs have the fleet of {}, without a fault.",
                         plan.keys.date_of(last.last_month)));
  answer.add(
      latency_charts(plan.curve, plan.parameter, {{"confirmed", last.confirmed_load, true}}));
  answer.add(latency_table(plan.curve, plan.parameter));
  const auto is_thin = [&last](const planning::LoadPoint& one) {
    return one.load < last.confirmed_load && one.row.verdict == to_string(Verdict::kInconclusive);
  };
  answer.note(!last.doubt && std::ranges::any_of(plan.curve, is_thin)
                  ? "A low load may have too few requests for a verdict. The plan rests on the "
                    "confirmed load."
                  : "");
}

/// What a stopped plan knows, and what it lacks.
void add_unfinished_decision(const WholePlan& plan, Findings& answer) {
  const std::int64_t last = plan.steps.empty() ? -1 : plan.steps.back().last_month;
  if (last == plan.keys.months || plan.dead_end) {
    add_decision(plan, answer);
    answer.caveat(
        fmt::format("The work was {}, so {}.",
                    plan.stop_reason,
                    plan.is_decided ? "some details below are missing" : "this plan is incomplete"),
        true);
    answer.qualify(plan.is_decided ? "" : "this plan is incomplete");
    return;
  }
  answer_stopped(answer, plan.stop_reason, plan.best_so_far, plan.currency);
  if (!plan.steps.empty()) {
    add_decision(plan, answer);
  } else if (plan.finding_so_far) {
    answer.say(guess_text(plan.finding_so_far, plan.currency));
  }
}

void add_faults(const WholePlan& plan, Findings& answer) {
  if (plan.availability.empty()) {
    return;
  }
  answer.begin_section("Faults and their cost", Shown::kInDetail);
  const auto fleet = [&plan](const PlanStep& step) {
    return "With the fleet and the load of " + plan.keys.date_of(step.last_month);
  };
  if (plan.availability.size() > 1) {
    answer.say(fmt::format(
        "{}, {}.", fleet(plan.steps.front()), availability_clause(plan.availability.front())));
  }
  answer.say(fleet(plan.availability.size() > 1 ? plan.steps.back() : plan.steps.front()) +
             ", the figures are as follows.");
  add_availability(plan.availability.back(), answer);
}

}  // namespace

const PlanStep* step_in(const WholePlan& plan, std::int64_t month) {
  const auto found = std::ranges::find_if(plan.steps, [month](const PlanStep& step) {
    return step.first_month <= month && month <= step.last_month;
  });
  return found == plan.steps.end() ? nullptr : &*found;
}

Findings findings_of(const WholePlan& plan, const Invocation& asked, const std::string& command) {
  Findings answer;
  (plan.stop_reason.empty() ? add_decision : add_unfinished_decision)(plan, answer);
  if (plan.today) {
    answer.add(html::picture_of(html::view_of(*plan.today)));
    answer.note(plan.name + " at today's peak, with today's servers.", Shown::kInDocuments);
  }
  add_purchases(plan, answer);
  if (plan.today) {
    add_outlook(plan, answer);
  }
  add_margins(plan, answer);
  if (plan.today || !plan.steps.empty()) {
    add_months(plan, answer);
  }
  if (!plan.bills.empty()) {
    answer.begin_section("The bill", Shown::kInDocuments);
    answer.say(plan.dead_end ? cost_sentence(plan) : "");
    answer.add(std::vector{cost_chart(plan)});
  }
  answer.begin_section(
      "Appendix for engineers",
      plan.steps.empty() && !plan.dead_end ? Shown::kInDocuments : Shown::kInDetail);
  add_grounds(plan, answer);
  answer.place_caveats();
  if (!plan.bills.empty()) {
    add_bills(plan, answer);
  }
  if (!plan.curve.empty()) {
    add_latencies(plan, answer);
  }
  add_faults(plan, answer);
  if (plan.today) {
    add_assumptions(plan, answer);
  }
  answer.begin_section("The method", Shown::kInDetail);
  answer.add_verbatim(command, Shown::kInDocuments);
  answer.note(effort_text(plan.effort) + ".");
  if (plan.dead_end && plan.dead_end->month == 0) {
    answer.next(asked.command(
        "plan",
        {},
        " --fix" + (plan.keys.survive ? " --survive " + shell_word(*plan.keys.survive) : "") +
            (plan.keys.reserve > 0 ? " --reserve " + whole_or_exact(plan.keys.reserve) : "")));
  }
  return answer;
}

}  // namespace napkin::reports
