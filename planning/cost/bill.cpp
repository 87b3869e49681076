#include "planning/cost/bill.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "planning/cost/cold_caches.h"
#include "planning/cost/fixed_bill.h"
#include "planning/cost/paid_storage.h"
#include "planning/cost/use_charges.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/model/later_fleet.h"

namespace napkin::planning {

namespace {

class BillWriter {
 public:
  BillWriter(const CompiledScenario& scenario, const PriceBook& prices, const BilledMonth& month)
      : plan_(scenario.plan),
        model_(plan_),
        prices_(prices),
        month_(month),
        load_(plan_, month),
        use_{model_,
             *scenario.tree.workload,
             month,
             load_,
             month.run == nullptr ? calculated_usage(load_.traffic())
                                  : measured_usage(load_.traffic(), *month.run)},
        later_(sizes_after_timeline(model_)),
        sheet_(prices),
        bill_(sheet_.bill()) {}

  Bill write() && {
    bill_.is_measured = month_.run != nullptr;
    const std::vector<std::string> cold = month_.run == nullptr
                                              ? std::vector<std::string>()
                                              : settle_caches(load_, *month_.run, use_.usage);
    add_machine_lines(plan_, load_, nullptr, sheet_);
    add_storage();
    add_use_charges(use_, sheet_);
    if (!bill_.lines.empty()) {
      sheet_.add_total();
      bill_.remarks = joined(std::move(bill_.remarks), cold);
      add_later_fleet();
      add_free_volumes();
      add_omissions();
    }
    return std::move(bill_);
  }

 private:
  void add_stored(const PaidStorage& paid) {
    const double dollars = add_storage_line(paid, sheet_);
    if (const auto later = later_.find(paid.holder); later != later_.end()) {
      const ComponentModel& holder = *model_.find(paid.holder);
      const auto [before, after] = paid.is_of_instances
                                       ? std::pair(holder.instances, later->second.instances)
                                       : std::pair(holder.copies.value, later->second.copies);
      later_storage_ += dollars * static_cast<double>(after - before) / static_cast<double>(before);
    }
  }

  void add_storage() {
    const auto grows = [this](const ScenarioPlan::Part& part) { return adds_objects(use_, part); };
    for (const PaidStorage& one : paid_storage(plan_, model_, use_.workload, month_, grows)) {
      add_stored(one);
      use_.has_files_of_workload = use_.has_files_of_workload || one.is_workload_file;
      if (!one.holder.empty()) {
        bill_.stored[one.holder] += one.used_bytes;
      }
    }
    std::vector<std::string> without;
    for (const ComponentModel& component : model_.components()) {
      if (is_own_database(component) && !bill_.stored.contains(component.name())) {
        add_once(without, billed_name(component));
      }
    }
    if (!without.empty()) {
      bill_.left_out.push_back(bill_.storage_dollars == 0
                                   ? "disks (planning.data gives their sizes)"
                                   : fmt::format("the disks of {}", fmt::join(without, " and ")));
    }
  }

  void add_later_fleet() {
    if (later_.empty()) {
      return;
    }
    const FleetCost before = fleet_cost(plan_, prices_);
    const FleetCost after = fleet_cost(plan_, prices_, later_);
    std::vector<std::string> changes;
    double more = later_storage_;
    for (const MachineCost& old : before.machines) {
      const MachineCost* const now = find_in(after.machines, old.name, &MachineCost::name);
      if (now == nullptr) {
        bill_.left_out.push_back("the larger machines that the timeline gives " + old.name);
      } else if (now->count != old.count || now->type != old.type) {
        more += now->dollars_per_month() - old.dollars_per_month();
        changes.push_back(fmt::format("{} has {} {}", now->name, now->count, now->type));
      }
    }
    if (more != 0) {
      bill_.dollars_after_timeline = bill_.dollars + more;
      bill_.remarks.push_back(fmt::format("After the changes of the timeline, the total is {}{}{}.",
                                          sheet_.amount_text(bill_.dollars + more),
                                          changes.empty() ? "" : ": ",
                                          fmt::join(changes, ", ")));
    }
  }

  /// They belong to an account, which may have other systems, so they stay in the total.
  void add_free_volumes() {
    constexpr double kWorthSaying = 0.1;
    if (const double free = sheet_.free_dollars(); free > kWorthSaying * bill_.dollars) {
      bill_.remarks.push_back(
          fmt::format("The free volumes of an account would cover {} of this, and leave {}.",
                      sheet_.amount_text(free),
                      sheet_.amount_text(std::max(bill_.dollars - free, 0.0))));
    }
  }

  void add_omissions() {
    if (month_.run == nullptr && !plan_.parts.empty()) {
      bill_.left_out = joined(std::move(bill_.left_out), unknown_transfers(load_.traffic()));
      bill_.left_out.emplace_back("other messages that only a run counts");
    }
    if (month_.run != nullptr &&
        std::ranges::any_of(month_.run->timeline, &TimelineEvent::is_fault)) {
      bill_.remarks.emplace_back("The data sent is that of this run, with its faults.");
    }
    if (has_daily_load(plan_)) {
      bill_.remarks.emplace_back("The bill is for whole days of 24 hours, with their nights.");
    }
    bill_.left_out = joined(std::move(bill_.left_out),
                            {"backups", "logs", "NAT gateways", "test systems", "support"});
  }

  const ScenarioPlan& plan_;
  SystemModel model_;
  const PriceBook& prices_;
  const BilledMonth& month_;
  MonthlyLoad load_;
  MonthOfUse use_;
  FleetSizes later_;
  double later_storage_ = 0;  // dollars more than now
  BillSheet sheet_;
  Bill& bill_;
};

}  // namespace

Bill monthly_bill(const CompiledScenario& scenario,
                  const PriceBook& prices,
                  const BilledMonth& month) {
  return BillWriter(scenario, prices, month).write();
}

std::vector<std::string> notes_of(const Bill& bill) {
  std::vector<std::string> notes = bill.remarks;
  if (!bill.without_price.empty()) {
    notes.push_back(fmt::format("Without a price: {}.", fmt::join(bill.without_price, ", ")));
  }
  if (!bill.left_out.empty()) {
    notes.push_back(fmt::format("Not in the bill: {}.", fmt::join(bill.left_out, ", ")));
  }
  return notes;
}

}  // namespace napkin::planning
