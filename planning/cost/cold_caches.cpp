#include "planning/cost/cold_caches.h"

#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "planning/estimate_lines.h"
#include "sim/base/ranges.h"
#include "sim/model/first_traffic.h"

namespace napkin::planning {

namespace {

void scale_usage(Usage& usage, const Usage& cold, Usage warm) {
  const auto scale = [](double& measured, double before, double after) {
    measured *= before > 0 ? after / before : 1;
  };
  for (const auto& [name, before] : cold.transfers) {
    for (const auto border :
         {&TransferRate::to_zones, &TransferRate::to_regions, &TransferRate::to_users}) {
      scale(usage.transfers[name].*border, before.*border, warm.transfers[name].*border);
    }
  }
  for (std::size_t index = 0; index < usage.operations.size(); ++index) {
    for (const auto meter : {&OperationUse::requests,
                             &OperationUse::request_bytes,
                             &OperationUse::reply_bytes,
                             &OperationUse::blocks,
                             &OperationUse::deliveries,
                             &OperationUse::fetches}) {
      scale(usage.operations[index].*meter,
            cold.operations[index].*meter,
            warm.operations[index].*meter);
    }
  }
}

}  // namespace

std::vector<std::string> settle_caches(const MonthlyLoad& load,
                                       const RunResult& run,
                                       Usage& usage) {
  const Notices unsettled = run.notices.only([](const Notice& one) {
    return one.code == NoticeCode::kFillingCache || one.code == NoticeCode::kFadingCache ||
           one.code == NoticeCode::kUnsettledCache;
  });
  if (unsettled.all.empty()) {
    return {};
  }
  const ScenarioPlan& plan = load.of_run().plan();
  const Traffic steady = requests_of(load.of_run()) > 0 ? load.of_run() : first_traffic(plan);
  std::map<std::string, double> shares;
  std::vector<std::string> settled;
  std::vector<std::string> unknown;
  for (const Traffic::Cache& cache : steady.caches()) {
    const auto* const owner = find_in(run.components, cache.part->name, &ComponentResult::name);
    const CacheFill* const fill =
        owner == nullptr ? nullptr : find_in(owner->caches, cache.name(), &CacheFill::name);
    const std::string name = cache.common_name(plan);
    if (fill != nullptr && cache.is_known()) {
      shares[fill->name] = fill->miss_share;
    }
    if (find_in(unsettled.all, name, &Notice::subject) != nullptr) {
      add_once(cache.is_known() ? settled : unknown, name);
    }
  }
  std::vector<std::string> remarks;
  if (!settled.empty()) {
    scale_usage(usage, calculated_usage(steady.with_misses(shares)), calculated_usage(steady));
    remarks.push_back(fmt::format(
        "The run ends before {} is settled. The bill has the misses of its steady state.",
        fmt::join(settled, ", ")));
  }
  if (!unknown.empty()) {
    remarks.push_back(fmt::format(
        "The run ends before {} is warm, so the cost of its misses is too high. A longer "
        "run.warm_up corrects it.",
        fmt::join(unknown, ", ")));
  }
  return remarks;
}

}  // namespace napkin::planning
