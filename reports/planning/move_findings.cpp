#include "reports/planning/move_findings.h"

#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/judgement.h"
#include "reports/move_text.h"
#include "reports/planning/move_phases.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"

namespace napkin::reports {

namespace {

using planning::CopyTrial;
using planning::MoveLoss;
using planning::MoveReport;

std::string operation_headline(const MoveReport& report, double seconds) {
  const std::string& kind = report.move.operation;
  const std::int64_t failed = planning::tally_of_users(report.stretches.copy).finished() -
                              planning::tally_of_users(report.stretches.copy).completed;
  return fmt::format(
      "{} {} takes {} {}, and {} request{}.",
      kind == "roll"          ? "The rolling restart of"
      : kind == "switch_over" ? "The switchover of"
      : kind == "cores"       ? "The change of the cores of"
      : kind == "add"         ? "Adding servers to"
                              : "Removing servers from",
      report.move.component,
      !report.stretches.after ? "at least"
      : seconds < 1           ? "under"
                              : "about",
      clock_text(std::max(seconds, 1.0)),
      failed == 0 ? "no" : with_prefix(round_to_digits(static_cast<double>(failed), 2)),
      failed > 1 ? "s fail" : " fails");
}

std::string move_headline(const MoveReport& report, const CopyTrial& written) {
  const PlannedMove& plan = report.move.plan;
  const std::string& name = report.move.component;
  const double seconds = report.seconds_with(written);
  const std::string sizes =
      plan.size_key.empty()
          ? "for a replacement"
          : fmt::format("from {} to {} {}", plan.size_before, plan.size_after, plan.size_key);
  if (!report.move.copies()) {
    return operation_headline(report, seconds);
  }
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
                           written.is_held_back && (report.follows_curve || report.has_spikes)
                               ? " at the peak"
                               : "")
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
  if (!text.empty() && report.has_searched && written.verdict == Verdict::kMet &&
      times.run_end < times.ended && std::isfinite(times.ended)) {
    text += fmt::format(" The written run ends after {}, and the move after {}.",
                        clock_text(times.run_end),
                        clock_text(times.ended));
  }
  const std::optional<RunResult>& after = report.stretches.after;
  if (written.overload) {
    text += fmt::format(" During the {}, {}.",
                        report.move.copies() ? "copy" : "change",
                        trouble_text({.overload = written.overload}));
  } else if (after && !after->overloads.empty() && std::isfinite(times.switched)) {
    text +=
        fmt::format(" After the move, {}.", trouble_text({.overload = after->overloads.front()}));
  } else if (!after && std::isfinite(times.switched)) {
    text += report.move.copies()
                ? " The simulated cut-over did not end at the peak load."
                : " Undecided: only its beginning was simulated; --slice makes the run smaller.";
  }
  return !text.empty()                   ? text.substr(1)
         : std::isfinite(times.switched) ? "All objectives hold."
                                         : "Meanwhile, the objectives hold.";
}

std::string limit_of_copy(const MoveReport& report, const CopyTrial& trial) {
  return trial.is_at_top_rate                  ? std::string(kThreadsAreBusy)
         : trial.wanted == 0 && !trial.busiest ? "the network cards of the receivers are full"
                                               : busy_text(report.stretches.copy, trial.busiest);
}

std::string copy_length_text(const MoveReport& report, const CopyTrial& trial) {
  const double seconds = report.seconds_with(trial);
  return std::isfinite(seconds) ? "takes " + clock_text(seconds) : "never ends";
}

std::string fastest_text(const MoveReport& report) {
  const RunResult& run = report.stretches.copy;
  std::string limit;
  if (const std::optional<CopyTrial>& bad = report.too_fast) {
    limit = fmt::format("At {}/s, {}{}.",
                        volume_text(bad->is_held_back ? bad->rate : bad->wanted),
                        bad->unmet ? bad->unmet->text + (bad->unmet->verdict == Verdict::kMissed
                                                             ? " is missed"
                                                             : " is not certain to hold")
                        : bad->overload ? trouble_text({.overload = bad->overload})
                                        : "the copy stalls",
                        bad->busiest ? ": " + busy_text(run, bad->busiest) : "");
  }
  if (!report.fastest) {
    return "No slower copy keeps the objectives. " + limit;
  }
  const CopyTrial& best = *report.fastest;
  if (report.written && best.wanted == report.written->wanted) {
    return limit;
  }
  return fmt::format(
      "The objectives hold up to a copy rate of {}{}/s, which {}{}. {}",
      best.is_held_back || report.too_fast ? "" : "at least ",
      volume_text(best.rate),
      copy_length_text(report, best),
      report.recommended ? "" : fmt::format(" (--set '{}')", report.move.setting_for(best.wanted)),
      best.is_held_back ? "It gets no faster, because " + limit_of_copy(report, best) + "."
                        : limit);
}

std::string recommended_text(const MoveReport& report, const CopyTrial& written) {
  const TimelineMove& move = report.move;
  std::string text;
  if (const std::optional<CopyTrial>& rate = report.recommended) {
    text = std::isfinite(report.seconds_with(*rate))
               ? fmt::format(
                     "To stay {:.0f}% below that limit, plan with {}/s{}, which {} (--set '{}'). ",
                     100 * (1 - planning::kShareOfFastest),
                     volume_text(rate->rate),
                     move.plan.streams > 1 ? " over all servers" : "",
                     copy_length_text(report, *rate),
                     move.setting_for(rate->wanted))
               : "No rate leaves a margin: a slower copy never ends. ";
  }
  if (!move.assumed.empty() && (report.recommended || written.is_held_back ||
                                report.fastest.value_or(written).wanted != written.wanted)) {
    text += fmt::format("The rate assumes {}; measure it for your store.", move.assumed);
  }
  return std::string(trimmed(text));
}

std::string method_text(const TimelineMove& move) {
  if (move.method != nullptr) {
    std::string text =
        fmt::format("Method: {}, {}.",
                    move.method->title,
                    move.method->throttle.empty() ? "which has no setting for a rate"
                                                  : "throttled by " + move.method->throttle);
    for (const ProductMove& other : move.product->moves) {
      text += &other != move.method && other.of == move.method->of
                  ? fmt::format(" For {}, write by: {}.", other.title, other.name)
                  : "";
    }
    return text;
  }
  return move.product == nullptr
             ? ""
             : fmt::format("Method: a general one, because napkin does not know that of {}.",
                           move.product->name);
}

std::string loss_text(const char* role,
                      const std::optional<MoveLoss>& loss,
                      const TimelineMove& move,
                      const CopyTrial& written) {
  if (!loss) {
    return "";
  }
  const std::string again =
      loss->starts_again ? fmt::format("Its copy then starts again: about {} more.",
                                       clock_text(written.duration.copy / 2))
      : move.product == nullptr || (move.method != nullptr && move.method->after_crash.empty())
          ? "No progress is lost."
          : "";
  const char* const none =
      move.method != nullptr && move.method->is_in_pieces && std::string_view(role) == "target"
          ? "the pieces that it already owns are unavailable"
          : "no request fails";
  if (loss->course == MoveLoss::Course::kGoesOn) {
    return fmt::format("If a {} server dies halfway, the move resumes after {}, and {}. {}",
                       role,
                       clock_text(to_seconds(loss->pause)),
                       loss->failed < 1
                           ? none
                           : fmt::format("about {} requests fail",
                                         with_prefix(round_to_digits(std::round(loss->failed), 2))),
                       again);
  }
  return fmt::format(
      "If a {} server dies halfway, the move waits for {}, and {} meanwhile. {}",
      role,
      loss->has_standby ? "a manual failover or its return" : "its return",
      loss->failing > 0
          ? with_unit(round_to_digits(loss->failing, 2), "ratio") + " of the requests fail"
      : loss->failed < 1 ? none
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
  const std::string transfer = money(report.transfer_dollars, report.currency);
  return fmt::format(
      "Cost: {}{}.{}",
      plan.servers == 0 ? "no further server"
                        : fmt::format("{} for {} server{}",
                                      monthly,
                                      std::abs(plan.servers),
                                      std::abs(plan.servers) == 1 ? "" : "s"),
      transfer == money(0, report.currency) ? "" : ", and " + transfer + " once for data transfer",
      plan.kind == MoveKind::kReplicaCopy || plan.disk_bytes == 0
          ? ""
          : fmt::format(" Until the old {} are removed, the disks hold {} more.",
                        plan.kind == MoveKind::kReassignment ? "replicas" : "rows",
                        volume_text(plan.disk_bytes)));
}

/// What the plan does not know.
void add_basis(const MoveReport& report, const CopyTrial& written, Findings& answer) {
  const TimelineMove& move = report.move;
  const double seen = to_seconds(report.stretches.copy.measured());
  const char* const load = report.follows_curve ? " at the peak load" : "";
  answer.label(
      "Basis",
      seen >= report.seconds_with(written) || !move.copies()
          ? fmt::format(
                "Simulated and judged{}: {} from the start of the change.", load, clock_text(seen))
          : fmt::format("Simulated{}: the first {} of the move{}. The rest is extrapolated{}.",
                        load,
                        clock_text(seen),
                        std::isfinite(report.calendar.switched) ? ", and its cut-over" : "",
                        report.follows_curve ? " along the curve of the load" : ""));
  if (move.plan.kind == MoveKind::kReplicaCopy && move.plan.catch_up_per_byte == 0 &&
      10 * written.duration.catch_up > written.duration.copy) {
    answer.caveat(
        "The catch-up depends on apply, the time of a replica for one write. Measure it for your "
        "database.");
  }
  if (report.write_pause && move.plan.discovery == 0s &&
      (move.method == nullptr ||
       find_in(move.method->values, "discovery_takes", &ProductValue::key) == nullptr)) {
    answer.caveat(
        "A real cut-over takes longer, because here the routers learn of it at once. Set "
        "discovery_takes to their delay.");
  }
  answer.note(move.method == nullptr || move.method->leaves_out.empty()
                  ? ""
                  : "Not simulated: " + move.method->leaves_out);
}

void add_step(const MoveReport& report, const std::string& stop_reason, Findings& answer) {
  const TimelineMove& move = report.move;
  if (!report.written && !stop_reason.empty() && answer.headline().empty()) {
    answer_stopped(answer, stop_reason);
    return;
  }
  if (!report.written) {
    answer.say(
        !stop_reason.empty() ? "No result: the search was " + stop_reason + "."
        : move.copies()
            ? fmt::format("No result: the copy of {} makes no progress. napkin run tells why.",
                          move.component)
            : fmt::format("No result: {} does not make this change: {}.",
                          move.component,
                          report.outcome.reason));
    return;
  }
  const CopyTrial& written = *report.written;
  answer.say(move_headline(report, written));
  answer.say(move.rolled_back_by
                 ? fmt::format(
                       "The timeline rolls it back after {}; these figures are for the whole move.",
                       clock_text(to_seconds(move.rolled_back_after)))
                 : "");
  answer.note(method_text(move));
  if (written.is_held_back) {
    answer.say(fmt::format("{}, because {}.",
                           written.wanted > 0
                               ? "The copy stays below " + volume_text(written.wanted) + "/s"
                               : "The copy has no limit, and gets no faster",
                           limit_of_copy(report, written)));
  }
  answer.say(move_verdict_text(report, written));
  answer.say(report.is_cut_over_to_blame
                 ? "The cause is the cut-over, and not the rate of the copy."
                 : "");
  answer.say(report.has_searched ? fastest_text(report) : "");
  answer.say(recommended_text(report, written));
  answer.say(move.copies() || report.monthly_dollars ? move_cost_text(report) : "");
  answer.add(phase_table(report));
  if (move.copies()) {
    answer.add(std::vector{phase_chart(report)});
  }
  if (std::isfinite(report.seconds_with(written))) {
    answer.caveat(loss_text("source", report.lost_source, move, written));
    answer.caveat(loss_text("target", report.lost_target, move, written));
    if (report.lost_source && move.method != nullptr && !move.method->after_crash.empty()) {
      answer.caveat("In reality: " + move.method->after_crash);
    }
  }
  add_basis(report, written, answer);
}

std::string sequence_headline(const planning::MoveSequence& all) {
  double seconds = 0;
  std::vector<std::size_t> missed;
  for (std::size_t index = 0; index < all.steps.size(); ++index) {
    const MoveReport& step = all.steps[index];
    const double whole = step.written ? step.seconds_with(*step.written) : HUGE_VAL;
    seconds +=
        step.move.rolled_back_by ? std::min(whole, to_seconds(step.move.rolled_back_after)) : whole;
    if (step.verdict() == all.verdict()) {
      missed.push_back(index + 1);
    }
  }
  return fmt::format(
      "One after another, the {} changes {}, and {}.",
      all.steps.size(),
      std::isfinite(seconds) ? "take about " + clock_text(seconds) : "have no known end",
      all.verdict() == Verdict::kMet
          ? "all objectives hold"
          : fmt::format("the objectives are {} in step {}",
                        all.verdict() == Verdict::kMissed ? "missed" : "undecided",
                        fmt::join(missed, " and ")));
}

}  // namespace

Findings findings_of(const planning::MoveSequence& all) {
  Findings answer;
  answer.say(all.steps.size() > 1 ? sequence_headline(all) : "");
  double busy_until = 0;
  bool overlaps = false;
  for (std::size_t index = 0; index < all.steps.size(); ++index) {
    const MoveReport& step = all.steps[index];
    if (all.steps.size() > 1) {
      answer.begin_section(
          fmt::format("Step {}, at {}",
                      index + 1,
                      clock_text(std::max(step.calendar.start, to_seconds(step.move.at)))));
    }
    add_step(step, all.stop_reason, answer);
    const auto is_resharding = [&step](const MoveReport& one) {
      return one.move.component == step.move.component &&
             one.move.plan.kind == MoveKind::kResharding;
    };
    const bool waits = index > 0 && is_resharding(step) && is_resharding(all.steps[index - 1]);
    overlaps = overlaps || (!waits && to_seconds(step.move.at) < busy_until);
    busy_until = std::max(busy_until,
                          step.move.rolled_back_by ? step.calendar.start : step.calendar.switched);
  }
  if (!all.steps.front().written) {
    return answer;
  }
  answer.qualify(overlaps         ? "the timeline lets them overlap, which only napkin check tests"
                 : all.has_faults ? "the timeline also has faults, which only napkin check judges"
                 : all.left_out > 0
                     ? "the timeline has further changes, which only napkin check judges"
                     : "");
  answer.caveat(
      all.stop_reason.empty() ? "" : "The plan is incomplete: it was " + all.stop_reason + ".",
      true);
  answer.note(
      all.left_out == 0
          ? ""
          : fmt::format("Faults and later changes of the timeline that the plan leaves out: {}.",
                        all.left_out));
  answer.note(
      all.unjudged == 0
          ? ""
          : fmt::format(
                "Objectives on a phase of that timeline, which only napkin check judges: {}.",
                all.unjudged));
  answer.note(effort_text(all.effort) + ".");
  return answer;
}

}  // namespace napkin::reports
