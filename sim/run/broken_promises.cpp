#include "sim/run/broken_promises.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "sim/base/units.h"
#include "sim/history/store_history.h"
#include "sim/measure/assessment.h"
#include "sim/model/as_written.h"

namespace napkin {

namespace {

bool counts_part(const Measure& measure, const std::string& part) {
  const auto fits = [&part](const Address& pattern) { return matches(pattern, part); };
  return measure.parts.empty() ? fits(measure.target) : std::ranges::any_of(measure.parts, fits);
}

/// `kind` is a function such as "stale_answers". A search drops the claims of its trials, so the
/// written ones count.
bool expects_answers(const ScenarioPlan& plan,
                     const std::string& checker,
                     const std::string& kind) {
  const auto is_about_them = [&](const auto& line) {
    return (line.measure.function == kind ||
            is_among(line.measure.function, "wrong_answers wrong_share first_wrong_at")) &&
           counts_part(line.measure, checker);
  };
  return std::ranges::any_of(plan.expectations, is_about_them) ||
         std::ranges::any_of(plan.keys.claims, is_about_them);
}

}  // namespace

void explain_unjudged_histories(const ScenarioPlan& plan, RunResult& result) {
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    const Measure& measure = plan.expectations[index].measure;
    ExpectationResult& objective = result.expectations[index];
    if (measure.function != kHistoryMeasure || objective.value) {
      continue;
    }
    const auto store = std::ranges::find_if(plan.parts, [&](const ScenarioPlan::Part& part) {
      return !part.plan.profile.without_promise.empty() && counts_part(measure, part.name);
    });
    if (store != plan.parts.end()) {
      objective.reason = fmt::format("{} promises no order that napkin could check, because {}",
                                     plan.common_name(*store),
                                     store->plan.profile.without_promise);
      objective.times_longer = 0;
      objective.invalid = NoticeCode::kNoValue;
    } else {
      objective.reason = result.complete ? "the history could not be judged: too many calls "
                                           "overlap, or the store keeps too little of it"
                                         : "the history was not checked";
    }
  }
}

void note_unexpected_answers(const ScenarioPlan& plan, RunResult& result) {
  if (plan.expectations.empty() && has_written_objectives(plan)) {
    return;  // a trial that only measures has set the objectives aside
  }
  for (Notice& notice : result.notices.all) {
    if (notice.code != NoticeCode::kWrongAnswers) {
      continue;
    }
    double unexpected = 0;
    for (const NamedValue& value : result.values) {
      const MeasureName name = read_stored_name(value.name);
      if (name.target == notice.subject && name.function.ends_with("_answers") &&
          !is_among(name.function, "checked_answers wrong_answers") &&
          !expects_answers(plan, notice.subject, name.function)) {
        unexpected += value.value;
      }
    }
    if (unexpected > 0) {
      notice.values.emplace_back(std::string(kUnexpectedAnswers), unexpected / result.replications);
    }
  }
}

}  // namespace napkin
