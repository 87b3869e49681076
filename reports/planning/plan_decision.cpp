#include "reports/planning/plan_decision.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/planning/availability_findings.h"
#include "reports/planning/interim_text.h"
#include "reports/planning/plain_words.h"
#include "reports/planning/plan_reasons.h"
#include "reports/planning/search_text.h"
#include "reports/verdicts.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

namespace {

using planning::PlanStep;
using planning::WholePlan;

using Shown = Findings::Shown;

/// Empty unless the new servers are shards.
std::string split_text(const PlanStep& step) {
  const auto parts = collected(step.reshardings, [](const planning::Resharding& one) {
    return fmt::format("the data of {} into {} parts", one.component, one.to);
  });
  return parts.empty() ? "" : " (splitting " + listed(parts) + ")";
}

/// "Grow web from 6 to 9 servers now, for $120 more a month". The appendix has the keys.
std::string purchase_clause(const WholePlan& plan, const PlanStep& step) {
  return fmt::format("{} {}, {}",
                     step.hardware.empty()
                         ? "Change " + changes_text(step.changes)
                         : "Grow " + hardware_text(step.hardware) + split_text(step),
                     when_needed(plan, step),
                     step.extra_dollars < 0.5
                         ? "at no further cost"
                         : "for " + money(step.extra_dollars, plan.currency) + " more a month");
}

std::vector<const PlanStep*> purchases_of(const WholePlan& plan) {
  std::vector<const PlanStep*> purchases;
  for (const PlanStep& step : plan.steps) {
    if (step.reason) {
      purchases.push_back(&step);
    }
  }
  return purchases;
}

/// The step that gives servers back right after this one; null if there is none.
const PlanStep* release_after(const WholePlan& plan, const PlanStep& step) {
  const PlanStep* const next = &step == &plan.steps.back() ? nullptr : &step + 1;
  return next != nullptr && !next->reason && !next->changes.empty() ? next : nullptr;
}

std::string purchase_sentence(const WholePlan& plan) {
  const std::vector<const PlanStep*> purchases = purchases_of(plan);
  const std::int64_t last = plan.steps.back().last_month;
  const std::string until =
      plan.keys.month_name(last) + (last == plan.keys.months ? ", where the plan ends" : "");
  if (purchases.empty()) {
    return fmt::format("{} servers are enough through {}.",
                       plan.verdict() == Verdict::kMet ? "Buy nothing: today's" : "Today's",
                       until);
  }
  const std::size_t more = purchases.size() - 1;
  if (const PlanStep* const release = release_after(plan, *purchases[0]);
      release != nullptr && more == 0) {
    return fmt::format(
        "{}, and give back what the peak needed in {}. That carries the load through {}.",
        purchase_clause(plan, *purchases[0]),
        plan.keys.month_name(release->first_month),
        until);
  }
  return fmt::format("{}. {} through {}.",
                     purchase_clause(plan, *purchases[0]),
                     more == 0   ? "That is enough"
                     : more == 1 ? "One later purchase carries the load"
                                 : fmt::format("{} later purchases carry the load", more),
                     until);
}

std::string dead_end_sentence(const WholePlan& plan) {
  const planning::DeadEnd& end = *plan.dead_end;
  return fmt::format(
      "{} the load {}.",
      end.limit.verdict == Verdict::kMissed
          ? "No purchase that this plan may choose carries"
          : "It is open whether any purchase that this plan may choose carries",
      end.month == 0 ? "of today" : fmt::format("from {} on", plan.keys.month_name(end.month)));
}

std::string promise_sentence(const WholePlan& plan) {
  return fmt::format(
      "simulations {} that each fleet carries its peak{}{}",
      std::ranges::any_of(plan.steps, [](const PlanStep& one) { return one.doubt.has_value(); })
          ? "suggest"
          : "confirm",
      plan.keys.reserve > 0 ? " with the reserve" : "",
      plan.keys.survive ? ", also after " + survived_text(*plan.keys.survive) : "");
}

std::string availability_sentence(const WholePlan& plan) {
  const auto worst = std::ranges::max_element(plan.availability, {}, [](const auto& one) {
    return std::tuple(one.verdict() == Verdict::kMissed,
                      one.verdict() == Verdict::kInconclusive,
                      one.failed_requests() /
                          std::max(one.operations.empty() ? 0 : one.operations[0].requests, 1.0));
  });
  return "Over a month with the assumed rates of faults, " + availability_clause(*worst) + ".";
}

/// Everything that is missed or unsure comes before the purchases.
void add_failures(const WholePlan& plan, Findings& answer) {
  if (plan.dead_end) {
    answer.say(dead_end_sentence(plan));
    answer.say(fmt::format(
        "{} {}.",
        plan.dead_end->settings.empty() ? "The reason:" : "With the best of its choices,",
        limit_in_words(plan, plan.dead_end->limit, nullptr)));
    answer.say(why_not_text(plan.dead_end->limit.shortfall, false));
  }
  if (const auto& end = plan.unavailable) {
    answer.say(fmt::format(
        "No purchase that this plan may choose {}meets the availability from {} on: {}.",
        end->limit.verdict == Verdict::kMissed ? "" : "certainly ",
        plan.keys.month_name(end->month),
        trouble_text(end->limit.shortfall)));
    answer.say(why_not_text(end->limit.shortfall, false));
    return;
  }
  for (const planning::AvailabilityReport& report : plan.availability) {
    answer.say(report.verdict() == Verdict::kMet ? "" : availability_clause(report) + ".");
  }
}

void add_further_news(const WholePlan& plan, Findings& answer) {
  std::vector<std::string> lasting;
  for (const planning::AvailabilityReport& report : plan.availability) {
    for (const planning::FaultCost& fault : report.faults) {
      if (!fault.recovers) {
        add_once(lasting, fault.name);
      }
    }
  }
  if (!lasting.empty()) {
    answer.caveat(fmt::format(
        "The true availability is lower: service had not returned minutes after a fault of {}.",
        fmt::join(lasting, ", ")));
  }
  for (const PlanStep& step : plan.steps) {
    if (!step.reason && !step.changes.empty()) {
      answer.say(fmt::format(
          "After the peak, change {} in {}.",
          step.hardware.empty() ? changes_text(step.changes) : hardware_text(step.hardware),
          plan.keys.month_name(step.first_month)));
    }
  }
}

std::string reason_sentence(const WholePlan& plan, const PlanStep& step) {
  const std::string month = plan.keys.month_name(step.first_month);
  return fmt::format(
      "{}, without the purchase, {}.",
      step.first_month == 0                  ? "Already today"
      : release_after(plan, step) != nullptr ? "In " + month
                                             : "From " + month + " on",
      limit_in_words(plan, *step.reason, step.without_it ? &*step.without_it : nullptr));
}

/// Another purchase, or else the same one at another time.
std::string alternative_sentence(const WholePlan& plan) {
  const std::vector<const PlanStep*> purchases = purchases_of(plan);
  const PlanStep& first = *purchases.front();
  if (const std::optional<planning::Alternative>& other = plan.alternative) {
    return fmt::format(
        "The next best choice is to {}, for {} more a month; it has had only the first tests.",
        other->hardware.empty() ? "change " + changes_text(other->changes)
                                : "grow " + hardware_text(other->hardware),
        money(other->extra_dollars, plan.currency));
  }
  if (&first != &plan.steps.front() && first.without_it && !first.without_it->is_data) {
    const double carried = (&first - 1)->confirmed_load;
    std::int64_t month = first.first_month;
    while (month <= plan.keys.months &&
           plan.demand[static_cast<std::size_t>(month)].peak <= carried) {
      ++month;
    }
    if (month > first.first_month) {
      return fmt::format("The next best choice is to use up the reserve, and {}.",
                         month > plan.keys.months ? "buy nothing"
                                                  : "have the servers only by the start of " +
                                                        plan.keys.month_name(month));
    }
  }
  return purchases.size() > 1
             ? "The next best choice is to make the later purchases together with the first."
             : "None of the other choices of this plan can take the place of this purchase.";
}

/// When to order, or to plan again. The use of a nearly idle resource would be no useful alarm.
std::string sign_sentence(const WholePlan& plan) {
  constexpr double kTellingUse = 0.3;
  const std::vector<const PlanStep*> purchases = purchases_of(plan);
  const std::int64_t lead = plan.keys.lead_months;
  if (lead > 0 && !purchases.empty()) {
    const std::int64_t month = purchases.front()->first_month - lead;
    return fmt::format("Delivery takes {} month{}, so order {}.",
                       lead,
                       lead == 1 ? "" : "s",
                       month > 0    ? "before " + plan.keys.month_name(month)
                       : month == 0 ? "now"
                                    : "now; even so, it arrives too late");
  }
  if (!plan.sign) {
    return "";
  }
  const planning::ResourceUse& sign = *plan.sign;
  const bool is_last = sign.month == plan.steps.back().last_month;
  const double load = plan.demand[static_cast<std::size_t>(sign.month)].load;
  return fmt::format(fmt::runtime(is_last ? "Plan again if {} before {}."
                                          : "Order when {}, which the plan expects in {}."),
                     sign.level < kTellingUse
                         ? "the load passes " + load_words(plan, load)
                         : fmt::format("{} is over {} {}",
                                       resource_words(sign.name),
                                       whole_percent(sign.level),
                                       sign.is_data ? "full" : "busy at the daily peak"),
                     plan.keys.month_name(sign.month));
}

/// Compares the plan with the use that `--max` advises.
std::string advised_use_sentence(const WholePlan& plan) {
  const auto at_peak = [&plan](const PlanStep& step) {
    const planning::MonthDemand& demand = plan.demand[static_cast<std::size_t>(step.last_month)];
    return step.busiest ? step.busiest->level * demand.peak / demand.needed : 0;
  };
  const PlanStep& worst = *std::ranges::max_element(plan.steps, {}, at_peak);
  if (!worst.busiest) {
    return "";
  }
  const std::string advised = whole_percent(kAdvisedUse);
  const std::string with_reserve =
      plan.keys.reserve > 0
          ? fmt::format(" ({} with the reserve)", whole_percent(worst.busiest->level))
          : "";
  if (at_peak(worst) < kAdvisedUse + 0.005) {
    return fmt::format(
        "No server passes the advised {} at a planned peak; the busiest is {}, at {}{}.",
        advised,
        resource_words(worst.busiest->name),
        whole_percent(at_peak(worst)),
        with_reserve);
  }
  return fmt::format(
      "At the peak of {}, {} is {} busy{}. That is above the advised {}, because the plan buys "
      "only "
      "what the objectives need. To stay below it, set planning.reserve to {}.",
      plan.keys.date_of(worst.last_month),
      resource_words(worst.busiest->name),
      whole_percent(at_peak(worst)),
      with_reserve,
      advised,
      whole_percent(std::ceil(20 * (kBusyMost / kAdvisedUse - 1)) / 20));
}

}  // namespace

