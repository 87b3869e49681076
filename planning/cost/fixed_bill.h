// The lines of a bill that do not depend on the traffic: machines and disks.
#pragma once

#include <vector>

#include "planning/cost/bill_sheet.h"
#include "planning/cost/fleet_bill.h"
#include "planning/cost/paid_storage.h"

namespace napkin::planning {

void add_machine_lines(const ScenarioPlan& plan,
                       const MonthlyLoad& load,
                       const PaidParts& is_paid,
                       BillSheet& sheet);

/// Returns its dollars.
double add_storage_line(const PaidStorage& paid, BillSheet& sheet);

/// A bill with only these machines and disks.
[[nodiscard]] Bill fixed_bill(const ScenarioPlan& plan,
                              const PriceBook& prices,
                              const PaidParts& is_paid,
                              const std::vector<PaidStorage>& disks);

}  // namespace napkin::planning
