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

#include "reports/planning/availability_findings.h"
#include "reports/planning/month_charts.h"
#include "reports/planning/plan_basis.h"
#include "reports/planning/plan_charts.h"
#include "reports/planning/plan_decision.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::PlanStep;
using planning::WholePlan;

void add_months(const WholePlan& plan, Findings& answer) {
  Table table({{"Month", Table::Align::kLeft},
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
  answer.begin_section("Load and capacity by month");
  answer.add(std::vector{load_chart(plan)});
  answer.add(std::move(table), Findings::Shown::kInDocuments);
  answer.note(
      "Needed is the peak with the reserve. Confirmed is the highest load at which "
      "runs of the fleet met all conditions.",
      Findings::Shown::kInDocuments);
}

void add_outlook(const WholePlan& plan, Findings& answer) {
  Table table({{"Resource of today's fleet", Table::Align::kLeft, 16},
               {"used today", Table::Align::kRight},
               {"full in", Table::Align::kLeft},
               {"by", Table::Align::kLeft}});
  for (const planning::ResourceOutlook& resource : plan.resources) {
    table.add_row({{printable(resource.name)},
                   {fmt::format("{:.0f}%", 100 * resource.level)},
                   {resource.full_in ? plan.keys.date_of(*resource.full_in) : "later"},
                   {resource.is_data ? "arithmetic" : "extrapolation"}});
  }
  answer.add(std::move(table));
  answer.note(
      "These months are unconfirmed. They assume no purchase, no reserve, no fault, and a use that "
      "grows in proportion to the load.");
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
      seconds ? fmt::format("It copies {} ({} of the data) at {}/s, which takes {} by arithmetic; "
                            "no run confirms that.",
                            planning::amount(move.moved_bytes.value_or(0), "B"),
                            whole_percent(move.moved_share),
                            planning::amount(move.bytes_per_second, "B"),
                            rough_time(*seconds))
              : "Its duration is unknown, because planning.data has no size for it.");
}

void add_purchases(const WholePlan& plan, Findings& answer) {
  Table table({{"When", Table::Align::kLeft},
               {"change", Table::Align::kLeft, 20},
               {"a month", Table::Align::kRight},
               {"enough through", Table::Align::kLeft}});
  std::vector<std::string> reshardings;
  for (const PlanStep& one : plan.steps) {
    const PlanStep* const step = &one;
    const std::string sign = step->extra_dollars < 0 ? "-" : "+";
    for (std::size_t index = 0; index < step->changes.size(); ++index) {
      const planning::StepChange& change = step->changes[index];
      const bool is_first = index == 0;
      table.add_row({{is_first ? when_needed(plan, *step) : ""},
                     {printable(changes_text({change}))},
                     {is_first ? sign + money(std::abs(step->extra_dollars), plan.currency) : ""},
                     {is_first ? plan.keys.date_of(step->last_month) : ""}});
    }
    if (!step->reason) {
      continue;
    }
    table.add_note(printable(fmt::format(
        "Without it, at {}: {}.",
        load_text_of(plan, plan.demand[static_cast<std::size_t>(step->first_month)].needed),
        limit_text(*step->reason))));
    for (const planning::Resharding& move : step->reshardings) {
      reshardings.push_back(resharding_sentence(plan, *step, move));
    }
  }
  answer.begin_section("Purchases");
  const std::int64_t last = plan.steps.back().last_month;
  answer.say(!table.empty()             ? ""
             : last == plan.keys.months ? "None."
                                        : fmt::format("None through {}.", plan.keys.date_of(last)));
  answer.add(std::move(table));
  for (const std::string& sentence : reshardings) {
    answer.say(sentence);
  }
  for (const planning::ResourceCourse& course : plan.courses) {
    answer.add(std::vector{resource_chart(plan, course)});
  }
}

void add_bills(const WholePlan& plan, Findings& answer) {
  const std::string last = plan.keys.date_of(std::ssize(plan.bills) - 1);
  answer.begin_section("The bill");
  answer.say(plan.dead_end ? cost_sentence(plan) : "");
  answer.add(std::vector{cost_chart(plan)});
  answer.add(bill_table(plan.bills.front(), "Today"), Findings::Shown::kInDocuments);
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
  answer.begin_section("Latency over load");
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
    answer.say(fmt::format(
        "The work was {}, so {}.",
        plan.stop_reason,
        plan.is_decided ? "some details below are missing" : "this plan is incomplete"));
    return;
  }
  if (const std::optional<planning::Guess>& best = plan.best_so_far) {
    answer.say(fmt::format("This plan is unfinished. The busiest month probably needs {}{}.",
                           best->settings.empty() ? "no purchase" : "",
                           fmt::join(best->settings, " and ")));
  }
  answer.say(stopped_text(plan.stop_reason, plan.best_so_far, plan.currency));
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
  answer.begin_section("Faults and their cost");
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

Findings findings_of(const WholePlan& plan, const std::string& command) {
  Findings answer;
  (plan.stop_reason.empty() ? add_decision : add_unfinished_decision)(plan, answer);
  if (plan.today) {
    answer.add(html::picture_of(html::view_of(*plan.today)));
    answer.note(plan.name + " at today's peak, with today's fleet.", Findings::Shown::kInDocuments);
  }
  if (!plan.steps.empty()) {
    add_purchases(plan, answer);
  }
  if (!plan.bills.empty()) {
    add_bills(plan, answer);
  }
  if (plan.today || !plan.steps.empty()) {
    add_months(plan, answer);
  }
  if (plan.today) {
    add_outlook(plan, answer);
  }
  if (!plan.curve.empty()) {
    add_latencies(plan, answer);
  }
  add_faults(plan, answer);
  if (plan.today) {
    add_assumptions(plan, answer);
  }
  answer.begin_section("To repeat this plan");
  answer.add_command(command);
  answer.note(effort_text(plan.effort) + ".");
  return answer;
}

}  // namespace napkin::reports
