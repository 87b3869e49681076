#include "reports/planning/move_findings.h"

#include <cmath>

#include <fmt/format.h>

#include "planning/judgement.h"
#include "reports/move_text.h"
#include "reports/planning/move_phases.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::CopyTrial;
using planning::MoveLoss;
using planning::MoveReport;

std::string move_headline(const MoveReport& report, const CopyTrial& written) {
  const PlannedMove& plan = report.move.plan;
  const std::string& name = report.move.component;
  const double seconds = report.seconds_with(written);
  const std::string sizes =
      fmt::format("from {} to {} {}", plan.size_before, plan.size_after, plan.size_key);
  if (report.bytes == 0) {
    return fmt::format(
        "Splitting {} {} copies no rows, and takes about {}.", name, sizes, clock_text(seconds));
  }
  const std::string what =
      plan.kind == MoveKind::kReplicaCopy
          ? fmt::format("Copying {} of {} to {}",
                        volume_text(report.bytes),
                        name,
                        plan.streams > 1 ? "the new replicas" : "a new replica")
          : fmt::format("Moving {} of {} {}", volume_text(report.bytes), name, sizes);
  return std::isfinite(seconds)
             ? fmt::format("{} takes about {} at {}/s{}.",
                           what,
                           clock_text(seconds),
                           volume_text(written.rate),
                           written.is_held_back && report.follows_curve ? " at the peak" : "")
             : fmt::format("{} never ends at {}/s: {}.",
                           what,
                           volume_text(written.rate),
                           outrun_text(plan.kind, written.write_load));
}

std::string move_verdict_text(const MoveReport& report, const CopyTrial& written) {
  std::string text;
  for (const ExpectationResult& one : report.objectives) {
    if (one.verdict == Verdict::kMissed) {
      text += fmt::format(" Missed: {}.", trouble_text({.unmet = one, .broken = one}));
    } else if (one.verdict == Verdict::kInconclusive) {
      text += fmt::format(" Undecided: {} ({}).", one.text, one.reason);
    }
  }
  const planning::MoveCalendar& times = report.calendar;
  if (!text.empty() && written.verdict == Verdict::kMet && times.run_end < times.ended &&
      std::isfinite(times.ended)) {
    text += fmt::format(" The written run ends after {}, and the move after {}.",
                        clock_text(times.run_end),
                        clock_text(times.ended));
  }
  const std::optional<RunResult>& after = report.stretches.after;
  if (written.overload) {
    text += fmt::format(" During the copy, {}.", trouble_text({.overload = written.overload}));
  } else if (after && !after->overloads.empty()) {
    text +=
        fmt::format(" After the move, {}.", trouble_text({.overload = after->overloads.front()}));
  } else if (!after && std::isfinite(times.switched)) {
    text += " The simulated cut-over did not end at the peak load.";
  }
  return text.empty() ? "All objectives hold." : text.substr(1);
}

std::string fastest_text(const MoveReport& report) {
  const RunResult& run = report.stretches.copy;
  std::string limit;
  if (const std::optional<CopyTrial>& bad = report.too_fast) {
    limit = fmt::format("At {}/s, {}{}.",
                        volume_text(bad->is_held_back ? bad->rate : bad->wanted),
                        bad->unmet ? bad->unmet->text + (bad->unmet->verdict == Verdict::kMissed
                                                             ? " is missed"
                                                             : " is too close to call")
                        : bad->overload ? trouble_text({.overload = bad->overload})
                                        : "the copy stalls",
                        bad->busiest ? ": " + busy_text(run, bad->busiest) : "");
  }
  if (!report.fastest) {
    return "No slower copy keeps the objectives. " + limit;
  }
  const CopyTrial& best = *report.fastest;
  const double seconds = report.seconds_with(best);
  if (best.is_held_back && report.written && best.wanted == report.written->wanted) {
    return "";
  }
  return fmt::format(
      "The fastest copy that keeps the objectives has {}{}/s, and {} (--set '{}'). {}",
      limit.empty() && !best.is_held_back ? "at least " : "",
      volume_text(best.rate),
      std::isfinite(seconds) ? "takes " + clock_text(seconds) : "never ends",
      report.move.setting_for(best.wanted),
      best.is_held_back ? "It gets no faster, because " + busy_text(run, best.busiest) + "."
                        : limit);
}