std::string load_text_of(const WholePlan& plan, double load) {
  return planning::amount(load, plan.parameter.unit());
}

std::string load_words(const WholePlan& plan, double load) {
  const bool is_rate = plan.parameter.unit() == "1/s";
  return is_rate ? with_prefix(round_to_digits(load, 3)) + " requests a second"
         : plan.keys.growth.of == "load"
             ? load_text_of(plan, load)
             : fmt::format("{} ({})", load_text_of(plan, load), plan.keys.growth.of);
}

std::string hardware_text(const std::vector<planning::HardwareChange>& changes) {
  return listed(collected(changes, [](const planning::HardwareChange& one) {
    return fmt::format("{} from {} to {} {}", one.component, one.from, one.to, one.things);
  }));
}

std::string when_needed(const WholePlan& plan, const PlanStep& step) {
  return step.first_month == 0
             ? "now"
             : (step.reason ? "before " : "from ") + plan.keys.month_name(step.first_month);
}

std::string changes_text(const std::vector<planning::StepChange>& changes) {
  const auto text = [](const planning::StepChange& change) {
    return fmt::format(
        "{}{} to {}", change.path, change.from.empty() ? "" : " from " + change.from, change.to);
  };
  return fmt::format("{}", fmt::join(collected(changes, text), " and "));
}

