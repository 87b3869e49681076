#include "planning/cost/bill_sheet.h"

#include <algorithm>
#include <utility>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/component/price_list.h"

namespace napkin::planning {

double BillSheet::add(BillSubject subject, std::string name, double dollars, std::string formula) {
  bill_.lines.push_back({std::move(subject.name),
                         std::move(name),
                         dollars * bill_.currency.per_dollar,
                         bill_.currency.unit(),
                         std::move(formula),
                         std::move(subject.component)});
  bill_.dollars += dollars;
  return dollars;
}

void BillSheet::add_total() {
  const std::string list =
      prices_.name().empty() ? "list prices" : "the prices of " + prices_.name();
  bill_.lines.push_back({"total",
                         "",
                         bill_.dollars * bill_.currency.per_dollar,
                         bill_.currency.unit(),
                         "a month at " + list + ", without tax"});
}

double BillSheet::price(std::string_view item, double bytes) {
  add_once(bill_.items, std::string(item));
  return prices_.dollars(item, bytes / kGibibyte);
}

std::string BillSheet::price_text(double dollars, int digits) const {
  return bill_.currency.with_unit(
      reports::shortest(round_to_digits(dollars * bill_.currency.per_dollar, digits)));
}

std::string BillSheet::amount_text(double dollars) const {
  return bill_.currency.with_unit(reports::with_prefix(dollars * bill_.currency.per_dollar));
}

double BillSheet::free_dollars() const {
  double dollars = 0;
  for (const auto& [item, units] : used_) {
    dollars += std::min(units, find_in(price_list(), item, &PriceItem::item)->free_units) *
               prices_.dollars(item);
  }
  return dollars;
}

}  // namespace napkin::planning
