#include "reports/teaching/round_facts.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "planning/judgement.h"
#include "reports/bottleneck_text.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports {

using planning::DesignVerdict;
using planning::JudgedRound;
using planning::RoundFlaw;

std::string price_text(const DesignVerdict& verdict, double dollars) {
  const double amount = std::ceil(dollars * verdict.bill.currency.per_dollar - 1e-6);
  return verdict.bill.currency.with_unit(
      grouped(static_cast<std::uint64_t>(std::max(amount, 0.0))));
}

std::string item_name(const planning::EstimateLine& line) {
  return (line.name == "storage" ? "the disks of " : "") + line.subject;
}

std::string item_price(const DesignVerdict& verdict, const planning::EstimateLine& line) {
  return price_text(verdict, line.value / verdict.bill.currency.per_dollar);
}

std::vector<planning::EstimateLine> items_of(const DesignVerdict& verdict) {
  return {verdict.bill.lines.begin(), verdict.bill.lines.end() - 1};
}

std::string overload_of(const RunResult& result) {
  if (!result.overloads.empty()) {
    const auto& limit = result.bottleneck;
    return overload_text(result,
                         limit && limit->overload ? *limit->overload : result.overloads.front());
  }
  const auto full = full_part(result);
  if (!full) {
    const auto lack = std::ranges::find_if(result.notices.all, is_lack_of_space);
    return lack == result.notices.all.end() ? "" : lack->text + ".";
  }
  const ComponentResult& part = *find_in(result.components, full->name, &ComponentResult::name);
  return fmt::format("{}.{} is {} busy; the limit is {}.",
                     full->name,
                     busiest_instance(part).value().resource->name,
                     whole_percent(full->busy),
                     whole_percent(kBusyMost));
}

bool has_lost_data(const RunResult& result) {
  return std::ranges::any_of(result.values, [](const NamedValue& one) {
    return one.name.starts_with("lost(") && one.value > 0;
  });
}

const OperationResult* late_consumer(const JudgedRound& round) {
  constexpr Duration kOld = std::chrono::seconds(3);
  if (round.flaw != RoundFlaw::kWrongAnswers || has_lost_data(*round.result)) {
    return nullptr;
  }
  return find_in(round.result->operations, true, [kOld](const OperationResult& one) {
    return one.in_background && !one.open.empty() && Duration(one.open.max()) > kOld;
  });
}

}  // namespace napkin::reports