std::string limit_text(const planning::Limit& limit) {
  if (!limit.without_price.empty()) {
    return fmt::format("there is no price for {}", fmt::join(limit.without_price, ", "));
  }
  const std::string text = limit.arithmetic ? exclusion_text(*limit.arithmetic)
                           : limit.misfit   ? misfit_text(*limit.misfit)
                                            : trouble_text(limit.shortfall);
  if (text.empty() || limit.verdict == Verdict::kMissed) {
    return text.empty() ? "no run confirms the load" : text;
  }
  const std::optional<ExpectationResult>& unmet = limit.shortfall.unmet;
  if (!unmet || unmet->verdict != Verdict::kInconclusive || is_too_close_to_tell(*unmet)) {
    return text + ", which is too close to tell";
  }
  const bool names_objective = text.find(unmet->text) != std::string::npos;
  const bool adds_reason = names_objective && !text.ends_with(unmet->reason);
  return text + ", which is undecided" + (adds_reason ? ": " + unmet->reason : "");
}

std::string cost_sentence(const WholePlan& plan) {
  const bool is_bound = std::ranges::any_of(
      plan.bills, [](const planning::Bill& bill) { return !bill.without_price.empty(); });
  const planning::Bill& first = plan.bills.front();
  const planning::Bill& last = plan.bills.back();
  const auto months = static_cast<std::int64_t>(plan.bills.size()) - 1;
  const auto amount = [&plan](double dollars) { return money(dollars, plan.currency); };
  const bool buys_now = !plan.steps.front().changes.empty();
  const std::string bill =
      is_bound ? std::string(buys_now ? "With today's purchase, but without" : "Without") +
                     " the parts that have no price, the bill"
      : buys_now ? "With today's purchase, the whole bill"
                 : "The whole bill";
  const double rise = last.dollars - first.dollars;
  const auto highest = std::ranges::max_element(plan.bills, {}, &planning::Bill::dollars);
  const std::string peak = highest->dollars > 1.01 * std::max(first.dollars, last.dollars)
                               ? fmt::format(" It is highest in {}, at {}.",
                                             plan.keys.month_name(highest - plan.bills.begin()),
                                             amount(highest->dollars))
                               : "";
  if (months == 0 || amount(first.dollars) == amount(last.dollars)) {
    return fmt::format("{} is {} a month.{}", bill, amount(first.dollars), peak);
  }
  const double machines = last.machine_dollars - first.machine_dollars;
  const double storage = last.storage_dollars - first.storage_dollars;
  std::vector<std::string> parts;
  for (const auto& [name, dollars] :
       {std::pair("machines", machines),
        std::pair("storage", storage),
        std::pair("what is paid by use, such as traffic", rise - machines - storage)}) {
    if (std::abs(dollars) >= 0.5) {
      parts.push_back(
          fmt::format("{}{} for {}", dollars < 0 ? "-" : "+", amount(std::abs(dollars)), name));
    }
  }
  return fmt::format("{} {} from {} a month today to {} in {}: {}. The next {} cost {}{}.",
                     bill,
                     rise < 0 ? "falls" : "rises",
                     amount(first.dollars),
                     amount(last.dollars),
                     plan.keys.month_name(months),
                     fmt::join(parts, ", "),
                     months == 1 ? "month will" : fmt::format("{} months", months),
                     amount(plan.total_dollars()),
                     months == 1 ? "" : " together") +
         peak;
}