std::string loss_text(const char* role,
                      const std::optional<MoveLoss>& loss,
                      const CopyTrial& written) {
  if (!loss) {
    return "";
  }
  const std::string again = loss->starts_again
                                ? fmt::format("Its copy then starts again: about {} more.",
                                              clock_text(written.duration.copy / 2))
                                : "No progress is lost.";
  if (loss->course == MoveLoss::Course::kGoesOn) {
    return fmt::format("If a {} dies halfway, the move goes on after {}, and {}. {}",
                       role,
                       clock_text(to_seconds(loss->pause)),
                       loss->failed < 1
                           ? "no request fails"
                           : fmt::format("about {} requests fail",
                                         with_prefix(round_to_digits(std::round(loss->failed), 2))),
                       again);
  }
  return fmt::format(
      "If a {} dies halfway, the move waits for {}, and {} meanwhile. {}",
      role,
      loss->has_standby ? "a manual failover or its return" : "its return",
      loss->failing > 0
          ? with_unit(round_to_digits(loss->failing, 2), "ratio") + " of the requests fail"
      : loss->failed < 1 ? "no request fails"
                         : "some requests fail",
      loss->course == MoveLoss::Course::kStuck ? "In the trial, it did not go on even then."
                                               : again);
}

std::string move_cost_text(const MoveReport& report) {
  const PlannedMove& plan = report.move.plan;
  const std::string monthly =
      report.monthly_dollars
          ? fmt::format("{} a month {}",
                        money(std::abs(*report.monthly_dollars), report.currency),
                        *report.monthly_dollars < 0 ? "less" : "more")
          : "no known price";
  return fmt::format("Cost: {}, and {} once for data transfer.{}",
                     plan.servers == 0 ? "no further server"
                                       : fmt::format("{} for {} server{}",
                                                     monthly,
                                                     std::abs(plan.servers),
                                                     std::abs(plan.servers) == 1 ? "" : "s"),
                     money(report.transfer_dollars, report.currency),
                     plan.kind == MoveKind::kReplicaCopy || plan.disk_bytes == 0
                         ? ""
                         : fmt::format(" Until the old rows are removed, the disks hold {} more.",
                                       volume_text(plan.disk_bytes)));
}

Json finite_or_null(double value) {
  return std::isfinite(value) ? Json(value) : Json();
}

Json trial_json(const MoveReport& report, const std::optional<CopyTrial>& trial) {
  if (!trial) {
    return {};
  }
  return Json::Object{
      {"bytes_per_second", trial->rate},
      {"setting", trial->wanted > 0 ? report.move.setting_for(trial->wanted) : ""},
      {"seconds", finite_or_null(report.seconds_with(*trial))},
      {"held_back", trial->is_held_back},
      {"busiest", trial->busiest ? trial->busiest->address + "." + trial->busiest->resource : ""}};
}

Json loss_json(const std::optional<MoveLoss>& loss) {
  if (!loss) {
    return {};
  }
  const bool goes_on = loss->course == MoveLoss::Course::kGoesOn;
  return Json::Object{{"server", loss->server},
                      {"course",
                       goes_on                                    ? "goes_on"
                       : loss->course == MoveLoss::Course::kStuck ? "stuck"
                       : loss->has_standby                        ? "waits_for_failover"
                                                                  : "waits_for_server"},
                      {"pause_seconds", goes_on ? Json(to_seconds(loss->pause)) : Json()},
                      {"starts_again", loss->starts_again},
                      {"failing", loss->failing},
                      {"events", loss->events}};
}

}  // namespace

