#include "reports/planning/plan_basis.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/cost/price_sources.h"
#include "reports/planning/availability_findings.h"
#include "reports/planning/margin_findings.h"
#include "reports/planning/plan_charts.h"
#include "reports/planning/plan_decision.h"
#include "reports/planning/plan_reasons.h"
#include "reports/planning/search_text.h"
#include "reports/planning/whole_plan_findings.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

std::string growth_text(const GrowthKeys& growth) {
  const auto row = [](const GrowthRow& one) {
    return fmt::format("{} in month {}", one.load.text(), one.month);
  };
  return growth.per_month       ? whole_or_exact(*growth.per_month) + " a month"
         : growth.per_year      ? whole_or_exact(*growth.per_year) + " a year"
         : growth.table.empty() ? "none"
                                : fmt::format("{}", fmt::join(collected(growth.table, row), ", "));
}

Table assumptions_table(const planning::WholePlan& plan) {
  const PlanningKeys& keys = plan.keys;
  Table table({{"Assumption", Table::Align::kLeft, 12}, {"", Table::Align::kLeft, 30}});
  const auto add = [&table](const std::string& name, const std::string& value) {
    table.add_row({{printable(name)}, {printable(value)}});
  };
  add(keys.growth.of + " today", planning::amount(plan.parameter.value(), plan.parameter.unit()));
  add("growth", growth_text(keys.growth));
  for (const PeakKeys& peak : keys.peaks) {
    add("peak",
        fmt::format("{} times the load in {}{}",
                    peak.times,
                    keys.date_of(peak.month),
                    peak.every_year ? ", and every year" : ""));
  }
  add("mean load", whole_or_exact(keys.average) + " of the load");
  add("reserve", whole_or_exact(keys.reserve));
  if (keys.lead_months > 0) {
    add("lead time", fmt::format("{} month{}", keys.lead_months, keys.lead_months == 1 ? "" : "s"));
  }
  add("must survive", keys.survive.value_or("no failure"));
  for (const std::string& axis : keys.vary) {
    add("may change", axis);
  }
  for (const auto& [name, data] : keys.data) {
    add("data of " + name,
        fmt::format("{} today, {}",
                    planning::amount(static_cast<double>(data.size), "B"),
                    data.adds ? planning::amount(static_cast<double>(*data.adds), "B") +
                                    " more a month at today's load"
                              : "in proportion to the load"));
  }
  for (const ExpectationResult& objective : plan.today->expectations) {
    add(plan.has_own_objectives ? "objective" : "assumed objective", objective.text);
  }
  for (const auto& [operation, work] : plan.work_ns) {
    add("CPU time of " + operation, duration(work));
  }
  return table;
}

void add_effects(const planning::WholePlan& plan, Findings& findings) {
  if (plan.effects.empty()) {
    return;
  }
  const auto level = [](double share) { return fmt::format("{:.0f}%", 100 * share); };
  const planning::AssumptionEffect& strongest = plan.effects.front();
  findings.say(fmt::format(
      "The input that matters most is {}: from {} to {}, the fullest resource of the last fleet "
      "goes from {} to {}.",
      strongest.path,
      strongest.lowest,
      strongest.highest,
      level(strongest.at_lowest),
      level(strongest.at_highest)));
  Table table({{"Uncertain input", Table::Align::kLeft, 10},
               {"planned", Table::Align::kRight},
               {"lowest", Table::Align::kRight},
               {"then used", Table::Align::kRight},
               {"highest", Table::Align::kRight},
               {"then used", Table::Align::kRight}});
  for (const planning::AssumptionEffect& effect : plan.effects) {
    table.add_row({{printable(effect.path)},
                   {effect.value},
                   {effect.lowest},
                   {level(effect.at_lowest)},
                   {effect.highest},
                   {level(effect.at_highest)}});
  }
  findings.add(std::move(table));
  findings.note(
      "These levels are unconfirmed: they extrapolate a run to the highest peak, without reserve "
      "and faults. The plan itself holds only for the planned values.");
}

Json month_json(const planning::WholePlan& plan, std::size_t index) {
  const auto month = static_cast<std::int64_t>(index);
  const planning::PlanStep* const step = step_in(plan, month);
  const planning::MonthDemand& demand = plan.demand[index];
  return Json::Object{
      {"bill",
       index < plan.bills.size() ? Json(plan.bills[index].dollars * plan.currency.per_dollar)
                                 : Json()},
      {"confirmed_load", step == nullptr ? Json() : Json(step->confirmed_load)},
      {"date", plan.keys.date_of(month)},
      {"load", demand.load},
      {"month", month},
      {"needed", demand.needed},
      {"peak", demand.peak}};
}

Json change_json(const planning::StepChange& one) {
  return Json::Object{{"from", one.from}, {"path", one.path}, {"to", one.to}};
}

Json step_json(const planning::WholePlan& plan, const planning::PlanStep& step) {
  const auto resharding = [](const planning::Resharding& one) -> Json {
    return Json::Object{{"component", one.component},
                        {"from", one.from},
                        {"moved_bytes", one.moved_bytes},
                        {"seconds", one.seconds()},
                        {"to", one.to}};
  };
  const auto outage = [](const planning::SurvivedLoss& one) -> Json {
    return Json::Object{
        {"loss", one.parts},
        {"seconds", one.outage.has_end() ? Json(to_seconds(one.outage.length)) : Json()}};
  };
  return Json::Object{
      {"changes", collected(step.changes, change_json)},
      {"confirmed_load", step.confirmed_load},
      {"doubt", step.doubt ? Json(trouble_text(*step.doubt)) : Json()},
      {"extra_cost", step.extra_dollars * plan.currency.per_dollar},
      {"first_month", step.first_month},
      {"last_month", step.last_month},
      {"reason", step.reason ? Json(limit_text(*step.reason)) : Json()},
      {"order_month", std::max<std::int64_t>(step.first_month - plan.keys.lead_months, 0)},
      {"outages", collected(worst_outages(step), outage)},
      {"recovers", true},
      {"reshardings", collected(step.reshardings, resharding)},
      {"settings", step.settings}};
}

