#include "cli/compare/review_notes.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "cli/compare/tree_edits.h"
#include "reports/answer.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/measure.h"
#include "sim/random/law_registry.h"
#include "sim/scenario/bases.h"

namespace napkin::cli {

namespace {

/// The sample of traces that is nearest to a percentile, of those without failed requests.
const TimeSpent* sample_near(const RunResult& result,
                             const std::string& operation,
                             double quantile) {
  const TimeSpent* nearest = nullptr;
  if (const auto* const own = find_in(result.operations, operation, &OperationResult::name)) {
    for (const TimeSpent& one : own->time_spent) {
      if (one.failed == 0 && (nearest == nullptr || std::abs(one.quantile - quantile) <
                                                        std::abs(nearest->quantile - quantile))) {
        nearest = &one;
      }
    }
  }
  return nearest;
}

/// Empty unless one part explains at least half of the growth of a row.
std::string growth_text(const reports::GateRow& row,
                        const RunResult& before,
                        const RunResult& after) {
  static constexpr std::string_view kWords[] = {"waiting at",
                                                "on work at",
                                                "on the network to",
                                                "in back-off after failures of",
                                                "on failed attempts at",
                                                "in the wait steps of",
                                                "at"};
  const MeasureName name = read_stored_name(row.name);
  const std::string operation = name.target.substr(0, name.target.find(','));
  const TimeSpent* const now =
      sample_near(after, operation, percentile_level(name.function).value_or(0.5));
  const TimeSpent* const old =
      now == nullptr ? nullptr : sample_near(before, operation, now->quantile);
  if (old == nullptr || old->quantile != now->quantile || !row.before || !row.after) {
    return "";
  }
  std::map<std::pair<std::string, TimeCause>, double> growth;
  for (const auto& [sample, sign] : {std::pair(now, 1), std::pair(old, -1)}) {
    for (const TimePart& part : sample->parts) {
      growth[{part.component, part.cause}] += sign * part.nanoseconds;
    }
  }
  const auto most =
      std::ranges::max_element(growth, {}, [](const auto& one) { return one.second; });
  if (most == growth.end() || 2 * most->second < *row.after - *row.before ||
      !std::isfinite(*row.after)) {
    return "";
  }
  return fmt::format("Cause: at p{:.6g}, {} spends about {} more {} {}.",
                     100 * now->quantile,
                     operation,
                     reports::duration(reports::two_digits(most->second)),
                     kWords[static_cast<std::size_t>(most->first.second)],
                     most->first.first);
}

}  // namespace

std::vector<std::string> changes_in_words(const Node& before, const Node& after) {
  constexpr std::size_t kValueMax = 60;
  const std::vector<std::string> others{"name", "about", "params", "expect", "claims", "cases"};
  return collected(
      changed_keys(without(before, others), without(after, others)), [](const ChangedKey& key) {
        const bool is_short = std::max(key.before.size(), key.after.size()) <= kValueMax;
        return key.after.empty()    ? key.path + " removed"
               : key.before.empty() ? key.path + (is_short ? " set to " + key.after : " added")
               : is_short ? fmt::format("{} from {} to {}", key.path, key.before, key.after)
                          : key.path;
      });
}

std::string cause_of_regression(const std::vector<reports::GateRow>& rows,
                                const RunResult& before,
                                const RunResult& after,
                                const RunResult& own) {
  for (std::size_t index = 0; index < own.expectations.size(); ++index) {
    const auto* const row =
        find_in(rows, "objective " + own.expectations[index].text, &reports::GateRow::name);
    if (row != nullptr && row->verdict == Verdict::kMissed &&
        own.expectations[index].verdict == Verdict::kMissed) {
      if (std::string cause = reports::short_cause_text(own, index); !cause.empty()) {
        return cause;
      }
    }
  }
  for (const reports::GateRow& row : rows) {
    if (row.verdict == Verdict::kMissed && row.unit == "ns") {
      if (std::string growth = growth_text(row, before, after); !growth.empty()) {
        return growth;
      }
    }
  }
  return "";
}

std::vector<reports::CostChange> cost_changes(const planning::Bill& before,
                                              const planning::Bill& after) {
  constexpr double kNoticed = 0.02;  // the measured traffic differs a little in each run
  std::map<std::string, reports::CostChange> by_subject;
  for (const planning::Bill* const bill : {&before, &after}) {
    for (std::size_t index = 0; index + 1 < bill->lines.size(); ++index) {
      const planning::EstimateLine& line = bill->lines[index];
      reports::CostChange& change = by_subject[line.subject];
      change.component = line.subject;
      (bill == &before ? change.before : change.after) +=
          line.unit == bill->currency.unit() ? line.value : 0;
    }
  }
  std::vector<reports::CostChange> changes =
      collected(by_subject, [](const auto& one) { return one.second; });
  std::erase_if(changes, [](const reports::CostChange& one) {
    return std::abs(one.after - one.before) < std::max(1.0, kNoticed * one.before);
  });
  std::ranges::sort(changes, {}, [](const reports::CostChange& one) {
    return std::pair(-std::abs(one.after - one.before), one.component);
  });
  return changes;
}

}  // namespace napkin::cli