Findings findings_of(const MoveReport& report) {
  Findings answer;
  if (!report.written) {
    answer.say(
        report.stop_reason.empty()
            ? fmt::format("No answer: the copy of {} makes no progress. napkin run tells why.",
                          report.move.component)
            : stopped_text(report.stop_reason));
    return answer;
  }
  const CopyTrial& written = *report.written;
  answer.say(move_headline(report, written));
  if (written.is_held_back) {
    answer.say(fmt::format("{}, because {}.",
                           written.wanted > 0
                               ? "The copy stays below " + volume_text(written.wanted) + "/s"
                               : "The copy has no limit, and gets no faster",
                           written.wanted == 0 && !written.busiest
                               ? "the network cards of the receivers are full"
                               : busy_text(report.stretches.copy, written.busiest)));
  }
  answer.say(move_verdict_text(report, written));
  answer.say(report.has_searched ? fastest_text(report) : "");
  answer.add(phase_table(report));
  answer.add(std::vector{phase_chart(report)});
  answer.say(loss_text("source", report.lost_source, written));
  answer.say(loss_text("target", report.lost_target, written));
  answer.say(move_cost_text(report));
  if (!report.stop_reason.empty()) {
    answer.say("The plan is incomplete: it was " + report.stop_reason + ".");
  }
  answer.note(fmt::format(
      "Simulated{}: the first {} of the move, and its cut-over. The rest is extrapolated{}.",
      report.follows_curve ? " at the peak load" : "",
      clock_text(to_seconds(report.stretches.copy.measured())),
      report.follows_curve ? " along the curve of the load" : ""));
  if (report.move.plan.kind == MoveKind::kReplicaCopy &&
      10 * written.duration.catch_up > written.duration.copy) {
    answer.note(
        "The catch-up depends on apply, the time of a replica for one write. Measure it for your "
        "database.");
  }
  answer.note(
      report.left_out == 0
          ? ""
          : fmt::format("Faults and later changes of the timeline that the plan leaves out: {}.",
                        report.left_out));
  answer.note(
      report.unjudged == 0
          ? ""
          : fmt::format(
                "Objectives on a phase of that timeline, which only napkin check judges: {}.",
                report.unjudged));
  answer.note(effort_text(report.effort) + ".");
  return answer;
}

Json json_of(const MoveReport& report) {
  const Json::Array phases = collected(phases_of(report), [](const MovePhase& one) -> Json {
    return Json::Object{
        {"name", one.name}, {"since_seconds", one.since}, {"seconds", finite_or_null(one.seconds)}};
  });
  const Json::Array objectives =
      collected(report.objectives, [](const ExpectationResult& one) -> Json {
        return Json::Object{{"text", one.text},
                            {"verdict", to_string(one.verdict)},
                            {"value", one.value},
                            {"unit", one.unit}};
      });
  return versioned(
      {{"component", report.move.component},
       {"kind", std::string(to_string(report.move.plan.kind))},
       {"bytes", report.bytes},
       {"written", trial_json(report, report.written)},
       {"fastest", report.has_searched ? trial_json(report, report.fastest) : Json()},
       {"phases", phases},
       {"objectives", objectives},
       {"write_pause_seconds", report.write_pause ? Json(to_seconds(*report.write_pause)) : Json()},
       {"lost_source", loss_json(report.lost_source)},
       {"lost_target", loss_json(report.lost_target)},
       {"extra_servers", report.move.plan.servers},
       {"extra_disk_bytes", report.move.plan.disk_bytes},
       {"extra_dollars_per_month", report.monthly_dollars},
       {"transfer_dollars", report.transfer_dollars},
       {"events", report.events_for_rates},
       {"complete", report.stop_reason.empty()},
       {"incomplete_reason", report.stop_reason},
       {"verdict", to_string(report.verdict())}},
      "move",
      {{"extra_dollars_per_month", "$ a month"}, {"transfer_dollars", "$"}, {"failing", "ratio"}});
}

}  // namespace napkin::reports