Json::Object plan_units(const planning::WholePlan& plan) {
  Json::Object units = availability_units();
  for (const char* const name : {"confirmed_load", "load", "needed", "peak"}) {
    units.emplace(name, plan.parameter.unit());
  }
  for (const char* const name : {"at_highest", "at_lowest", "factor", "level"}) {
    units.emplace(name, "ratio");
  }
  const std::string monthly = plan.currency.unit() + " a month";
  units.insert({{"bill", monthly},
                {"extra_cost", monthly},
                {"moved_bytes", "B"},
                {"seconds", "s"},
                {"total_cost", plan.currency.unit()}});
  return units;
}

}  // namespace

void add_assumptions(const planning::WholePlan& plan, Findings& findings) {
  findings.begin_section("Assumptions", Findings::Shown::kInDetail);
  add_effects(plan, findings);
  findings.add(assumptions_table(plan), Findings::Shown::kInDocuments);
  if (!plan.availability.empty()) {
    findings.add(fault_rates_table(plan.availability.back()));
  }
  findings.note(plan.keys.survive ? kBusiestDie : "");
  findings.note(
      plan.keys.data.empty()
          ? ""
          : "Disk space and memory are judged by arithmetic, with equal parts for all shards.");
}

Json json_of(const planning::WholePlan& plan) {
  Json::Object units = plan_units(plan);
  Json::Array months;
  for (std::size_t month = 0; month < plan.demand.size(); ++month) {
    months.push_back(month_json(plan, month));
  }
  const auto step = [&plan](const planning::PlanStep& one) { return step_json(plan, one); };
  const auto resource = [](const planning::ResourceOutlook& one) -> Json {
    return Json::Object{
        {"full_in_month", one.full_in},
        {"level", one.level},
        {"name", one.name},
        {"relief",
         std::array{"servers", "shards", "none"}.at(static_cast<std::size_t>(one.relief))}};
  };
  const auto point = [&units](const planning::LoadPoint& one) -> Json {
    return Json::Object{{"load", one.load},
                        {"measures", measures_json(one.row, units)},
                        {"verdict", one.row.verdict}};
  };
  const auto trial = [](const planning::PlanTrial& one) -> Json {
    return Json::Object{
        {"load", one.load}, {"settings", one.settings}, {"verdict", to_string(one.verdict)}};
  };
  const auto effect = [](const planning::AssumptionEffect& one) -> Json {
    return Json::Object{{"at_highest", one.at_highest},
                        {"at_lowest", one.at_lowest},
                        {"highest", one.highest},
                        {"lowest", one.lowest},
                        {"path", one.path}};
  };
  Json::Object document{
      {"availability", collected(plan.availability, availability_fields)},
      {"best_so_far", guess_json(plan.best_so_far)},
      {"bills", collected(plan.bills, bill_json)},
      {"complete", plan.stop_reason.empty()},
      {"curve", collected(plan.curve, point)},
      {"dead_end", Json()},
      {"by_arithmetic", guess_json(plan.guess)},
      {"unavailable_from", plan.unavailable ? Json(plan.unavailable->month) : Json()},
      {"incomplete_reason", plan.stop_reason},
      {"margins", collected(plan.margins, margin_json)},
      {"margins_month", plan.month_of_margins},
      {"months", std::move(months)},
      {"resources", collected(plan.resources, resource)},
      {"steps", collected(plan.steps, step)},
      {"total_cost", plan.total_dollars() * plan.currency.per_dollar},
      {"tried", collected(plan.tried, trial)},
      {"uncertain", collected(plan.effects, effect)},
      {"verdict", to_string(plan.verdict())}};
  if (const std::optional<planning::Alternative>& other = plan.alternative) {
    document["alternative"] =
        Json::Object{{"changes", collected(other->changes, change_json)},
                     {"extra_cost", other->extra_dollars * plan.currency.per_dollar}};
  }
  if (const std::optional<planning::ResourceUse>& sign = plan.sign) {
    document["sign"] =
        Json::Object{{"level", sign->level}, {"month", sign->month}, {"name", sign->name}};
  }
  if (plan.dead_end) {
    document["dead_end"] = Json::Object{{"limit", limit_text(plan.dead_end->limit)},
                                        {"month", plan.dead_end->month},
                                        {"cause", why_not_text(plan.dead_end->limit.shortfall)},
                                        {"settings", plan.dead_end->settings}};
  }
  return versioned(std::move(document), "whole", std::move(units));
}

std::string prices_text(const planning::WholePlan& plan) {
  const auto [places, dates] = planning::price_sources(plan.bills);
  return dates.empty()
             ? ""
             : fmt::format(
                   "The prices are {}the list prices of {}, on demand, dated {}{}.",
                   plan.price_file.empty() ? "" : "those of " + plan.price_file + ", and else ",
                   fmt::join(places, " and "),
                   *dates.begin(),
                   dates.size() > 1 ? " to " + *dates.rbegin() : "");
}

}  // namespace napkin::reports
