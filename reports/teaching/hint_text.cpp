#include "reports/teaching/hint_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/teaching/real_size_text.h"
#include "reports/teaching/round_facts.h"
#include "reports/teaching/step_hints.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::DesignVerdict;
using planning::JudgedRound;
using planning::RoundFlaw;

/// The hints of a question on right answers are about steps. They do not fit a design that has
/// these steps, but falls behind. Empty if no part of the design is full. A full partition needs
/// another order of its messages, not more capacity, so the hints of the question fit it better.
std::vector<std::string> hints_on_full_part(const JudgedRound& round) {
  const std::string full = round.flaw == RoundFlaw::kWrongAnswers && round.missing.empty() &&
                                   round.fault.target.empty() && !has_lost_data(*round.result)
                               ? overload_of(*round.result)
                               : "";
  if (full.empty()) {
    return {};
  }
  if (const auto& limit = round.result->bottleneck;
      limit && limit->resource == "partition" && !round.hints.empty()) {
    return {};
  }
  return {"The work is late, because a part is full. " + full,
          "Multiply the rate at that part by the time for which each request holds it. Then add "
          "capacity there, or hold it for a shorter time."};
}

std::vector<std::string> hints_before_experiment(const DesignVerdict& verdict,
                                                 const JudgedRound& round) {
  if (round.flaw == RoundFlaw::kRealLoad || round.flaw == RoundFlaw::kRealData) {
    return real_size_hints(verdict, round);
  }
  if (round.name != questions::kBudgetRound) {
    if (round.step) {
      // The hints of the question still count if they lead to a part that the design lacks.
      return joined(hints_about(*round.step),
                    round.missing.empty() ? std::vector<std::string>() : round.hints);
    }
    if (std::vector<std::string> hints = hints_on_full_part(round); !hints.empty()) {
      return hints;
    }
    if (late_consumer(round) != nullptr && !round.fault.target.empty()) {
      return {"No server has lost data, but messages wait too long after the fault.",
              "Their consumer and all that it calls must work again soon. A group replaces a dead "
              "member only after its session_timeout."};
    }
    if (round.hints.empty() && round.flaw == RoundFlaw::kWrongAnswers &&
        !round.fault.target.empty() && !has_lost_data(*round.result)) {
      return {
          "No server has lost data. Look for steps that a fault can separate, such as two "
          "writes without a transaction."};
    }
    if (round.hints.empty() && round.verdict == Verdict::kMissed) {
      return {
          "The judge has no hint that fits this flaw, so begin with the cause above. The next "
          "hint tries other settings, which can take a minute."};
    }
    return round.hints;
  }
  const auto item = [&verdict](const planning::EstimateLine& line) {
    return item_name(line) + " " + item_price(verdict, line);
  };
  return {fmt::format("The bill has these items: {}.",
                      fmt::join(collected(items_of(verdict), item), ", ")),
          "A component without cores has 4 in each server. Machines have 1, 2, 4, 8 or more cores.",
          verdict.question->real
              ? "The report of the peak lists the loads at the real size. Shrink the idle parts."
              : "The report of each round shows how busy the parts are. Shrink the idle ones."};
}

/// Empty until the experiments have run.
std::string mending_text(const DesignVerdict& verdict, const JudgedRound& round) {
  if (!round.mending) {
    return "";
  }
  const planning::Mending& mending = *round.mending;
  if (mending.settings.empty()) {
    return fmt::format(
        "napkin found no setting that wins this round and loses no other, in {} {}. {}",
        mending.variants,
        mending.variants == 1 ? "variant" : "variants",
        round.missing.empty()
            ? "Look at the parts and the steps of the design."
            : fmt::format("The design lacks {}.", fmt::join(round.missing, " and ")));
  }
  return fmt::format(
      "With {}, the design wins this round and loses no other. It then costs {} a month.",
      fmt::join(mending.settings, " and "),
      price_text(verdict, mending.dollars));
}

}  // namespace

std::vector<std::string> hints_of(const DesignVerdict& verdict, const JudgedRound& round) {
  return round.verdict == Verdict::kMet || round.flaw == RoundFlaw::kStopped
             ? hints_before_experiment(verdict, round)
             : joined(hints_before_experiment(verdict, round), {mending_text(verdict, round)});
}

}  // namespace napkin::reports