void add_decision(const WholePlan& plan, Findings& answer) {
  add_failures(plan, answer);
  if (plan.steps.empty()) {
    answer.say(fmt::format("The system must carry {} today.",
                           load_words(plan, plan.demand.front().needed)));
    return;
  }
  answer.say(purchase_sentence(plan));
  const std::vector<const PlanStep*> purchases = purchases_of(plan);
  answer.say(growth_sentence(plan));
  answer.say(purchases.empty() ? "" : reason_sentence(plan, *purchases.front()));
  answer.say(outages_sentence(plan));
  answer.say(sign_sentence(plan));
  answer.say(plan.dead_end || plan.bills.empty() ? "" : cost_sentence(plan));
  answer.say(purchases.empty() || !plan.today ? "" : alternative_sentence(plan), Shown::kInDetail);
  add_further_news(plan, answer);
  const auto has_doubt = [](const PlanStep& step) { return step.doubt.has_value(); };
  if (const auto step = std::ranges::find_if(plan.steps, has_doubt); step != plan.steps.end()) {
    answer.qualify(fmt::format(
        "the simulations do not prove it for {}, and the plan buys nothing for that doubt",
        plan.keys.month_name(step->last_month)));
  }
}

void add_grounds(const WholePlan& plan, Findings& answer) {
  if (plan.dead_end) {
    const std::vector<std::string>& fleet = plan.dead_end->settings;
    answer.say(fmt::format("At the dead end{}: {}. planning.vary can allow other changes.",
                           fleet.empty() ? "" : ", with " + listed(fleet),
                           limit_text(plan.dead_end->limit)));
  }
  if (plan.steps.empty()) {
    return;
  }
  answer.label("Basis", promise_sentence(plan));
  for (const PlanStep& step : plan.steps) {
    if (step.reason) {
      const planning::MonthDemand& demand = plan.demand[static_cast<std::size_t>(step.first_month)];
      answer.say(fmt::format("Change {} {}. Without that, at {}: {}.",
                             changes_text(step.changes),
                             when_needed(plan, step),
                             load_text_of(plan, demand.needed),
                             limit_text(*step.reason)));
    }
    if (step.doubt) {
      answer.caveat(fmt::format("Unproven for {}: {}. A larger --effort would decide it.",
                                plan.keys.month_name(step.last_month),
                                harm_clause(*step.doubt)));
    }
  }
  answer.say(advised_use_sentence(plan));
  answer.say(plan.availability.empty() ? "--availability tells the cost of faults."
                                       : availability_sentence(plan));
}

}  // namespace napkin::reports
