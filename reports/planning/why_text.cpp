#include "reports/planning/why_text.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/answer.h"
#include "reports/bottleneck_text.h"
#include "reports/cause_json.h"
#include "reports/cause_text.h"
#include "reports/instance_text.h"
#include "reports/notice_text.h"
#include "reports/planning/remedy_text.h"
#include "reports/planning/search_text.h"
#include "reports/skipped_text.h"
#include "reports/verdicts.h"
#include "reports/victim_story.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/terminal_text.h"
#include "sim/measure/assessment.h"
#include "sim/measure/result_queries.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

namespace {

using planning::CauseTrial;
using planning::ExplainedObjective;
using planning::Remedy;

/// A percentile among failed requests has no value, so their share stands for it.
std::string measured_text(const ExpectationResult& objective) {
  return objective.failed && objective.failed_share
             ? percent(*objective.failed_share) + " of the requests fail"
             : judged_line(objective).measured;
}

std::string trial_text(const CauseTrial& trial, bool is_withdrawn) {
  const std::string change = trial.without ? "without the event \"" + trial.without->text + '"'
                                           : "with --set " + shell_word(trial.setting);
  const char* const word = is_withdrawn                                      ? "No cause"
                           : trial.ends_harm                                 ? "Confirmed"
                           : trial.outcome.verdict == Verdict::kInconclusive ? "Undecided"
                                                                             : "Not enough";
  return fmt::format("{}: {}, {} is {}.",
                     word,
                     change,
                     trial.outcome.measure.text,
                     judged_line(trial.outcome).measured);
}

/// Objectives that share an explanation.
using Group = std::vector<const ExplainedObjective*>;

/// Up to three of those that turn all objectives of a group.
std::vector<const Remedy*> best_for(const Group& group, const std::vector<Remedy>& remedies) {
  std::vector<const Remedy*> best;
  for (const Remedy& remedy : remedies) {
    const auto is_turned = [&remedy](const ExplainedObjective* one) {
      return one->cause.objective && find_in(remedy.turned, *one->cause.objective) != nullptr;
    };
    if (best.size() < planning::kRemediesShown && std::ranges::all_of(group, is_turned)) {
      best.push_back(&remedy);
    }
  }
  return best;
}

bool is_a_miss(const ExplainedObjective& one) {
  return one.is_to_mend || (one.cause.objective && one.objective.verdict == Verdict::kMissed);
}

/// A checker describes its first wrong answer in a notice. A cold start has one, too, as have
/// connections that stay too long.
bool describes(const Notice& notice, const ExplainedObjective& one) {
  if (notice.code == NoticeCode::kColdStart) {
    return notice.subject == one.objective.text;
  }
  if (notice.code == NoticeCode::kStaleConnections) {
    return notice.subject == one.cause.component;
  }
  return notice.code == NoticeCode::kWrongAnswers && is_about_correctness(one.objective) &&
         notice.subject == one.objective.measure.target;
}

/// The facts of the run for a missed objective that has no traced victims.
std::vector<std::string> untraced_facts(const RunResult& result,
                                        const ExpectationResult& objective) {
  const OperationResult* const operation = operation_in_question(result);
  std::vector<std::string> facts{instance_text(result)};
  if (operation != nullptr && operation->name == objective.measure.target) {
    facts.push_back(answer_of(result).time_spent);
  } else if (result.bottleneck && result.bottleneck->level >= kAdvisedUse &&
             objective.measure.target.starts_with(result.bottleneck->component)) {
    facts.push_back(bottleneck_text(result, nullptr));
  }
  std::erase(facts, "");
  return facts;
}

/// The trigger and the mechanism.
std::vector<std::string> facts_of(const RunResult& result, const ExplainedObjective& one) {
  constexpr std::size_t kStatementsMax = 7;
  std::vector<std::string> lines = victim_story(result, one.cause);
  for (const Notice& notice : result.notices.all) {
    if (describes(notice, one)) {
      lines.push_back(notice.text + ".");
    }
  }
  if (const std::string cause = cause_text(result, one.cause, false);
      !cause.empty() || !is_a_miss(one)) {
    lines.push_back(cause.empty() ? "No traced request shows the cause." : cause);
  } else if (!result.overloads.empty() && one.objective.verdict != Verdict::kMissed) {
    lines.push_back(bottleneck_text(result, nullptr));
  } else {
    lines = joined(std::move(lines), untraced_facts(result, one.objective));
  }
  for (const bool ends_harm : {true, false}) {
    for (const CauseTrial& trial : one.trials) {
      if (trial.ends_harm == ends_harm && lines.size() < kStatementsMax &&
          (trial.without || !is_a_miss(one))) {
        lines.push_back(trial_text(trial, one.withdrawn && trial.without == one.withdrawn));
      }
    }
  }
  if (one.trials.empty() && one.cause.kind != CauseKind::kUnsure && !is_a_miss(one)) {
    lines.emplace_back("Unconfirmed: there was no run without this cause.");
  }
  return lines;
}

/// One remedy may have several changes, each for the cause of another objective.
std::vector<std::string> further_causes(const planning::WhyReport& report, const Group& group) {
  const std::vector<const Remedy*> remedies = best_for(group, report.weaknesses.remedies);
  std::vector<std::string> lines;
  if (remedies.empty() || remedies.front()->changes.size() == 1) {
    return lines;
  }
  for (auto one = group.begin(); one != group.end(); ++one) {
    const Cause& cause = (*one)->cause;
    const auto is_alike = [&cause](const ExplainedObjective* other) {
      return other->cause.kind == cause.kind && other->cause.component == cause.component;
    };
    if (one != group.begin() && cause.kind != CauseKind::kUnsure &&
        std::none_of(group.begin(), one, is_alike)) {
      lines.push_back(cause_text(report.result, cause, false, (*one)->objective.measure.text));
    }
  }
  return lines;
}

/// "--set db.cores=4 (now 2; +$120 a month)"
std::string change_text(const Remedy& remedy) {
  const double dollars = remedy.extra_cost.value_or(0);
  const std::string price = !remedy.extra_cost ? "price unknown"
                            : dollars < 0.5    ? "free"
                                               : "+" + money(dollars, {}) + " a month";
  const auto option = [](const std::string& setting) { return "--set " + shell_word(setting); };
  const auto present = [](const Remedy::Change& one) { return present_text(one.candidate); };
  return fmt::format("{} (now {}; {})",
                     fmt::join(collected(remedy.settings(), option), " "),
                     fmt::join(collected(remedy.changes, present), ", "),
                     price);
}

std::string fix_text(const Remedy& remedy, const Group& group) {
  const auto outcome = [&remedy](const ExplainedObjective* one) {
    const ExpectationResult& now =
        remedy.confirmed.run->expectations[one->cause.objective.value_or(0)];
    return fmt::format("{} is {}", now.measure.text, judged_line(now).measured);
  };
  const std::string drawbacks = drawbacks_text(remedy);
  return fmt::format("Fix: {}. Then {}.{}{}",
                     change_text(remedy),
                     fmt::join(collected(group, outcome), ", "),
                     drawbacks.empty() ? "" : " ",
                     drawbacks);
}

std::string next_step_text(const Remedy& step) {
  const std::string next = short_cause_text(*step.confirmed.run);
  return fmt::format("Next step: {} removes the first cause, but is not enough.{}{}",
                     change_text(step),
                     next.empty() ? "" : " What remains: ",
                     next.starts_with("Cause: ") ? next.substr(7) : next);
}

/// The likeliest keys come first.
std::string in_vain_text(std::vector<std::string> keys) {
  constexpr std::size_t kNamedMax = 5;
  const std::size_t more = keys.size() > kNamedMax + 1 ? keys.size() - kNamedMax : 0;
  keys.resize(keys.size() - more);
  return fmt::format("Tried alone, without success: {}{}.",
                     fmt::join(keys, ", "),
                     more == 0 ? "" : fmt::format(" and {} more of your settings", more));
}

/// For a sentence that stands without the list of `in_vain_text`. The likeliest keys come first.
std::string examples_text(const planning::Weaknesses& found) {
  constexpr std::size_t kNamedMax = 4;
  std::vector<std::string> keys = found.not_enough;
  keys.resize(std::min(keys.size(), kNamedMax));
  return keys.empty() ? "" : fmt::format(", among them {}", fmt::join(keys, ", "));
}

std::string no_remedy_text(const planning::WhyReport& report,
                           std::size_t objective,
                           const std::string& examples = "") {
  const planning::Weaknesses& found = report.weaknesses;
  if (!report.stop_reason.empty()) {
    return "No remedy was confirmed before the search stopped.";
  }
  if (const std::optional<planning::Conflict>& conflict = found.conflict) {
    return fmt::format("No remedy was found: a change of {} meets it, but then {} is missed.",
                       conflict->path,
                       report.result.expectations.at(conflict->objective).text);
  }
  if (find_in(found.unconfirmed, objective) != nullptr) {
    return "No remedy is certain: one worked in this run, but not with another seed, or another "
           "moment or victim of a fault.";
  }
  if (const auto help = found.helps.find(objective);
      help != found.helps.end() && found.untried == 0) {
    return fmt::format("None of {} changes is enough. A change of {} (now {}) helps most.",
                       found.tried,
                       help->second.path,
                       present_text(help->second));
  }
  return found.untried > 0
             ? fmt::format("None of the {} likeliest changes is enough; {} others were not tried.",
                           found.tried,
                           found.untried)
             : fmt::format(found.next_step
                               ? fmt::runtime("None of {} changes is enough{}.")
                               : fmt::runtime("No setting helps: napkin tried {} changes{}."),
                           found.tried,
                           examples);
}

/// A key of the timeline means little without its event.
std::string given_name(const planning::Candidate& given) {
  const std::string_view path = given.path;
  if (path.starts_with("timeline[") && (path.ends_with("].for") || path.ends_with("].by"))) {
    return fmt::format("the {} of the fault ({})", path.ends_with("for") ? "length" : "size", path);
  }
  return given.path + (given.word.empty() ? "" : " (" + given.word + ")");
}

/// The remedies, the settings that are none, and the givens that decide the miss.
std::vector<std::string> experiments_of(const planning::WhyReport& report,
                                        const Group& group,
                                        bool is_first) {
  const ExplainedObjective& one = *group.front();
  std::vector<std::string> lines;
  if (!is_a_miss(one)) {
    return lines;
  }
  const std::size_t objective = one.cause.objective.value_or(0);
  const std::vector<const Remedy*> remedies = best_for(group, report.weaknesses.remedies);
  if (const auto* const lost =
          find_in(report.weaknesses.lost, one.cause.component, &planning::LostPart::component)) {
    lines.push_back(lost_part_text(*lost, &one.objective));
  }
  if (remedies.empty()) {
    lines.push_back(no_remedy_text(report, objective));
  }
  for (const Remedy* const remedy : remedies) {
    lines.push_back(fix_text(*remedy, group));
  }
  const planning::Weaknesses& found = report.weaknesses;
  if (found.next_step && remedies.empty()) {
    lines.push_back(next_step_text(*found.next_step));
  }
  std::vector<std::string> in_vain = found.written_in_vain;
  for (const Remedy* const remedy : remedies) {
    for (const Remedy::Change& change : remedy->changes) {
      std::erase(in_vain, change.candidate.path);
    }
  }
  if (!in_vain.empty() && is_first) {
    lines.push_back(in_vain_text(in_vain));
  }
  const auto given = [](const Remedy* remedy) {
    const Remedy::Change& change = remedy->changes.front();
    return fmt::format("{} were {} instead of {}",
                       given_name(change.candidate),
                       change.value,
                       change.candidate.present);
  };
  if (const auto givens = best_for(group, report.weaknesses.givens); !givens.empty()) {
    lines.push_back(fmt::format("It would also be met if {}.",
                                fmt::join(collected(givens, given), ", or if ")));
  }
  return lines;
}

std::vector<std::string> cliffs_of(const planning::Weaknesses& found) {
  std::vector<std::string> lines = collected(found.cliffs, [](const planning::Cliff& cliff) {
    return fmt::format("With {:.0f}% {} ({}={}), {} is missed: {}.",
                       100 * std::abs(cliff.factor - 1),
                       cliff.factor > 1 ? "more" : "less",
                       cliff.name,
                       cliff.value,
                       cliff.objective.text,
                       judged_line(cliff.objective).measured);
  });
  if (found.close_calls > 0) {
    lines.push_back(
        fmt::format("For {} of the changes by a quarter, the runs disagree.", found.close_calls));
  } else if (lines.empty() && found.stop_reason.empty()) {
    lines.push_back(fmt::format("The verdict stays if any one of {} inputs changes by a quarter.",
                                found.tried));
  }
  if (found.untried > 0) {
    lines.push_back(fmt::format("{} further inputs were not tried.", found.untried));
  }
  return lines;
}

std::string heading_of(const planning::WhyReport& report, const ExplainedObjective& one) {
  const char* const word = !one.cause.objective                        ? "FAILURES"
                           : one.objective.verdict == Verdict::kMissed ? "MISSED"
                           : one.is_to_mend                            ? "AT RISK"
                                                                       : "EXPECTED";
  return fmt::format("{} {}: {}{}",
                     word,
                     one.objective.text,
                     measured_text(one.objective),
                     !report.longer.empty() ? " in the longer run"
                     : one.is_to_mend && one.objective.verdict != Verdict::kMissed ? " so far"
                                                                                   : "");
}

/// Objectives with the same best remedy share their explanation, as do misses without one that have
/// the same cause.
std::vector<Group> groups_of(const planning::WhyReport& report) {
  const auto key_of = [&report](const ExplainedObjective* one) -> const void* {
    if (const auto remedies = best_for({one}, report.weaknesses.remedies); !remedies.empty()) {
      return remedies.front();
    }
    const auto is_alike = [&](const ExplainedObjective& other) {
      return is_a_miss(*one) && is_a_miss(other) && one->cause.kind != CauseKind::kUnsure &&
             other.cause.kind == one->cause.kind && other.cause.component == one->cause.component &&
             other.cause.event == one->cause.event;
    };
    const auto first = std::ranges::find_if(report.explained, is_alike);
    return first == report.explained.end() ? one : &*first;
  };
  std::vector<Group> groups;
  for (const ExplainedObjective& one : report.explained) {
    const auto same = std::ranges::find(
        groups, key_of(&one), [&](const auto& group) { return key_of(group.front()); });
    (same == groups.end() ? groups.emplace_back() : *same).push_back(&one);
  }
  return groups;
}

}  // namespace

