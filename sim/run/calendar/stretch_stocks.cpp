#include "sim/run/calendar/stretch_stocks.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string_view>

namespace napkin {

StretchStocks::Stocks StretchStocks::read(Time now) const {
  Stocks all;
  for (const auto& component : components_) {
    component->add_stocks(now, all.emplace_back());
  }
  return all;
}

std::set<std::string> StretchStocks::advancing_changes(Time now) const {
  const Stocks all = read(now);
  std::set<std::string> names;
  for (std::size_t component = 0; component < all.size(); ++component) {
    if (std::ranges::any_of(all[component], &Stock::is_rest_of_change)) {
      names.insert(components_[component]->name());
    }
  }
  return names;
}

void StretchStocks::begin(Time now) {
  first_ = read(now);
}

void StretchStocks::end(Time now) {
  last_ = read(now);
  for (std::size_t component = 0; component < last_.size(); ++component) {
    for (const Stock& stock : last_[component]) {
      double& most = most_left_[{component, stock.name}];
      most = std::max(most, stock.left);
    }
  }
}

/// A jump would multiply the noise of a stretch. So equal instances get their mean use, and their
/// stocks end together, as they do in a real fleet. A copy has no such noise, and keeps its own
/// rate.
std::vector<double> StretchStocks::uses_of(std::size_t component) const {
  constexpr double kChance = 0.25;
  const std::vector<Stock>& stocks = last_[component];
  std::vector<double> uses;
  std::map<std::string_view, Fraction> means;
  for (std::size_t index = 0; index < stocks.size(); ++index) {
    uses.push_back(stocks[index].used - first_[component][index].used);
    means[stocks[index].name] += {uses.back(), 1};
  }
  for (std::size_t index = 0; index < stocks.size(); ++index) {
    Fraction& mean = means[stocks[index].name];
    mean = std::abs(uses[index] - mean.value()) <= kChance * mean.value() ? mean : Fraction{};
  }
  for (std::size_t index = 0; index < stocks.size(); ++index) {
    const Fraction& mean = means[stocks[index].name];
    uses[index] = mean.size > 0 && !stocks[index].is_rest_of_change ? mean.value() : uses[index];
  }
  return uses;
}

void StretchStocks::limit_jump(Time exact_until, JumpLimit& limit) const {
  constexpr double kUseMost = 1.1;  // relative to the stretch, by chance and by a rising load
  constexpr double kShareSpent = 0.9;
  for (std::size_t component = 0; component < components_.size(); ++component) {
    const std::string& owner = components_[component]->name();
    if (first_[component].size() != last_[component].size()) {
      limit.refuse("the instances of " + owner + " have changed",
                   "test that in a short run of its own");
      continue;
    }
    const std::vector<double> uses = uses_of(component);
    for (std::size_t index = 0; index < uses.size(); ++index) {
      const Stock& stock = last_[component][index];
      const double rate = kUseMost * uses[index] / to_seconds(limit.stretch());
      const double net = rate - (stock.refills_at_once ? 0 : stock.refill);
      if (stock.is_rest_of_change && rate <= 0) {
        limit.refuse("the change of " + owner + " makes no progress",
                     "test that in a short run of its own");
      }
      if (rate == 0 || (rate > 0 && net <= 0 && stock.left > 0)) {
        continue;
      }
      const double left = std::min(stock.left, first_[component][index].left);
      const Time end = time_after(limit.now(), net > 0 ? kShareSpent * left / net : 0);
      limit.end_at(end);
      if (end < limit.now() + limit.stretch() || (end < exact_until && rate > stock.refill)) {
        limit.refuse(owner + " is running out of " + stock.name, "give it more of that");
      }
    }
  }
}

Duration StretchStocks::shortest_life(Duration stretch) const {
  Duration shortest = kNever;
  for (std::size_t component = 0; component < components_.size(); ++component) {
    const std::vector<double> uses = uses_of(component);
    for (std::size_t index = 0; index < uses.size(); ++index) {
      const Stock& stock = last_[component][index];
      if (const double rate = uses[index] / to_seconds(stretch); rate > stock.refill) {
        shortest =
            std::min(shortest, time_after(Time{0}, most_left_.at({component, stock.name}) / rate));
      }
    }
  }
  return shortest;
}

void StretchStocks::skip(const Jump& jump) const {
  for (std::size_t component = 0; component < components_.size(); ++component) {
    const std::vector<double> uses = uses_of(component);
    for (std::size_t index = 0; index < uses.size(); ++index) {
      last_[component][index].advance(uses[index] * jump.work(), jump.skipped);
    }
  }
}

}  // namespace napkin
