#pragma once

#include <map>
#include <string>
#include <string_view>

#include "planning/cost/bill.h"

namespace napkin::planning {

inline constexpr double kGibibyte = 1024.0 * 1024 * 1024;
inline constexpr double kSecondsPerMonth = kSecondsPerDay * kDaysPerMonth;

struct BillSubject {
  std::string name;
  std::string component{};  ///< empty if no single component causes the cost
};

[[nodiscard]] inline BillSubject of_component(const std::string& name) {
  return {name, name};
}

/// A bill while its lines are written. Amounts are in dollars.
class BillSheet {
 public:
  /// `prices` must outlive it.
  explicit BillSheet(const PriceBook& prices)
      : prices_(prices), bill_{.currency = prices.currency()} {}

  [[nodiscard]] Bill& bill() { return bill_; }

  [[nodiscard]] const PriceBook& prices() const { return prices_; }

  /// Returns `dollars`.
  double add(BillSubject subject, std::string name, double dollars, std::string formula);

  /// Adds the last line.
  void add_total();

  /// The price of a unit, for a month that uses `bytes`.
  double price(std::string_view item, double bytes = 0);

  /// "$0.0816": the price of a unit.
  [[nodiscard]] std::string price_text(double dollars, int digits = 5) const;

  /// "$1.93k".
  [[nodiscard]] std::string amount_text(double dollars) const;

  /// Notes the units of an item that the month uses, of which some may be free.
  void count(std::string_view item, double units) { used_[std::string(item)] += units; }

  /// The part of the bill that the free volumes of an account would cover.
  [[nodiscard]] double free_dollars() const;

 private:
  const PriceBook& prices_;
  Bill bill_;
  std::map<std::string, double> used_;
};

}  // namespace napkin::planning