std::string why_text(const planning::WhyReport& report, std::size_t width) {
  std::string text;
  const auto say = [&](const std::string& line) { text += wrap(printable(line), width) + "\n"; };
  const auto list = [&](const std::vector<std::string>& lines) {
    for (const std::string& line : lines) {
      text += "  " + wrap(printable(line), width, 4, 2) + "\n";
    }
  };
  if (!report.stop_reason.empty()) {
    say(stopped_text(report.stop_reason));
  }
  // A later miss or an overload matters more than the failures that the written run explains.
  const RunResult& asked = report.asked();
  const bool is_untested = std::ranges::any_of(
      asked.expectations, [](const ExpectationResult& one) { return one.invalid.has_value(); });
  const bool is_refused = is_untested || std::ranges::any_of(report.explained, is_a_miss);
  if (is_refused && !report.explained.empty() && report.assumed.empty() &&
      verdict_of(asked, Standard::kCheck) == Verdict::kInconclusive) {
    const Answer answer = answer_of(asked);
    say(fmt::format("{} {}", answer.word, answer.headline));
  }
  if (!report.assumed.empty()) {
    say("The scenario has no objectives, so napkin assumes that under 1% of the requests may "
        "fail.");
  }
  const std::vector<Group> groups = groups_of(report);
  for (const Group& group : groups) {
    text += text.empty() ? "" : "\n";
    std::ranges::for_each(
        collected(group, [&](const auto* one) { return heading_of(report, *one); }), say);
    list(facts_of(report.result, *group.front()));
    list(further_causes(report, group));
    list(experiments_of(report, group, &group == &groups.front()));
  }
  const bool has_cliffs =
      report.weaknesses.tried > 0 && std::ranges::none_of(report.explained, is_a_miss);
  if (text.empty() || has_cliffs) {
    const Answer answer = answer_of(report.result);
    // The headline of an untested objective gives the reason itself.
    const bool is_all = text.empty();
    text += is_all ? "" : "\n";
    say(fmt::format("{} {}{}",
                    answer.word,
                    answer.headline,
                    is_all && !is_untested ? " There is no cause to explain." : ""));
    list(has_cliffs ? cliffs_of(report.weaknesses) : std::vector<std::string>());
  }
  const Notices others = untold_notices(report.result).only([&report](const Notice& notice) {
    return std::ranges::none_of(report.explained,
                                [&notice](const auto& one) { return describes(notice, one); });
  });
  std::ranges::for_each(folded_notices(others, "napkin run -v"), say);
  std::ranges::for_each(folded_notices(report.weaknesses.notices, "--json"), say);
  if (const std::string skipped = skipped_text(report.result); !skipped.empty()) {
    say(skipped);
  }
  return text;
}

