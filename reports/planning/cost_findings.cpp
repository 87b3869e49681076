#include "reports/planning/cost_findings.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/planning/interim_text.h"
#include "reports/planning/plain_words.h"
#include "reports/planning/plan_charts.h"
#include "reports/planning/search_text.h"
#include "reports/planning/sweep_table.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/measure_table.h"

namespace napkin::reports {

namespace {

using planning::Configuration;
using planning::CostReport;
using planning::SweepRow;
using planning::SweepValue;
using State = Configuration::State;

/// "web.replicas=3, rows.shards=2".
std::string values_text(const Grid& grid, const Configuration& one) {
  std::string values;
  for (std::size_t axis = 0; axis < grid.axes().size(); ++axis) {
    values += fmt::format(
        "{}{}={}", values.empty() ? "" : ", ", grid.axes()[axis].path, one.values[axis]);
  }
  return values;
}

/// The cheapest one that certainly meets the objectives; null if there is none.
const Configuration* cheapest_of(const std::vector<const Configuration*>& found) {
  const auto met = std::ranges::find(found, State::kMet, &Configuration::state);
  return met == found.end() ? nullptr : *met;
}

/// Why the most expensive configuration that was judged is not good enough.
std::string last_trouble(const CostReport& search) {
  std::string trouble;
  for (const Configuration& one : search.configurations) {
    if (one.state == State::kMissed || one.state == State::kFull) {
      trouble = one.state == State::kFull && one.exclusion ? exclusion_text(*one.exclusion)
                                                           : harm_clause(one.shortfall);
    } else if (one.state == State::kMisfit) {
      trouble = misfit_text(*one.misfit);
    }
  }
  return trouble;
}

void answer_cost(const CostReport& search, Findings& answer) {
  const Grid& grid = search.grid;
  const std::vector<const Configuration*> found = search.found();
  const Configuration* const cheapest = cheapest_of(found);
  if (!search.stop_reason.empty()) {
    answer_stopped(answer, search.stop_reason, search.best_so_far, search.currency);
  } else if (const Configuration* const unpriced = search.unranked()) {
    answer.answer(search.verdict(),
                  fmt::format("With {}, there is no price for {}.",
                              values_text(grid, *unpriced),
                              fmt::join(unpriced->without_price, ", ")));
    answer.say("Place it on an entry of machines that has a price.");
  } else if (cheapest != nullptr) {
    answer.say(
        fmt::format("The cheapest configuration that meets the objectives{} costs {} a month: {}.",
                    conditions_text(search.conditions),
                    money(cheapest->bill.dollars, search.currency),
                    values_text(grid, *cheapest)));
  } else if (found.empty()) {
    answer.answer(search.verdict(),
                  fmt::format("No configuration meets the objectives{}.",
                              conditions_text(search.conditions)));
    answer.say(fmt::format("The trouble with the most expensive one: {}.", last_trouble(search)));
  } else {
    answer.answer(search.verdict(), "No configuration certainly meets the objectives.");
    const planning::Shortfall& last = found.back()->shortfall;
    answer.say(fmt::format("With {}, {}.", values_text(grid, *found.back()), harm_clause(last)));
    answer.say(last.full ? "" : "A longer --duration may decide.");
  }
}

/// Why cheaper configurations are not the answer, if a run alone does not show it.
std::string cheaper_text(const CostReport& search) {
  const Configuration* const cheapest = cheapest_of(search.found());
  std::string text;
  for (const Configuration& one : search.configurations) {
    if (cheapest == nullptr || &one == cheapest) {
      break;
    }
    if (one.state == State::kUnsure && one.cost < cheapest->cost) {
      text = fmt::format("{} is cheaper, but inconclusive: {}.",
                         values_text(search.grid, one),
                         harm_clause(one.shortfall));
    } else if (one.state == State::kMissed && (one.shortfall.burst || one.shortfall.availability)) {
      text = fmt::format("With {}, {}. {}",
                         values_text(search.grid, one),
                         trouble_text(one.shortfall),
                         why_not_text(one.shortfall));
    } else if (one.state == State::kMisfit) {
      text = fmt::format("With {}, {}.", values_text(search.grid, one), misfit_text(*one.misfit));
    }
  }
  return text;
}

/// True if the intervals of all p99 overlap.
bool is_alike(const SweepRow& one, const SweepRow& other) {
  return std::ranges::all_of(one.measures, [&other](const SweepValue& value) {
    const auto same = std::ranges::find(other.measures, value.measure, &SweepValue::measure);
    return value.name.function != "p99" || same == other.measures.end() ||
           (value.lowest && same->lowest && *value.lowest <= *same->highest &&
            *same->lowest <= *value.highest);
  });
}

/// A note if the second configuration costs the same as the first one and is as fast; else empty.
std::string tie_text(const std::vector<const Configuration*>& found) {
  if (found.size() < 2 || found[0]->cost != found[1]->cost ||
      !is_alike(found[0]->row, found[1]->row)) {
    return "";
  }
  return "The first two cost the same, and their p99 cannot be distinguished.";
}

/// "57 configurations: 30 need more cores by arithmetic, 4 missed an objective, ..."
std::string states_text(const CostReport& search) {
  const Grid& grid = search.grid;
  std::string text = fmt::format("{} configurations", grid.size());
  const auto add = [&](State state, std::string_view what) {
    const std::size_t count = search.count(state);
    text += count == 0 ? "" : fmt::format(", {} {}", count, what);
  };
  add(State::kFull, "ruled out by arithmetic");
  add(State::kMissed, "that missed an objective");
  add(State::kExceeded, "no better than one that missed");
  add(State::kMisfit, "on machines that are too small");
  add(State::kUnpriced,
      search.unranked() != nullptr ? "without a price" : "too large to have a price");
  add(State::kOpen, search.verdict() == Verdict::kMet ? "more expensive than these" : "not tried");
  return text;
}

/// Data transfer is not part of the ranking, so another configuration may have a lower bill.
std::string whole_bill_text(const CostReport& report, const Configuration& cheapest) {
  const Configuration* lowest = &cheapest;
  for (const Configuration* const one : report.found()) {
    if (one->state == State::kMet && one->bill.dollars < 0.98 * lowest->bill.dollars) {
      lowest = one;
    }
  }
  if (lowest == &cheapest &&
      money(cheapest.cost, report.currency) == money(cheapest.bill.dollars, report.currency)) {
    return "";
  }
  return fmt::format("Its machines and storage are {} of this{}.",
                     money(cheapest.cost, report.currency),
                     lowest == &cheapest
                         ? ""
                         : fmt::format("; the whole bill of {} is only {}",
                                       values_text(report.grid, *lowest),
                                       money(lowest->bill.dollars, report.currency)));
}

/// The latency of all configurations that had a run, over their cost.
std::vector<html::Chart> cost_charts(const CostReport& report) {
  std::vector<SweepRow> rows;
  // Of several with one cost and verdict, a chart shows the last.
  for (auto one = report.configurations.rbegin(); one != report.configurations.rend(); ++one) {
    if (!one->row.measures.empty()) {
      rows.push_back(one->row);
      rows.back().values = {fmt::format("{:.2f}", one->cost * report.currency.per_dollar),
                            std::string(to_string(one->verdict()))};
    }
  }
  std::vector<html::Chart> charts =
      sweep_charts(rows, {"machines and storage, a month", "verdict"});
  for (html::Chart& chart : charts) {
    chart.x.unit = report.currency.unit();
    std::erase_if(chart.series,
                  [](const auto& one) { return one.style == html::Chart::Style::kDashed; });
    for (html::Chart::Series& series : chart.series) {
      series.style = html::Chart::Style::kPoints;
    }
  }
  return charts;
}

/// Why a configuration got no run; empty if it got one.
std::string_view reason_without_run(const Configuration& one) {
  return !one.row.measures.empty()       ? ""
         : one.exclusion                 ? "full by arithmetic"
         : one.state == State::kExceeded ? "a larger one missed"
         : one.state == State::kMisfit   ? "machine too small"
         : one.state == State::kUnpriced ? "no price"
                                         : "not needed";
}

Json::Object configuration_json(const CostReport& report,
                                const Configuration& one,
                                Json::Object& units) {
  Json::Object values;
  Json::Object numbers;
  for (std::size_t axis = 0; axis < report.grid.axes().size(); ++axis) {
    const std::string& path = report.grid.axes()[axis].path;
    values.emplace(path, one.values[axis]);
    if (const Parsed<Quantity> number = parse_any_quantity(one.values[axis])) {
      numbers.emplace(path, number->value);
      units.emplace(path, unit_of(number->kind));
    }
  }
  return {{"cost", one.cost * report.currency.per_dollar},
          {"dollars_per_month", one.cost},
          {"measures", measures_json(one.row, units)},
          {"not_run", reason_without_run(one)},
          {"numbers", std::move(numbers)},
          {"values", std::move(values)},
          {"verdict", to_string(one.verdict())}};
}

}  // namespace

Findings findings_of(const CostReport& report, const Invocation& asked) {
  std::vector<SweepRow> rows;
  for (const Configuration* const one : report.found()) {
    rows.push_back(one->row);
    rows.back().values.insert(rows.back().values.begin(), money(one->cost, report.currency));
  }
  std::vector<std::string> headings = report.grid.paths();
  headings.insert(headings.begin(), "fleet");
  const auto cost_text = [&report](double cost) {
    return std::isfinite(cost) ? money(cost, report.currency) : "none";
  };
  const Configuration* const cheapest = report.unranked() == nullptr && report.stop_reason.empty()
                                            ? cheapest_of(report.found())
                                            : nullptr;
  Findings answer;
  answer_cost(report, answer);
  const auto last = std::ranges::find(report.configurations.rbegin(),
                                      report.configurations.rend(),
                                      State::kMissed,
                                      &Configuration::state);
  if (report.verdict() == Verdict::kMissed && last != report.configurations.rend()) {
    answer.say(why_not_text(last->shortfall));
  }
  answer.say(cheapest == nullptr ? "" : whole_bill_text(report, *cheapest));
  answer.caveat(cheaper_text(report));
  answer.note(tie_text(report.found()));
  answer.caveat(report.uncertain ? range_text(*report.uncertain, cost_text) : "");
  answer.add(cost_charts(report));
  answer.add(sweep_table(rows, headings));
  if (report.uncertain) {
    answer.add(effects_table(*report.uncertain, "then costs", cost_text),
               Findings::Shown::kInDetail);
  }
  if (cheapest != nullptr) {
    answer.add(bill_table(cheapest->bill, "Its bill"), Findings::Shown::kInDetail);
    for (const std::string& note : planning::notes_of(cheapest->bill)) {
      answer.note(note);
    }
    answer.next(command_to_test(report.conditions, asked, report.grid.settings(cheapest->point)));
  }
  answer.note(report.conditions.survive.empty() ? "" : kBusiestDie);
  answer.label("Load", report.moves_peaks ? kMovedPeaks : "");
  answer.note(states_text(report) + ". " + effort_text(report.effort) + ".");
  answer.note("The ranking is by machines and storage, without data transfer.");
  return answer;
}

Json json_of(const CostReport& report) {
  Json::Object units{{"cost", report.currency.unit() + " a month"},
                     {"dollars_per_month", "$ a month"}};
  const Json::Array configurations =
      collected(report.found(), [&](const Configuration* one) -> Json {
        Json::Object fields = configuration_json(report, *one, units);
        fields["bill"] = bill_json(one->bill);
        return fields;
      });
  const Json::Array tried = collected(report.configurations, [&](const Configuration& one) -> Json {
    return configuration_json(report, one, units);
  });
  Json::Object document{{"complete", report.stop_reason.empty()},
                        {"configurations", configurations},
                        {"best_so_far", guess_json(report.best_so_far)},
                        {"incomplete_reason", report.stop_reason},
                        {"tried", tried},
                        {"verdict", to_string(report.verdict())},
                        {"without_price",
                         report.unranked() == nullptr ? std::vector<std::string>()
                                                      : report.unranked()->without_price}};
  if (report.uncertain) {
    document["uncertain"] = json_of(*report.uncertain);
  }
  return versioned(std::move(document), "min", std::move(units));
}

}  // namespace napkin::reports
