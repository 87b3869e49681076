#include "planning/cost/fixed_bill.h"

#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/component/machines.h"

namespace napkin::planning {

void add_machine_lines(const ScenarioPlan& plan,
                       const MonthlyLoad& load,
                       const PaidParts& is_paid,
                       BillSheet& sheet) {
  const FleetBill fleet = fleet_bill(plan, load, sheet.prices(), is_paid);
  Bill& bill = sheet.bill();
  bill.machine_dollars = fleet.dollars;
  bill.without_price = fleet.without_price;
  bill.may_save = fleet.may_save;
  if (!fleet.unknown_sizes.empty()) {
    bill.remarks.push_back(
        fmt::format("The machines of {} are a guess: only a run of the month's load shows how "
                    "the controller follows it.",
                    fmt::join(fleet.unknown_sizes, ", ")));
  }
  for (const auto& [machine, count] : fleet.entries) {
    if (!machine.type.empty()) {
      add_once(bill.items, machine.type);
    }
    const bool is_shared = plan.find_part(machine.name)->kind == Machines::kKind;
    sheet.add({machine.name, is_shared ? "" : machine.name},
              "machines",
              count * machine.dollars_per_hour * kHoursPerMonth,
              fmt::format("{} {} × {} an hour × {}h",
                          reports::shortest(std::round(100 * count) / 100),
                          machine.type.empty() ? "machines" : machine.type,
                          sheet.price_text(machine.dollars_per_hour),
                          kHoursPerMonth));
    bill.lines.back().things = reports::shortest(std::round(100 * count) / 100) +
                               (machine.type.empty() ? "" : " × " + machine.type);
  }
}

double add_storage_line(const PaidStorage& paid, BillSheet& sheet) {
  const double each = sheet.price(paid.item, paid.bytes);
  const double dollars = paid.bytes * static_cast<double>(paid.times) / kGibibyte * each;
  sheet.bill().storage_dollars += dollars;
  return sheet.add({paid.subject, paid.holder},
                   "storage",
                   dollars,
                   fmt::format("{}{} × {} a GiB ({})",
                               paid.times > 1 ? fmt::format("{} × ", paid.times) : "",
                               amount(paid.bytes, "B"),
                               sheet.price_text(each, 3),
                               paid.item));
}

Bill fixed_bill(const ScenarioPlan& plan,
                const PriceBook& prices,
                const PaidParts& is_paid,
                const std::vector<PaidStorage>& disks) {
  const BilledMonth month;
  BillSheet sheet(prices);
  add_machine_lines(plan, MonthlyLoad(plan, month), is_paid, sheet);
  for (const PaidStorage& one : disks) {
    add_storage_line(one, sheet);
  }
  sheet.add_total();
  return std::move(sheet.bill());
}

}  // namespace napkin::planning