Json why_json(const planning::WhyReport& report) {
  const auto trial = [](const CauseTrial& one) -> Json {
    return Json::Object{{"confirms", one.ends_harm},
                        {"setting", one.setting},
                        {"value", one.outcome.value},
                        {"without", one.without ? one.without->text : ""}};
  };
  const auto remedy = [](const Remedy* one) { return remedy_json(*one); };
  const auto cliff = [](const planning::Cliff& one) -> Json {
    return Json::Object{{"factor", one.factor},
                        {"objective", one.objective.text},
                        {"setting", one.name + "=" + one.value}};
  };
  const planning::Weaknesses& found = report.weaknesses;
  const auto explained = [&](const ExplainedObjective& one) -> Json {
    const auto* const lost =
        find_in(found.lost, one.cause.component, &planning::LostPart::component);
    const std::vector<const Remedy*> remedies = best_for({&one}, found.remedies);
    const std::string no_remedy =
        is_a_miss(one) && remedies.empty()
            ? no_remedy_text(report, one.cause.objective.value_or(0), examples_text(found))
            : "";
    return Json::Object{{"cause", cause_json(report.result, one.cause)},
                        {"givens", collected(best_for({&one}, found.givens), remedy)},
                        {"lost_part", lost == nullptr ? "" : lost_part_text(*lost, nullptr)},
                        {"no_remedy", no_remedy},
                        {"remedies", collected(remedies, remedy)},
                        {"story", victim_story(report.result, one.cause)},
                        {"trials", collected(one.trials, trial)},
                        {"withdrawn", one.withdrawn ? one.withdrawn->text : ""}};
  };
  return Json::Object{{"cliffs", collected(found.cliffs, cliff)},
                      {"events", found.effort.events + report.events_of_facts},
                      {"events_to_first", found.events_to_first},
                      {"events_of_verdict", report.asked().events},
                      {"longer_run", report.longer},
                      {"assumed_objectives", report.assumed},
                      {"next_step", found.next_step ? remedy_json(*found.next_step) : Json()},
                      {"not_enough", found.written_in_vain},
                      {"explained", collected(report.explained, explained)},
                      {"notices", notices_json(report.asked().notices)},
                      {"schema_version", 1},
                      {"stop_reason", report.stop_reason},
                      {"trial_notices", notices_json(found.notices)},
                      {"untried", static_cast<std::uint64_t>(found.untried)},
                      {"variants", found.effort.variants}};
}

}  // namespace napkin::reports
