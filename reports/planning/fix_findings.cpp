#include "reports/planning/fix_findings.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/planning/check_command.h"
#include "reports/planning/remedy_text.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"

namespace napkin::reports {

namespace {

template <class Fix>
std::string extra_cost_text(const Fix& fix, const Currency& currency) {
  if (!fix.extra_cost) {
    return "price unknown";
  }
  const std::string amount = money(std::abs(*fix.extra_cost), currency);
  return amount == money(0, currency) ? amount : (*fix.extra_cost < 0 ? "-" : "+") + amount;
}

std::string fix_headline(const planning::FixReport& report) {
  if (!report.stop_reason.empty() && !report.advice.remedies.empty()) {
    return fmt::format("The best fix so far is {}; the search was {}.",
                       fmt::join(report.advice.remedies.front().settings(), " and "),
                       report.stop_reason);
  }
  if (!report.stop_reason.empty()) {
    return stopped_text(report.stop_reason, report.best_so_far, report.prices.currency());
  }
  if (report.before == Verdict::kMet) {
    return "Nothing to fix: the system sustains the load" +
           conditions_text({report.conditions.survive, report.conditions.reserve}) + ".";
  }
  if (report.advice.remedies.empty()) {
    return report.verdict() == Verdict::kMissed
               ? "No remedy that napkin knows meets the objectives."
               : "Cannot tell: no remedy certainly meets the objectives. Try a longer "
                 "run.duration, or more --effort.";
  }
  const planning::Remedy& first = report.advice.remedies.front();
  const auto is_cheaper = [&first](const planning::Remedy& other) {
    return other.extra_cost && (!first.extra_cost || other.extra_cost < first.extra_cost);
  };
  return fmt::format("The cheapest fix{} is {}: {}{}.",
                     std::ranges::any_of(report.advice.remedies, is_cheaper)
                         ? " that gives nothing up"
                     : report.is_exhaustive ? ""
                                            : " that napkin found",
                     fmt::join(first.settings(), " and "),
                     extra_cost_text(first, report.prices.currency()),
                     first.extra_cost ? " a month" : "");
}

/// How busy the best fix leaves the system, and the one with the advised room.
std::string room_text(const planning::FixReport& report) {
  if (!report.busiest || report.busiest->name.empty()) {
    return "";
  }
  std::string text = fmt::format("With it, the busiest part is {}, at {}{}.",
                                 report.busiest->name,
                                 whole_percent(report.busiest->busy),
                                 report.conditions.survive.empty() ? "" : " after the worst loss");
  if (const std::optional<planning::RoomyFix>& roomy = report.roomy) {
    text += fmt::format(" To stay within the advised {}, take {}: {}{}, at {} busy{}.",
                        whole_percent(kAdvisedUse),
                        fmt::join(roomy->settings, " and "),
                        extra_cost_text(*roomy, report.prices.currency()),
                        roomy->extra_cost ? " a month" : "",
                        whole_percent(roomy->busiest.busy),
                        roomy->is_confirmed ? "" : " (by arithmetic, without a run)");
  }
  return text;
}

std::string next_step_text(const planning::FixReport& report) {
  const std::optional<planning::Remedy>& step = report.advice.next_step;
  if (!step || !report.advice.remedies.empty()) {
    return "";
  }
  const std::string cause = why_not_text(report.after_next_step, false);
  return fmt::format("Next step: {} ({}{}) removes that cause. Still missed with it: {}.{}{}",
                     fmt::join(step->settings(), " and "),
                     extra_cost_text(*step, report.prices.currency()),
                     step->extra_cost ? " a month" : "",
                     trouble_text(report.after_next_step),
                     cause.empty() ? "" : " ",
                     cause);
}

Json busiest_json(const std::optional<FullPart>& part) {
  return part && !part->name.empty()
             ? Json(Json::Object{{"busy", part->busy}, {"name", part->name}})
             : Json();
}

/// For each of its settings: "web.cores", "calls to db".
std::vector<std::string> relieved_by(const planning::Remedy& fix) {
  std::vector<std::string> all;
  for (const planning::Remedy::Change& change : fix.changes) {
    all.insert(
        all.end(), change.candidate.settings(change.value).size(), change.candidate.relieves);
  }
  return all;
}

Table fixes_table(const std::vector<planning::Remedy>& fixes, const Currency& currency) {
  Table table({{"a month", Table::Align::kRight},
               {"change", Table::Align::kLeft, 30},
               {"relieves", Table::Align::kLeft, 10}});
  for (const planning::Remedy& fix : fixes) {
    for (std::size_t index = 0; index < fix.settings().size(); ++index) {
      table.add_row({{index == 0 ? extra_cost_text(fix, currency) : "and"},
                     {printable(fix.settings()[index])},
                     {printable(relieved_by(fix)[index])}});
    }
  }
  return table;
}

}  // namespace

Findings findings_of(const planning::FixReport& report, const LoadRequest& scenario) {
  Findings answer;
  answer.say(fix_headline(report));
  answer.say(room_text(report));
  if (const std::string trouble = trouble_text(report.shortfall); !trouble.empty()) {
    answer.say(fmt::format("{} {}.",
                           report.before == Verdict::kMissed ? "Missed without a change:"
                                                             : "Inconclusive without a change:",
                           trouble));
  }
  answer.say(report.before == Verdict::kMissed ? why_not_text(report.shortfall, false) : "");
  for (const planning::LostPart& part : report.advice.lost) {
    answer.say(lost_part_text(part, report.shortfall.broken ? &*report.shortfall.broken : nullptr));
  }
  answer.say(next_step_text(report));
  answer.say(settled_text(report.settled));
  answer.add(fixes_table(report.advice.remedies, report.prices.currency()));
  for (const planning::Remedy& fix : report.advice.remedies) {
    if (const std::string text = drawbacks_text(fix); !text.empty()) {
      answer.note(report.advice.remedies.size() == 1
                      ? text
                      : fmt::format("{} works. {}", fmt::join(fix.settings(), " and "), text));
    }
  }
  if (!report.advice.remedies.empty()) {
    answer.note(
        "A run of the whole system has confirmed each fix. Costs are without data transfer.");
  }
  answer.note(effort_text(report.effort) + ".");
  if (!report.advice.remedies.empty()) {
    answer.add_command(
        check_command(scenario.file,
                      joined(joined(scenario.settings, report.load),
                             joined(report.advice.remedies.front().settings(), report.settled))));
  }
  return answer;
}

Json json_of(const planning::FixReport& report) {
  const Json::Array fixes =
      collected(report.advice.remedies, [](const planning::Remedy& fix) -> Json {
        return Json::Object{{"drawbacks", drawbacks_text(fix)},
                            {"extra_dollars_per_month", fix.extra_cost},
                            {"relieves", relieved_by(fix)},
                            {"settings", fix.settings()}};
      });
  const std::optional<planning::RoomyFix>& roomy = report.roomy;
  const Json with_room = !roomy ? Json()
                                : Json(Json::Object{{"busiest", busiest_json(roomy->busiest)},
                                                    {"extra_dollars_per_month", roomy->extra_cost},
                                                    {"is_confirmed", roomy->is_confirmed},
                                                    {"settings", roomy->settings}});
  return versioned({{"before", to_string(report.before)},
                    {"busiest", busiest_json(report.busiest)},
                    {"with_room", with_room},
                    {"complete", report.stop_reason.empty()},
                    {"fixes", fixes},
                    {"events", report.effort.events},
                    {"events_to_first", report.advice.events_to_first},
                    {"best_so_far", guess_json(report.best_so_far)},
                    {"cause", why_not_text(report.shortfall, false)},
                    {"incomplete_reason", report.stop_reason},
                    {"missed", trouble_text(report.shortfall)},
                    {"next_step",
                     report.advice.next_step && fixes.empty() ? report.advice.next_step->settings()
                                                              : std::vector<std::string>()},
                    {"not_enough", report.advice.not_enough},
                    {"verdict", to_string(report.verdict())}},
                   "fix",
                   {{"busy", "ratio"}, {"extra_dollars_per_month", "$ a month"}});
}

}  // namespace napkin::reports
