#include "sim/model/managed_price.h"

#include <algorithm>

#include "sim/component/price_list.h"
#include "sim/model/part_product.h"

namespace napkin {

const MachineKeys& keys_of_machines(const ScenarioPlan& plan, const ScenarioPlan::Part& part) {
  return std::ranges::find_if(plan.keys.machines,
                              [&part](const auto& machine) {
                                return part.name == machine.first ||
                                       part.name.starts_with(machine.first + ".");
                              })
      ->second;
}

ProductPrice price_of(const ScenarioPlan& plan, const ScenarioPlan::Part& part) {
  if (part.machines.empty()) {
    const Product* const product = product_of(part);
    return product == nullptr ? ProductPrice{} : product->priced_as;
  }
  const PriceItem* const type = keys_of_machines(plan, plan.parts[part.machines.front()]).type;
  if (type == nullptr || std::ranges::count(type->item, '.') < 2) {
    return {};  // a run need not read the products for "m7g.large"
  }
  const auto product = std::ranges::find_if(products(), [type](const Product& one) {
    return !one.priced_as.machines.empty() && type->item.starts_with(one.priced_as.machines);
  });
  return product == products().end() ? ProductPrice{} : product->priced_as;
}

}  // namespace napkin
